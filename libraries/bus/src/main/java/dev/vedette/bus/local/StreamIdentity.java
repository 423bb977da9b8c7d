package dev.vedette.bus.local;

/**
 * A position in a replication history: the replication IDs and offset that PSYNC compares.
 *
 * @param replid the current replication ID; 40 hexadecimal characters
 * @param replid2 the previous replication ID, from before a promotion, or 40 zeros
 * @param secondOffset the first offset that does not belong to {@code replid2}, or -1
 * @param offset the replication offset of the dataset ({@code master_repl_offset})
 */
public record StreamIdentity(String replid, String replid2, long secondOffset, long offset) {

    /** The value of {@link #replid2} if there is no previous ID. */
    public static final String NO_REPLID = "0".repeat(40);

    /** Creates an identity without a previous replication ID. */
    public static StreamIdentity fresh(String replid, long offset) {
        return new StreamIdentity(replid, NO_REPLID, -1, offset);
    }
}
