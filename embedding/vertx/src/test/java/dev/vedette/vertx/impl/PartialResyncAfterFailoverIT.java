package dev.vedette.vertx.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failover costs no full sync between healthy nodes, whichever of them is promoted. */
@NullUnmarked
class PartialResyncAfterFailoverIT {

    private static final Duration LIMIT = Duration.ofSeconds(45);
    private static final String PASSWORD = "secret";

    enum Mode {
        SENTINEL(false, false),
        QUORUM(false, true),
        CLUSTER(true, false),
        CLUSTER_WITH_QUORUM(true, true);

        final boolean sharded;
        final boolean quorum;

        Mode(boolean sharded, boolean quorum) {
            this.sharded = sharded;
            this.quorum = quorum;
        }
    }

    private Deployment deployment;
    private DeployedNode first;
    private DeployedNode second;
    private DeployedNode third;

    private void start(Mode mode) throws IOException {
        // A write quorum of all three nodes keeps a lagging replica in the in-sync set.
        String config = "cluster-replica-validity-factor 0\ncluster-allow-reads-when-down yes\n"
                + (mode.quorum ? "write-quorum 3" : "");
        Plan plan = new Plan(
                2,
                mode.sharded ? 0 : 3,
                mode.sharded ? 1 : 0,
                mode.quorum,
                0,
                PASSWORD,
                "group",
                1000,
                LIMIT.toMillis(),
                "",
                config,
                "");
        deployment = new Deployment(plan, System::getLogger);
        deployment.open();
        first = deployment.nodes().get(0);
        second = deployment.nodes().get(1);
        third = deployment.nodes().get(2);
        await("a write succeeds", () -> assertEquals("OK", send(first, "SET counter 0")));
        awaitCounter("0", second, third);
        send(first, "CONFIG RESETSTAT");
    }

    @AfterEach
    void stop() throws IOException {
        deployment.close();
    }

