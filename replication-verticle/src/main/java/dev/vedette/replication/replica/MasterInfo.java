package dev.vedette.replication.replica;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.info.InfoFields;
import java.util.HashMap;
import java.util.Map;

/**
 * The fields of a master's INFO that {@link DataGuard} checks before a full sync.
 *
 * @param replid the master's replication ID
 * @param replid2 its previous replication ID, or 40 zeros
 * @param secondOffset the first offset that does not belong to {@code replid2}, or -1
 * @param empty true if the master has no keys, or started without data less than a minute ago
 */
record MasterInfo(String replid, String replid2, long secondOffset, boolean empty) {

    /** The result of {@link #sharedWith} if the two nodes have no replication ID in common. */
    static final long UNRELATED = -1;

    /** How long a master that started without data counts as empty. This gives Sentinel time to detect the loss. */
    private static final int YOUNG_SECONDS = 60;

    /**
     * Parses INFO output.
     *
     * @param info the server, persistence, replication and keyspace sections; fields of the first two may be missing
     * @throws IllegalArgumentException if the replication IDs or the second offset are missing
     */
    static MasterInfo of(String info) {
        Map<String, String> fields = new HashMap<>();
        InfoFields.scan(info, fields::put);
        boolean keys = fields.keySet().stream().anyMatch(field -> field.matches("db\\d+"));
        String replid = fields.get("master_replid");
        String replid2 = fields.get("master_replid2");
        String second = fields.get("second_repl_offset");
        if (replid == null || replid2 == null || second == null) {
            throw new IllegalArgumentException("the replication IDs are missing from the reply");
        }
        return new MasterInfo(replid, replid2, Long.parseLong(second), !keys || startedEmpty(fields));
    }

    private static boolean startedEmpty(Map<String, String> fields) {
        return "0".equals(fields.get("rdb_last_load_keys_loaded"))
                && "0".equals(fields.get("aof_enabled"))
                && Long.parseLong(fields.getOrDefault("uptime_in_seconds", String.valueOf(YOUNG_SECONDS)))
                        < YOUNG_SECONDS;
    }

    /** Returns the last offset that the master and the given identity have in common, or {@link #UNRELATED}. */
    long sharedWith(StreamIdentity mine) {
        if (replid.equals(mine.replid())) {
            return mine.offset();
        }
        if (replid2.equals(mine.replid())) {
            return secondOffset - 1;
        }
        if (replid.equals(mine.replid2())) {
            return mine.secondOffset() - 1;
        }
        if (replid2.equals(mine.replid2()) && !replid2.equals(StreamIdentity.NO_REPLID)) {
            return Math.min(secondOffset, mine.secondOffset()) - 1;
        }
        return UNRELATED;
    }
}
