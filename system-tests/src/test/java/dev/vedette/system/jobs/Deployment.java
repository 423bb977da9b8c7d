package dev.vedette.system.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A master and two replicas, with three sentinels or as one shard, and the operator's actions on them. */
final class Deployment implements AutoCloseable {

    enum Mode {
        CLASSIC,
        QUORUM,
        CLUSTER,
        CLUSTER_WITHOUT_QUORUM
    }

    static final String MASTER = "mymaster";

    /** Longer than a planned failover tries. */
    private static final Duration ATTEMPT = Duration.ofSeconds(12);

    final Path directory;
    final List<Node> servers = new ArrayList<>();
    final List<Node> sentinels = new ArrayList<>();

    private final Mode mode;

    Deployment(Mode mode, Path directory) {
        this.mode = mode;
        this.directory = directory;
    }

    boolean isCluster() {
        return mode == Mode.CLUSTER || mode == Mode.CLUSTER_WITHOUT_QUORUM;
    }

    boolean hasWriteQuorum() {
        return mode == Mode.QUORUM || mode == Mode.CLUSTER;
    }

    List<Integer> seedPorts() {
        return (isCluster() ? servers : sentinels).stream().map(Node::port).toList();
    }

    void start() throws IOException {
        for (int i = 0; i < 3; i++) {
            servers.add(startServer(directory.resolve("server" + i)));
        }
        servers.forEach(Node::awaitServing);
        if (isCluster()) {
            List<String> addresses =
                    seedPorts().stream().map(port -> "127.0.0.1:" + port).toList();
            Program.bin("vedette", "cluster", "create", "--replicas", 2, addresses)
                    .output();
        } else {
            servers.getFirst().awaitInfo("replication", "connected_slaves", "2");
            String monitor = "sentinel monitor " + MASTER + " 127.0.0.1 "
                    + servers.getFirst().port() + " 2";
            for (int i = 0; i < 3; i++) {
                sentinels.add(startProcess(Node.Kind.SENTINEL, directory.resolve("sentinel" + i), List.of(monitor)));
            }
        }
    }

    private Node startServer(Path home) throws IOException {
        List<String> lines = new ArrayList<>(
                List.of("appendonly yes", "save \"\"", "repl-diskless-sync-delay 0", "enable-debug-command yes"));
        if (hasWriteQuorum()) {
            lines.add("write-quorum majority");
        }
        if (isCluster()) {
            lines.addAll(List.of("cluster-enabled yes", "cluster-port " + Ports.reserve()));
            return startProcess(Node.Kind.SERVER, home, lines);
        }
        if (!servers.isEmpty()) {
            lines.add("replicaof 127.0.0.1 " + servers.getFirst().port());
        }
        return InProcess.server(Maker.VEDETTE, home, lines.toArray(String[]::new));
    }

    private static Node startProcess(Node.Kind kind, Path home, List<String> lines) throws IOException {
        Node node = new Node(Maker.VEDETTE, kind, home, Ports.reserve());
        node.configure(lines);
        node.start();
        return node;
    }

    Node master() {
        return Eventually.match(
                        "one master",
                        () -> servers.stream()
                                .filter(server -> "master"
                                        .equals(TestClient.info(server.port(), "replication")
                                                .get("role")))
                                .toList(),
                        masters -> masters.size() == 1)
                .getFirst();
    }

    List<Node> replicas() {
        Node master = master();
        return servers.stream().filter(server -> !server.equals(master)).toList();
    }

    void awaitHealthy() {
        Eventually.holds("the deployment is healthy", () -> {
            Node master = master();
            for (Node replica : replicas()) {
                assertEquals("" + master.port(), replica.info("replication", "master_port"));
                assertEquals("up", replica.info("replication", "master_link_status"));
                assertTrue(isCluster()
                        || Files.readString(replica.file("node.conf")).contains(" " + master.port()));
            }
            if (hasWriteQuorum()) {
                assertEquals("3", master.info("replication", "quorum_in_sync_count"));
            }
            for (int port : seedPorts()) {
                checkVoter(port, master);
            }
        });
    }

    private void checkVoter(int port, Node master) {
        if (isCluster()) {
            Map<String, String> info = TestClient.info(port, "cluster");
            assertEquals("ok", info.get("cluster_state"));
            assertEquals("3", info.get("cluster_voters"));
            return;
        }
        Map<String, String> seen = TestClient.fields(port, "SENTINEL", "MASTER", MASTER);
        assertEquals("" + master.port(), seen.get("port"));
        assertEquals("master", seen.get("flags"));
        assertEquals("2", seen.get("num-slaves"));
        assertEquals("2", seen.get("num-other-sentinels"));
        if (hasWriteQuorum()) {
            assertEquals(
                    "3",
                    TestClient.fields(port, "SENTINEL", "QUORUM", "STATUS", MASTER)
                            .get("voters-reachable"));
        }
    }

    /** Runs a planned failover while one replica lags briefly, so that the master holds replies. */
    void failOver() {
        Node old = master();
        List<Node> replicas = replicas();
        Eventually.holds("a planned failover", () -> {
            try (TestClient lagging = replicas.getLast().connect();
                    TestClient operator = (isCluster() ? replicas.getFirst() : sentinels.getLast()).connect()) {
                lagging.send("DEBUG", "SLEEP", "0.3");
                var reply = isCluster()
                        ? operator.call("CLUSTER", "FAILOVER")
                        : operator.call("SENTINEL", "FAILOVER", MASTER);
                lagging.read();
                assertFalse(reply.isError() && old.equals(master()), reply::toString);
            }
            Eventually.holds(ATTEMPT, "the demotion", () -> assertEquals("slave", old.info("replication", "role")));
        });
    }

    void setFailureTimeout(int timeoutMs) {
        sentinels.forEach(sentinel ->
                TestClient.text(sentinel.port(), "SENTINEL", "SET", MASTER, "down-after-milliseconds", "" + timeoutMs));
        servers.forEach(
                server -> TestClient.text(server.port(), "CONFIG", "SET", "cluster-node-timeout", "" + timeoutMs));
    }

    void restart(Node node) throws IOException {
        node.signal("TERM");
        assertEquals(0, node.awaitExit());
        node.start();
        node.awaitServing();
    }

    @Override
    public void close() {
        sentinels.forEach(Node::close);
        servers.forEach(Node::close);
    }
}
