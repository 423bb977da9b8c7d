package dev.vedette.demo;

import dev.vedette.demo.DemoPlan.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * How the servers of a {@link DemoPlan} replicate. In cluster mode, the plan's first servers are the initial masters.
 *
 * @param quorum whether they run in quorum mode
 * @param shards the number of shards, or 0 unless they run in cluster mode
 */
record ReplicationMode(boolean quorum, int shards) {

    static final ReplicationMode PLAIN = new ReplicationMode(false, 0);

    /** The default distance from a server's port to its cluster port. */
    static final int CLUSTER_PORT_OFFSET = 10_000;

    boolean isCluster() {
        return shards > 0;
    }

    /** Returns a name such as "shards-3-quorum", which is empty for {@link #PLAIN}. */
    String name() {
        List<String> parts = new ArrayList<>();
        if (isCluster()) {
            parts.add("shards-" + shards);
        }
        if (quorum) {
            parts.add("quorum");
        }
        return String.join("-", parts);
    }

    int replicasPerMaster(DemoPlan plan) {
        return plan.servers().size() / Math.max(1, shards) - 1;
    }

    /** Returns the lines of redis.conf that give a server its mode and its initial role. */
    String directives(DemoPlan plan, Node server) {
        String text = quorum ? "write-quorum majority\n" : "";
        if (isCluster()) {
            return text + "cluster-enabled yes\ncluster-node-timeout " + plan.downAfterMillis() + "\n";
        }
        return server.port() == plan.masterPort() ? text : text + "replicaof 127.0.0.1 " + plan.masterPort() + "\n";
    }
}
