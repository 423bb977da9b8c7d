package dev.vedette.system.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Servers that reply to PING, but cannot write or are slow. */
// The master ranks its replicas by measured latency, and the test asserts which one is slow.
@Isolated("another test's load could make the healthy replica slow too")
class HalfFailuresIT {
    @ParameterizedTest
    @EnumSource
    void writesContinueWithoutTheAffectedServer(Deployment.Mode mode, @TempDir Path home) throws IOException {
        try (Deployment deployment = InProcess.deployment(home)) {
            deployment.start(mode, "appendonly yes");
            write(deployment.master(), "kept");
            if (deployment.hasWriteQuorum()) {
                slowReplica(deployment);
                replicaThatNeverCounts(deployment);
                unattainableQuorum(deployment);
            }
            deployment.setFailureTimeout(3000);
            if (mode != Deployment.Mode.CLASSIC) {
                outOfMemory(deployment);
            }
            hungDisk(deployment);
            if (mode == Deployment.Mode.CLUSTER_WITHOUT_QUORUM) {
                endlessScript(deployment);
            }
        }
    }

    private static void slowReplica(Deployment deployment) throws IOException {
        Node master = deployment.master();
        Node slow = deployment.replicas().getLast();
        String address = "127.0.0.1:" + slow.port();
        try (TestClient sleeper = slow.connect();
                TestClient writer = master.connect()) {
            Eventually.holds("the slow replica has left the in-sync set", () -> {
                for (int i = 0; i < 5; i++) {
                    sleeper.send("DEBUG", "SLEEP", "0.3");
                    for (int j = 0; j < 3; j++) {
                        writer.text("INCR", "count");
                    }
                    sleeper.read();
                }
                assertEquals(address, writer.info("replication", "quorum_slow_replicas"));
                assertEquals("2", writer.info("replication", "quorum_in_sync_count"));
                assertStatus(deployment, "count only while the quorum needs them: " + address);
            });
        }
        deployment.awaitHealthy();
    }

    private static void replicaThatNeverCounts(Deployment deployment) throws IOException {
        Node master = deployment.master();
        Node distant = deployment.replicas().getLast();
        send(distant, "CONFIG SET write-quorum-member no");
        master.awaitInfo("replication", "quorum_non_members", "127.0.0.1:" + distant.port());
        Eventually.holds("the advice", () -> assertStatus(deployment, "there is no spare"));
        write(master, "replicated");
        Eventually.equal("the replica's keys", send(master, "DBSIZE"), () -> send(distant, "DBSIZE"));
        assertEquals("2", master.info("replication", "quorum_in_sync_count"));
        if (deployment.isCluster()) {
            try (TestClient operator = distant.connect()) {
                assertTrue(operator.call("CLUSTER", "FAILOVER").toString().contains("write-quorum-member no"));
            }
        }
        send(distant, "CONFIG SET write-quorum-member yes");
        deployment.awaitHealthy();
    }

    private static void unattainableQuorum(Deployment deployment) {
        Node master = deployment.master();
        send(master, "CONFIG SET write-quorum 5");
        master.awaitInfo("replication", "quorum_status", "degraded");
        Eventually.holds(
                "the status", () -> assertStatus(deployment, deployment.isCluster() ? "Problem: " : "state=degraded"));
        send(master, "CONFIG SET write-quorum majority");
        master.awaitInfo("replication", "quorum_status", "ok");
    }

    /** Only the replica that has memory left may take over, although the other is preferred. */
    private static void outOfMemory(Deployment deployment) {
        Node master = deployment.master();
        Node full = deployment.replicas().getFirst();
        Node healthy = deployment.replicas().getLast();
        send(full, "CONFIG SET maxmemory 1 replica-priority 1");
        send(master, "CONFIG SET maxmemory 1");
        send(master, "PING");
        assertEquals(healthy, awaitSuccessor(deployment, master));
        deployment.servers().forEach(server -> send(server, "CONFIG SET maxmemory 0 replica-priority 100"));
        deployment.awaitHealthy();
    }

    private static void hungDisk(Deployment deployment) throws IOException {
        Node master = deployment.master();
        send(master, "DEBUG AOF-FLUSH-SLEEP 15000000");
        try (TestClient waiting = master.connect()) {
            waiting.send("SET", "held", "value");
            awaitSuccessor(deployment, master);
        }
        Eventually.holds("the disk works again", () -> send(master, "DEBUG AOF-FLUSH-SLEEP 0"));
    }

    private static void endlessScript(Deployment deployment) throws IOException {
        deployment.awaitHealthy();
        Node master = deployment.master();
        send(master, "CONFIG SET busy-reply-threshold 100");
        try (TestClient waiting = master.connect()) {
            waiting.send("EVAL", "while true do end", "0");
            awaitSuccessor(deployment, master);
            send(master, "SCRIPT KILL");
        }
        deployment.awaitHealthy();
        assertNotEquals(master, deployment.master());
    }

    private static Node awaitSuccessor(Deployment deployment, Node old) {
        Node successor = Eventually.match(
                        "a new master",
                        () -> Deployment.mastersAmong(deployment.serversExcept(old)),
                        masters -> !masters.isEmpty())
                .getFirst();
        write(successor, "probe");
        Eventually.equal("the earlier write", "value", () -> send(successor, "GET kept"));
        return successor;
    }

    private static void assertStatus(Deployment deployment, String expected) throws IOException {
        int port = deployment.seedPorts().getFirst();
        String status = deployment.isCluster()
                ? Program.bin("vedette", "cluster", "status", "127.0.0.1:" + port)
                        .run()
                        .out()
                : TestClient.fields(port, "SENTINEL", "QUORUM", "STATUS", Deployment.MASTER)
                        .toString();
        assertTrue(status.contains(expected), status);
    }

    private static void write(Node master, String key) {
        Eventually.equal("a write", "OK", () -> send(master, "SET " + key + " value"));
    }

    private static String send(Node node, String command) {
        return TestClient.text(node.port(), command.split(" "));
    }
}
