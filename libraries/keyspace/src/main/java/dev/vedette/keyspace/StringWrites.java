package dev.vedette.keyspace;

import dev.vedette.syntax.Decimals;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes string values to a {@link Database}: packed into a cell if they fit, and in place if possible. */
final class StringWrites {

    private static final byte[] NOTHING = new byte[0];

    private StringWrites() {}

    static void set(
            Database db,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int offset,
            int length,
            long expireAt) {
        if (length <= Decimals.LENGTH_MAX && Decimals.isInteger(value, offset, length)) {
            setInteger(db, key, keyOffset, keyLength, Decimals.parse(value, offset, length), expireAt);
            return;
        }
        set(db, key, keyOffset, keyLength, value, offset, length, expireAt, 0);
    }

    static void setRaw(Database db, byte[] key, int keyOffset, int keyLength, byte[] value, long expireAt) {
        set(db, key, keyOffset, keyLength, value, 0, value.length, expireAt, PackedString.RAW);
    }

    private static void set(
            Database db,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int offset,
            int length,
            long expireAt,
            int flags) {
        long hash = db.hash(key, keyOffset, keyLength);
        Segment segment = db.segment(hash);
        int slot = db.findForSet(hash, segment, key, keyOffset, keyLength);
        if (length > Entries.PACKED_VALUE_BYTES_MAX) {
            StringValue reusable = reusable(db, segment, slot);
            StringValue string = reusable == null ? db.keyspace().blobs().takeString() : reusable;
            db.keyspace().attach(string);
            string.assign(value, offset, length);
            if (reusable == null) {
                db.store(hash, segment, slot, Database.entry(key, keyOffset, keyLength, string, expireAt));
            } else {
                db.storedInPlace(hash, segment, slot, expireAt);
            }
            return;
        }
        PackedString packed = db.pack(hash, segment, slot, flags, key, keyOffset, keyLength, length, expireAt);
        if (packed == null) {
            byte[] own = Arrays.copyOfRange(value, offset, offset + length);
            StringValue string = new StringValue(own, flags == PackedString.RAW);
            db.store(hash, segment, slot, Database.entry(key, keyOffset, keyLength, string, expireAt));
            return;
        }
        packed.setValue(value, offset, length);
        db.notifyAdded(slot, packed);
    }

    /** Returns the slot's string object if no snapshot and no reply holds it, or else null. */
    private static @Nullable StringValue reusable(Database db, Segment segment, int slot) {
        return slot >= 0
                        && segment.cellId(slot) == 0
                        && segment.object(slot).value instanceof StringValue string
                        && !db.keyspace().isHeld(string)
                        && !string.isLent()
                        && !string.hasOtherHolder()
                ? string
                : null;
    }

    static Object forChange(Database db, byte[] key, int keyOffset, int keyLength, int minLength) {
        long hash = db.hash(key, keyOffset, keyLength);
        Segment segment = db.segment(hash);
        int slot = db.findForSet(hash, segment, key, keyOffset, keyLength);
        if (slot < 0) {
            return grow(db, hash, segment, slot, key, keyOffset, keyLength, NOTHING, minLength, -1);
        }
        Object present = segment.entry(slot);
        if (present instanceof Entry object) {
            db.prepareForWrite(object);
            ((StringValue) object.value).ensureLength(minLength);
            return object;
        }
        long expireAt = Entries.expireAt(present);
        int cellId = segment.cellId(slot);
        if (db.keyspace().mayOverwrite(segment, db.content().cells.address(cellId))
                && growRawInPlace(db, cellId, minLength)) {
            return present;
        }
        int access = Entries.access(present);
        byte[] bytes = Entries.stringBytes(present);
        Object grown = grow(db, hash, segment, slot, key, keyOffset, keyLength, bytes, minLength, expireAt);
        Entries.setAccess(grown, access);
        return grown;
    }

    /**
     * Returns whether the cell holds a raw string of at least {@code minLength} bytes, after zero-padding it in place
     * if the cell has space.
     */
    private static boolean growRawInPlace(Database db, int cellId, int minLength) {
        long address = db.content().cells.address(cellId);
        long header = PackedString.header(address);
        if ((PackedString.flags(header) & (PackedString.INTEGER | PackedString.RAW)) != PackedString.RAW) {
            return false;
        }
        int length = PackedString.valueLength(header);
        if (length >= minLength) {
            return true;
        }
        long from = PackedString.valueAddress(address, header);
        if (minLength > Entries.PACKED_VALUE_BYTES_MAX
                || from + minLength > address + db.content().cells.cellBytes(cellId)) {
            return false;
        }
        PackedString.clear(from + length, minLength - length);
        PackedString.setValueLength(address, minLength);
        return true;
    }

    /** Stores {@code bytes} as a raw string, zero-padded to {@code minLength}. */
    private static Object grow(
            Database db,
            long hash,
            Segment segment,
            int slot,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] bytes,
            int minLength,
            long expireAt) {
        int length = Math.max(bytes.length, minLength);
        boolean large = length > Entries.PACKED_VALUE_BYTES_MAX;
        PackedString packed = large
                ? null
                : db.pack(hash, segment, slot, PackedString.RAW, key, keyOffset, keyLength, length, expireAt);
        if (packed == null) {
            StringValue string = new StringValue(bytes);
            if (large) {
                db.keyspace().attach(string);
            }
            string.ensureLength(length);
            Entry entry = Database.entry(key, keyOffset, keyLength, string, expireAt);
            db.store(hash, segment, slot, entry);
            return entry;
        }
        packed.setValue(Arrays.copyOf(bytes, length), 0, length);
        db.notifyAdded(slot, packed);
        return packed;
    }

    static boolean replaceInteger(Database db, Object entry, long value) {
        if (!Entries.isInteger(entry)) {
            return false;
        }
        long address = ((PackedString) entry).address();
        if (db.keyspace().isSnapshotActive() && !db.keyspace().mayOverwrite(db.segment(db.hash(entry)), address)) {
            return false;
        }
        PackedString.setInteger(address, value);
        return true;
    }

    static void setInteger(Database db, byte[] key, int keyOffset, int keyLength, long value, long expireAt) {
        long hash = db.hash(key, keyOffset, keyLength);
        Segment segment = db.segment(hash);
        int slot = db.findForSet(hash, segment, key, keyOffset, keyLength);
        PackedString packed =
                db.pack(hash, segment, slot, PackedString.INTEGER, key, keyOffset, keyLength, Long.BYTES, expireAt);
        if (packed == null) {
            StringValue text = new StringValue(Decimals.bytes(value));
            db.store(hash, segment, slot, Database.entry(key, keyOffset, keyLength, text, expireAt));
            return;
        }
        PackedString.setInteger(packed.address(), value);
        db.notifyAdded(slot, packed);
    }
}
