package dev.vedette.keyspace;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the hashes in one database that have fields with a TTL. It keeps no object per key: each {@link Segment} marks the slots
 * of these hashes, and has a lower bound on their field expiry times.
 *
 * <p>Removing or extending a TTL does not raise a bound. The {@link ExpiryCycle} does so when the bound is reached.
 */
final class FieldExpiry {

    /** Lower bound on all field expiry times in the database. */
    private long lowerBoundMillis = Long.MAX_VALUE;
    /** The same for the segments that the expiry cycle's current pass has visited, and for the times set during that pass. */
    private long passBoundMillis = Long.MAX_VALUE;
    /** The key of the marked heap entry that was written last. The write may have removed its last field TTL. */
    private byte @Nullable [] lastWritten;

    /** Returns whether any hash may have expired fields. */
    boolean mayBeDue(long nowMillis) {
        return lowerBoundMillis <= nowMillis;
    }

    /** Marks or unmarks a used slot according to its value. Returns {@link Segment#nextFieldExpiryMillis}. */
    long update(Database database, Segment segment, int slot) {
        long next = segment.nextFieldExpiryMillis(slot);
        database.table().setFieldExpiry(segment, slot, next);
        lowerBoundMillis = Math.min(lowerBoundMillis, next);
        passBoundMillis = Math.min(passBoundMillis, next);
        return next;
    }

    /** Updates the mark of a key, if it exists, and records the features of a heap entry. */
    void update(Database database, byte[] key, int offset, int length) {
        long hash = database.hash(key, offset, length);
        Segment segment = database.segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot >= 0 && update(database, segment, slot) != Long.MAX_VALUE && segment.cellId(slot) == 0) {
            database.content().features.add(database, segment.object(slot));
        }
    }

    /** Must be called before a command modifies a heap entry, which has no write-back that would update its mark. */
    @SuppressWarnings("ReferenceEquality")
    void beforeWrite(Database database, Segment segment, int slot) {
        if (segment.hasFieldTtls(slot) && segment.object(slot).key != lastWritten) {
            updateLastWritten(database);
            lastWritten = segment.object(slot).key;
        }
    }

    private void updateLastWritten(Database database) {
        if (lastWritten != null) {
            update(database, lastWritten, 0, lastWritten.length);
        }
    }

    /** Records that the expiry cycle has finished with a segment. */
    void visited(Segment segment) {
        passBoundMillis = Math.min(passBoundMillis, segment.fieldExpiryLowerBound);
    }

    /** Records that the expiry cycle has {@link #visited} every segment. */
    void passCompleted() {
        lowerBoundMillis = passBoundMillis;
        passBoundMillis = Long.MAX_VALUE;
    }

    /** Returns the number of hashes with field TTLs. */
    long count(Database database) {
        updateLastWritten(database);
        return database.table().fieldTtlCount();
    }

    /** Returns the key of a hash with field TTLs, or null. */
    byte @Nullable [] anyKey(Database database) {
        if (count(database) == 0) {
            return null;
        }
        long position = 0;
        do {
            Segment segment = database.table().segmentAt(position);
            for (int slot = 0; segment.fieldTtls() != null && slot < segment.slotCount(); slot++) {
                if (segment.hasFieldTtls(slot) && segment.nextFieldExpiryMillis(slot) != Long.MAX_VALUE) {
                    return Entries.key(segment.entry(slot));
                }
            }
            position = database.table().after(position, segment);
        } while (position != 0);
        return null;
    }
}
