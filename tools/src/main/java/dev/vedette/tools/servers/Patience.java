package dev.vedette.tools.servers;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A timeout that restarts with each state that has not been seen before. States that merely alternate are no progress. */
public final class Patience {

    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long timeoutNanos;
    private final LongSupplier nanoTime;
    private final Set<String> seen = new HashSet<>();
    private long progressNanos;
    private long reportedNanos;

    public Patience(Duration timeout, LongSupplier nanoTime) {
        this.timeoutNanos = timeout.toNanos();
        this.nanoTime = nanoTime;
        progressNanos = nanoTime.getAsLong();
        reportedNanos = progressNanos;
    }

    public void observe(String state) {
        if (seen.add(state)) {
            progressNanos = nanoTime.getAsLong();
        }
    }

    public boolean isExhausted() {
        return nanoTime.getAsLong() - progressNanos >= timeoutNanos;
    }

    /** Returns true every five seconds, when the caller should report the reason for the wait. */
    public boolean shouldReport() {
        boolean due = nanoTime.getAsLong() - reportedNanos >= REPORT_NANOS;
        if (due) {
            reportedNanos = nanoTime.getAsLong();
        }
        return due;
    }
}
