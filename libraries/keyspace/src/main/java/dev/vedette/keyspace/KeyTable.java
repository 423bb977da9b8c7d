package dev.vedette.keyspace;

import java.util.Arrays;
import java.util.List;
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
 * <p>Each key has a fixed 64-bit <em>position</em>, and each segment covers a range of positions. A position is
 * therefore a stable cursor for SCAN, snapshots and active expiry: resizing between steps never skips a key, and a split
 * never repeats one.
 */
abstract sealed class KeyTable permits SingleTable, SlotTable {

    private static final int DEPTH_MAX = 30;
    final Cells cells;
    private long size;
    private long ttlCount;
    private long fieldTtlCount;
    /** Accumulates prefetched values so that the JIT cannot eliminate the loads. Never read. */
    private int unusedSum;

    private int[] prefetchCellIds = {};

    KeyTable(Cells cells) {
        this.cells = cells;
    }

    long size() {
        return size;
    }

    long ttlCount() {
        return ttlCount;
    }

    long fieldTtlCount() {
        return fieldTtlCount;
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
            countKeys(segment, 1);
        } else {
            setFieldExpiry(segment, slot, Long.MAX_VALUE);
        }
        countExpiry(segment, hadTtl, expireAt);
        return segment;
    }

    /** Records that an entry of the segment now expires at {@code expireAt}, or never if that is -1. */
    void countExpiry(Segment segment, boolean hadTtl, long expireAt) {
        if (hadTtl != expireAt >= 0) {
            countTtls(segment, hadTtl ? -1 : 1);
        }
        if (expireAt >= 0) {
            segment.expiryLowerBound = Math.min(segment.expiryLowerBound, expireAt);
        }
    }

    /** Calls {@link Segment#setFieldExpiry}, and updates the count of hashes with field TTLs. */
    void setFieldExpiry(Segment segment, int slot, long millis) {
        boolean had = segment.hasFieldTtls(slot);
        if (had != (millis != Long.MAX_VALUE)) {
            fieldTtlCount += had ? -1 : 1;
        }
        segment.setFieldExpiry(slot, millis);
    }

    /** Empties a slot whose storage has been released. */
    void remove(Segment segment, int slot) {
        setFieldExpiry(segment, slot, Long.MAX_VALUE);
        segment.removeAt(slot);
        countKeys(segment, -1);
    }

    void countKeys(Segment segment, int change) {
        size += change;
    }

    void countTtls(Segment segment, int change) {
        ttlCount += change;
    }

    abstract void presize(long keys, long snapshotNumber);

    /** Returns the segment for a hash from {@link Database#hash}. */
    abstract Segment segment(long hash);

    /** Returns the segment that covers the position. The first position is 0. */
    abstract Segment segmentAt(long position);

    /** Given a position and its segment, returns a position in the next segment that may have keys, or 0 at the end. */
    abstract long after(long position, Segment segment);

    /** Replaces the full segment of the hash with its two halves. */
    abstract void split(long hash, Segment full);

    /** Splits a segment of the directory. Returns the directory, or its replacement if it had to double. */
    static Segment[] split(Segment[] before, long hash, Segment full) {
        Segment[] directory = full.depth == depth(before) ? HashDirectory.doubled(before, DEPTH_MAX) : before;
        Segment.Halves halves = full.split();
        int span = directory.length >>> full.depth;
        int first = HashDirectory.index(hash, depth(directory)) & -span;
        Arrays.fill(directory, first, first + span / 2, halves.low());
        Arrays.fill(directory, first + span / 2, first + span, halves.high());
        return directory;
    }

    static int depth(Segment[] directory) {
        return Integer.numberOfTrailingZeros(directory.length);
    }

    abstract List<Segment[]> directories();

    long tableBytes() {
        long bytes = 0;
        for (Segment[] directory : directories()) {
            bytes += 16 + 4L * directory.length;
            for (Segment segment : SegmentScans.segments(directory, depth(directory))) {
                bytes += segment.tableBytes();
            }
        }
        return bytes;
    }

    String describeTable() {
        long segments = 0;
        long slots = 0;
        long references = 0;
        for (Segment[] directory : directories()) {
            references += directory.length;
            for (Segment segment : SegmentScans.segments(directory, depth(directory))) {
                segments++;
                slots += segment.slotCount();
            }
        }
        return "[Dictionary HT]\n table size: " + slots + "\n number of elements: " + size + "\n segments: " + segments
                + "\n directory size: " + references + "\n[Expires HT]\n number of elements: " + ttlCount + "\n";
    }

    void forEach(boolean includingHidden, Consumer<Object> action) {
        for (Segment[] directory : directories()) {
            if (includingHidden || !isHidden(directory[0])) {
                SegmentScans.forEach(directory, depth(directory), action);
            }
        }
    }

    /** Returns whether the segment's keys are hidden; see {@link Database#setHiddenSlots}. */
    boolean isHidden(Segment segment) {
        return false;
    }

    long visibleSize() {
        return size;
    }

    long visibleTtlCount() {
        return ttlCount;
    }

    // The methods below skip hidden keys.

    abstract long scan(long cursor, long count, Consumer<Object> action);

    abstract @Nullable Object random();

    abstract boolean sample(Random random, int count, boolean onlyWithTtl, Consumer<Object> action);
}
