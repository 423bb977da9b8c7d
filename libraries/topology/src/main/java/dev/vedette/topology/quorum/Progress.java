package dev.vedette.topology.quorum;

/**
 * A master's view of one replica's copy during one epoch.
 *
 * @param reached the highest offset and confirmation acknowledged in this epoch; the offset is -1 at first
 * @param due what the master had sent at {@code dueSinceMs}; the replica is late if it does not reach that in time
 * @param dueHasBytes false if only a confirmation is due, which does not wait for the replica's disk
 * @param joinOffset for a candidate, the offset to reach before the master proposes adding it; otherwise -1
 */
public record Progress(
        Mark reached,
        boolean closed,
        Mark due,
        boolean dueHasBytes,
        long dueSinceMs,
        long joinOffset,
        Latency latency) {
    static Progress unknown(long nowMs, Mark end) {
        return new Progress(Mark.NONE, false, end, true, nowMs, -1, Latency.UNKNOWN);
    }

    public long acked() {
        return reached.offset();
    }

    boolean responsive(long nowMs, long timeoutMs) {
        return !closed && nowMs - dueSinceMs < timeoutMs;
    }

    boolean candidate() {
        return joinOffset >= 0;
    }

    /** Returns the time that the last acknowledgement took, or that the pending one has taken if that is longer. */
    long delayMs(long nowMs) {
        return Math.max(latency.lastMs(), reached.reaches(due) ? 0 : nowMs - dueSinceMs);
    }

    /** @param slowAfterMs the time beyond which reaching the due mark counts as slow */
    Progress acknowledged(Mark mark, long nowMs, long slowAfterMs) {
        Mark next = reached.plus(mark);
        if (reached.reaches(due) || !next.reaches(due)) {
            return new Progress(next, false, due, dueHasBytes, dueSinceMs, joinOffset, latency);
        }
        long elapsedMs = nowMs - dueSinceMs;
        Latency measured = latency.measured(elapsedMs, elapsedMs > slowAfterMs);
        // Quick confirmations must not hide how long the replica's disk takes.
        return new Progress(
                next, false, due, dueHasBytes, nowMs, joinOffset, dueHasBytes ? measured : measured.atLeast(latency));
    }

    Progress disconnected() {
        return new Progress(reached, true, due, dueHasBytes, dueSinceMs, joinOffset, latency);
    }

    /** Sets the next mark to reach, once the replica has reached the last one. */
    Progress at(long nowMs, Mark end) {
        return reached.reaches(due)
                ? new Progress(
                        reached,
                        closed,
                        end,
                        end.offset() > acked(),
                        nowMs,
                        joinOffset,
                        latency.idle(nowMs - dueSinceMs))
                : this;
    }

    Progress joiningAt(long offset) {
        return new Progress(reached, closed, due, dueHasBytes, dueSinceMs, offset, latency);
    }
}
