package dev.vedette.system.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.inprocess.Tools;
import dev.vedette.system.resharding.ClusterTool;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.backup.BackupCommand;
import dev.vedette.tools.check.CheckCommand;
import dev.vedette.tools.transfer.ImportCommand;
import dev.vedette.tools.transfer.RestoreCommand;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compaction rules and label queries, which involve several keys. All servers run in this JVM. */
class TimeSeriesIT {

    @TempDir
    Path directory;

    private static String run(TestClient client, String command) throws IOException {
        return flat(Sample.succeed(client, command.split(" ")));
    }

    private static String flat(Reply reply) {
        return reply.text() == null
                ? reply.elements().stream().map(TimeSeriesIT::flat).toList().toString()
                : String.valueOf(reply.text());
    }

    private static void createRule(TestClient client, String tag) throws IOException {
        run(client, "TS.ADD " + tag + " 0 0 LABELS kind raw");
        run(client, "TS.CREATE " + tag + "sum LABELS kind sum");
        run(client, "TS.CREATERULE " + tag + " " + tag + "sum AGGREGATION sum 10");
        run(client, "TS.MADD " + tag + " 1 1 " + tag + " 11 2");
    }

    private static void assertRuleContinues(TestClient client, String tag) throws IOException {
        run(client, "TS.MADD " + tag + " 12 3 " + tag + " 20 0");
        assertEquals("[[0, 1], [10, 5]]", run(client, "TS.RANGE " + tag + "sum - +"));
    }

