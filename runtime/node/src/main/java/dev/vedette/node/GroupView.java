package dev.vedette.node;

import dev.vedette.client.Endpoint;
import java.util.List;
import java.util.Map;

/**
 * A group as one sentinel knows it.
 *
 * @param writeQuorum whether its servers use quorum mode unless they are configured otherwise
 * @param quorum the number of sentinels that must find the master down
 * @param sentinels by run ID, including the one that reports
 * @param clusterId that of its Raft map, or empty if the sentinel has no map
 */
record GroupView(
        Endpoint.Tcp master,
        long epoch,
        List<Endpoint.Tcp> replicas,
        boolean writeQuorum,
        int quorum,
        Map<String, Endpoint.Tcp> sentinels,
        String clusterId) {

    boolean hasMap() {
        return !clusterId.isEmpty();
    }
}
