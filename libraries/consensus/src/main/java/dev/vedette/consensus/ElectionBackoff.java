package dev.vedette.consensus;

import java.util.ArrayDeque;

/**
 * Chooses a factor for the election timeouts. Short timeouts give quick failovers, but never elect a leader where a vote
 * and its fsync take longer than they allow. So the factor doubles while terms follow each other quickly or votes arrive too late, and halves once
 * a term has lasted.
 */
final class ElectionBackoff {

    private static final int MAX_FACTOR = 16;
    private static final int FAILURES = 4;
    private static final long WINDOW_MS = 8_000;
    private static final long STABLE_MS = 60_000;

    private final ArrayDeque<Long> failuresMs = new ArrayDeque<>();
    private int factor = 1;
    private long term;
    private long unchangedSinceMs;

    /** Records the round-trip time of a vote or pre-vote while there is no leader. A late pre-vote starts no term. */
    void voteReplied(long roundTripMs, long nowMs) {
        if (roundTripMs > RatisSettings.ELECTION_TIMEOUT_MAX_MS * factor) {
            failuresMs.add(nowMs);
            unchangedSinceMs = nowMs;
        }
    }

    /**
     * Records the current term and returns the factor to use.
     *
     * @param following true on a follower that has a leader; only there does a restart of Ratis cost no election
     */
    int update(long currentTerm, boolean following, long nowMs) {
        if (currentTerm > 0 && currentTerm != term) {
            if (term > 0) {
                failuresMs.add(nowMs);
            }
            term = currentTerm;
            unchangedSinceMs = nowMs;
        }
        failuresMs.removeIf(changedMs -> nowMs - changedMs > WINDOW_MS * factor);
        if (failuresMs.size() >= FAILURES) {
            failuresMs.clear();
            factor = Math.min(MAX_FACTOR, factor * 2);
        } else if (factor > 1 && following && nowMs - unchangedSinceMs > STABLE_MS) {
            unchangedSinceMs = nowMs;
            factor /= 2;
        }
        return factor;
    }
}
