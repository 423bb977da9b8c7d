package dev.vedette.system.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A master, two replicas and three sentinels, as Vedette processes that have discovered each other. */
final class GuardedFamily implements AutoCloseable {

    static final String MASTER = "mymaster";

    /** Long enough that a master which is short of CPU is not replaced. */
    private static final int DOWN_AFTER_MILLIS = 5000;

    private final Path home;
    private final List<Node> servers = new ArrayList<>();
    private final List<Node> sentinels = new ArrayList<>();

    private final Map<Node, Integer> tlsPorts = new HashMap<>();
    private final @Nullable Certificates certificates;

    private GuardedFamily(Path home, @Nullable Certificates certificates) {
        this.certificates = certificates;
        this.home = home;
    }

    /** Starts the deployment in {@code home}. With certificates, all connections but the test's own use TLS. */
    static GuardedFamily start(Path home, @Nullable Certificates certificates) throws IOException {
        GuardedFamily family = new GuardedFamily(home, certificates);
        try {
            family.startAll();
        } catch (IOException | RuntimeException | AssertionError failure) {
            family.close();
            throw failure;
        }
        return family;
    }

    private void startAll() throws IOException {
        for (int i = 0; i < 3; i++) {
            List<String> lines = new ArrayList<>(List.of("save \"\"", "repl-diskless-sync-delay 0"));
            if (i > 0) {
                lines.add("replicaof 127.0.0.1 " + announcedPort(first()));
            }
            servers.add(started(Node.Kind.SERVER, "server" + i, lines));
        }
        servers.forEach(Node::awaitServing);
        servers.getFirst().awaitInfo("replication", "connected_slaves", "2");
        for (int i = 0; i < 3; i++) {
            sentinels.add(started(
                    Node.Kind.SENTINEL,
                    "sentinel" + i,
                    List.of(
                            "sentinel monitor " + MASTER + " 127.0.0.1 " + announcedPort(first()) + " 2",
                            "sentinel down-after-milliseconds " + MASTER + " " + DOWN_AFTER_MILLIS,
                            "sentinel failover-timeout " + MASTER + " 20000")));
        }
        sentinels.forEach(Node::awaitServing);
        for (Node sentinel : sentinels) {
            Eventually.holds(sentinel + " knows all", () -> {
                Map<String, String> seen = TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER);
                assertEquals("master", seen.get("flags"));
                assertEquals("2", seen.get("num-slaves"));
                assertEquals("2", seen.get("num-other-sentinels"));
            });
        }
    }

    private Node started(Node.Kind kind, String name, List<String> lines) throws IOException {
        Node node = new Node(Maker.VEDETTE, kind, home.resolve(name), Ports.reserve());
        List<String> all = new ArrayList<>(lines);
        if (certificates != null) {
            tlsPorts.put(node, Ports.reserve());
            all.addAll(certificates.directives("node"));
            all.addAll(List.of("tls-port " + announcedPort(node), "tls-replication yes", "tls-auth-clients optional"));
        }
        node.configure(all);
        node.start();
        return node;
    }

    /** Returns the initial master. */
    Node first() {
        return servers.getFirst();
    }

    /** The port that clients and the other nodes use. */
    int announcedPort(Node node) {
        return tlsPorts.getOrDefault(node, node.port());
    }

    Sentinels sentinels() {
        return new Sentinels(sentinels.stream().map(this::announcedPort).toList(), certificates);
    }

    /** Requests a manual failover. */
    void handOver() {
        assertEquals("OK", TestClient.text(sentinels.get(1).port(), "SENTINEL", "FAILOVER", MASTER));
    }

    /** Waits until all sentinels report the same new master, and that server has become a master. */
    Node awaitNewMaster() {
        Set<Integer> named = Eventually.match(
                "all sentinels name the same new master",
                this::named,
                ports -> ports.size() == 1 && !ports.contains(announcedPort(first())));
        Node master = servers.stream()
                .filter(server -> named.contains(announcedPort(server)))
                .findFirst()
                .orElseThrow();
        master.awaitInfo("replication", "role", "master");
        return master;
    }

    private Set<Integer> named() {
        return sentinels.stream()
                .map(sentinel ->
                        Integer.valueOf(TestClient.list(sentinel.port(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER)
                                .get(1)))
                .collect(Collectors.toSet());
    }

    List<Node> nodes() {
        List<Node> all = new ArrayList<>(servers);
        all.addAll(sentinels);
        return all;
    }

    @Override
    public void close() {
        nodes().forEach(Node::close);
    }
}