    @ParameterizedTest
    @EnumSource
    void aLaggingReplicaCatchesUpWithOneThatCannotBePromoted(Mode mode) throws IOException {
        start(mode);
        send(third, "CONFIG SET replica-priority 0");
        deployment.partitions().separate(first.port(), second.port());
        try (TestClient writer = connect(first)) {
            // With a write quorum, the gap may exceed repl-backlog-size.
            writer.send("MSET", "counter", "1", "{counter}padding", "x".repeat(mode.quorum ? 1_500_000 : 100));
            awaitCounter("1", third);
            awaitCounter("0", second);
            deployment.kill(List.of(first));
        }
        awaitPartialResync(second, third);
        awaitCounter("1", third);
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORUM", "CLUSTER", "CLUSTER_WITH_QUORUM"})
    void aMasterThatIsReplacedWhileItWritesResumesAsAReplica(Mode mode) throws IOException {
        start(mode);
        failOverUnderLoad(
                first,
                second,
                mode.sharded ? second : first,
                mode.sharded ? "CLUSTER FAILOVER FORCE" : failoverTo(second));
        awaitPartialResync(second, first, third);
        await("a write succeeds", () -> assertEquals("OK", send(second, "SET other value")));
        failOverUnderLoad(
                second, third, mode.sharded ? third : second, mode.sharded ? "CLUSTER FAILOVER" : failoverTo(third));
        awaitPartialResync(third, first, second);
        await("the copies are equal", () -> {
            String counter = send(third, "GET counter");
            assertTrue(counter.matches("[1-9]\\d*"), counter);
            assertEquals(List.of(counter, counter), List.of(send(first, "GET counter"), send(second, "GET counter")));
        });
        String inherited = info(second, "master_replid2").substring(0, 8);
        assertTrue(info(second, "master_replid").startsWith(inherited), "a promotion keeps the ID's prefix");
    }

    private static String failoverTo(DeployedNode target) {
        return "FAILOVER TO 127.0.0.1 " + target.port();
    }

    private static void failOverUnderLoad(
            DeployedNode master, DeployedNode successor, DeployedNode receiver, String command) throws IOException {
        String before = send(master, "GET counter");
        try (TestClient writer = connect(master)) {
            Thread.ofVirtual().start(() -> incrementUntilClosed(writer));
            Eventually.match("the writes have begun", () -> send(master, "GET counter"), now -> !now.equals(before));
            assertEquals("OK", send(receiver, command));
            await("the promotion", () -> assertEquals("master", info(successor, "role")));
        }
    }

    private static void incrementUntilClosed(TestClient writer) {
        try {
            while (true) {
                writer.call("INCR", "counter");
            }
        } catch (IOException closed) {
            // By the demoted master, or by the test.
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaMayMissAWholeEpoch(boolean isPromotedNext) throws IOException {
        start(Mode.CLUSTER);
        DeployedNode successor = isPromotedNext ? third : first;
        DeployedNode replica = isPromotedNext ? first : third;
        send(replica, "CONFIG SET replica-priority 0");
        deployment.partitions().separate(third.port(), first.port());
        deployment.partitions().separate(third.port(), second.port());
        assertEquals("1", send(first, "INCR counter"));
        await("the first failover", () -> {
            send(second, "CLUSTER FAILOVER");
            assertEquals("master", info(second, "role"));
        });
        await("a write succeeds", () -> assertEquals("2", send(second, "INCR counter")));
        awaitCounter("2", first);
        deployment.kill(List.of(second));
        await("the link is down", () -> assertEquals("down", info(first, "master_link_status")));
        deployment.partitions().heal(third.port());
        awaitPartialResync(successor, replica);
        awaitCounter("2", successor, replica);
    }

    @Test
    void aReplicaKeepsFollowingItsMasterAfterACatchUp() throws IOException {
        start(Mode.SENTINEL);
        String catchUp = "REPLICAOF 127.0.0.1:" + third.port() + " CATCHUP";
        assertTrue(send(first, catchUp).contains("only allowed on a replica"));
        assertTrue(send(second, "REPLICAOF 127.0.0.1:65536 CATCHUP").contains("host:port"));
        deployment.partitions().separate(first.port(), second.port());
        assertTrue(
                send(second, "REPLICAOF 127.0.0.1:" + first.port() + " CATCHUP").contains("Could not fetch"));
        send(first, "INCR counter");
        awaitCounter("1", third);
        send(second, catchUp);
        assertEquals("1", send(second, "GET counter"));
        deployment.partitions().heal(second.port());
        send(first, "INCRBY counter 10");
        awaitCounter("11", second);
        awaitPartialResync(first, second);
    }

    private static void awaitPartialResync(DeployedNode master, DeployedNode... replicas) throws IOException {
        for (DeployedNode replica : replicas) {
            await(replica + " follows " + master, () -> {
                assertEquals("master", info(master, "role"));
                assertEquals(info(master, "master_replid"), info(replica, "master_replid"));
                assertEquals("up", info(replica, "master_link_status"));
            });
        }
        assertEquals("0", info(master, "sync_full"));
    }

    private static void awaitCounter(String value, DeployedNode... nodes) {
        for (DeployedNode node : nodes) {
            await("the counter on " + node, () -> assertEquals(value, send(node, "GET counter")));
        }
    }

    private static void await(String what, Eventually.Claim claim) {
        Eventually.holds(LIMIT, what, claim);
    }

    private static TestClient connect(DeployedNode node) throws IOException {
        TestClient client = new TestClient(node.port());
        client.call("AUTH", PASSWORD);
        client.call("READONLY");
        return client;
    }

    private static String send(DeployedNode node, String command) throws IOException {
        try (TestClient client = connect(node)) {
            return String.valueOf(client.call(command.split(" ", -1)).text());
        }
    }

    private static String info(DeployedNode node, String field) throws IOException {
        try (TestClient client = connect(node)) {
            return client.info("default").get(field);
        }
    }
}
