package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Servers with an AOF and three sentinels, all of Vedette or all of Redis 8.8. Replicas log in with the minimal permissions. */
final class SentinelGroup implements AutoCloseable {

    static final String NAME = "m";
    static final String PASSWORD = "secret";
    static final int DOWN_AFTER_SECONDS = 2;

    final List<Node> servers = new ArrayList<>();
    final List<Node> sentinels = new ArrayList<>();

    private final Maker maker;
    private final Path directory;

    SentinelGroup(Maker maker, Path directory) {
        this.maker = maker;
        this.directory = directory.resolve(maker.name());
    }

    void start(int serverCount) throws IOException {
        for (int i = 0; i < serverCount; i++) {
            servers.add(start(
                    Node.Kind.SERVER,
                    i,
                    List.of(
                            "appendonly yes",
                            "appendfsync always",
                            "save \"\"",
                            "repl-diskless-sync-delay 0",
                            "shutdown-timeout 1",
                            "user copier on >" + PASSWORD + " +psync +replconf +ping",
                            "masteruser copier",
                            "masterauth " + PASSWORD,
                            i == 0
                                    ? ""
                                    : "replicaof 127.0.0.1 "
                                            + servers.getFirst().port())));
        }
        servers.subList(1, serverCount).forEach(Node::awaitUp);
        for (int i = 0; i < 3; i++) {
            Node sentinel = start(
                    Node.Kind.SENTINEL,
                    i,
                    List.of(
                            "sentinel monitor " + NAME + " 127.0.0.1 "
                                    + servers.getFirst().port() + " 2",
                            "sentinel down-after-milliseconds " + NAME + " " + DOWN_AFTER_SECONDS * 1000,
                            "sentinel failover-timeout " + NAME + " 6000"));
            sentinels.add(sentinel);
            TestClient.text(sentinel.port(), "SENTINEL", "DEBUG", "info-period", "1000", "publish-period", "500");
        }
    }

    private Node start(Node.Kind kind, int index, List<String> config) throws IOException {
        Node node = new Node(maker, kind, directory.resolve(kind.name() + index), Ports.reserve());
        node.configure(config);
        if (maker == Maker.REDIS) {
            node.setProgram(Peer.REDIS8.program());
        }
        node.start(maker == Maker.REDIS && kind == Node.Kind.SENTINEL ? new String[] {"--sentinel"} : new String[0]);
        node.awaitServing();
        return node;
    }

    /** Returns the server that all sentinels name, or fails while they disagree. */
    Node master() {
        List<String> ports = sentinels.stream()
                .map(sentinel -> TestClient.list(sentinel.port(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", NAME)
                        .get(1))
                .distinct()
                .toList();
        assertEquals(1, ports.size());
        return servers.stream()
                .filter(server -> ports.contains(Integer.toString(server.port())))
                .findFirst()
                .orElseThrow();
    }

    List<Node> without(Node server) {
        return servers.stream().filter(other -> !other.equals(server)).toList();
    }

    /** Waits until no failover runs, and all replicas have the master's data. Returns the master. */
    Node awaitSettled() {
        return Eventually.match("the " + maker + " group has settled", this::settledMaster, _ -> true);
    }

    private Node settledMaster() throws IOException {
        Node master = master();
        for (Node sentinel : sentinels) {
            Map<String, String> view = TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", NAME);
            assertEquals("master 2", view.get("flags") + " " + view.get("num-other-sentinels"));
            List<Map<String, String>> replicas = TestClient.fieldsOfEach(sentinel.port(), "SENTINEL", "REPLICAS", NAME);
            assertEquals(servers.size() - 1, replicas.size());
            replicas.forEach(replica ->
                    assertEquals("slave ok", replica.get("flags") + " " + replica.get("master-link-status")));
        }
        assertEquals("no-failover", master.info("replication", "master_failover_state"));
        assertEquals("master", master.info("replication", "role"));
        for (Node replica : without(master)) {
            assertEquals(Integer.toString(master.port()), replica.info("replication", "master_port"));
            assertEquals("up", replica.info("replication", "master_link_status"));
            assertEquals("0", replica.info("persistence", "aof_rewrite_in_progress"));
            assertEquals(TestClient.text(master.port(), "DBSIZE"), TestClient.text(replica.port(), "DBSIZE"));
        }
        return master;
    }

    /** Returns how often the sentinels have logged that no replica can be promoted. */
    long refusals() throws IOException {
        long count = 0;
        for (Node sentinel : sentinels) {
            count += sentinel.log()
                    .lines()
                    .filter(line -> line.contains("no-good-slave"))
                    .count();
        }
        return count;
    }

    @Override
    public void close() {
        sentinels.forEach(Node::close);
        servers.forEach(Node::close);
    }
}
