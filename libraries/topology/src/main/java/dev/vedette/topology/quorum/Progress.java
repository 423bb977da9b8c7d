package dev.vedette.topology.quorum;

/**
 * A master's view of one replica's copy during one epoch.
 *
 * @param acked the highest offset acknowledged in this epoch, or -1
 * @param dueOffset the end of the stream at {@code dueSinceMs}; the replica is late if it does not reach it in time
 * @param joinOffset for a candidate, the offset to reach before the master proposes adding it; otherwise -1
 */
public record Progress(long acked, boolean closed, long dueOffset, long dueSinceMs, long joinOffset) {

    /** A replica that takes this long to acknowledge an offset is unresponsive. */
    static final long PATIENCE_MS = 500;

    static Progress unknown(long nowMs, long streamEnd) {
        return new Progress(-1, false, streamEnd, nowMs, -1);
    }

    boolean responsive(long nowMs) {
        return !closed && nowMs - dueSinceMs < PATIENCE_MS;
    }

    boolean candidate() {
        return joinOffset >= 0;
    }

    Progress acknowledged(long offset) {
        return new Progress(Math.max(acked, offset), false, dueOffset, dueSinceMs, joinOffset);
    }

    Progress disconnected() {
        return new Progress(acked, true, dueOffset, dueSinceMs, joinOffset);
    }

    /** Sets the next offset to reach, once the replica has reached the last one. */
    Progress at(long nowMs, long streamEnd) {
        return acked >= dueOffset ? new Progress(acked, closed, streamEnd, nowMs, joinOffset) : this;
    }

    Progress joiningAt(long offset) {
        return new Progress(acked, closed, dueOffset, dueSinceMs, offset);
    }
}
