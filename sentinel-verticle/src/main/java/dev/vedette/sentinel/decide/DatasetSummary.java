package dev.vedette.sentinel.decide;

import org.jspecify.annotations.Nullable;

/**
 * A summary of a node's dataset, taken from INFO: replication history, offset and key count.
 *
 * @param replid master_replid; empty if INFO omits it
 * @param replid2 master_replid2, the previous replication ID; empty if there is no previous ID
 * @param sharedOffset the last offset that belongs to {@link #replid2} (second_repl_offset - 1)
 * @param offset master_repl_offset; it is not reset when the replication ID changes
 * @param keys the key count over all databases; {@link #KEYS_UNKNOWN} during loading or if INFO omits it
 * @param loadedNothing true if the node reports that it loaded no data at startup. Always false with AOF enabled,
 *     unless the node reports started_empty, because Redis does not report how many keys the AOF contained
 * @param refusedReplid the replication ID of the server with which this one refuses a full sync, because the master of the two has restarted
 *     empty; otherwise empty
 * @param young true if the node started less than {@link #YOUNG_SECONDS} ago
 * @param emptyHistory the position of a replica that had no keys when it synced with an emptied master. That replica reports it, or
 *     else the master; otherwise null
 */
public record DatasetSummary(
        String replid,
        String replid2,
        long sharedOffset,
        long offset,
        long keys,
        boolean loadedNothing,
        String refusedReplid,
        boolean young,
        @Nullable Position emptyHistory) {

    /** An offset in the history of a replication ID. */
    public record Position(String replid, long offset) {}

    public static final long YOUNG_SECONDS = 60;

    /** The value of {@link #keys} when the count is unknown. */
    public static final long KEYS_UNKNOWN = -1;

    /** The value before the node's first INFO reply. */
    public static final DatasetSummary UNKNOWN =
            new DatasetSummary("", "", -1, 0, KEYS_UNKNOWN, false, "", false, null);

    /** Returns true if this replication ID is the current or the previous replication ID of the other dataset. */
    boolean isOfHistory(DatasetSummary those) {
        return those.hasId(replid);
    }

    /** Returns true if the ID is this dataset's current or previous replication ID. */
    boolean hasId(String id) {
        return !id.isEmpty() && (id.equals(replid) || id.equals(replid2));
    }

    /** Returns true if this node knows that the history of the other dataset continued to a state without keys. */
    boolean showsDeletionOf(DatasetSummary those) {
        return emptyHistory != null && emptyHistory.replid.equals(those.replid) && emptyHistory.offset > those.offset;
    }

    /** Returns the last offset that this node has of the given replication ID, or -1 if it does not know the ID. */
    long sharedWith(String history) {
        if (replid.equals(history)) {
            return offset;
        }
        return replid2.equals(history) ? sharedOffset : -1;
    }
}
