package dev.vedette.keyspace;

import static dev.vedette.keyspace.NativeMemory.ALL;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One segment's entries as of a snapshot point: the cell IDs of packed entries, whose cells the keyspace leaves
 * unmodified, and copies of heap entries, whose values are pinned.
 *
 * <p>The keyspace's thread fills an instance. Each snapshot that receives it reads it through its own {@link Reader}.
 * The last {@link #release} returns it to the pool.
 */
public final class HeldEntries {

    /**
     * Recycles instances among the active snapshots. Under load, a snapshot captures all cell IDs within a second but
     * takes many seconds to write them out, so the IDs are stored off-heap where the GC does not copy them.
     */
    static final class Pool {
        private static final long RANGE_BYTES = 4L << 30;
        private static final int CELL_IDS_BYTES = Integer.BYTES * Segment.SLOTS_MAX;
        /** Memory is committed in steps of this size. */
        private static final long STEP_BYTES = 1 << 20;

        private final ConcurrentLinkedQueue<HeldEntries> idle = new ConcurrentLinkedQueue<>();
        private final List<HeldEntries> all = new ArrayList<>();
        private @Nullable NativeMemory memory;
        private long usedBytes;

        HeldEntries take() {
            HeldEntries taken = idle.poll();
            if (taken == null) {
                taken = new HeldEntries(this);
                all.add(taken);
            }
            return taken;
        }

        /**
         * Allocates space for one segment's cell IDs and returns its address, or 0 on failure. The space lives as long
         * as the pool.
         */
        private long room() {
            NativeMemory range = memory;
            if (range == null) {
                range = NativeMemory.reserve(RANGE_BYTES);
                range.avoidHugePages(0);
                memory = range;
            }
            long end = usedBytes + CELL_IDS_BYTES;
            if (end > range.bytes() || !range.makeWritable(end + STEP_BYTES - 1 & -STEP_BYTES)) {
                return 0;
            }
            usedBytes += CELL_IDS_BYTES;
            return range.address() + usedBytes - CELL_IDS_BYTES;
        }

        /** Releases the pool's memory. No snapshot may be active, and all readers must have finished. */
        void close() {
            // A visitor that ended early may not have released its entries.
            all.forEach(HeldEntries::unpin);
            if (memory != null) {
                memory.close(usedBytes);
            }
        }
    }

    private final Pool pool;
    private final AtomicInteger readers = new AtomicInteger();
    private @Nullable Cells cells;
    /** Off-heap address of the cell IDs, or 0. */
    private long room;
    /** Heap fallback for the cell IDs if off-heap allocation fails. */
    private int[] cellIds = new int[0];

    private int cellCount;
    private final List<HeldValue> objects = new ArrayList<>();
    /** True if there is one recipient, which may then finish single entries. */
    private boolean exclusive;
    /** Owned by the keyspace's thread. */
    private @Nullable Consumer<HeldValue> orphanListener;

    /** A copy of a heap entry, with the pin on its value. */
    public final class HeldValue {
        private volatile @Nullable Entry entry;
        private final @Nullable ValueVersion pin;

        private HeldValue(Entry entry) {
            this.entry = entry;
            ValueMemory blobs = entry.value.blobs;
            this.pin = blobs == null ? null : blobs.pin();
        }

        /** Returns the entry, or null after {@link #finish}. */
        public @Nullable Object entry() {
            return entry;
        }

        /** Unpins the value, and makes the {@link Reader} skip it. Call on the reader's thread. Idempotent. */
        public void finish() {
            if (entry != null) {
                entry = null;
                if (pin != null) {
                    pin.unpin();
                }
            }
        }

        void orphaned() {
            if (entry != null && orphanListener != null) {
                orphanListener.accept(this);
            }
        }
    }

    private HeldEntries(Pool pool) {
        this.pool = pool;
    }

    // ------------------------------------------------------------------ filling

    void addPacked(Cells of, int cellId) {
        cells = of;
        if (room != 0) {
            ALL.set(JAVA_INT, room + (long) Integer.BYTES * cellCount++, cellId);
        } else {
            addFirst(cellId);
        }
    }

    private void addFirst(int cellId) {
        if (cellCount == 0) {
            room = pool.room();
        }
        if (room != 0) {
            ALL.set(JAVA_INT, room, cellId);
        } else {
            if (cellCount == cellIds.length) {
                cellIds = Arrays.copyOf(cellIds, Segment.SLOTS_MAX);
            }
            cellIds[cellCount] = cellId;
        }
        cellCount++;
    }

    private int cellId(int number) {
        return room != 0 ? ALL.get(JAVA_INT, room + (long) Integer.BYTES * number) : cellIds[number];
    }

    void addObject(Entry entry) {
        HeldValue held = new HeldValue(entry);
        objects.add(held);
        if (held.pin != null && entry.value.blobBytes() > Entries.PACKED_VALUE_BYTES_MAX) {
            held.pin.capturedBy(held);
        }
    }

    private void unpin() {
        objects.forEach(HeldValue::finish);
        objects.clear();
    }

    /** Sets the reference count: the number of {@link #release} calls to expect. */
    void share(int count) {
        readers.set(count);
        exclusive = count == 1;
        orphanListener = null;
        if (count == 0) {
            empty();
        }
    }

    private void empty() {
        unpin();
        cells = null;
        cellCount = 0;

        pool.idle.add(this);
    }

    // ------------------------------------------------------------------ reading

    /** Returns the number of entries. */
    public int count() {
        return cellCount + objects.size();
    }

    /**
     * Reports each large, unfinished value that loses its key, so that the recipient can finish it early. Has no effect if several
     * snapshots share these entries. Thread, also of the listener: the keyspace's.
     */
    public void onOrphaned(Consumer<HeldValue> listener) {
        orphanListener = exclusive ? listener : null;
    }

    /** Drops one reference. Each recipient must call this exactly once when it has finished reading. Thread-safe. */
    public void release() {
        if (readers.decrementAndGet() == 0) {
            empty();
        }
    }

    /** Returns an iterator over the entries, for use by one thread. */
    public Reader reader() {
        return new Reader();
    }

    /**
     * Reads collections directly from their cells. Open collections belong to the event loop and are newer than the
     * snapshot point.
     */
    private final class Borrowing implements PackedString.Collections {
        private PackedCollection.@Nullable Reader reader;

        @Override
        public PackableValue at(int cellId, long address) {
            if (reader == null) {
                reader = Objects.requireNonNull(cells).collectionReader();
            }
            return reader.borrow(address);
        }
    }

    /** See {@link #reader}. */
    public final class Reader {
        private final PackedString view = new PackedString(new Borrowing());
        private int nextIndex;

        private Reader() {}

        /**
         * Returns the next entry, or null at the end. Read it through {@link Entries}; it is valid until the next call.
         */
        public @Nullable Object next() {

            Cells memory = cells;
            if (memory != null && nextIndex < cellCount) {
                int cellId = cellId(nextIndex++);
                view.pointAt(memory.address(cellId), cellId);
                return view;
            }
            Object entry = null;
            while (entry == null && nextIndex < count()) {
                entry = objects.get(nextIndex++ - cellCount).entry();
            }
            return entry;
        }

        /** Unpins the last entry's value now, unless another snapshot shares it. */
        public void finishEntry() {
            if (exclusive && nextIndex > cellCount) {
                objects.get(nextIndex - cellCount - 1).finish();
            }
        }
    }
}
