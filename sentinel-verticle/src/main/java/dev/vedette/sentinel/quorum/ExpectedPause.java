package dev.vedette.sentinel.quorum;

import java.lang.management.ManagementFactory;

/** Estimates the longest time for which this JVM may stop, although its host works. */
public final class ExpectedPause {
    /** A full GC of small objects, on two cores. */
    private static final long MS_PER_HEAP_MB = 2;

    private static final long MS_PER_WAITING_THREAD_AND_CORE = 1000;

    /** The kernel updates the load average every five seconds. */
    private static final long VALID_MS = 2000;

    private long millis;
    private long validUntilMs = Long.MIN_VALUE;

    public long millis(long nowMs) {
        if (nowMs >= validUntilMs) {
            validUntilMs = nowMs + VALID_MS;
            millis = estimate();
        }
        return millis;
    }

    private static long estimate() {
        Runtime jvm = Runtime.getRuntime();
        double loadPerCore =
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage() / jvm.availableProcessors();
        return MS_PER_HEAP_MB * ((jvm.totalMemory() - jvm.freeMemory()) >> 20)
                + Math.round(MS_PER_WAITING_THREAD_AND_CORE * Math.max(0, loadPerCore - 1));
    }
}
