package dev.vedette.store.keyspace;

/**
 * A pass over one database at rest that gives back the room kept for growth: empty slots of the table, the spare bytes of
 * values on the heap, free pages of cells. It is due when a good part of the data has changed, so that its cost, and that of
 * growing again, is small beside that of the changes. Thread: the event loop.
 */
final class Trimming {

    static final int CHANGES_MIN = 16_384;
    /** A larger value would take too long for one step. */
    static final int VALUE_BYTES_MAX = 512 << 10;

    private static final int CHANGED_SHARE = 8;

    private boolean running;
    /** Where the pass goes on. An entry that moves between two steps may be passed over, which does no harm. */
    private long prefix;

    private int slot;
    private long keysAtLastPass;
    private long changesAtLastPass;

    /** Begins a pass, also in place of one that was interrupted. */
    void begin(Database database) {
        running = true;
        prefix = 0;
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
            Segment segment = database.segment(prefix);
            if (segment.mayHaveObjects() && slot < segment.slotCount()) {
                trimValue(database, segment);
                slot++;
                continue;
            }
            segment.trim();
            slot = 0;
            prefix = segment.nextPrefix(prefix);
            if (prefix == 0) {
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
        if (segment.isUsed(slot) && segment.place(slot) == 0) {
            Entry entry = segment.object(slot);
            if (!entry.value.isLent() && entry.value.memoryBytes() <= VALUE_BYTES_MAX) {
                database.content().bytes.changing(entry);
                changesAtLastPass++; // its own do not count
                entry.value.compact();
            }
        }
    }
}
