package dev.vedette.topology.quorum;

/**
 * The recent acknowledgement times of one replica. The replica is slow once slow acknowledgements have taken up most of the time for
 * a few seconds, which means that it has more than halved the write rate.
 *
 * @param lastMs the time that the last measured acknowledgement took
 * @param usualMs the shorter of the last two times, so that a single pause does not show
 * @param penaltyMs the time spent on slow acknowledgements, minus all other time
 * @param slow true from a penalty of {@link #TOLERATED_MS} until the penalty is 0 again
 */
public record Latency(long lastMs, long usualMs, long penaltyMs, boolean slow) {
    static final Latency UNKNOWN = new Latency(0, 0, 0, false);

    private static final long TOLERATED_MS = 2000;
    private static final long PROBATION_MS = 5000;
    /** Limits the penalty for one acknowledgement, so that two pauses do not make a replica slow. */
    private static final long MAX_STEP_MS = 900;

    Latency measured(long elapsedMs, boolean tooSlow) {
        return with(elapsedMs, Math.min(lastMs, elapsedMs), tooSlow ? Math.min(elapsedMs, MAX_STEP_MS) : -elapsedMs);
    }

    /** Keeps the earlier times where they are longer. */
    Latency atLeast(Latency earlier) {
        return new Latency(Math.max(lastMs, earlier.lastMs), Math.max(usualMs, earlier.usualMs), penaltyMs, slow);
    }

    /** Accounts for time in which the replica had nothing to acknowledge. */
    Latency idle(long elapsedMs) {
        return penaltyMs == 0 ? this : with(lastMs, usualMs, -elapsedMs);
    }

    private Latency with(long newLastMs, long newUsualMs, long stepMs) {
        long newPenaltyMs = Math.clamp(penaltyMs + stepMs, 0, PROBATION_MS);
        return !slow && newPenaltyMs >= TOLERATED_MS
                ? new Latency(newLastMs, newUsualMs, PROBATION_MS, true)
                : new Latency(newLastMs, newUsualMs, newPenaltyMs, slow && newPenaltyMs > 0);
    }
}
