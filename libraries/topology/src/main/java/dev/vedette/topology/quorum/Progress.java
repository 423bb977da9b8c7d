package dev.vedette.topology.quorum;

/**
 * A master's view of one replica's copy during one epoch.
 *
 * @param acked the highest offset acknowledged in this epoch, or -1
 * @param dueOffset the end of the stream at {@code dueSinceMs}; the replica is late if it does not reach it in time
 * @param joinOffset for a candidate, the offset to reach before the master proposes adding it; otherwise -1
 */
public record Progress(long acked, boolean closed, long dueOffset, long dueSinceMs, long joinOffset, Latency latency) {
    static Progress unknown(long nowMs, long streamEnd) {
        return new Progress(-1, false, streamEnd, nowMs, -1, Latency.UNKNOWN);
    }

    boolean responsive(long nowMs, long timeoutMs) {
        return !closed && nowMs - dueSinceMs < timeoutMs;
    }

    boolean candidate() {
        return joinOffset >= 0;
    }

    /** Returns the time that the last acknowledgement took, or that the pending one has taken if that is longer. */
    long delayMs(long nowMs) {
        return Math.max(latency.lastMs(), acked < dueOffset ? nowMs - dueSinceMs : 0);
    }

    /** @param slowAfterMs the time beyond which reaching the due offset counts as slow */
    Progress acknowledged(long offset, long nowMs, long slowAfterMs) {
        if (acked >= dueOffset || offset < dueOffset) {
            return new Progress(Math.max(acked, offset), false, dueOffset, dueSinceMs, joinOffset, latency);
        }
        long elapsedMs = nowMs - dueSinceMs;
        return new Progress(
                offset, false, dueOffset, nowMs, joinOffset, latency.measured(elapsedMs, elapsedMs > slowAfterMs));
    }

    Progress disconnected() {
        return new Progress(acked, true, dueOffset, dueSinceMs, joinOffset, latency);
    }

    /** Sets the next offset to reach, once the replica has reached the last one. */
    Progress at(long nowMs, long streamEnd) {
        return acked >= dueOffset
                ? new Progress(acked, closed, streamEnd, nowMs, joinOffset, latency.idle(nowMs - dueSinceMs))
                : this;
    }

    Progress joiningAt(long offset) {
        return new Progress(acked, closed, dueOffset, dueSinceMs, offset, latency);
    }
}
