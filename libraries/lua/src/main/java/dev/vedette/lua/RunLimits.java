package dev.vedette.lua;

import dev.vedette.lua.LuaState.Outcome;
import dev.vedette.lua.LuaState.Watchdog;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a run must stop: its watchdog says so, it exceeds the memory limit, or a Java callback has a bug. The methods
 * that C calls through an upcall never throw.
 */
final class RunLimits {

    private static final long CHECK_INTERVAL_NANOS = 500_000;

    /**
     * Growth by up to this much beyond doubling a block is always granted. Lua grows the stack of a suspended coroutine that
     * way outside any protected call, where a failed allocation would exit the process.
     */
    private static final long ALWAYS_GRANTED_BYTES = 256 << 10;

    private static final int DEFAULT_GC_STEP_MULTIPLIER = 200;
    /** Makes each GC step a complete cycle. */
    private static final int UNLIMITED_GC_STEP_MULTIPLIER = 0;

    private final long main;
    private final long maxBytes;
    private @Nullable Watchdog watchdog;
    private @Nullable Outcome stopReason;
    private @Nullable Throwable bug;
    private long lastCheckNanos;
    private boolean collectsEagerly;

    RunLimits(long main, long maxBytes) {
        this.main = main;
        this.maxBytes = maxBytes;
    }

    void startRun(@Nullable Watchdog newWatchdog) {
        watchdog = newWatchdog;
        lastCheckNanos = System.nanoTime();
    }

    /**
     * Resets the limits after a run and returns the reason it was stopped, or null.
     *
     * @throws IllegalStateException if a callback failed unexpectedly during the run
     */
    @Nullable
    Outcome endRun() {
        Outcome reason = stopReason;
        Throwable cause = bug;
        watchdog = null;
        stopReason = null;
        bug = null;
        if (collectsEagerly) {
            collectsEagerly = false;
            Lua.collect(main, Lua.GC_SET_STEP_MULTIPLIER, DEFAULT_GC_STEP_MULTIPLIER);
        }
        if (cause != null) {
            throw new IllegalStateException("a Java function called by a script failed", cause);
        }
        return reason;
    }

    boolean isStopping() {
        return stopReason != null;
    }

    /** Stops the run because of an unexpected exception, which {@link #endRun} rethrows. */
    void fail(Throwable cause) {
        bug = cause;
        stopReason = Outcome.STOPPED;
    }

    /** Returns whether the run may continue. May collect garbage, so the default allocator must be installed. */
    boolean check() {
        if (stopReason == null && System.nanoTime() - lastCheckNanos >= CHECK_INTERVAL_NANOS) {
            if (pollWatchdog() && Lua.usedBytes(main) > maxBytes) {
                Lua.collect(main, Lua.GC_ALL, 0);
                if (Lua.usedBytes(main) > maxBytes) {
                    stopReason = Outcome.OUT_OF_MEMORY;
                }
            }
            lastCheckNanos = System.nanoTime();
        }
        return stopReason == null;
    }

    /**
     * Returns whether the VM may resize a block. One instruction can allocate any amount by concatenation, so large requests
     * cannot wait for the next {@link #check}. Garbage cannot be collected during an allocation; the limit is doubled here to
     * allow for it.
     */
    boolean permitsAllocation(long oldBytes, long newBytes) {
        if (newBytes >= 0 && newBytes <= 2 * oldBytes + ALWAYS_GRANTED_BYTES) {
            return true;
        }
        long used = Lua.usedBytes(main);
        if (pollWatchdog() && (newBytes < 0 || newBytes - oldBytes > 2 * maxBytes - used)) {
            stopReason = Outcome.OUT_OF_MEMORY;
        }
        if (used > maxBytes / 8 && !collectsEagerly) {
            // The incremental collector does a fixed amount of work per allocation, and falls behind large strings.
            collectsEagerly = true;
            Lua.collect(main, Lua.GC_SET_STEP_MULTIPLIER, UNLIMITED_GC_STEP_MULTIPLIER);
        }
        return stopReason == null;
    }

    /** Returns whether the run may continue, without checking memory. True if no run is in progress. */
    boolean pollWatchdog() {
        try {
            if (stopReason == null && watchdog != null && !watchdog.mayContinue()) {
                stopReason = Outcome.STOPPED;
            }
        } catch (Throwable unexpected) {
            fail(unexpected);
        }
        return stopReason == null;
    }
}
