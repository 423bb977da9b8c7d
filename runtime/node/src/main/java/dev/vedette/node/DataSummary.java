package dev.vedette.node;

import dev.vedette.info.InfoFields;
import java.util.Map;

/**
 * Identifies the data that a node had when it started.
 *
 * @param digest empty if there is no data
 */
record DataSummary(String digest, String replid, long offset) {

    static final DataSummary EMPTY = new DataSummary("", "", 0);

    /** The files of a node that is already in a group. They are not read twice. */
    static final DataSummary UNREAD = new DataSummary("unread", "", 0);

    /** Returns whether a server has no keys, function libraries or search indexes, and is not about to load any. */
    static boolean showsNoData(InfoFields info, boolean hasIndexes) {
        return !hasIndexes
                && info.text("loading").equals("0")
                && !info.sections().containsKey("Keyspace")
                && info.number("number_of_libraries", 0) == 0
                && info.number("master_sync_in_progress", 0) == 0;
    }

    static DataSummary parse(String text) {
        Map<String, String> parts = InfoFields.parts(text);
        return new DataSummary(
                parts.getOrDefault("digest", UNREAD.digest),
                parts.getOrDefault("replid", ""),
                InfoFields.whole(parts.getOrDefault("offset", ""), 0));
    }

    boolean isEmpty() {
        return digest.isEmpty();
    }

    /** Returns whether replacing the other data with this loses no write. */
    boolean covers(DataSummary other) {
        boolean laterState = replid.equals(other.replid) && offset > other.offset;
        return other.isEmpty() || !other.equals(UNREAD) && (digest.equals(other.digest) || laterState);
    }

    @Override
    public String toString() {
        return "digest=" + digest + ",replid=" + replid + ",offset=" + offset;
    }
}
