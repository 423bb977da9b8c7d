package dev.vedette.keyspace;

/** Active expiry for one database: removes expired keys and hash fields that no command accesses. Thread: the event loop. */
final class ExpiryCycle {

    /** Maximum number of hash fields removed from one key per step. */
    private static final int FIELDS_PER_STEP_MAX = 1000;

    /** The clock is read after this many segments without expired data. */
    private static final int CHECKS_PER_CLOCK_READ = 1024;

    /** Scanning a segment counts as this many checks. */
    private static final int CHECKS_PER_SCAN = 256;

    /** The table position at which the next call resumes. */
    private long cursor;

    /** See {@link Database#expireDue}. */
    boolean run(Database database, long deadlineNanos) {
        long now = database.keyspace().nowMillis();
        FieldExpiry fields = database.content().fieldExpiry;
        if (database.ttlCount() == 0 && !fields.mayBeDue(now)) {
            cursor = 0;
            return true;
        }
        KeyTable table = database.table();
        int checks = 0;
        do {
            if (++checks > CHECKS_PER_CLOCK_READ) {
                checks = 0;
                if (System.nanoTime() - deadlineNanos >= 0) {
                    return false;
                }
            }
            Segment segment = table.segmentAt(cursor);
            if (segment.expiryLowerBound <= now && !table.isHidden(segment)) {
                expireKeys(database, segment, now);
                checks += CHECKS_PER_SCAN;
            }
            if (segment.fieldExpiryLowerBound <= now && !table.isHidden(segment)) {
                if (!expireFields(database, segment, now, deadlineNanos)) {
                    return false;
                }
                checks += CHECKS_PER_SCAN;
            }
            fields.visited(segment);
            cursor = table.after(cursor, segment);
        } while (cursor != 0);
        fields.passCompleted();
        return true;
    }

    /** Returns false if the deadline was reached before the end of the segment. */
    private static boolean expireFields(Database database, Segment segment, long now, long deadlineNanos) {
        FieldTtlSlots hashes = segment.fieldTtls();
        long earliest = Long.MAX_VALUE;
        for (int first = 0; hashes != null && first < segment.slotCount(); first += FieldTtlSlots.GROUP_SLOTS) {
            if (hashes.groupBound(first) <= now && !expireGroup(database, segment, hashes, first, deadlineNanos)) {
                return false;
            }
            earliest = Math.min(earliest, hashes.groupBound(first));
        }
        segment.fieldExpiryLowerBound = earliest;
        segment.shrinkIfSparse();
        return true;
    }

    private static boolean expireGroup(
            Database database, Segment segment, FieldTtlSlots hashes, int first, long deadlineNanos) {
        long now = database.keyspace().nowMillis();
        long earliest = Long.MAX_VALUE;
        int slot = first;
        while (slot < first + FieldTtlSlots.GROUP_SLOTS) {
            long at = hashes.contains(slot) ? segment.nextFieldExpiryMillis(slot) : Long.MAX_VALUE;
            if (at == Long.MAX_VALUE) {
                database.table().setFieldExpiry(segment, slot, at);
            }
            if (at > now) {
                earliest = Math.min(earliest, at);
                slot++;
                continue;
            }
            // The slot is checked again: its hash may have more expired fields, or another key may move into it.
            Expiry.expireFields(database, segment, slot, FIELDS_PER_STEP_MAX);
            database.writeBack();
            if (System.nanoTime() - deadlineNanos >= 0) {
                return false;
            }
        }
        hashes.setGroupBound(first, earliest);
        return true;
    }

    private static void expireKeys(Database database, Segment segment, long now) {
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
