package dev.vedette.store.platform.heap;

import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Frees garbage before it grows the heap into the memory that off-heap data needs. The allocating thread causes the collection,
 * because it could outrun a background thread. Does nothing in a JVM that the launcher has not configured. Thread-safe.
 */
public final class HeapGrowth {

    /** Exceeds the young generation that the launcher configures, so that small objects never cause a collection. */
    private static final long GROWTH_BYTES_MIN = 32L << 20;

    private static final long GROWTH_BYTES_MAX = 96L << 20;
    private static final int HEAP_SHARE = 32;

    /**
     * G1 allocates a large array outside the young generation, and frees a dead one at the next young collection. Commands on long
     * values allocate little else, so that collection may not come until the heap has reached its maximum size.
     */
    public static final HeapGrowth LARGE_ARRAYS = ofProcess(HeapCompaction::fillYoungGeneration);

    /** Buffers that have outlived a young collection are freed only by a whole compaction. That blocks, so no event loop may use this. */
    public static final HeapGrowth PROMOTED = ofProcess(HeapCompaction::run);

    private final long toleratedBytes;
    private final LongSupplier usedBytes;
    private final Runnable collection;
    /** The lowest heap usage seen since the last collection. */
    private long lowestBytes = Long.MAX_VALUE;

    HeapGrowth(long maxHeapBytes, LongSupplier usedBytes, Runnable collection) {
        this.toleratedBytes = Math.clamp(maxHeapBytes / HEAP_SHARE, GROWTH_BYTES_MIN, GROWTH_BYTES_MAX);
        this.usedBytes = usedBytes;
        this.collection = collection;
    }

    private static HeapGrowth ofProcess(Runnable collection) {
        LongSupplier used = HeapCompaction.CONCURRENT ? HeapCompaction::usedBytes : () -> 0;
        return new HeapGrowth(Runtime.getRuntime().maxMemory(), used, collection);
    }

    /** Call between pieces of work that produce this kind of garbage. */
    public void collectIfDue() {
        collectIfDue(_ -> 0);
    }

    /** Tolerates more: half of the machine's free memory, and the quarter of the heap that {@code MemoryBounds} allows for, if both fit. */
    public void collectIfScarce(long freeBytes) {
        collectIfDue(liveBytes -> Math.clamp(liveBytes / 4 + freeBytes / 2, 0, Math.max(0, freeBytes)));
    }

    private synchronized void collectIfDue(LongUnaryOperator extraBytes) {
        long used = usedBytes.getAsLong();
        lowestBytes = Math.min(lowestBytes, used);
        if (used - lowestBytes > toleratedBytes + extraBytes.applyAsLong(lowestBytes)) {
            collection.run();
            lowestBytes = usedBytes.getAsLong();
        }
    }
}
