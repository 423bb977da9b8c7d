package dev.vedette.store.platform.heap;

import java.util.function.LongSupplier;

/**
 * Frees dead large arrays before they grow the heap into the memory that off-heap data needs.
 *
 * <p>G1 allocates a large array outside the young generation, and frees a dead one at the next young collection. Commands
 * on long values allocate little else, so that collection may not come until the heap has reached its maximum size. This
 * class causes one whenever the heap has grown by more than the young generation holds. The allocating thread does the
 * work, because it could outrun a background thread. Thread-safe.
 */
public final class LargeGarbage {

    /** Exceeds the young generation that the launcher configures, so that small objects never cause a collection. */
    private static final long GROWTH_BYTES_MIN = 32L << 20;

    private static final long GROWTH_BYTES_MAX = 96L << 20;
    private static final int HEAP_SHARE = 32;

    /** Does nothing in a JVM that the launcher has not configured. */
    public static final LargeGarbage OF_PROCESS = new LargeGarbage(
            Runtime.getRuntime().maxMemory(),
            HeapCompaction.CONCURRENT ? HeapCompaction::usedBytes : () -> 0,
            HeapCompaction::fillYoungGeneration);

    private final long toleratedBytes;
    private final LongSupplier usedBytes;
    private final Runnable youngCollection;
    /** The lowest heap usage seen since the last collection. */
    private long lowestBytes = Long.MAX_VALUE;

    LargeGarbage(long maxHeapBytes, LongSupplier usedBytes, Runnable youngCollection) {
        this.toleratedBytes = Math.clamp(maxHeapBytes / HEAP_SHARE, GROWTH_BYTES_MIN, GROWTH_BYTES_MAX);
        this.usedBytes = usedBytes;
        this.youngCollection = youngCollection;
    }

    /** Call between pieces of work that may allocate large arrays. */
    public synchronized void collectIfDue() {
        long used = usedBytes.getAsLong();
        lowestBytes = Math.min(lowestBytes, used);
        if (used - lowestBytes > toleratedBytes) {
            youngCollection.run();
            lowestBytes = usedBytes.getAsLong();
        }
    }
}
