package dev.vedette.store.keyspace;

import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A database's extendible hash table of {@link Segment}s.
 *
 * <pre>
 *   directory (2^globalDepth references)         hash = pppp........ssssssss
 *   +-----+-----+-----+-----+                           |            |
 *   | 000 | 001 | 010 | 011 | ...                       |            +-- slot in the segment
 *   +--|--+--|--+--|--+--|--+                           +-- top bits: index in the directory
 *      |     |     +--+--+
 *      v     v        v
 *   segment segment segment (depth 2: two directory entries point to it)
 * </pre>
 *
 * <p>A full segment splits in two on the next hash bit. If it already uses all directory bits, the directory doubles
 * first. Each step moves the entries of at most one segment, so no command waits for a full rehash.
 *
 * <p>The directory orders segments by hash prefix. A prefix is therefore a stable cursor for SCAN, snapshots and active
 * expiry: resizing between steps never skips a key, and a split never repeats one.
 */
final class KeyTable {

    private static final int DEPTH_MAX = 30;
    /** Keys per segment when presizing, low enough that few segments have to split. */
    private static final int EXPECTED_LOAD = Segment.SLOTS_MAX * 3 / 4;

    private final Cells cells;
    private int globalDepth;
    private Segment[] directory;
    private long size;
    private long ttlCount;
    /** Accumulates prefetched values so that the JIT cannot eliminate the loads. Never read. */
    private int unusedSum;

    private int[] prefetchCellIds = {};

    KeyTable(Cells cells, long snapshotNumber) {
        this.cells = cells;
        this.directory = new Segment[] {new Segment(cells, 0, Segment.SLOTS_MIN, snapshotNumber)};
    }

    long size() {
        return size;
    }

    long ttlCount() {
        return ttlCount;
    }

    void prefetchSlots(long[] hashes, int count) {
        int sum = 0;
        // Do not branch on the loaded values: a misprediction would stall on the cache miss.
        for (int i = 0; i < count; i++) {
            sum += segment(hashes[i]).prefetchSlot(hashes[i]);
        }
        unusedSum += sum;
    }

    void prefetch(long[] hashes, int count, @Nullable Value @Nullable [] values) {
        if (size >= Database.PREFETCH_SIZE_MIN) {
            prefetchSlots(hashes, count);
        }
        if (prefetchCellIds.length < count) {
            prefetchCellIds = new int[hashes.length];
        }
        int packed = 0;
        for (int i = 0; i < count; i++) {
            Segment segment = segment(hashes[i]);
            int slot = segment.likelySlot(hashes[i]);
            int cellId = slot < 0 ? 0 : segment.cellId(slot);
            if (cellId != 0) {
                prefetchCellIds[packed++] = cellId;
            }
            if (values != null) {
                values[i] = slot < 0 || cellId != 0 ? null : segment.object(slot).value;
            }
        }
        // A separate tight loop keeps many loads in flight at once.
        for (int i = 0; i < packed; i++) {
            unusedSum += PackedString.prefetch(cells.address(prefetchCellIds[i]));
        }
    }

    /**
     * Updates the key and TTL counts for an incoming entry, and grows the table if the key is new. Returns the entry's
     * segment.
     */
    Segment admit(long hash, Segment found, int slot, long expireAt) {
        Segment segment = found;
        boolean hadTtl = slot >= 0 && segment.expireAt(slot) >= 0;
        if (slot < 0) {
            // A listener may have modified the table in the meantime, so look the segment up again.
            segment = segment(hash);
            while (segment.isFull()) {
                if (segment.canGrow()) {
                    segment.grow();
                } else {
                    split(hash, segment);
                    segment = segment(hash);
                }
            }
            size++;
        }
        countExpiry(segment, hadTtl, expireAt);
        return segment;
    }

    /** Records that an entry of the segment now expires at {@code expireAt}, or never if that is -1. */
    void countExpiry(Segment segment, boolean hadTtl, long expireAt) {
        if (hadTtl) {
            ttlCount--;
        }
        if (expireAt >= 0) {
            ttlCount++;
            segment.expiryLowerBound = Math.min(segment.expiryLowerBound, expireAt);
        }
    }

    /** Empties a slot whose storage has been released. */
    void remove(Segment segment, int slot) {
        segment.removeAt(slot);
        size--;
    }

    void presize(long keys, long snapshotNumber) {
        int depth = 0;
        while (keys >>> depth > EXPECTED_LOAD) {
            depth++;
        }
        if (size > 0 || depth == 0) {
            return;
        }
        globalDepth = depth;
        directory = new Segment[1 << depth];
        Arrays.setAll(directory, i -> new Segment(cells, globalDepth, Segment.SLOTS_MAX, snapshotNumber));
    }

    Segment[] directory() {
        return directory;
    }

    Segment segment(long hash) {
        return directory[index(hash)];
    }

    private int index(long hash) {
        return HashDirectory.index(hash, globalDepth);
    }

    private void split(long hash, Segment full) {
        if (full.depth == globalDepth) {
            directory = HashDirectory.doubled(directory, DEPTH_MAX);
            globalDepth++;
        }
        Segment.Halves halves = full.split();
        int span = 1 << (globalDepth - full.depth);
        int first = index(hash) & -span;
        Arrays.fill(directory, first, first + span / 2, halves.low());
        Arrays.fill(directory, first + span / 2, first + span, halves.high());
    }

    long tableBytes() {
        long bytes = 16 + 4L * directory.length;
        for (Segment segment : SegmentScans.segments(directory, globalDepth)) {
            bytes += segment.tableBytes();
        }
        return bytes;
    }

    String describeTable() {
        long segments = 0;
        long slots = 0;
        for (Segment segment : SegmentScans.segments(directory, globalDepth)) {
            segments++;
            slots += segment.slotCount();
        }
        return "[Dictionary HT]\n table size: " + slots + "\n number of elements: " + size + "\n segments: " + segments
                + "\n directory size: " + directory.length + "\n[Expires HT]\n number of elements: " + ttlCount + "\n";
    }

    void forEach(Consumer<Object> action) {
        SegmentScans.forEach(directory, globalDepth, action);
    }

    long scan(long cursor, long count, Consumer<Object> action) {
        return SegmentScans.scan(directory, globalDepth, cursor, count, action);
    }

    @Nullable
    Object random() {
        return size == 0 ? null : SegmentScans.random(directory);
    }

    boolean sample(Random random, int count, boolean onlyWithTtl, Consumer<Object> action) {
        long wanted = Math.min(count, onlyWithTtl ? ttlCount : size);
        return wanted > 0 && SegmentScans.sample(directory, globalDepth, random, wanted, onlyWithTtl, action) > 0;
    }
}
