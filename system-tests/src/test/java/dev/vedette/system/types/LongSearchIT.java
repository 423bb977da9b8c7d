package dev.vedette.system.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.resharding.ClusterTool;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A VSIM that runs on a query thread while its key or its server goes away. All servers run in this JVM. */
class LongSearchIT {

    /** The tag "a" is in the second of two shards. */
    private static final String KEY = "{a}";

    private static final byte[][] SEARCH = words("VSIM " + KEY + " ELE e0 TRUTH FILTER .n==7");
    private static final Reply FOUND = new Reply.Array(List.of(Reply.Bulk.of("e7")));

    @TempDir
    Path directory;

    private static byte[][] words(String command) {
        return ByteText.bytes(List.of(command.split(" ")));
    }

    private static void fill(TestClient client) throws IOException {
        client.pipeline(IntStream.range(0, 5000)
                        .mapToObj(
                                i -> words("VADD %s VALUES 2 %d 100 e%2$d EF 8 SETATTR {\"n\":%2$d}".formatted(KEY, i)))
                        .toList())
                .forEach(reply -> assertFalse(reply.isError(), reply::toString));
    }

    @Test
    void aSearchDuringASlotMigrationIsCompleteOrRedirected() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(2);
            cluster.expect(0, "Created", "create", "--replicas", 0, nodes);
            try (TestClient source = nodes.getLast().connect();
                    TestClient target = nodes.getFirst().connect()) {
                fill(source);
                CompletableFuture<Void> removal = CompletableFuture.runAsync(
                        () -> cluster.expect(0, "Removed the shard", "remove-shard", nodes.getFirst(), nodes.getLast()),
                        Thread::startVirtualThread);
                Reply reply;
                do {
                    reply = source.call(SEARCH);
                } while (reply.equals(FOUND) && !removal.isCompletedExceptionally());
                removal.get();
                assertTrue(reply instanceof Reply.Error(String error) && error.startsWith("MOVED"), reply::toString);
                assertEquals(FOUND, target.call(SEARCH));
            }
        }
    }

    @Test
    void aSearchDoesNotHoldUpAPlannedQuorumFailover() throws Exception {
        VedetteOptions options =
                new VedetteOptions().setReplicas(2).setSentinels(3).setWriteQuorum(true);
        try (VedetteDeployment redis = InProcess.deployment(options);
                TestClient client = new TestClient(redis.master().port())) {
            fill(client);
            CompletableFuture<Integer> successor = CompletableFuture.supplyAsync(
                    () -> {
                        Eventually.equal(
                                "the failover starts",
                                "OK",
                                () -> TestClient.text(
                                        redis.sentinels().getFirst().port(),
                                        "SENTINEL",
                                        "FAILOVER",
                                        redis.masterName()));
                        return redis.awaitFailover().port();
                    },
                    Thread::startVirtualThread);
            try {
                do {
                    Reply reply = client.call(SEARCH);
                    assertTrue(reply.isError() || reply.equals(FOUND), reply::toString);
                } while (!successor.isDone());
            } catch (IOException closed) {
                // A demoted master disconnects its clients.
            }
            try (TestClient next = new TestClient(successor.get())) {
                assertEquals(FOUND, next.call(SEARCH));
            }
        }
    }

    @Test
    void aServerSavesAndStopsWhileSearchesRun() throws IOException {
        try (Node server = InProcess.server(Maker.VEDETTE, directory, "save 3600 1")) {
            try (TestClient client = server.connect()) {
                fill(client);
                for (byte[][] search : Collections.nCopies(1000, SEARCH)) {
                    client.send(search);
                }
                assertEquals(FOUND, client.read());
                server.signal("TERM");
                server.awaitExit();
            }
            server.start();
            server.awaitServing();
            try (TestClient client = server.connect()) {
                assertEquals(FOUND, client.call(SEARCH));
            }
        }
    }
}
