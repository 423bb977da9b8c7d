package dev.vedette.consensus;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Keeps a new election from interrupting one that is waiting for an fsync. A voter neither sends nor answers pre-votes
 * while it is busy with a vote or an append. This only drops messages, so it cannot affect Raft's safety. Thread-safe.
 */
final class ElectionGuard {

    /** Bounds a campaign, because Ratis remains a candidate after it has failed to write its own vote. */
    static final long CAMPAIGN_MS = 30_000;

    private final ElectionTimeout timeout;
    private final LongSupplier clockMs;
    private int inProgress;
    private long busyUntilMs = Long.MIN_VALUE;
    private long campaignTerm = -1;
    private long campaignStartMs;

    ElectionGuard(ElectionTimeout timeout, LongSupplier clockMs) {
        this.timeout = timeout;
        this.clockMs = clockMs;
    }

    /** Records that this voter may be about to campaign in the term after this one. */
    synchronized void mayCampaignAfter(long term) {
        campaignTerm = term + 1;
        campaignStartMs = clockMs.getAsLong();
    }

    /** Returns true if a candidate with this term is past its pre-vote. */
    synchronized boolean isCampaign(long term) {
        return term == campaignTerm && clockMs.getAsLong() - campaignStartMs < CAMPAIGN_MS;
    }

    synchronized boolean isBusy() {
        return inProgress > 0 || clockMs.getAsLong() < busyUntilMs;
    }

    /** Handles a request. After a slow one, its sender gets a full election timeout for the next. */
    <T> T whileBusy(CheckedSupplier<T, IOException> work) throws IOException {
        long startMs = clockMs.getAsLong();
        synchronized (this) {
            inProgress++;
        }
        try {
            return work.get();
        } finally {
            finished(startMs);
        }
    }

    private synchronized void finished(long startMs) {
        inProgress--;
        long nowMs = clockMs.getAsLong();
        if (nowMs - startMs > SlowRequests.POLL_MS) {
            busyUntilMs = nowMs + timeout.millis();
        }
    }
}
