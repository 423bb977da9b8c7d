package dev.vedette.sentinel.decide;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a data node's INFO reply that the state machine needs. The caller parses the text and caches it for
 * SENTINEL INFO-CACHE.
 *
 * @param runId run_id, or null
 * @param role the reported role
 * @param master master_host and master_port of a replica; null for a master
 * @param masterLinkUp true for master_link_status:up
 * @param masterLinkDownMs master_link_down_since_seconds in milliseconds; 0 if absent, negative if the link was never up
 * @param priority slave_priority; 100 if absent
 * @param offset slave_repl_offset of a replica, master_repl_offset of a master
 * @param announced replica_announced; true if absent
 * @param replicas the addresses in a master's slaveN lines
 * @param contents the dataset summary
 * @param persistence the persistence status
 * @param handingOver true while master_failover_state shows a running FAILOVER
 * @param vedette true for a Vedette server
 */
public record Info(
        @Nullable String runId,
        Role role,
        @Nullable Address master,
        boolean masterLinkUp,
        long masterLinkDownMs,
        int priority,
        long offset,
        boolean announced,
        List<Address> replicas,
        DatasetSummary contents,
        Persistence persistence,
        boolean handingOver,
        boolean vedette) {

    public Info {
        replicas = List.copyOf(replicas);
    }

    /** The role that a node reports. */
    public enum Role {
        MASTER,
        REPLICA;

        /** Returns the role's name in INFO and in the log. */
        public String word() {
            return this == MASTER ? "master" : "slave";
        }
    }
}
