package dev.vedette.keyspace;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sets the TTLs of a {@link Database}, and hides or removes its expired keys and hash fields. See also {@link ExpiryCycle}. */
final class Expiry {

    private Expiry() {}

    static boolean isExpired(Database db, Segment segment, int slot) {
        long at = segment.expireAt(slot);
        return at >= 0 && at <= db.keyspace().nowMillis() && !db.table().isHidden(segment);
    }

    /** Applies the {@link ExpiryMode} to the slot's entry. Returns true if a lookup must report the key as missing. */
    static boolean hideOrRemove(Database db, Segment segment, int slot) {
        if (!isExpired(db, segment, slot)) {
            return false;
        }
        ExpiryMode mode = db.keyspace().expiryMode();
        if (mode == ExpiryMode.DELETE) {
            db.keyspace().beforeChange(db.content(), segment);
            expire(db, segment, slot);
        }
        return mode != ExpiryMode.IGNORE;
    }

    /** Returns the slot's entry without its expired hash fields, or null if all fields have expired. */
    static @Nullable Object liveEntry(Database db, Segment segment, int slot) {
        return segment.hasExpiredFields(slot, db.keyspace().nowMillis())
                ? withoutExpiredFields(db, segment, slot)
                : segment.entry(slot);
    }

    private static @Nullable Object withoutExpiredFields(Database db, Segment segment, int slot) {
        if (db.keyspace().expiryMode() == ExpiryMode.IGNORE || db.table().isHidden(segment)) {
            return segment.entry(slot);
        }
        if (db.keyspace().expiryMode() == ExpiryMode.DELETE) {
            return expireFields(db, segment, slot, Integer.MAX_VALUE) ? segment.entry(slot) : null;
        }
        Object entry = segment.entry(slot);
        Value rest = Objects.requireNonNull(Entries.pinnableValue(entry))
                .unexpiredView(db.keyspace().nowMillis());
        return rest.size() == 0
                ? null
                : new Entry(Entries.key(entry), rest, segment.expireAt(slot), segment.access(slot));
    }

    /**
     * Removes up to {@code max} expired hash fields and notifies the listener. Returns false if the key became empty
     * and was removed.
     */
    static boolean expireFields(Database db, Segment segment, int slot, int max) {
        byte[] key = Entries.key(segment.entry(slot));
        db.prepareForWrite(db.hash(key, 0, key.length), segment, slot);
        Value value = Objects.requireNonNull(Entries.value(segment.entry(slot)));
        List<byte[]> fields = value.expireFields(db.keyspace().nowMillis(), max);
        boolean emptied = value.size() == 0;
        if (emptied) {
            db.removeAt(segment, slot);
        }
        db.keyspace().listener().fieldsExpired(db, key, fields, emptied);
        return !emptied;
    }

    /** Removes the expired entry in the slot and notifies the listener. */
    static void expire(Database db, Segment segment, int slot) {
        byte[] key = Entries.key(segment.entry(slot));
        long largeBefore = db.keyspace().largeValuesRemoved();
        db.removeAt(segment, slot);
        db.keyspace().listener().expired(db, key, db.keyspace().largeValuesRemoved() != largeBefore);
    }

    static boolean setExpireAt(Database db, byte[] key, int offset, int length, long expireAt) {
        long hash = db.hash(key, offset, length);
        Segment segment = db.segment(hash);
        db.keyspace().beforeChange(db.content(), segment);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0) {
            return false;
        }
        db.observeChange(segment, slot);
        boolean had = segment.expireAt(slot) >= 0;
        if (segment.cellId(slot) == 0) {
            segment.object(slot).expireAtMillis = expireAt;
            db.content().bytes.markDirty(segment.object(slot));
        } else {
            setExpireAt(db, segment, slot, had, expireAt);
        }
        db.table().countExpiry(segment, had, expireAt);
        return true;
    }

    private static void setExpireAt(Database db, Segment segment, int slot, boolean had, long expireAt) {
        Cells cells = db.content().cells;
        int cellId = segment.cellId(slot);
        long address = cells.address(cellId);
        boolean has = expireAt >= 0;
        if (!had && !has) {
            return;
        }
        int size = PackedString.size(address) + (had == has ? 0 : had ? -8 : 8);
        if (cells.hasSizeClassOf(cellId, size) && db.keyspace().mayOverwrite(segment, address)) {
            PackedString.writeWithExpiry(address, address, expireAt);
            return;
        }
        int other = cells.allocate(size);
        if (other == 0) {
            db.toObject(segment, slot).expireAtMillis = expireAt;
            return;
        }
        PackedString.writeWithExpiry(address, cells.address(other), expireAt);
        segment.setCellId(slot, other);
        db.content().open.moved(cellId, other);
        db.markUnseen(segment, other);
        db.keyspace().free(cells, segment, cellId);
    }
}
