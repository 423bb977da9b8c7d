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
     * A block that may be a stack can always double and grow by this much more. Lua grows the stack of a suspended
     * coroutine outside any protected call, where a failed allocation would exit the process.
     */
    private static final long ALWAYS_GRANTED_BYTES = 256 << 10;

    private static final int DEFAULT_GC_STEP_MULTIPLIER = 200;
    /** Makes each GC step a complete cycle. */
    private static final int UNLIMITED_GC_STEP_MULTIPLIER = 0;

    private final long main;
    private final LuaMemory memory;
    private @Nullable Watchdog watchdog;
    private @Nullable Outcome stopReason;
    private @Nullable Throwable bug;
    private long lastCheckNanos;
    private boolean collectsEagerly;

    RunLimits(long main, LuaMemory memory) {
        this.main = main;
        this.memory = memory;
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
            if (pollWatchdog() && !memory.fits(0)) {
                stopReason = Outcome.OUT_OF_MEMORY;
            }
            lastCheckNanos = System.nanoTime();
        }
        return stopReason == null;
    }

    /**
     * Returns whether the VM may resize a block. One instruction can allocate any amount by concatenation, so large requests
     * cannot wait for the next {@link #check}.
     */
    boolean permitsAllocation(long oldBytes, long newBytes) {
        // A table's array doubles exactly, between powers of two. A stack never does, because it gains extra slots.
        boolean isLargeArray =
                newBytes > ALWAYS_GRANTED_BYTES && newBytes == 2 * oldBytes && Long.bitCount(newBytes) == 1;
        if (newBytes >= 0 && newBytes <= 2 * oldBytes + ALWAYS_GRANTED_BYTES && !isLargeArray) {
            return true;
        }
        if (pollWatchdog() && (newBytes < 0 || !memory.fitsWithGarbage(newBytes - oldBytes))) {
            stopReason = Outcome.OUT_OF_MEMORY;
        }
        if (!collectsEagerly) {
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
