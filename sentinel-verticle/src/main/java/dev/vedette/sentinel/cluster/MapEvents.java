package dev.vedette.sentinel.cluster;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.List;

/** Describes the difference between two maps for the leader's log. */
final class MapEvents {

    private MapEvents() {}

    static String name(Node node) {
        return node.id() + " (" + node.endpoint() + ")";
    }

    static List<String> between(ClusterMap before, ClusterMap after) {
        List<String> lines = new ArrayList<>();
        for (Shard shard : after.shards().values()) {
            Shard was = before.shards().get(shard.id());
            if (was != null && was.epoch() != shard.epoch()) {
                String master = name(after.masterOf(shard));
                lines.add(
                        was.ledBy(shard.leader().nodeId())
                                ? "Master " + master + " leads its shard again, in epoch " + shard.epoch()
                                : "Failover: " + master + " replaces " + name(before.masterOf(was)) + " in epoch "
                                        + shard.epoch());
            }
        }
        for (Node node : after.nodes().values()) {
            Node was = before.nodes().get(node.id());
            if (was == null) {
                lines.add("Node " + name(node) + " has joined the cluster");
            } else if (was.failed() != node.failed()) {
                lines.add(
                        node.failed()
                                ? "Marking node " + name(node) + " as failing (quorum reached)."
                                : "Clear FAIL state for node " + name(node) + ": it is reachable again.");
            }
        }
        return lines;
    }
}
