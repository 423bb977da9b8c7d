package dev.vedette.system.membership;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code vedette node} on three loopback addresses that no other test uses. */
@CpuHeavy
class NodeIT {

    private static final String PASSWORD = "a \"pass\" #word";

    private final int serverPort = Ports.reserve();
    private final int sentinelPort = Ports.reserve();
    private final int masterPort = Ports.reserve();
    private final int consolePort = Ports.reserve();
    private final List<RunningProgram> started = new ArrayList<>();

    @TempDir
    Path root;

    @AfterEach
    void stopAll() {
        started.forEach(RunningProgram::close);
    }

    @Test
    void twoServersAndAWitnessKeepTheFirstMastersData() throws IOException {
        int metricsPort = Ports.reserve();
        giveDump(2, "kept");
        RunningProgram witness = start(3, "--witness", "--pidfile", "pid", "--metrics-port", metricsPort);
        witness.awaitOutput("Waiting for " + host(1) + " (unreachable), " + host(2));
        witness.awaitOutput("can lose acknowledged writes");
        assertEquals(witness.pid() + "\n", Files.readString(home(3).resolve("pid")));
        RunningProgram first = start(1);
        RunningProgram second = start(2);

        witness.awaitOutput("+monitor master mymaster " + host(2));
        assertTrue(Files.readString(home(3).resolve("sentinel.conf")).contains("known-replica mymaster " + host(1)));
        Eventually.equal("the value at the master port", "kept", () -> call(3, masterPort, "GET", "k"));
        awaitReplica(1, 2);
        Eventually.equal("the number of servers and sentinels on the console's event bus", 5L, this::nodesOnBus);
        Eventually.match(
                "the witness serves its forwarder's metrics",
                () -> fetch("127.0.0.1:" + metricsPort + "/metrics"),
                metrics -> metrics.contains("vedette_forward"));

        second.awaitOutput("The Raft leader in term");
        Path map = home(2).resolve("quorum-" + sentinelPort + "/mymaster/group.json");
        String replica = "\"host\":\"" + host(1) + "\"";
        Eventually.match("the map lists the replica", () -> Files.readString(map), text -> text.contains(replica));
        second.signal("TERM");
        assertEquals(0, second.awaitExit());
        assertTrue(second.out().contains("FAILOVER requested to " + host(1)), second.out());
        Eventually.equal("a write after the handover", "OK", () -> call(3, masterPort, "SET", "k", "newer"));
        start(2);
        awaitReplica(2, 1);

        // Without the witness, the failover needs the vote of the busy store's own sentinel.
        witness.signal("TERM");
        assertEquals(0, witness.awaitExit());
        assertFalse(Files.exists(home(3).resolve("pid")));
        try (TestClient busy = connect(1, serverPort)) {
            busy.send("DEBUG", "SLEEP", "1000");
            call(1, sentinelPort, "SENTINEL", "SET", "mymaster", "down-after-milliseconds", "3000");
            call(2, sentinelPort, "SENTINEL", "SET", "mymaster", "down-after-milliseconds", "3000");
            first.awaitOutput("+switch-master mymaster " + host(1));
            Eventually.equal(
                    "the value at the busy node's master port", "newer", () -> call(1, masterPort, "GET", "k"));
        }
    }

    @Test
    void aStoppingMasterPromotesOnlyAnEligibleReplica() throws IOException {
        RunningProgram master = start(1, "--no-console");
        start(2, "--no-console", "--replica-priority", 0);
        start(3, "--no-console");
        for (int replica : List.of(2, 3)) {
            awaitInfo(replica, "quorum_in_sync_self:1", "master_link_status:up");
        }
        awaitInfo(1, "quorum_status:ok", "quorum_in_sync_count:3");
        master.signal("TERM");
        assertEquals(0, master.awaitExit());
        assertTrue(master.out().contains("FAILOVER requested to " + host(3)), master.out());
        awaitReplica(2, 3);
    }

    @Test
    void aWipedNodesSentinelNamesTheMasterInItsFirstReply() throws IOException {
        start(1, "--no-console");
        RunningProgram paused = start(2, "--no-console");
        RunningProgram wiped = start(3, "--no-console");
        awaitInfo(1, "quorum_status:ok", "quorum_in_sync_count:3");
        wiped.signal("KILL");
        wiped.awaitExit();
        Files.move(home(3), root.resolve("lost"));

        // A poll then lasts until its timeout.
        paused.signal("STOP");
        start(3, "--no-console");
        String first =
                Eventually.match("the sentinel replies", () -> call(3, sentinelPort, "INFO", "sentinel"), _ -> true);
        paused.signal("CONT");
        assertTrue(first.contains("address=" + host(1) + ":" + serverPort), first);
        awaitReplica(3, 1);
    }

