package dev.vedette.system.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.info.InfoFields;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Shards of three servers with a write quorum. */
final class ClusterProcedures implements Procedures {

    private static final int SHARD_SIZE = 3;

    private final Fleet fleet;
    private final int shards;
    private final Map<Node, Integer> clusterPorts = new HashMap<>();

    ClusterProcedures(Fleet fleet, int shards) {
        this.fleet = fleet;
        this.shards = shards;
    }

    @Override
    public void create() throws IOException {
        List<String> addresses = startServers(shards * SHARD_SIZE);
        assertEquals(
                1,
                fleet.probe(fleet.deployment.servers().getFirst()).status(),
                "a node that has not joined is not ready");
        fleet.tool("cluster", "create", "--replicas", SHARD_SIZE - 1, addresses);
    }

    private List<String> startServers(int count) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            start(fleet.add(Node.Kind.SERVER));
            addresses.add(fleet.address(fleet.deployment.servers().getLast()));
        }
        fleet.deployment.servers().forEach(Node::awaitServing);
        return addresses;
    }

    private void start(Node node) throws IOException {
        fleet.startEmpty(
                node,
                "cluster-enabled yes",
                "tls-cluster yes",
                "cluster-node-timeout 5000",
                "cluster-port " + clusterPorts.computeIfAbsent(node, _ -> Ports.reserve()));
    }

    private String seed() {
        return fleet.address(fleet.deployment.servers().getLast());
    }

    @Override
    public void checkVoters() throws IOException {
        for (Node server : fleet.deployment.servers()) {
            InfoFields info = fleet.info(server);
            assertEquals("ok", info.text("cluster_state"), info.text("cluster_state_reason"));
            assertEquals(fleet.deployment.servers().size(), info.number("cluster_known_nodes", 0));
            assertEquals(fleet.deployment.servers().size() >= 5 ? 5 : 3, info.number("cluster_voters", 0));
            String text = fleet.call(server, "CLUSTER", "VOTERS");
            InfoFields voters = InfoFields.parse(text);
            assertTrue(
                    voters.text("status").equals("ok")
                            && voters.text("unresponsive").isEmpty(),
                    text);
        }
    }

    private List<Node> shardOf(Node member) throws IOException {
        String id = fleet.call(member, "CLUSTER", "MYSHARDID");
        List<Node> shard = new ArrayList<>();
        for (Node server : fleet.deployment.servers()) {
            if (fleet.call(server, "CLUSTER", "MYSHARDID").equals(id)) {
                shard.add(server);
            }
        }
        return shard;
    }

    @Override
    public void requestFailover(Node master) throws IOException {
        List<Node> replicas = shardOf(master);
        replicas.remove(master);
        fleet.send(replicas.getFirst(), "CLUSTER", "FAILOVER");
    }

    @Override
    public void join(Node node) throws IOException {
        start(node);
        node.awaitServing();
        fleet.tool(
                "cluster",
                "reconcile",
                "--replicas",
                SHARD_SIZE - 1,
                fleet.deployment.servers().stream().map(fleet::address).toList());
    }

    @Override
    public void remove(Node node) throws IOException {
        String id = fleet.call(node, "CLUSTER", "MYID");
        fleet.remove(node);
        Eventually.holds(
                node + " is forgotten",
                () -> fleet.call(fleet.deployment.servers().getFirst(), "CLUSTER", "FORGET", id));
    }

    @Override
    public void grow() throws IOException {
        fleet.tool("cluster", "add-shard", seed(), startServers(SHARD_SIZE));
    }

    @Override
    public void shrink() throws IOException {
        List<Node> oldest = shardOf(fleet.deployment.servers().getFirst());
        fleet.tool("cluster", "remove-shard", seed(), fleet.address(oldest.getFirst()));
        for (Node node : oldest) {
            fleet.remove(node);
        }
    }

    @Override
    public void backUp(Path destination) throws IOException {
        fleet.tool("cluster", "backup", seed(), destination);
    }

    @Override
    public List<String> target() {
        return List.of("-p", fleet.tlsPort(fleet.deployment.servers().getLast()));
    }
}
