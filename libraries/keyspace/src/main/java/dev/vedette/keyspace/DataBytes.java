package dev.vedette.keyspace;

import java.util.Arrays;

/**
 * Tracks the memory used by a database's keys and values incrementally, without scanning the data.
 *
 * <p>{@link Cells} counts the packed entries. Heap values are modified in place, so the database marks an entry as
 * dirty before modifying it, and dirty entries are remeasured before the total is next read. Repeated changes between
 * two reads cost one measurement.
 *
 * <p>{@link Entry#accounted} holds the entry's size, excluding its table slot. It is bitwise inverted
 * while the entry is dirty, and 0 while the entry is not in the table.
 */
final class DataBytes {

    /** A smaller value that has no packed form stays on the heap, where its handles are as large as its content. */
    private static final int OFF_HEAP_BYTES_MIN = 256;

    private static final int DIRTY_MAX = 64;

    private final Cells cells;
    private final CollectionPacking packing;
    private final BlobHeap blobs;
    private long bytes;
    private long objects;
    private Entry[] dirty = new Entry[8];
    private int dirtyCount;
    private long changes;

    DataBytes(Cells cells, CollectionPacking packing, BlobHeap blobs) {
        this.blobs = blobs;
        this.packing = packing;
        this.cells = cells;
    }

    /** Returns the total size of all entries in bytes. */
    long get() {
        measure();
        return bytes + cells.bytes() + (cells.count() + objects) * Segment.SLOT_BYTES;
    }

    /** Returns the number of modifications to heap values so far. */
    long changes() {
        return changes;
    }

    /** Starts tracking an entry that was added to the table. */
    void added(Entry entry) {
        objects++;
        entry.value.retain();
        attachIfLarge(entry.value);
        entry.accounted = ~0;
        addDirty(entry);
    }

    /** Stops tracking an entry that was removed from the table. */
    void removed(Entry entry) {
        objects--;
        entry.value.release();
        bytes -= of(entry);
        entry.accounted = 0;
    }

    /** Returns the entry's size in bytes as of its last measurement. */
    static long of(Entry entry) {
        return entry.accounted < 0 ? ~entry.accounted : entry.accounted;
    }

    /** Marks the entry as dirty. Call before modifying its value. */
    void markDirty(Entry entry) {
        changes++;
        attachIfLarge(entry.value);
        if (entry.accounted >= 0) {
            entry.accounted = ~entry.accounted;
            addDirty(entry);
        }
    }

    private void addDirty(Entry entry) {
        if (dirtyCount == DIRTY_MAX) {
            measure();
        }
        if (dirtyCount == dirty.length) {
            dirty = Arrays.copyOf(dirty, dirtyCount * 2);
        }
        dirty[dirtyCount++] = entry;
    }

    /** Remeasures the dirty entries, moves large ones off-heap, and offers small ones for packing. */
    void measure() {
        for (int i = 0; i < dirtyCount; i++) {
            Entry entry = dirty[i];
            // Skips entries that were removed in the meantime, and duplicates that were already measured.
            if (entry.accounted < 0) {
                attachIfLarge(entry.value);
                packing.offer(entry);
                long size = Entries.memoryBytes(entry) - Segment.SLOT_BYTES & -Long.BYTES;
                bytes += size - ~entry.accounted;
                entry.accounted = size;
            }
        }
        Arrays.fill(dirty, 0, dirtyCount, null);
        dirtyCount = 0;
    }

    private void attachIfLarge(Value value) {
        if (value.blobBytes()
                > (value instanceof PackableValue ? Entries.PACKED_VALUE_BYTES_MAX : OFF_HEAP_BYTES_MIN)) {
            value.memory().attach(blobs);
        }
    }
}
