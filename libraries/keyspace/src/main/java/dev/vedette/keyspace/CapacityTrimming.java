package dev.vedette.keyspace;

/**
 * Releases the spare capacity of one idle database: empty table slots, unused bytes in heap values, and free pages of
 * cells. A pass starts only after a substantial share of the data has changed, so the cost of trimming and regrowing is
 * small relative to those changes. Thread: the event loop.
 */
final class CapacityTrimming {

    static final int CHANGES_MIN = 16_384;
    /** Larger values are skipped because compacting one would take too long for a single step. */
    static final int VALUE_BYTES_MAX = 512 << 10;

    private static final int CHANGED_SHARE = 8;

    private boolean running;
    /** The position at which the pass resumes. An entry that moves between steps may be skipped, which is harmless. */
    private long position;

    private int slot;
    private long keysAtLastPass;
    private long changesAtLastPass;

    /** Starts a new pass, abandoning any unfinished one. */
    void begin(Database database) {
        running = true;
        position = 0;
        slot = 0;
        keysAtLastPass = database.size();
        changesAtLastPass = database.content().bytes.changes();
    }

    /** See {@link Keyspace#trim}. */
    boolean run(Database database, long deadlineNanos) {
        if (isDue(database)) {
            begin(database);
        }
        while (running && System.nanoTime() - deadlineNanos < 0) {
            Segment segment = database.table().segmentAt(position);
            if (segment.mayHaveObjects() && slot < segment.slotCount()) {
                trimValue(database, segment);
                slot++;
                continue;
            }
            segment.trim();
            slot = 0;
            position = database.table().after(position, segment);
            if (position == 0) {
                running = false;
                database.content().cells.trim();
            }
        }
        return running;
    }

    private boolean isDue(Database database) {
        long changes = Math.abs(database.size() - keysAtLastPass)
                + database.content().bytes.changes()
                - changesAtLastPass;
        return changes >= Math.max(CHANGES_MIN, database.size() / CHANGED_SHARE);
    }

    private void trimValue(Database database, Segment segment) {
        if (segment.isUsed(slot) && segment.cellId(slot) == 0) {
            Entry entry = segment.object(slot);
            if (!entry.value.isLent() && entry.value.memoryBytes() <= VALUE_BYTES_MAX) {
                database.content().bytes.markDirty(entry);
                changesAtLastPass++; // exclude changes made by this pass
                entry.value.compact();
            }
        }
    }
}
