package dev.vedette.controller.node;

/**
 * Identifies the data that a node had when it started.
 *
 * @param digest empty if there is no data
 */
public record DataSummary(String digest, String replid, long offset) {
    public static final DataSummary EMPTY = new DataSummary("", "", 0);

    /** The files of a node that is already in a group. They are not read twice. */
    public static final DataSummary UNREAD = new DataSummary("unread", "", 0);

    public boolean isEmpty() {
        return digest.isEmpty();
    }

    /** Returns whether replacing the other data with this loses no write. */
    public boolean covers(DataSummary other) {
        boolean laterState = replid.equals(other.replid) && offset > other.offset;
        return other.isEmpty() || !other.equals(UNREAD) && (digest.equals(other.digest) || laterState);
    }
}
