package dev.vedette.store.state.memory;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.platform.heap.HeapLimit;
import dev.vedette.store.platform.heap.JavaHeap;
import dev.vedette.store.state.instance.ServerClock;
import java.lang.System.Logger.Level;

/**
 * The last defence against a full heap: measures the live objects that the counted sizes miss. {@link MemoryUse} adds them, so that writes are
 * rejected, or keys evicted, when live objects take seven eighths of the heap.
 *
 * <p>Only a full GC separates live objects from garbage. One is forced only if the heap is so full that the JVM is about to need it anyway.
 * Afterwards the result is lowered optimistically. That is safe, because a heap that is still full is then measured again.
 *
 * <p>Thread: the event loop.
 */
final class UncountedHeap {

    private static final int FREE_SHARE = 8;

    /** A result that rejects writes expires after this many times the duration of its GC. The factor doubles while no data changes. */
    private static final int REST_FACTOR_MIN = 8;

    private static final int REST_FACTOR_MAX = 256;

    private final JavaHeap heap;
    private final ServerClock clock;
    private final System.Logger log;
    private long bytes;
    /** The lowest counted size of the data since the measurement. */
    private long lowestDataBytes;

    private long measuredMillis;
    private long measuredChanges = -1;
    private long pauseMillis;
    private int restFactor = REST_FACTOR_MIN;

    UncountedHeap(JavaHeap heap, ServerClock clock, System.Logger log) {
        this.heap = heap;
        this.clock = clock;
        this.log = log;
    }

    /** Returns the uncounted bytes, assuming that they shrink in proportion to the counted size of the data. */
    long bytes(long dataBytes) {
        return dataBytes < lowestDataBytes ? (long) ((double) bytes * dataBytes / lowestDataBytes) : bytes;
    }

    /**
     * Updates the uncounted bytes, and returns the heap that was free before any GC. Call between commands, when no temporary objects are live.
     *
     * @param countedBytes all counted heap memory
     * @param dataBytes the data's part of it
     * @param changes a number that changes with the data
     * @param writing whether the next command may need memory
     */
    long check(MemoryBounds bounds, long countedBytes, long dataBytes, long changes, boolean writing) {
        long max = bounds.heapBytes();
        long liveMax = max - max / FREE_SHARE;
        // The bounds allow for the runtime's own objects.
        long expectedBytes = countedBytes + liveMax - bounds.heapLeftBytes(0);
        long used = heap.usedBytes();
        bytes = Math.clamp(used - expectedBytes, 0, bytes(dataBytes));
        lowestDataBytes = Math.min(lowestDataBytes, dataBytes);
        long margin = HeapLimit.marginBytes(max);
        long collectAboveBytes = HeapLimit.usableBytes(max) - margin;
        boolean due = expectedBytes + bytes < liveMax
                ? used > collectAboveBytes && remainsAbove(collectAboveBytes - margin / 2)
                : writing && expectedBytes < liveMax && isStale(changes);
        if (due) {
            long live = measureLiveBytes(liveMax, changes);
            bytes = Math.max(0, live - expectedBytes);
            lowestDataBytes = dataBytes;
            if (bytes > 0) {
                log.log(
                        Level.WARNING,
                        "After a full GC, live objects take " + (live >> 20) + " of " + (max >> 20)
                                + " MB of Java heap, although data and clients are counted as " + (countedBytes >> 20)
                                + " MB. The difference counts towards the limit."
                                + (live >= liveMax ? " Delete keys, or raise -Xmx." : ""));
            }
        }
        return max - used;
    }

    private boolean remainsAbove(long usedBytes) {
        heap.collectYoung();
        return heap.usedBytes() > usedBytes;
    }

    private long measureLiveBytes(long liveMax, long changes) {
        clock.tick();
        long startMillis = clock.nowMillis();
        heap.collectAll(liveMax);
        long live = heap.usedBytes();
        clock.tick();
        measuredMillis = clock.nowMillis();
        pauseMillis = Math.max(1, measuredMillis - startMillis);
        restFactor = changes == measuredChanges ? Math.min(2 * restFactor, REST_FACTOR_MAX) : REST_FACTOR_MIN;
        measuredChanges = changes;
        return live;
    }

    /** Returns whether the objects may have become garbage since the measurement. */
    private boolean isStale(long changes) {
        long restMillis = pauseMillis * (changes == measuredChanges ? restFactor : REST_FACTOR_MIN);
        return Math.abs(clock.nowMillis() - measuredMillis) >= restMillis;
    }
}