    @Test
    void unrelatedDataIsAnErrorThatNamesItsHosts() throws IOException {
        giveDump(1, "one");
        byte[] dump = giveDump(3, "another");
        // A node stays reachable for only seconds after a conflict, so the last one must not compete with two starts.
        RunningProgram first = start(1);
        RunningProgram third = start(3);
        first.awaitOutput("Waiting for " + host(2) + " (unreachable) to");
        third.awaitOutput("Waiting for " + host(2) + " (unreachable) to");
        for (RunningProgram node : List.of(first, start(2), third)) {
            node.awaitOutput(host(1) + ", " + host(3) + " have unrelated data");
            assertEquals(1, node.awaitExit());
        }
        assertArrayEquals(dump, Files.readAllBytes(home(3).resolve("dump.rdb")));
    }

    @Test
    void aServerPortInUseEndsTheStartAtOnce() throws IOException {
        try (ServerSocket other = new ServerSocket(serverPort, 1, InetAddress.ofLiteral(host(1)))) {
            RunningProgram node = start(1);
            node.awaitOutput("Failed listening on port " + other.getLocalPort());
            assertEquals(1, node.awaitExit());
        }
    }

    private static String host(int node) {
        return "127.0.41." + node;
    }

    private Path home(int node) throws IOException {
        return Files.createDirectories(root.resolve("node" + node));
    }

    private byte[] giveDump(int node, String value) throws IOException {
        try (Node redis = Node.server(Maker.REDIS, root.resolve("redis" + node))) {
            TestClient.text(redis.port(), "SET", "k", value);
            TestClient.text(redis.port(), "SAVE");
            return Files.readAllBytes(
                    Files.copy(redis.file("dump.rdb"), home(node).resolve("dump.rdb")));
        }
    }

    private RunningProgram start(int node, Object... more) throws IOException {
        Files.write(
                home(node).resolve("redis.conf"),
                List.of(
                        "requirepass '" + PASSWORD + "'",
                        "dir " + home(node),
                        "warm-up no",
                        "enable-debug-command yes"));
        Path log = root.resolve(started.size() + "-node" + node + ".log");
        RunningProgram program = Program.bin(
                        "vedette",
                        "node",
                        home(node).resolve("redis.conf"),
                        List.of("--dir", root.relativize(home(node))),
                        List.of("--bind", host(node), "--peers", String.join(",", host(1), host(2), host(3))),
                        List.of("--port", serverPort, "--sentinel-port", sentinelPort, "--master-port", masterPort),
                        List.of("--console-port", consolePort, "--down-after-milliseconds", 30_000),
                        more)
                .in(root)
                .start(log, log);
        started.add(program);
        return program;
    }

    private static TestClient connect(int node, int port) throws IOException {
        TestClient client = new TestClient(new Socket(host(node), port));
        client.text("AUTH", PASSWORD);
        return client;
    }

    private static String call(int node, int port, String... command) throws IOException {
        try (TestClient client = connect(node, port)) {
            return client.text(command);
        }
    }

    private void awaitReplica(int node, int master) {
        awaitInfo(node, "master_host:" + host(master), "master_link_status:up");
        Eventually.match(
                "it is online at the master",
                () -> call(master, serverPort, "INFO", "replication"),
                info -> info.contains("ip=" + host(node) + ",port=" + serverPort + ",state=online"));
        Eventually.match(
                "its sentinel knows the others",
                () -> call(node, sentinelPort, "INFO"),
                info -> info.contains("sentinels=3"));
    }

    private void awaitInfo(int node, String... lines) {
        Eventually.match(
                host(node) + " has " + List.of(lines),
                () -> call(node, serverPort, "INFO", "replication").lines().toList(),
                info -> info.containsAll(List.of(lines)));
    }

    private long nodesOnBus() throws IOException {
        return new JsonObject(fetch(host(3) + ":" + consolePort + "/api/state"))
                .getJsonArray("nodes").stream()
                        .filter(node -> ((JsonObject) node).getString("via").equals("bus"))
                        .count();
    }

    private static String fetch(String address) throws IOException {
        try (InputStream body = URI.create("http://" + address).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
