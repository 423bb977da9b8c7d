package dev.vedette.store.persistence.aof;

import dev.vedette.net.HostPort;
import java.util.List;

/**
 * The replication history that the data belongs to.
 *
 * @param localWrites whether clients have written to this replica, so that its data differs from the master's
 * @param replicas replicas that may be ahead of the AOF after a power loss; empty unless {@code aof-recover-tail} is on
 */
record AofHistory(String replid, boolean localWrites, List<HostPort> replicas) {

    AofHistory withoutReplicas() {
        return new AofHistory(replid, localWrites, List.of());
    }
}
