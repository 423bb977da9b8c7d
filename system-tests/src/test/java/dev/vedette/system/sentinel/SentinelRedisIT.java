package dev.vedette.system.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Vedette's sentinels monitor real redis-servers: alone, in a group, over Hazelcast, and beside real redis-sentinels. */
@Execution(ExecutionMode.CONCURRENT)
class SentinelRedisIT {

    private static final String MASTER = "mymaster";
    /** Long enough that a master which is short of CPU is not replaced before the test kills it. */
    private static final int DOWN_AFTER_MILLIS = 5000;

    @TempDir
    Path directory;

    /** A process and the port that it serves. */
    private record Node(RunningProgram program, int port, Path home) {}

    private final List<RunningProgram> running = new ArrayList<>();
    private final List<Node> servers = new ArrayList<>();
    private final List<Node> sentinels = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(RunningProgram::close);
    }

    // ------------------------------------------------------------------ the cast

    private Node start(String program, String name, int port, String config, String... arguments) throws IOException {
        Path home = Files.createDirectories(directory.resolve(name));
        Path file = home.resolve("conf");
        if (!Files.exists(file)) {
            Files.writeString(file, "port " + port + "\nbind 127.0.0.1\n" + config);
        }
        Object path = program.startsWith("redis-") ? program : Checkout.bin(program);
        List<String> all = new ArrayList<>(List.of("conf"));
        all.addAll(List.of(arguments));
        if (program.equals("vedette-server")) {
            all.addAll(List.of("--warm-up", "no"));
        }
        RunningProgram started = Program.of(path, all).in(home).start();
        running.add(started);
        started.awaitPong(port);
        return new Node(started, port, home);
    }

    private void startServers(int replicas) throws IOException {
        for (int i = 0; i <= replicas; i++) {
            String following =
                    i == 0 ? "" : "replicaof 127.0.0.1 " + servers.getFirst().port() + "\n";
            servers.add(start(
                    "redis-server",
                    "server" + i,
                    Ports.reserve(),
                    "save \"\"\nrepl-diskless-sync-delay 0\n" + following));
        }
        Eventually.equal(
                "connected_slaves",
                Integer.toString(replicas),
                () -> replication(servers.getFirst(), "connected_slaves"));
    }

    private static String replication(Node server, String field) {
        return String.valueOf(TestClient.info(server.port(), "replication").get(field));
    }

    private void startSentinels(String program, int count, int quorum, String... arguments) throws IOException {
        for (int i = 0; i < count; i++) {
            Node sentinel = start(program, "sentinel" + sentinels.size(), Ports.reserve(), watching(quorum), arguments);
            sentinels.add(sentinel);
            // Polls more often, so that the tests do not wait for the INFO period of ten seconds.
            assertEquals(
                    "OK",
                    TestClient.text(
                            sentinel.port(), "SENTINEL", "DEBUG", "info-period", "1000", "publish-period", "500"));
        }
    }

    private String watching(int quorum) {
        return """
                sentinel monitor %1$s 127.0.0.1 %2$d %3$d
                sentinel down-after-milliseconds %1$s %4$d
                sentinel failover-timeout %1$s 10000
                """.formatted(MASTER, servers.getFirst().port(), quorum, DOWN_AFTER_MILLIS);
    }

    // ------------------------------------------------------------------ checks

    private void awaitDiscovery() {
        String others = Integer.toString(sentinels.size() - 1);
        String replicas = Integer.toString(servers.size() - 1);
        for (Node sentinel : sentinels) {
            Eventually.holds("the sentinel at " + sentinel.port() + " knows all", () -> {
                Map<String, String> seen = TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER);
                assertEquals("master", seen.get("flags"));
                assertEquals(replicas, seen.get("num-slaves"));
                assertEquals(others, seen.get("num-other-sentinels"));
            });
        }
    }

    private int masterPortAt(Node sentinel) {
        return Integer.parseInt(TestClient.list(sentinel.port(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER)
                .get(1));
    }

    /** Waits until all sentinels report the same new master, and returns it. */
    private Node awaitNewMaster(Node former) {
        Set<Integer> named = Eventually.match(
                "all sentinels name the same new master",
                () -> sentinels.stream().map(this::masterPortAt).collect(Collectors.toSet()),
                ports -> ports.size() == 1 && !ports.contains(former.port()));
        Node master = servers.stream()
                .filter(server -> named.contains(server.port()))
                .findFirst()
                .orElseThrow();
        Eventually.equal("role of the new master", "master", () -> replication(master, "role"));
        return master;
    }

    private void awaitFollowing(Node server, Node master) {
        Eventually.holds(server.port() + " follows " + master.port(), () -> {
            Map<String, String> info = TestClient.info(server.port(), "replication");
            assertEquals("slave", info.get("role"));
            assertEquals(Integer.toString(master.port()), info.get("master_port"));
            assertEquals("up", info.get("master_link_status"));
        });
    }

    /** Every server but the master and {@code absent} follows the master. */
    private void awaitOthersFollowing(Node master, Node absent) {
        servers.stream()
                .filter(server -> server.port() != master.port() && server.port() != absent.port())
                .forEach(server -> awaitFollowing(server, master));
    }

    /** Kills the master. All other servers must follow the new one, and so must the old master after its restart. */
    private void killTheMasterAndSeeItReplaced() throws IOException {
        Node old = servers.getFirst();
        // WAIT covers only the writes of its own connection.
        try (TestClient client = new TestClient(old.port())) {
            assertEquals("OK", client.text("SET", "before", "kept"));
            String others = Integer.toString(servers.size() - 1);
            assertEquals(others, client.text("WAIT", others, "10000"));
        }
        old.program().close();
        Node master = awaitNewMaster(old);
        awaitOthersFollowing(master, old);
        assertEquals("kept", TestClient.text(master.port(), "GET", "before"));
        assertEquals("OK", TestClient.text(master.port(), "SET", "after", "new"));
        Node back = start("redis-server", "server0", old.port(), "");
        awaitFollowing(back, master);
        Eventually.equal("what the old master has", "new", () -> TestClient.text(back.port(), "GET", "after"));
        for (Node sentinel : sentinels) {
            assertEquals(master.port(), masterPortAt(sentinel));
        }
    }

    private void assertSilentOnStandardError() throws IOException {
        for (Node sentinel : sentinels) {
            assertEquals("", sentinel.program().err());
        }
    }

    // ------------------------------------------------------------------ tests

    @Test
    void oneSentinelIsEnoughWhenItsQuorumIsOne() throws Exception {
        startServers(1);
        startSentinels("vedette-sentinel", 1, 1);
        awaitDiscovery();
        killTheMasterAndSeeItReplaced();
        String log = sentinels.getFirst().program().out();
        int at = 0;
        for (String event : List.of(
                "+sdown master",
                "+odown master",
                "+new-epoch 1",
                "+try-failover master",
                "+vote-for-leader",
                "+elected-leader master",
                "+failover-state-select-slave master",
                "+selected-slave slave",
                "+failover-state-send-slaveof-noone slave",
                "+failover-state-wait-promotion slave",
                "+promoted-slave slave",
                "+failover-state-reconf-slaves master",
                "+failover-end master",
                "+switch-master " + MASTER,
                "+slave slave",
                "+convert-to-slave slave")) {
            int found = log.indexOf(event, at);
            assertTrue(found >= 0, "no '" + event + "' in order in:\n" + log);
            at = found;
        }
        assertSilentOnStandardError();
    }

    @Test
    void threeSentinelsAgree() throws Exception {
        startServers(2);
        startSentinels("vedette-sentinel", 3, 2);
        awaitDiscovery();
        killTheMasterAndSeeItReplaced();
        assertEquals(
                "OK 3 usable Sentinels. Quorum and failover authorization can be reached",
                TestClient.text(sentinels.getFirst().port(), "SENTINEL", "CKQUORUM", MASTER));
        assertSilentOnStandardError();
    }

    @Test
    void threeSentinelsAgreeOverHazelcast() throws Exception {
        String name = "sentinel-redis-" + ProcessHandle.current().pid();
        Path cluster = Checkout.clusterConfig(directory, name);
        startServers(2);
        startSentinels("vedette-sentinel", 3, 2, "--cluster-config", cluster.toString());
        for (Node sentinel : sentinels) {
            sentinel.program().awaitOutput("Joined the cluster '" + name + "'");
        }
        awaitDiscovery();
        killTheMasterAndSeeItReplaced();
        assertSilentOnStandardError();
    }

    @Test
    void aDeadSentinelDoesNotPreventTheNextFailover() throws Exception {
        startServers(2);
        startSentinels("vedette-sentinel", 3, 2);
        awaitDiscovery();
        sentinels.removeLast().program().close();
        killTheMasterAndSeeItReplaced();
    }

    @Test
    void aMinorityDoesNothing() throws Exception {
        startServers(1);
        startSentinels("vedette-sentinel", 3, 1);
        awaitDiscovery();
        sentinels.removeLast().program().close();
        sentinels.removeLast().program().close();
        Node old = servers.getFirst();
        old.program().close();
        Node left = sentinels.getFirst();
        // Without a majority, the sentinel loses two elections and logs that.
        left.program().awaitOutput("+try-failover master");
        left.program().awaitOutput("-failover-abort-not-elected master");
        assertEquals(old.port(), masterPortAt(left));
        assertEquals(
                "slave", TestClient.info(servers.get(1).port(), "replication").get("role"));
    }

    @Test
    void aPlannedFailoverLosesNothing() throws Exception {
        startServers(2);
        startSentinels("vedette-sentinel", 3, 2);
        awaitDiscovery();
        Node old = servers.getFirst();
        assertEquals("OK", TestClient.text(sentinels.get(1).port(), "SENTINEL", "FAILOVER", MASTER));
        Node master = awaitNewMaster(old);
        awaitOthersFollowing(master, master);
        sentinels.get(1).program().awaitOutput("+failover-end master");
    }

    @Test
    void stateOutlivesARestart() throws Exception {
        startServers(2);
        startSentinels("vedette-sentinel", 3, 2);
        awaitDiscovery();
        killTheMasterAndSeeItReplaced();
        Node first = sentinels.getFirst();
        int master = masterPortAt(first);
        String id = TestClient.text(first.port(), "SENTINEL", "MYID");
        String epoch =
                TestClient.fields(first.port(), "SENTINEL", "MASTER", MASTER).get("config-epoch");
        first.program().close();
        Node again = start("vedette-sentinel", "sentinel0", first.port(), "");
        assertEquals(master, masterPortAt(again));
        assertEquals(id, TestClient.text(again.port(), "SENTINEL", "MYID"));
        Map<String, String> known = TestClient.fields(again.port(), "SENTINEL", "MASTER", MASTER);
        assertEquals(epoch, known.get("config-epoch"));
        assertEquals("2", known.get("num-slaves"));
        assertEquals("2", known.get("num-other-sentinels"));
    }

    @Test
    void realSentinelsAndOursAreOneGroup() throws Exception {
        startServers(2);
        startSentinels("redis-sentinel", 1, 2);
        startSentinels("vedette-sentinel", 2, 2);
        awaitDiscovery();
        assertTheSameIsToldInTheSameWords();
        killTheMasterAndSeeItReplaced();
        assertTheSameIsToldInTheSameWords();
    }

    @Test
    void oursIsElectedByRealOnes() throws Exception {
        startServers(2);
        startSentinels("redis-sentinel", 2, 2);
        startSentinels("vedette-sentinel", 1, 2);
        awaitDiscovery();
        // Only Vedette's sentinel gets the command, so it leads, and the Redis sentinels adopt its result.
        assertEquals("OK", TestClient.text(sentinels.get(2).port(), "SENTINEL", "FAILOVER", MASTER));
        awaitNewMaster(servers.getFirst());
    }

    /** Compares field names, nodes and settings, but not measured values. */
    private void assertTheSameIsToldInTheSameWords() {
        Node real = sentinels.get(0);
        Node ours = sentinels.get(1);
        Eventually.holds(
                "both name the fields alike",
                () -> assertEquals(
                        List.copyOf(TestClient.fields(real.port(), "SENTINEL", "MASTER", MASTER)
                                .keySet()),
                        List.copyOf(TestClient.fields(ours.port(), "SENTINEL", "MASTER", MASTER)
                                .keySet())));
        for (String field : List.of(
                "name", "ip", "port", "flags", "role-reported", "config-epoch", "num-slaves", "quorum", "runid")) {
            Eventually.holds(
                    "both know the same " + field,
                    () -> assertEquals(
                            TestClient.fields(real.port(), "SENTINEL", "MASTER", MASTER)
                                    .get(field),
                            TestClient.fields(ours.port(), "SENTINEL", "MASTER", MASTER)
                                    .get(field),
                            field));
        }
        for (String kind : List.of("REPLICAS", "SLAVES")) {
            for (String field : List.of("name", "runid", "master-host", "master-port", "slave-priority")) {
                Eventually.holds(
                        "both know the same " + field + " of replicas",
                        () -> assertEquals(told(real, kind, field), told(ours, kind, field)));
            }
            Eventually.holds(
                    "both name the fields of replicas alike",
                    () -> assertEquals(fieldNames(real, kind), fieldNames(ours, kind)));
        }
        Eventually.holds(
                "both name the fields of sentinels alike",
                () -> assertEquals(fieldNames(real, "SENTINELS"), fieldNames(ours, "SENTINELS")));
    }

    private static Set<String> told(Node sentinel, String kind, String field) {
        return TestClient.fieldsOfEach(sentinel.port(), "SENTINEL", kind, MASTER).stream()
                .map(each -> String.valueOf(each.get(field)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<List<String>> fieldNames(Node sentinel, String kind) {
        return TestClient.fieldsOfEach(sentinel.port(), "SENTINEL", kind, MASTER).stream()
                .map(each -> List.copyOf(each.keySet()))
                .collect(Collectors.toSet());
    }
}
