package dev.vedette.console.observe;

import dev.vedette.client.ListedReplica;
import dev.vedette.health.view.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Resolves the replication links in INFO to tracked nodes, which may be known under another address. */
final class ReplicationLinks {

    /** A replica's entry in its master's INFO. */
    record Attached(long offset, String state) {}

    private final Map<String, TrackedNode> nodes;

    /** Reads a live map of the nodes by ID. */
    ReplicationLinks(Map<String, TrackedNode> nodes) {
        this.nodes = nodes;
    }

    /** Returns the ID of a replica's master. */
    String masterOf(TrackedNode replica) {
        String port = replica.info.text("master_port");
        String id = NodeId.of(replica.info.text("master_host"), port);
        if (nodes.containsKey(id)) {
            return id;
        }
        // A node may have several names, such as a container's host name or a second address. Accept a match by port
        // and replication ID if it is unique.
        String replid = replica.info.text("master_replid");
        List<String> same = nodes.values().stream()
                .filter(node -> node != replica && !node.isSentinel() && !node.silent)
                .filter(node -> node.id.endsWith(":" + port))
                .filter(node ->
                        !replid.isEmpty() && node.info.text("master_replid").equals(replid))
                .map(node -> node.id)
                .toList();
        return same.size() == 1 ? same.get(0) : id;
    }

    /** Returns the replicas in a node's INFO, by ID. */
    Map<String, Attached> attachedTo(TrackedNode node) {
        Map<String, Attached> attached = new HashMap<>();
        for (ListedReplica replica : ListedReplica.allIn(node.info).stream()
                .filter(listed -> !listed.spelledHost().isEmpty())
                .limit(DeploymentState.NODES_MAX)
                .toList()) {
            String port = Integer.toString(replica.port());
            String id = NodeId.of(replica.spelledHost(), port);
            if (!nodes.containsKey(id)) {
                List<String> same = nodes.values().stream()
                        .filter(other -> other.isReplica() && !other.silent)
                        .filter(other -> other.id.endsWith(":" + port))
                        .filter(other -> masterOf(other).equals(node.id))
                        .map(other -> other.id)
                        .toList();
                id = same.size() == 1 ? same.get(0) : id;
            }
            attached.put(id, new Attached(Math.max(0, replica.offset()), replica.state()));
        }
        return attached;
    }
}
