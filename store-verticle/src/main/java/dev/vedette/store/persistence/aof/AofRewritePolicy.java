package dev.vedette.store.persistence.aof;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.disk.AppendOnlyState;

/**
 * Decides when the AOF has grown enough for an automatic rewrite ({@code auto-aof-rewrite-*}). Runs on the event loop.
 */
final class AofRewritePolicy {

    private static final int FAILURES_MAX = 3;
    private static final long MINUTE_MILLIS = 60_000;
    private static final int PAUSE_MINUTES_MAX = 60;

    private final AppendOnlyState status;
    private final ServerConfig config;
    private final System.Logger log;
    private int pauseMinutes;
    private long pausedUntilMillis;

    AofRewritePolicy(AppendOnlyState status, ServerConfig config, System.Logger log) {
        this.status = status;
        this.config = config;
        this.log = log;
    }

    /** Returns whether an automatic rewrite should start now. */
    boolean isDue(long nowMillis) {
        int percentage = config.getInt("auto-aof-rewrite-percentage");
        if (percentage == 0 || status.currentBytes() <= config.getLong("auto-aof-rewrite-min-size")) {
            return false;
        }
        long growth = status.currentBytes() * 100 / Math.max(1, status.rewrittenBytes()) - 100;
        if (growth < percentage || pausesAfterFailures(nowMillis)) {
            return false;
        }
        log.log(INFO, "Starting automatic rewriting of AOF on " + growth + "% growth");
        return true;
    }

    /** Backs off after repeated failures, because each failed rewrite leaves another incremental file. */
    private boolean pausesAfterFailures(long nowMillis) {
        if (status.consecutiveFailures() < FAILURES_MAX) {
            pauseMinutes = 0;
            pausedUntilMillis = 0;
            return false;
        }
        if (pausedUntilMillis != 0) {
            boolean pauses = nowMillis < pausedUntilMillis;
            pausedUntilMillis = pauses ? pausedUntilMillis : 0;
            return pauses;
        }
        pauseMinutes = Math.clamp(pauseMinutes * 2L, 1, PAUSE_MINUTES_MAX);
        pausedUntilMillis = nowMillis + pauseMinutes * MINUTE_MILLIS;
        log.log(
                WARNING,
                "Background AOF rewrite has repeatedly failed and triggered the limit, will retry in " + pauseMinutes
                        + " minutes");
        return true;
    }
}
