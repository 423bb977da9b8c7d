package dev.vedette.store.machine;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Takes G1 through a whole concurrent cycle, so that the old generation's garbage goes back to the system.
 *
 * <p>A concurrent {@link System#gc} only marks, and frees regions that are entirely dead. The others are compacted by the
 * mixed collections that follow, but G1 starts those only when the young generation is full, and drops them at the next
 * marking. A store allocates so little that they may never come. So this class fills the young generation itself, and
 * marks once more at the end, which is when G1 shrinks the heap.
 *
 * <p>Thread: any but an event loop; a cycle takes as long as marking the heap twice.
 */
public final class HeapCompaction {

    /** Whether {@link System#gc} is concurrent, as the launcher's options tell. */
    public static final boolean CONCURRENT = Boolean.getBoolean("vedette.concurrent.gc");

    /** Free heap that a busy server should have for its young generation. */
    public static final int YOUNG_BYTES = 16 << 20;

    private static final long SMALL_HEAP_BYTES = 32 << 20;
    /** In a smaller heap a limit on what is free costs more than it wins. */
    private static final long TIGHT_BYTES_MIN = 128 << 20;

    private static final int REST_FREE_PERCENT = 1;
    private static final long LARGE_HEAP_BYTES = 1 << 30;
    /** With less than 4 % free each young collection starts a marking, which is long in a large heap. */
    private static final int LARGE_REST_FREE_PERCENT = 5;

    private static final int COLLECTIONS_MAX = 200;
    /** Mixed collections are over when so many in a row have freed nothing; the first after marking never does. */
    private static final int FRUITLESS_MAX = 3;

    private static final long PROGRESS_BYTES_MIN = 96 << 10;
    private static final int FILLER_BYTES = 32 << 10;
    /** More than the young generation of the launcher's options; a larger one is left to fill by itself. */
    private static final int FILLERS_MAX = (64 << 20) / FILLER_BYTES;
    /** Clients catch up between two pauses. */
    private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    private static volatile byte @Nullable [] unusedFiller;

    private HeapCompaction() {}

    /** The heap after a cycle. */
    public record Result(long usedBytes, long committedBytes) {}

    /** Runs a cycle. */
    public static Result run() {
        FreeHeap.restore();
        return cycle();
    }

    /** Runs a cycle that leaves hardly anything free, until {@link #expand} or {@link #run}. */
    public static Result runAtRest() {
        long used = usedBytes();
        if (used < TIGHT_BYTES_MIN) {
            return run();
        }
        FreeHeap.limit(used < LARGE_HEAP_BYTES ? REST_FREE_PERCENT : LARGE_REST_FREE_PERCENT);
        return cycle();
    }

    /** Runs a cycle that leaves as much free as the last one did. */
    public static void purge() {
        cycle();
    }

    private static Result cycle() {
        System.gc();
        // What cleaners and weak references held dies one round later, which matters in a small heap only.
        int rounds = usedBytes() < SMALL_HEAP_BYTES ? 2 : 1;
        for (int round = 0; CONCURRENT && round < rounds; round++) {
            compact();
            System.gc();
        }
        return new Result(usedBytes(), Runtime.getRuntime().totalMemory());
    }

    /**
     * Makes room for a young generation again in a heap that has shrunk. G1 would wait with that until its pauses take
     * a hundredth of the time. It grows at once for a large array, which the next collection frees.
     */
    public static void expand() {
        FreeHeap.restore();
        Runtime heap = Runtime.getRuntime();
        if (heap.maxMemory() - heap.totalMemory() > 2L * YOUNG_BYTES) {
            unusedFiller = new byte[YOUNG_BYTES];
            unusedFiller = null;
        }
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

    /** Allocates until a collection has happened; false when none comes. */
    private static boolean fillYoungGeneration() {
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
            // The collector has just done all it can.
            return false;
        }
    }

    private static long usedBytes() {
        Runtime heap = Runtime.getRuntime();
        return heap.totalMemory() - heap.freeMemory();
    }
}
