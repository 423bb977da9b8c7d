package dev.vedette.sentinel.clusterport;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.controller.Log;
import dev.vedette.testkit.Eventually;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.SlotSet;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the payload bytes that one voter exchanges with each data node. The voter, its
 * links and the nodes' cluster ports are real; the stores are simulated. More voters multiply the polls.
 */
class ControlTrafficIT {

    /** {@code make test-control-plane} raises this to 1,000. */
    private static final int NODES = Integer.getInteger("vedette.cluster.nodes", 100);

    private static final int POLLS_EACH = 3;

    private final AtomicLong polls = new AtomicLong();
    private final AtomicLong pollBytes = new AtomicLong();
    private final AtomicLong mapBytes = new AtomicLong();

    /** Per data node: polls per second, bytes per poll, and bytes for the maps of one failover. */
    private record Traffic(double pollsPerSecond, long bytesPerPoll, long bytesPerFailover) {}

    @Test
    void aDataNodesTrafficDoesNotGrowWithTheCluster(@TempDir Path home) {
        Traffic traffic = measure(home, NODES);
        // These bounds hold for any number of nodes. The whole map takes 600 bytes per node.
        assertTrue(traffic.pollsPerSecond() < 3, traffic.toString());
        assertTrue(traffic.bytesPerPoll() < 900, traffic.toString());
        assertTrue(traffic.bytesPerFailover() < 5_000, traffic.toString());
    }

    private Traffic measure(Path home, int count) {
        try (SimulatedCluster cluster = new SimulatedCluster(home, Math.max(3_000, 15L * count))) {
            List<SimulatedNode> nodes =
                    Stream.generate(cluster::newNode).limit(count).toList();
            SimulatedNode voter = nodes.getFirst();
            ClusterMap first = pairs(nodes);
            nodes.forEach(node -> cluster.await(() -> {
                node.agent().adopt(first);
                return Future.succeededFuture();
            }));
            List<SimulatedNode> data = nodes.subList(1, count);
            List<ClusterPort> ports = new ArrayList<>();
            data.forEach(node -> ports.add(serve(cluster, node)));
            found(cluster, voter, first);
            polls.set(0);
            cluster.start(voter);
            Eventually.match("the first polls", polls::get, made -> made > 2L * count);

            polls.set(0);
            pollBytes.set(0);
            mapBytes.set(0);
            long startedMs = System.currentTimeMillis();
            Eventually.match("steady polls", polls::get, made -> made >= (long) POLLS_EACH * data.size());
            double rate = 1000.0 * polls.get() / data.size() / (System.currentTimeMillis() - startedMs);
            long perPoll = pollBytes.get() / polls.get();

            SimulatedNode master = nodes.get(2);
            cluster.await(() -> ports.get(1).close());
            Eventually.holds(
                    "every node has the failover",
                    () -> assertTrue(nodes.stream()
                            .filter(node -> !node.equals(master))
                            .allMatch(node -> requireNonNull(node.map.nodes().get(master.self.nodeId()))
                                            .failed()
                                    && !requireNonNull(node.map.shardOf(master.self.nodeId()))
                                            .ledBy(master.self.nodeId()))));
            Traffic traffic = new Traffic(rate, perPoll, mapBytes.get() / data.size());
            System.out.println(count + " nodes, map of " + MapJson.write(first).length() + " bytes: " + traffic);
            return traffic;
        }
    }

    /** Returns a map in which every second node is the replica of the one before it. */
    private static ClusterMap pairs(List<SimulatedNode> nodes) {
        ClusterMap map = nodes.getFirst().map;
        int width = SlotSet.SLOTS / nodes.size();
        for (int i = 1; i < nodes.size(); i++) {
            SimulatedNode node = nodes.get(i);
            SlotSet slots = i % 2 == 0 ? SlotSet.of(i * width, (i + 1) * width) : SlotSet.EMPTY;
            map = map.after(new MapChange.Join(
                    node.self, node.endpoint, node.map.onlyShard().id(), slots));
            if (i % 2 == 1) {
                map = map.after(new MapChange.Replicate(
                        node.self.nodeId(), nodes.get(i - 1).self.nodeId()));
            }
        }
        return MapRules.apply(
                        map,
                        new MapChange.SetVoters(
                                List.of(nodes.getFirst().endpoint.clusterAddress())))
                .map();
    }

    /** Opens a cluster port that serves only the voters' polls and maps, so the node cannot become a voter. */
    private ClusterPort serve(SimulatedCluster cluster, SimulatedNode node) {
        ControlRelay relay = new ControlRelay(node.agent(), () -> {});
        ClusterPort port = new ClusterPort(
                node,
                (words, host) -> relay.execute(words).onSuccess(reply -> {
                    boolean poll = words.get(1).equals("POLL");
                    polls.addAndGet(poll ? 1 : 0);
                    (poll ? pollBytes : mapBytes)
                            .addAndGet(String.join("", words).length() + (long) reply.length());
                }),
                SimulatedCluster.LOG);
        cluster.await(port::open);
        return port;
    }

    private static void found(SimulatedCluster cluster, SimulatedNode voter, ClusterMap first) {
        String address = voter.endpoint.clusterAddress();
        Log log = new ConsensusMember(
                voter.context(), voter.raftDirectory(), 500, (to, request) -> Future.failedFuture("alone"));
        log.setAddress(address);
        cluster.await(() -> log.open(() -> {})
                .compose(_ ->
                        log.found(new Founding(Map.of(log.identity().voter().id(), address), first)))
                .compose(_ -> log.close()));
    }
}
