package dev.vedette.replication.replica;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.info.InfoFields;
import java.util.stream.Stream;

/** A master's INFO, which {@link DataGuard} checks before a full sync. */
record MasterInfo(InfoFields fields) {

    /** The result of {@link #sharedWith} if the two nodes have no replication ID in common. */
    static final long UNRELATED = -1;

    /** How long a master that started without data counts as empty. This gives Sentinel time to replace it. */
    static final int YOUNG_SECONDS = 60;

    /**
     * Parses INFO output.
     *
     * @param info the server, persistence, replication and keyspace sections; fields of the first two may be missing
     * @throws IllegalArgumentException if the replication IDs or the second offset are missing
     */
    static MasterInfo of(String info) {
        InfoFields fields = InfoFields.parse(info);
        if (Stream.of("master_replid", "master_replid2", "second_repl_offset")
                .anyMatch(field -> fields.text(field).isEmpty())) {
            throw new IllegalArgumentException("the replication IDs are missing from the reply");
        }
        return new MasterInfo(fields);
    }

    /** Returns true if the master has no keys, or started without data less than a minute ago. */
    boolean empty() {
        return !hasKeys() || (isYoung() && loadedNothing());
    }

    /**
     * Returns true if the master has restarted without writes that this node has. That excludes a promoted
     * replica, and a master that has only changed its replication ID.
     */
    boolean lostDataOf(StreamIdentity mine) {
        // Redis has no started_empty. It has a previous ID after a promotion, and its offset falls only at a restart.
        boolean restarted = fields.text("started_empty").isEmpty()
                ? fields.text("role").equals("master")
                        && (loadedNothing() || !hasKeys())
                        && fields.text("master_replid2").equals(StreamIdentity.NO_REPLID)
                        && fields.number("master_repl_offset", 0) < mine.offset()
                : fields.number("started_empty", 0) == 1;
        return restarted && sharedWith(mine) < mine.offset();
    }

    boolean isYoung() {
        return fields.number("uptime_in_seconds", YOUNG_SECONDS) < YOUNG_SECONDS;
    }

    private boolean hasKeys() {
        return fields.sections().values().stream()
                .flatMap(section -> section.keySet().stream())
                .anyMatch(field -> field.matches("db\\d+"));
    }

    private boolean loadedNothing() {
        return fields.number("rdb_last_load_keys_loaded", -1) == 0 && fields.number("aof_enabled", -1) == 0;
    }

    /** Returns the last offset that the master and the given identity have in common, or {@link #UNRELATED}. */
    long sharedWith(StreamIdentity mine) {
        String replid = fields.text("master_replid");
        String replid2 = fields.text("master_replid2");
        long secondOffset = fields.number("second_repl_offset", -1);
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
