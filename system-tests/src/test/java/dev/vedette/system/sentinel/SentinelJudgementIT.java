package dev.vedette.system.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three sentinels detect failures without waiting for {@link #DOWN_AFTER_MILLIS}: a master that restarts empty, and a
 * member that has left the Hazelcast cluster.
 */
@Execution(ExecutionMode.CONCURRENT)
class SentinelJudgementIT {

    private static final String MASTER = "mymaster";
    private static final int DOWN_AFTER_MILLIS = 120_000;
    private static final Duration WELL_BEFORE_DOWN_AFTER = Duration.ofSeconds(60);
    private static final int KEYS = 1000;

    @TempDir
    Path directory;

    private final List<Node> servers = new ArrayList<>();
    private final List<Node> sentinels = new ArrayList<>();

    @AfterEach
    void end() throws IOException {
        List<Node> all = new ArrayList<>(servers);
        all.addAll(sentinels);
        all.forEach(Node::close);
        for (Node node : all) {
            assertEquals("", node.standardError(), node.toString());
        }
    }

    // ------------------------------------------------------------------ the cast

    private void start(Maker maker, List<String> serverLines, List<String> sentinelLines, String... arguments)
            throws IOException {
        for (int i = 0; i < 3; i++) {
            List<String> lines = new ArrayList<>(serverLines);
            lines.add("save \"\"");
            if (i > 0) {
                lines.add("replicaof 127.0.0.1 " + servers.getFirst().port());
            }
            servers.add(started(maker, Node.Kind.SERVER, "server" + i, lines, arguments));
        }
        servers.forEach(Node::awaitServing);
        // Only for the first sync: a restart restores the configured delay.
        assertEquals("OK", TestClient.text(first().port(), "CONFIG", "SET", "repl-diskless-sync-delay", "0"));
        for (Node replica : servers.subList(1, 3)) {
            replica.awaitUp();
        }
        for (int i = 0; i < 3; i++) {
            List<String> lines = new ArrayList<>(List.of(
                    "sentinel monitor " + MASTER + " 127.0.0.1 "
                            + servers.getFirst().port() + " 2",
                    "sentinel down-after-milliseconds " + MASTER + " " + DOWN_AFTER_MILLIS,
                    "sentinel failover-timeout " + MASTER + " 20000"));
            lines.addAll(sentinelLines);
            sentinels.add(started(Maker.VEDETTE, Node.Kind.SENTINEL, "sentinel" + i, lines, arguments));
        }
        sentinels.forEach(Node::awaitServing);
        for (Node sentinel : sentinels) {
            Eventually.holds(sentinel + " knows all", () -> {
                var seen = TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER);
                assertEquals("master", seen.get("flags"));
                assertEquals("2", seen.get("num-slaves"));
                assertEquals("2", seen.get("num-other-sentinels"));
            });
        }
    }

    private Node started(Maker maker, Node.Kind kind, String name, List<String> lines, String... arguments)
            throws IOException {
        Node node = new Node(maker, kind, directory.resolve(name), Ports.reserve());
        node.configure(lines);
        node.start(arguments);
        return node;
    }

    private Node first() {
        return servers.getFirst();
    }

    private void write() throws IOException {
        try (TestClient client = first().connect()) {
            for (int i = 0; i < KEYS; i++) {
                client.text("SET", "key:" + i, "value " + i);
            }
            assertEquals("2", client.text("WAIT", "2", "20000"));
        }
    }

    private int masterAt(Node sentinel) {
        return Integer.parseInt(TestClient.list(sentinel.port(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER)
                .get(1));
    }

    private Node awaitNewMaster() {
        for (Node sentinel : sentinels) {
            Eventually.holds(
                    WELL_BEFORE_DOWN_AFTER,
                    sentinel + " names another master",
                    () -> assertNotEquals(first().port(), masterAt(sentinel)));
        }
        int port = masterAt(sentinels.getFirst());
        return servers.stream()
                .filter(server -> server.port() == port)
                .findFirst()
                .orElseThrow();
    }

    private void killAndStartEmpty() throws IOException, InterruptedException {
        first().signal("KILL");
        first().start();
    }

    // ------------------------------------------------------------------ tests

    /** The Redis replicas keep the data while the restarted master delays their sync. */
    @ParameterizedTest
    @EnumSource(Maker.class)
    void aMasterThatComesBackEmptyIsReplacedByAReplicaThatHoldsTheData(Maker maker) throws Exception {
        start(
                maker,
                maker == Maker.VEDETTE
                        ? List.of("replica-refuse-empty-master yes")
                        : List.of("repl-diskless-sync-delay 60"),
                List.of());
        write();
        killAndStartEmpty();
        Node master = awaitNewMaster();
        assertEquals("OK", TestClient.text(master.port(), "CONFIG", "SET", "repl-diskless-sync-delay", "0"));
        assertEquals(Integer.toString(KEYS), TestClient.text(master.port(), "DBSIZE"));
        for (Node server : servers) {
            if (server.port() != master.port()) {
                server.awaitInfo("replication", "master_port", Integer.toString(master.port()));
                server.awaitSynced(master);
            }
            assertEquals(Integer.toString(KEYS), TestClient.text(server.port(), "DBSIZE"), server.toString());
        }
        long seen = 0;
        for (Node sentinel : sentinels) {
            seen += sentinel.log().contains("+lost-data master " + MASTER + " 127.0.0.1 " + first().port()) ? 1 : 0;
            assertEquals(master.port(), masterAt(sentinel));
        }
        assertTrue(seen >= 2, "a quorum saw the loss");
        assertStateSurvivesAKill(sentinels.getFirst(), master);
    }

    private void assertStateSurvivesAKill(Node sentinel, Node master) throws IOException {
        sentinel.awaitLog("+switch-master " + MASTER);
        String id = TestClient.text(sentinel.port(), "SENTINEL", "MYID");
        var before = TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER);
        sentinel.signal("KILL");
        assertEquals("", sentinel.standardError());
        sentinel.start();
        sentinel.awaitServing();
        assertEquals(master.port(), masterAt(sentinel));
        assertEquals(id, TestClient.text(sentinel.port(), "SENTINEL", "MYID"));
        var after = TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER);
        assertEquals(before.get("config-epoch"), after.get("config-epoch"));
        assertEquals("2", after.get("num-slaves"));
        assertEquals("2", after.get("num-other-sentinels"));
    }

    @Test
    void aFamilyThatIsRightlyEmptyKeepsItsMaster() throws Exception {
        start(Maker.VEDETTE, List.of("replica-refuse-empty-master yes", "repl-diskless-sync-delay 0"), List.of());
        write();
        try (TestClient client = first().connect()) {
            client.text("FLUSHALL");
            assertEquals("2", client.text("WAIT", "2", "20000"));
        }
        killAndStartEmpty();
        for (Node sentinel : sentinels) {
            sentinel.awaitLog("+reboot master " + MASTER);
        }
        for (Node replica : servers.subList(1, 3)) {
            replica.awaitUp();
        }
        for (Node sentinel : sentinels) {
            assertEquals(first().port(), masterAt(sentinel));
            assertEquals(
                    "master",
                    TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER)
                            .get("flags"));
            assertEquals(-1, sentinel.log().indexOf("+lost-data"));
        }
    }

    @Test
    @LongRound("SentinelRedisIT")
    void sentinelsHearFromHazelcastWhichServersProcessHasLeft() throws Exception {
        String name = "judgement-" + ProcessHandle.current().pid();
        Path cluster = Checkout.clusterConfig(directory, name);
        start(Maker.VEDETTE, List.of(), List.of("loglevel verbose"), "--cluster-config", cluster.toString());
        // Members that start together may form separate clusters, which merge after some seconds.
        for (Node sentinel : sentinels) {
            sentinel.awaitLog("Exchanging votes and announcements");
            sentinel.awaitLog("Members {size:6,");
        }
        first().signal("KILL");
        for (Node sentinel : sentinels) {
            sentinel.awaitLog("The process of 127.0.0.1:" + first().port() + " has left the cluster");
        }
        // A refused connection is only a hint, and hints are disabled.
        for (Node sentinel : sentinels) {
            assertEquals(
                    "OK",
                    TestClient.text(sentinel.port(), "SENTINEL", "SET", MASTER, "down-after-hint-milliseconds", "1"));
        }
        awaitNewMaster();
    }
}
