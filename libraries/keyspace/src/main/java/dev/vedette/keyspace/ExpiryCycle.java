package dev.vedette.keyspace;

/** Active expiry for one database: removes expired keys that no command accesses. Thread: the event loop. */
final class ExpiryCycle {

    /** Maximum number of hash fields removed from one key per step. */
    private static final int FIELDS_PER_STEP_MAX = 1000;

    /** The delay after which a hash in a hidden slot is checked again. */
    private static final long HIDDEN_RETRY_MILLIS = 1000;

    /** The table position at which the next call resumes. */
    private long cursor;

    /** See {@link Database#expireDue}. */
    boolean run(Database database, long deadlineNanos) {
        if (!expireDueFields(database, deadlineNanos)) {
            return false;
        }
        if (database.ttlCount() == 0) {
            return true;
        }
        long now = database.keyspace().nowMillis();
        KeyTable table = database.table();
        long start = cursor;
        boolean wrapped = false;
        int checks = 0;
        do {
            Segment segment = table.segmentAt(cursor);
            if (segment.expiryLowerBound <= now && !table.isHidden(segment)) {
                expireSegment(database, segment, now);
                checks += 256;
            }
            cursor = table.after(cursor, segment);
            if (cursor == 0 && wrapped) {
                return true;
            }
            wrapped |= cursor == 0;
            if (++checks > 1024) {
                checks = 0;
                if (System.nanoTime() - deadlineNanos >= 0) {
                    return false;
                }
            }
        } while (!wrapped || Long.compareUnsigned(cursor, start) < 0);
        return true;
    }

    private static boolean expireDueFields(Database database, long deadlineNanos) {
        long now = database.keyspace().nowMillis();
        while (database.content().fieldExpiry.isDue(now)) {
            byte[] key = database.content().fieldExpiry.poll(now);
            if (key == null) {
                return true;
            }
            long hash = database.hash(key, 0, key.length);
            Segment segment = database.segment(hash);
            int slot = segment.find(hash, key, 0, key.length);
            if (slot >= 0 && segment.cellId(slot) == 0) {
                if (database.table().isHidden(segment)) {
                    database.content().fieldExpiry.postpone(key, now + HIDDEN_RETRY_MILLIS);
                } else if (segment.object(slot).value.nextFieldExpiryMillis() <= now) {
                    Expiry.expireFields(database, segment, slot, FIELDS_PER_STEP_MAX);
                } else {
                    Expiry.scheduleFieldExpiry(database, segment.object(slot));
                }
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                return false;
            }
        }
        return true;
    }

    private static void expireSegment(Database database, Segment segment, long now) {
        database.keyspace().beforeChange(database.content(), segment);
        long earliest = Long.MAX_VALUE;
        int slot = 0;
        while (slot < segment.slotCount()) {
            long at = segment.isUsed(slot) ? segment.expireAt(slot) : -1;
            if (at >= 0 && at <= now) {
                Expiry.expire(database, segment, slot);
            } else {
                if (at >= 0) {
                    earliest = Math.min(earliest, at);
                }
                slot++;
            }
        }
        segment.expiryLowerBound = earliest;
        segment.shrinkIfSparse();
    }
}
