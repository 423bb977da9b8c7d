package dev.vedette.system.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three sentinels detect failures without waiting for {@link #DOWN_AFTER_MILLIS}: a master that restarts empty, and a
 * member that has left the Hazelcast cluster.
 */
@Execution(ExecutionMode.CONCURRENT)
class SentinelJudgementIT {

    private static final String MASTER = Deployment.MASTER;
    private static final int DOWN_AFTER_MILLIS = 120_000;
    private static final Duration WELL_BEFORE_DOWN_AFTER = Duration.ofSeconds(60);
    private static final int KEYS = 1000;

    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init") // Each test creates it first.
    private Deployment group;

    @AfterEach
    void end() throws IOException {
        group.close();
    }

    // ------------------------------------------------------------------ the cast

    private void start(Maker maker, List<String> serverLines, List<String> sentinelLines, String... arguments)
            throws IOException {
        group = new Deployment(directory).withMaker(maker).withArguments(arguments);
        for (int i = 0; i < 3; i++) {
            List<String> lines = new ArrayList<>(serverLines);
            lines.add("save \"\"");
            if (i > 0) {
                lines.add("replicaof 127.0.0.1 " + group.first().port());
            }
            group.add(Node.Kind.SERVER, lines.toArray(String[]::new)).start(arguments);
        }
        group.servers().forEach(Node::awaitServing);
        // Only for the first sync: a restart restores the configured delay.
        assertEquals("OK", TestClient.text(group.first().port(), "CONFIG", "SET", "repl-diskless-sync-delay", "0"));
        for (Node replica : group.servers().subList(1, 3)) {
            replica.awaitUp();
        }
        List<String> lines = new ArrayList<>(List.of(
                "sentinel down-after-milliseconds " + MASTER + " " + DOWN_AFTER_MILLIS,
                "sentinel failover-timeout " + MASTER + " 20000"));
        lines.addAll(sentinelLines);
        group.withMaker(Maker.VEDETTE).startSentinels(3, 2, lines.toArray(String[]::new));
        group.awaitHealthy();
    }

    private void write() throws IOException {
        try (TestClient client = group.first().connect()) {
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
        for (Node sentinel : group.sentinels()) {
            Eventually.holds(
                    WELL_BEFORE_DOWN_AFTER,
                    sentinel + " names another master",
                    () -> assertNotEquals(group.first().port(), masterAt(sentinel)));
        }
        int port = masterAt(group.sentinels().getFirst());
        return group.servers().stream()
                .filter(server -> server.port() == port)
                .findFirst()
                .orElseThrow();
    }

    private void killAndStartEmpty() throws IOException, InterruptedException {
        group.first().signal("KILL");
        group.first().start();
    }

    /** The replicas reach the master long before the sentinels do, which have never seen it with its data. */
    private void restartEmptyWithoutSentinels() throws IOException, InterruptedException {
        for (Node sentinel : group.sentinels()) {
            sentinel.signal("KILL");
        }
        killAndStartEmpty();
        group.first().awaitServing();
        assertEquals("OK", TestClient.text(group.first().port(), "SET", "early", "bird"));
        for (Node replica : group.servers().subList(1, 3)) {
            replica.awaitLog("Full resync refused");
        }
        for (Node sentinel : group.sentinels()) {
            sentinel.start();
        }
        group.sentinels().forEach(Node::awaitServing);
    }

    /** The only running sentinel cannot fail over, so it disconnects the replicas while Redis delays their sync. */
    private void restartEmptyWithoutAMajority() throws IOException, InterruptedException {
        List<Node> absent = group.sentinels().subList(1, 3);
        for (Node sentinel : absent) {
            sentinel.signal("STOP");
        }
        killAndStartEmpty();
        group.first().awaitLog("Connection with replica");
        for (Node sentinel : absent) {
            sentinel.signal("CONT");
        }
    }

    // ------------------------------------------------------------------ tests

    /** Vedette's replicas refuse the master by default, even if it has taken a write. Redis's need it to delay their sync. */
    @ParameterizedTest
    @EnumSource(Maker.class)
    void aMasterThatComesBackEmptyIsReplacedByAReplicaThatHoldsTheData(Maker maker) throws Exception {
        start(
                maker,
                maker == Maker.VEDETTE ? List.of("repl-diskless-sync-delay 0") : List.of("repl-diskless-sync-delay 60"),
                List.of());
        write();
        if (maker == Maker.VEDETTE) {
            restartEmptyWithoutSentinels();
        } else {
            restartEmptyWithoutAMajority();
        }
        Node master = awaitNewMaster();
        assertEquals("OK", TestClient.text(master.port(), "CONFIG", "SET", "repl-diskless-sync-delay", "0"));
        assertEquals(Integer.toString(KEYS), TestClient.text(master.port(), "DBSIZE"));
        for (Node server : group.servers()) {
            if (server.port() != master.port()) {
                server.awaitInfo("replication", "master_port", Integer.toString(master.port()));
                server.awaitSynced(master);
            }
            assertEquals(Integer.toString(KEYS), TestClient.text(server.port(), "DBSIZE"), server.toString());
        }
        long seen = 0;
        for (Node sentinel : group.sentinels()) {
            seen += sentinel.log()
                            .contains("+lost-data master " + MASTER + " 127.0.0.1 "
                                    + group.first().port())
                    ? 1
                    : 0;
            assertEquals(master.port(), masterAt(sentinel));
        }
        assertTrue(seen >= 2, "a quorum saw the loss");
        assertStateSurvivesAKill(group.sentinels().getFirst(), master);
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

    /** The new sentinel process has never seen the master with its data. */
    @ParameterizedTest
    @CsvSource({"REDIS, +@all", "REDIS, +psync +replconf +ping", "VEDETTE, +psync +replconf +ping"})
    void aRestartedSentinelReplacesAnEmptiedMasterWhateverMasteruserMayRun(Maker replicaMaker, String permissions)
            throws Exception {
        String[] login = {"user copier on >secret " + permissions, "masteruser copier", "masterauth secret"};
        group = new Deployment(directory);
        Node master = group.withMaker(Maker.VEDETTE).startServer(login);
        Node replica = group.withMaker(replicaMaker).startServer(login);
        replica.follow(master);
        replica.awaitUp();
        assertEquals("OK", TestClient.text(master.port(), "SET", "k", "v"));
        replica.awaitSynced(master);
        Node sentinel = group.withMaker(Maker.VEDETTE).startSentinels(1, 1).getFirst();
        Eventually.holds("the sentinel has greeted the replica, and saved its address", () -> {
            assertTrue(TestClient.text(replica.port(), "CLIENT", "LIST").contains(" sub=1 "));
            assertTrue(TestClient.text(replica.port(), "INFO", "commandstats").contains("cmdstat_publish:"));
            assertTrue(Files.readString(sentinel.file("node.conf")).contains("known-replica"));
        });

        sentinel.signal("STOP");
        killAndStartEmpty();
        (replicaMaker == Maker.REDIS ? master : replica).awaitLog("Full resync refused");
        sentinel.signal("KILL");
        if (replicaMaker == Maker.VEDETTE) {
            assertRefusalOutlastsARestart(replica, master);
        }
        sentinel.start();
        sentinel.awaitServing();
        assertEquals(replica, awaitNewMaster());
        Eventually.equal("the restored key", "v", () -> TestClient.text(master.port(), "GET", "k"));
    }

    /** No sentinel runs, so the new process has only its file as a reason to refuse. */
    private static void assertRefusalOutlastsARestart(Node replica, Node master) throws IOException {
        Eventually.equal("the refusal is stored", true, () -> Files.exists(replica.file("dump.rdb.refusal")));
        assertEquals("OK", TestClient.text(replica.port(), "SAVE"));
        replica.signal("KILL");
        replica.start("--replicaof", "127.0.0.1", Integer.toString(master.port()));
        replica.awaitServing();
        replica.awaitInfo("replication", "master_refused_replid", master.info("replication", "master_replid"));
    }

    /** The query waits in the socket of the paused sentinel, like that of a client which the former master has disconnected. */
    private void assertAPausedSentinelNamesTheSuccessor() throws IOException {
        Node leader = group.sentinels().getFirst();
        Node paused = group.sentinels().getLast();
        String[] query = {"SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER};
        try (Socket socket = new Socket(paused.host(), paused.port());
                TestClient client = new TestClient(socket)) {
            assertEquals("OK", client.text("SENTINEL", "DEBUG", "tilt-trigger", "1000"));
            paused.signal("STOP");
            client.send(query);
            Eventually.equal(
                    "the failover", "OK", () -> TestClient.text(leader.port(), "SENTINEL", "FAILOVER", MASTER));
            leader.awaitLog("+failover-end master");
            if (socket.getInputStream().available() > 0) { // the query has overtaken the signal
                client.read();
                client.send(query);
            }
            long pausedNanos = System.nanoTime();
            Eventually.equal(
                    "a pause beyond tilt-trigger", true, () -> System.nanoTime() - pausedNanos > 1_100_000_000L);
            paused.signal("CONT");
            assertEquals(
                    Integer.toString(masterAt(leader)),
                    client.read().elements().getLast().text());
        }
    }

    @Test
    void aFamilyThatIsRightlyEmptyKeepsItsMaster() throws Exception {
        start(Maker.VEDETTE, List.of("repl-diskless-sync-delay 0"), List.of());
        write();
        try (TestClient client = group.first().connect()) {
            client.text("FLUSHALL");
            assertEquals("2", client.text("WAIT", "2", "20000"));
        }
        String flushedReplid = group.first().info("replication", "master_replid");
        killAndStartEmpty();
        for (Node sentinel : group.sentinels()) {
            sentinel.awaitLog("+reboot master " + MASTER);
        }
        for (Node replica : group.servers().subList(1, 3)) {
            replica.awaitUp();
        }
        for (Node sentinel : group.sentinels()) {
            assertEquals(group.first().port(), masterAt(sentinel));
            assertEquals(
                    "master",
                    TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER)
                            .get("flags"));
            assertEquals(-1, sentinel.log().indexOf("+lost-data"));
        }
        for (Node replica : group.servers().subList(1, 3)) {
            replica.awaitInfo("server", "empty_history_replid", flushedReplid);
        }
        assertAPausedSentinelNamesTheSuccessor();
    }

    @Test
    @LongRound("SentinelRedisIT")
    void sentinelsHearFromHazelcastWhichServersProcessHasLeft() throws Exception {
        String name = "judgement-" + ProcessHandle.current().pid();
        Path cluster = Checkout.clusterConfig(directory, name);
        start(Maker.VEDETTE, List.of(), List.of("loglevel verbose"), "--cluster-config", cluster.toString());
        // Members that start together may form separate clusters, which merge after some seconds.
        for (Node sentinel : group.sentinels()) {
            sentinel.awaitLog("Exchanging votes and announcements");
            sentinel.awaitLog("Members {size:6,");
        }
        group.first().signal("KILL");
        for (Node sentinel : group.sentinels()) {
            sentinel.awaitLog("The process of 127.0.0.1:" + group.first().port() + " has left the cluster");
        }
        // A refused connection is only a hint, and hints are disabled.
        for (Node sentinel : group.sentinels()) {
            assertEquals(
                    "OK",
                    TestClient.text(sentinel.port(), "SENTINEL", "SET", MASTER, "down-after-hint-milliseconds", "1"));
        }
        awaitNewMaster();
    }
}
