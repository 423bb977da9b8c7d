package dev.vedette.system.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Cluster-mode servers in processes of their own. */
final class ShardedCluster implements AutoCloseable {

    private final Servers servers;
    private final Maker maker;
    private final List<String> config;

    ShardedCluster(Path directory, Maker maker, String... config) {
        this.servers = new Servers(directory);
        this.maker = maker;
        this.config = List.of(config);
    }

    /** Starts nodes that do not know each other. */
    List<Node> start(int count) throws IOException {
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<String> lines = new ArrayList<>(config);
            lines.add("cluster-enabled yes");
            lines.add("cluster-port " + Ports.reserve());
            nodes.add(servers.start(maker, lines.toArray(String[]::new)));
        }
        return nodes;
    }

    /** Starts nodes and joins them with {@code redis-cli --cluster create}. The masters come first in the result. */
    List<Node> create(int masters, int replicasEach) throws IOException {
        List<Node> nodes = start(masters * (1 + replicasEach));
        redisCli(Stream.of(
                        Stream.of("create"),
                        nodes.stream().map(ShardedCluster::address),
                        Stream.of("--cluster-replicas", replicasEach))
                .flatMap(words -> words)
                .toArray());
        awaitAgreement(nodes);
        nodes.subList(masters, nodes.size()).forEach(Node::awaitUp);
        return nodes;
    }

    /** Runs {@code redis-cli --cluster}, which must succeed, and returns its output. */
    static String redisCli(Object... arguments) throws IOException {
        return Program.of(
                        "redis-cli",
                        Stream.concat(Stream.of("--cluster-yes", "--cluster"), Stream.of(arguments))
                                .toArray())
                .input("yes\n")
                .output();
    }

    /** Waits until these nodes are up, and are the only ones that each of them knows. */
    static void awaitAgreement(List<Node> nodes) {
        for (Node node : nodes) {
            Eventually.holds(node + " is up", () -> {
                String info = TestClient.text(node.port(), "CLUSTER", "INFO");
                assertTrue(info.contains("cluster_state:ok"), info);
                assertEquals(
                        nodes.size(),
                        TestClient.text(node.port(), "CLUSTER", "NODES").lines().count());
            });
        }
    }

    /** Changes the failure timeout. Keep it short only while the test waits for a failover, not while JVMs start. */
    static void setNodeTimeout(List<Node> nodes, int millis) {
        for (Node node : nodes) {
            TestClient.text(node.port(), "CONFIG", "SET", "cluster-node-timeout", Integer.toString(millis));
        }
    }

    static String address(Node node) {
        return "127.0.0.1:" + node.port();
    }

    static String id(Node node) {
        return TestClient.text(node.port(), "CLUSTER", "MYID");
    }

    @Override
    public void close() throws IOException {
        servers.close();
    }
}