    @Test
    void labelQueriesCoverEveryShardOnceWhileSlotsMove() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(2);
            cluster.expect(0, "Created", "create", "--replicas", 0, nodes);
            try (TestClient first = nodes.getFirst().connect();
                    TestClient second = nodes.getLast().connect()) {
                createRule(first, "{b}");
                createRule(second, "{a}");
                assertEquals("[{a}, {b}]", run(second, "TS.QUERYINDEX kind=raw"));
                assertEquals(
                        "[[{a}sum, [[kind, sum]], [10, 2]], [{b}sum, [[kind, sum]], [10, 2]]]",
                        run(first, "TS.MGET LATEST WITHLABELS FILTER kind=sum"));
                assertTrue(String.valueOf(first.call("TS.CREATERULE", "{b}", "{a}", "AGGREGATION", "sum", "1")
                                .text())
                        .startsWith("CROSSSLOT"));
                assertTrue(String.valueOf(first.call("EVAL", "return redis.call('TS.QUERYINDEX', 'kind=raw')", "0")
                                .text())
                        .contains("multi sharded"));

                run(second, "ACL SETUSER app on nopass ~{a}* +@timeseries");
                try (TestClient user = nodes.getLast().connect()) {
                    run(user, "AUTH app any");
                    assertTrue(String.valueOf(
                                    user.call("TS.MGET", "FILTER", "kind=raw").text())
                            .startsWith("NOPERM"));
                }

                CompletableFuture<Void> removal = CompletableFuture.runAsync(
                        () -> cluster.expect(0, "Removed the shard", "remove-shard", nodes.getFirst(), nodes.getLast()),
                        Thread::startVirtualThread);
                do {
                    assertEquals(
                            "[[kind=raw, [], [[11, 4], [1, 2]]]]",
                            run(first, "TS.MREVRANGE - + COUNT 2 FILTER kind=raw GROUPBY kind REDUCE sum"));
                } while (!removal.isDone());
                removal.get();
                assertRuleContinues(first, "{a}");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"{b}sum, {b}", "{b}, {b}sum"})
    void noBucketIsLostWhileTheKeysOfARuleAreOnTwoShards(String movedFirst, String movedLast) throws IOException {
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(2);
            new ClusterTool().expect(0, "Created", "create", "--replicas", 0, nodes);
            try (TestClient source = nodes.getFirst().connect();
                    TestClient target = nodes.getLast().connect()) {
                createRule(source, "{b}");
                String setSlot = "CLUSTER SETSLOT " + run(source, "CLUSTER KEYSLOT {b}");
                String migrate = "MIGRATE 127.0.0.1 " + nodes.getLast().port() + " %s 0 10000";
                run(target, setSlot + " IMPORTING " + run(source, "CLUSTER MYID"));
                run(source, setSlot + " MIGRATING " + run(target, "CLUSTER MYID"));
                run(source, migrate.formatted(movedFirst));

                TestClient holder = movedFirst.equals("{b}") ? target : source;
                for (String write :
                        List.of("TS.ADD {b} 20 9", "TS.INCRBY {b} 9", "TS.ADD {b} 2 9", "TS.DEL {b} 11 11")) {
                    run(holder, "ASKING");
                    assertTrue(
                            String.valueOf(holder.call(write.split(" ")).text()).startsWith("TRYAGAIN"), write);
                }
                run(holder, "ASKING");
                run(holder, "TS.ADD {b} 13 0");

                run(source, migrate.formatted(movedLast));
                run(target, setSlot + " NODE " + run(target, "CLUSTER MYID"));
                assertRuleContinues(target, "{b}");
            }
        }
    }

    @Test
    void aSeriesThatExpiredBeforeAReloadIsDeletedInTheAof() throws IOException {
        try (Node server = InProcess.server(
                Maker.VEDETTE, directory, "appendonly yes", "appendfsync always", "enable-debug-command yes")) {
            try (TestClient client = server.connect()) {
                run(client, "DEBUG SET-ACTIVE-EXPIRE 0");
                long expiry = Long.parseLong(run(client, "TS.ADD t * 1")) + 500;
                run(client, "PEXPIREAT t " + expiry);
                Eventually.match("the series has expired", System::currentTimeMillis, now -> now > expiry + 1);
                run(client, "DEBUG RELOAD");
                run(client, "TS.ADD t 1 2");
            }
            server.signal("KILL");
            server.awaitExit();
            server.start();
            server.awaitServing();
            try (TestClient client = server.connect()) {
                assertEquals("[[1, 2]]", run(client, "TS.RANGE t - +"));
            }
        }
    }

    @Test
    void aRuleContinuesAfterAQuorumFailover() throws IOException {
        VedetteOptions options =
                new VedetteOptions().setReplicas(2).setSentinels(3).setWriteQuorum(true);
        try (VedetteDeployment redis = InProcess.deployment(options)) {
            try (TestClient writer = new TestClient(redis.master().port())) {
                createRule(writer, "t");
            }
            redis.master().kill();
            int port = redis.awaitFailover().port();
            try (TestClient client = new TestClient(port)) {
                assertRuleContinues(client, "t");
                assertEquals("[t]", run(client, "TS.QUERYINDEX kind=raw"));
            }
            // The killed master is still in the map, so a comparison of the others is incomplete.
            Tools.expect(3, "disconnected replica", new CheckCommand(), "--replicas", "127.0.0.1:" + port);
        }
    }

    @Test
    void aRuleContinuesAfterAnImport() throws IOException {
        try (Servers servers = InProcess.servers(directory)) {
            Node source = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
            Node target = servers.start(Maker.VEDETTE);
            try (TestClient writer = source.connect();
                    TestClient client = target.connect()) {
                createRule(writer, "t");
                Tools.expect(
                        4,
                        "compaction rule",
                        new ImportCommand(),
                        target.address(),
                        "--from",
                        source.address(),
                        "--scan");
                Tools.expect(4, "compaction rule", new BackupCommand(), "-p", source.port(), "--scan", directory);
                Tools.expect(0, "", new ImportCommand(), target.address(), "--from", source.address());
                assertRuleContinues(client, "t");
                assertEquals("[t]", run(client, "TS.QUERYINDEX kind=raw"));
            }
        }
    }

    @Test
    void aRuleContinuesAfterABackupIsRestored() throws IOException {
        try (Servers servers = InProcess.servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
            Path backup = directory.resolve("backup.rdb");
            try (TestClient client = server.connect()) {
                createRule(client, "t");
                Tools.expect(0, "", new BackupCommand(), "-p", server.port(), backup);
                run(client, "FLUSHALL");
                Tools.expect(
                        0,
                        "",
                        new RestoreCommand(),
                        backup,
                        "--yes",
                        "--allow-memory-only",
                        "--backup-dir",
                        directory,
                        "-p",
                        server.port());
                assertRuleContinues(client, "t");
            }
        }
    }
}
