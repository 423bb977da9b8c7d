package dev.vedette.replication.primary;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.replication.backlog.Backlog;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The decision on a PSYNC request: a partial resync, or the reason for a full sync. */
enum PsyncVerdict {
    /** A partial resync is possible. */
    CONTINUE,
    /** The replica requested a full sync ({@code ?}). */
    FULL_ASKED_FOR,
    /** The replica's replication ID is unknown to this node. */
    FULL_OTHER_HISTORY,
    /** The replica has this node's previous replication ID, but is ahead of the offset at which that ID ended. */
    FULL_BEYOND_SECOND,
    /** The replication ID matches, but the requested offset is not in the backlog. */
    FULL_NOT_IN_BACKLOG;

    /**
     * Decides as Redis does. The replication ID must be the current one, or the previous one up to its last offset. The
     * backlog must contain the requested offset or end immediately before it.
     *
     * @param replid the replication ID that the replica sent
     * @param offset the offset of the first byte that the replica needs
     */
    public static PsyncVerdict of(StreamIdentity mine, @Nullable Backlog backlog, String replid, long offset) {
        boolean present = same(replid, mine.replid());
        boolean former = same(replid, mine.replid2());
        if (!present && !(former && offset <= mine.secondOffset())) {
            if (replid.startsWith("?")) {
                return FULL_ASKED_FOR;
            }
            return former ? FULL_BEYOND_SECOND : FULL_OTHER_HISTORY;
        }
        return backlog != null && backlog.covers(offset) ? CONTINUE : FULL_NOT_IN_BACKLOG;
    }

    private static boolean same(String a, String b) {
        return a.toLowerCase(Locale.ROOT).equals(b.toLowerCase(Locale.ROOT));
    }
}
