package dev.vedette.launcher;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Keeps a tool's heap in proportion to its live data. The serial GC grows the old generation to the maximum heap size before it
 * collects there, and that maximum is large because a tool may have to hold a large value.
 */
final class GarbageLimit {

    private static final long SLACK_BYTES = 32 << 20;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final LongSupplier usedBytes;
    private final Runnable collector;
    private long liveBytes;

    GarbageLimit(LongSupplier usedBytes, Runnable collector) {
        this.usedBytes = usedBytes;
        this.collector = collector;
    }

    /** Watches this process's heap on a daemon thread. */
    static void start() {
        Runtime heap = Runtime.getRuntime();
        GarbageLimit limit = new GarbageLimit(() -> heap.totalMemory() - heap.freeMemory(), heap::gc);
        Thread.ofPlatform().daemon().name("vedette-garbage").start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(POLL_NANOS);
                limit.check();
            }
        });
    }

    /** Collects once the heap has doubled, so that growing live data causes few collections. */
    void check() {
        if (usedBytes.getAsLong() > 2 * liveBytes + SLACK_BYTES) {
            collector.run();
            liveBytes = usedBytes.getAsLong();
        }
    }
}
