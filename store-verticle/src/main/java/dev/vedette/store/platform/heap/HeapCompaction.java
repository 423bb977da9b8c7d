package dev.vedette.store.platform.heap;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Drives G1 through a complete concurrent cycle so that old-generation garbage is returned to the OS.
 *
 * <p>A concurrent {@link System#gc} only marks the heap and frees regions that are entirely dead. The mixed collections
 * that follow compact the other regions, but G1 runs them only when the young generation is full, and cancels them at
 * the next marking. The store allocates so little that they may never run. This class therefore fills the young
 * generation itself, and then triggers another marking, at which G1 shrinks the heap.
 *
 * <p>A cycle never runs on an event loop, because it takes as long as marking the heap twice.
 */
public final class HeapCompaction {

    /** Whether the launcher has configured {@link System#gc} to run concurrently. */
    public static final boolean CONCURRENT = Boolean.getBoolean("vedette.concurrent.gc");

    private static final long SMALL_HEAP_BYTES = 32 << 20;

    private static final int COLLECTIONS_MAX = 200;
    /**
     * Mixed collections are considered finished after this many in a row free nothing. The first one after marking
     * never frees anything.
     */
    private static final int FRUITLESS_MAX = 3;

    private static final long PROGRESS_BYTES_MIN = 96 << 10;
    private static final int FILLER_BYTES = 32 << 10;
    /**
     * Covers more than the young generation that the launcher configures. A larger young generation is not filled
     * artificially.
     */
    private static final int FILLERS_MAX = (64 << 20) / FILLER_BYTES;
    /** Delay between collections, which lets clients catch up after each GC pause. */
    private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    private static volatile byte @Nullable [] unusedFiller;

    private HeapCompaction() {}

    /** The heap size after a cycle. */
    public record Result(long usedBytes, long committedBytes) {}

    /** Runs a cycle for MEMORY PURGE. */
    public static void purge() {
        run();
    }

    /** Runs a cycle, and blocks until it is done. Cycles run one at a time, or each would cancel the other's mixed collections. */
    static synchronized Result run() {
        System.gc();
        // Objects held by cleaners and weak references need a second round, which matters only in a small heap.
        int rounds = usedBytes() < SMALL_HEAP_BYTES ? 2 : 1;
        for (int round = 0; CONCURRENT && round < rounds; round++) {
            compact();
            System.gc();
        }
        return new Result(usedBytes(), Runtime.getRuntime().totalMemory());
    }

    private static void compact() {
        long before = usedBytes();
        int fruitless = 0;
        for (int i = 0; i < COLLECTIONS_MAX && fruitless < FRUITLESS_MAX && fillYoungGeneration(); i++) {
            long used = usedBytes();
            fruitless = before - used < PROGRESS_BYTES_MIN ? fruitless + 1 : 0;
            before = used;
            LockSupport.parkNanos(REST_NANOS);
        }
    }

    /** Allocates until a collection occurs. Returns false if none does. */
    static boolean fillYoungGeneration() {
        try {
            long before = usedBytes();
            for (int i = 0; i < FILLERS_MAX; i++) {
                unusedFiller = new byte[FILLER_BYTES];
                unusedFiller = null;
                long used = usedBytes();
                if (used < before) {
                    return true;
                }
                before = used;
            }
            return false;
        } catch (OutOfMemoryError full) {
            // The GC has already freed everything it can.
            return false;
        }
    }

    static long usedBytes() {
        Runtime heap = Runtime.getRuntime();
        return heap.totalMemory() - heap.freeMemory();
    }
}
