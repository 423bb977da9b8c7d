package dev.vedette.sentinel.clusterport;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.sentinel.control.RespTransport;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapDelta;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** Passes the voters' polls and maps from the cluster port to the store. Each reply is the node's report. */
record ControlRelay(ControlAgent node, Runnable votersReached) {

    /** The command of a voter that has a leader. It shows the node that it is on the majority's side. */
    static final String CONTROL = "CONTROL";

    /** The same command from a voter without a leader. */
    static final String OBSERVE = "OBSERVE";

    private static final long MAX_POLL_MS = 10_000;

    /** Executes {@code POLL sequence timeout}, {@code PUT map} or {@code PATCH delta}. */
    Future<Buffer> execute(List<String> words) {
        String request = words.size() < 3 ? "" : words.get(1);
        Future<NodeReport> report;
        if (request.equals("POLL") && words.size() == 4) {
            if (words.getFirst().equals(CONTROL)) {
                votersReached.run();
            }
            report = node.poll(Long.parseLong(words.get(2)), Math.min(MAX_POLL_MS, Long.parseLong(words.get(3))));
        } else if (request.equals("PUT")) {
            report = put(MapJson.read(ByteText.decode(words.get(2)), ClusterMap.class));
        } else if (request.equals("PATCH")) {
            MapDelta delta = MapJson.read(ByteText.decode(words.get(2)), MapDelta.class);
            ClusterMap base = node.map();
            // If another voter was faster, the report shows the sender which version to start from.
            report = base != null && delta.appliesTo(base)
                    ? put(delta.applyTo(base))
                    : Future.succeededFuture(node.report());
        } else {
            return Future.failedFuture("syntax error");
        }
        return report.map(RespTransport::encode);
    }

    private Future<NodeReport> put(ClusterMap map) {
        return node.outcome(done -> node.put(map, done));
    }
}
