package dev.vedette.system.console;

import static dev.vedette.system.console.ConsoleClient.column;
import static dev.vedette.system.console.ConsoleClient.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The console operates redis-server: without sentinels, under Redis Sentinel, and under ours. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // JUnit runs start() first.
class OperationsRedisIT {

    @TempDir
    Path folder;

    private Servers servers;
    private Node master;
    private Node chosen;
    private Node favourite;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(folder);
        master = servers.start(Maker.REDIS, "repl-diskless-sync no");
        chosen = servers.start(Maker.REDIS, "replicaof 127.0.0.1 " + master.port());
        favourite = servers.start(Maker.REDIS, "replicaof 127.0.0.1 " + master.port(), "replica-priority 1");
        chosen.awaitUp();
        favourite.awaitUp();
    }

    @AfterEach
    void stop() throws Exception {
        servers.close();
    }

    private static String ask(Node node, String... command) throws IOException {
        try (TestClient client = node.connect()) {
            return client.text(command);
        }
    }

    private Node sentinel(Maker maker) throws IOException {
        Node sentinel = new Node(maker, Node.Kind.SENTINEL, folder.resolve("sentinel"), Ports.reserve());
        sentinel.configure(List.of("sentinel monitor shop 127.0.0.1 " + master.port() + " 1"));
        sentinel.start();
        sentinel.awaitServing();
        ask(sentinel, "SENTINEL", "DEBUG", "info-period", "300");
        return sentinel;
    }

    private ConsoleOptions watching(Node... sentinels) {
        return new ConsoleOptions()
                .withNodes(Stream.concat(Stream.of(master, chosen, favourite), Stream.of(sentinels))
                        .map(ConsoleClient::id)
                        .toList());
    }

    /** Rehearses until the console knows enough to plan a command that contains {@code expected}, then runs the plan. Only a sentinel's TO needs no step at the favourite. */
    private JsonObject failOver(ConsoleClient console, String expected) throws Exception {
        JsonObject plan = Eventually.match(
                "the plan",
                () -> console.post("operations/rehearse", chosen, "operation", "failover"),
                answer -> answer.encode().contains(expected)
                        && expected.endsWith("shop TO")
                                != column(answer, "steps", "node").contains(id(favourite)));
        assertEquals("100", chosen.info("replication", "slave_priority"));
        return console.post("operations/run", chosen, "operation", "failover", "agreed", plan.getString("fingerprint"));
    }

    private void operate(ConsoleClient console, String operation) throws Exception {
        JsonObject plan = Eventually.match(
                "the plan",
                () -> console.post("operations/rehearse", chosen, "operation", operation),
                answer -> !answer.getBoolean("stopped")
                        && !column(answer, "checks", "verdict").contains("warn"));
        assertDone(console.post(
                "operations/run", chosen, "operation", operation, "agreed", plan.getString("fingerprint")));
    }

    private static void assertDone(JsonObject run) {
        assertTrue(
                run.containsKey("results")
                        && column(run, "results", "state").stream().allMatch("done"::equals),
                run::encodePrettily);
    }

    /** Increments a counter until the server refuses or hangs up; the last value that it acknowledged. */
    private static long writeUntilDeposed(Node server) {
        long acknowledged = 0;
        try (TestClient client = server.connect()) {
            while (client.call("INCR", "counter") instanceof Reply.Int(long value)) {
                acknowledged = value;
            }
            return acknowledged;
        } catch (IOException hungUp) {
            return acknowledged;
        }
    }

    @ParameterizedTest
    @EnumSource(Maker.class)
    void aSentinelPromotesTheChosenReplicaAndNoWriteIsLost(Maker maker) throws Exception {
        try (Node sentinel = sentinel(maker);
                ConsoleClient console = ConsoleClient.start(watching(sentinel))) {
            FutureTask<Long> writer = new FutureTask<>(() -> writeUntilDeposed(master));
            Thread.ofPlatform().start(writer);

            assertDone(failOver(console, "SENTINEL FAILOVER shop" + (maker == Maker.VEDETTE ? " TO" : "")));

            long acknowledged = writer.get();
            assertTrue(acknowledged > 0);
            Eventually.match(
                    "the counter is at least " + acknowledged,
                    () -> Long.parseLong(ask(chosen, "GET", "counter")),
                    counter -> counter >= acknowledged);
            master.awaitInfo("replication", "master_port", Integer.toString(chosen.port()));
            favourite.awaitInfo("replication", "slave_priority", "1");
            assertFalse(Files.readAllLines(chosen.file("node.conf")).contains("replica-priority 1"));
            assertTrue(console.get("audit").encode().contains("SENTINEL FAILOVER shop"));
        }
    }

    @Test
    void aFailoverThatIsRefusedHalfwayLeavesTheFamilyAsItWas() throws Exception {
        try (Node sentinel = sentinel(Maker.REDIS);
                ConsoleClient console = ConsoleClient.start(watching(sentinel))) {
            ask(sentinel, "ACL", "SETUSER", "default", "-sentinel|failover");

            JsonObject run = failOver(console, "SENTINEL FAILOVER shop");

            assertTrue(run.getBoolean("aborted") && run.encode().contains("NOPERM"), run::encodePrettily);
            assertTrue(master.info("commandstats", "cmdstat_client|unpause").startsWith("calls=1,"));
            assertEquals("OK", ask(master, "SET", "still", "writable"));
            assertEquals("100", chosen.info("replication", "slave_priority"));
            assertEquals("1", favourite.info("replication", "slave_priority"));
        }
    }

    @Test
    void aReplicaThatSentinelsNoLongerListCanBePutBack() throws Exception {
        try (ConsoleClient console = ConsoleClient.start(watching())) {
            operate(console, "take-out");
        }
        try (Node sentinel = sentinel(Maker.REDIS)) {
            Eventually.holds("the sentinel hides one of two replicas", () -> {
                try (TestClient client = sentinel.connect()) {
                    assertTrue(client.info("sentinel", "master0").contains("slaves=2"));
                    assertEquals(
                            1,
                            client.call("SENTINEL", "REPLICAS", "shop")
                                    .elements()
                                    .size());
                }
            });
            try (ConsoleClient console =
                    ConsoleClient.start(new ConsoleOptions().withSentinels(List.of(id(sentinel))))) {
                operate(console, "put-back");
            }
        }
        assertEquals("1", chosen.info("replication", "replica_announced"));
    }

    @Test
    void withoutSentinelsTheConsoleMovesTheOtherReplicas() throws Exception {
        try (ConsoleClient console = ConsoleClient.start(watching())) {
            assertDone(failOver(console, "FAILOVER TO"));

            for (Node replica : List.of(master, favourite)) {
                assertEquals(Integer.toString(chosen.port()), replica.info("replication", "master_port"));
                assertTrue(
                        Files.readAllLines(replica.file("node.conf")).contains("replicaof 127.0.0.1 " + chosen.port()));
            }
            console.expect(409, "keys/hottest", master);
        }
    }
}
