package dev.vedette.controller.sharding;

import dev.vedette.controller.Transport.Topic;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import io.vertx.core.Future;

/**
 * A node's description of itself, for a node that may not know it yet.
 *
 * @param askerHost the IP address from which the request came
 * @param knowsAsker true if the node's map lists the asker
 * @param shardId the node's shard, or empty if its map does not list it
 * @param slots the slots of a lone node
 */
record Introduction(
        NodeReport report,
        boolean lone,
        String askerHost,
        boolean knowsAsker,
        String shardId,
        SlotSet slots,
        long keys) {

    record Request(String nodeId) {}

    private static final Topic<Request, Introduction> TOPIC =
            new Topic<>("introduce", Request.class, Introduction.class);

    static void serve(LocalNode node) {
        node.transport().serve(TOPIC, (request, host) -> {
            ClusterMap map = node.map();
            NodeReport report = node.report();
            Shard shard = map == null ? null : map.shardOf(report.nodeId());
            return Future.succeededFuture(new Introduction(
                    report,
                    node.isLone(),
                    host,
                    map != null && map.nodes().containsKey(request.nodeId()),
                    shard == null ? "" : shard.id(),
                    shard != null && node.isLone() ? shard.slots() : SlotSet.EMPTY,
                    report.keys()));
        });
    }

    static Future<Introduction> of(String address, LocalNode node) {
        return node.transport().request(address, TOPIC, new Request(node.agent().nodeId()));
    }
}
