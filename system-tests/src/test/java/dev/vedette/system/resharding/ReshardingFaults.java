package dev.vedette.system.resharding;

import static dev.vedette.system.resharding.ClusterTool.assertFilled;
import static dev.vedette.system.resharding.ClusterTool.fill;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.RedisClusterClient;

/** Crashes, large keys and unusual deployments. Too slow for CI; {@code make test-resharding} runs it. */
class ReshardingFaults {

    private static final int KEYS = 20_000;

    @TempDir
    Path directory;

    /** The source's encoder pauses after each key, which keeps the migration in its copy phase. */
    @ParameterizedTest(name = "the {0} is killed")
    @ValueSource(strings = {"source", "target"})
    void aCrashLeavesNoHalfMovedSlotAndTheToolContinues(String victim) throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = new Deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(4, "appendonly yes");
            cluster.expect(0, "Created", "create", nodes);
            Node source = nodes.get(0);
            Node target = nodes.get(1);
            try (RedisClusterClient client = cluster.client(source)) {
                fill(client, KEYS, 200);
            }
            nodes.get(2).awaitSynced(source);
            nodes.get(3).awaitSynced(target);
            long visible = cluster.keys(List.of(target));
            cluster.call(source, "CONFIG", "SET", "rdb-key-save-delay", "2000");

            Node killed = victim.equals("source") ? source : target;
            try (RunningProgram tool = cluster.tool(
                            "rebalance", "--weight", source.address() + "=0", "--batch", 16384, source)
                    .in(directory)
                    .start()) {
                Eventually.match(
                        "the target's replica has hidden keys",
                        () -> cluster.text(nodes.get(3), "CLUSTER", "COUNTKEYSINSLOT", "10"),
                        count -> !count.equals("0"));
                assertEquals(2 * visible, cluster.keys(List.of(target, nodes.get(3))));
                deployment.setFailureTimeout(3000);
                killed.signal("KILL");
                killed.awaitExit();
                if (killed.equals(target)) {
                    cluster.call(source, "CONFIG", "SET", "rdb-key-save-delay", "0");
                }
                assertEquals(0, tool.awaitExit(), tool.err());
            }
            killed.start();
            awaitUp(cluster, nodes);
            for (Node node : nodes) {
                boolean owner = node.equals(target) || node.equals(nodes.get(3));
                Eventually.equal(node + " has all keys or none", owner ? KEYS : 0L, () -> cluster.keys(List.of(node)));
                if (!owner) {
                    Eventually.equal(
                            node + " has no hidden keys", "0".repeat(40), () -> cluster.text(node, "DEBUG", "DIGEST"));
                }
            }
            try (RedisClusterClient client = cluster.client(nodes.get(3))) {
                assertFilled(client, KEYS);
            }
        }
    }

    @Test
    void mastersThatRestartFromTheirAofDuringAMigrationKeepEverySlotWhole() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = new Deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(3, "appendonly yes");
            cluster.expect(0, "Created", "create", "--replicas", 0, nodes);
            try (RedisClusterClient client = cluster.client(nodes.getFirst())) {
                fill(client, KEYS, 200);
            }
            Node source = nodes.get(0);
            Node target = nodes.get(1);
            String digest = cluster.text(target, "DEBUG", "DIGEST");
            cluster.call(source, "CONFIG", "SET", "rdb-key-save-delay", "5000");
            cluster.call(target, "CLUSTER", "MIGRATION", "IMPORT", "0", "5460");
            Eventually.match(
                    "keys have arrived", () -> cluster.text(target, "DEBUG", "DIGEST"), now -> !now.equals(digest));
            restart(cluster, List.of(source, target), nodes);
            Eventually.equal("the partial import is deleted", digest, () -> cluster.text(target, "DEBUG", "DIGEST"));

            cluster.call(target, "CLUSTER", "MIGRATION", "IMPORT", "0", "5460");
            Eventually.equal("the commit", 0L, () -> cluster.keys(List.of(source)));
            restart(cluster, List.of(source, target), nodes);
            Eventually.equal("the original is deleted", "0".repeat(40), () -> cluster.text(source, "DEBUG", "DIGEST"));
            assertEquals(KEYS, cluster.keys(nodes));
            try (RedisClusterClient client = cluster.client(target)) {
                assertFilled(client, KEYS);
            }
        }
    }

    private static void restart(ClusterTool cluster, List<Node> killed, List<Node> all) throws IOException {
        for (Node node : killed) {
            node.signal("KILL");
        }
        for (Node node : killed) {
            node.awaitExit();
            node.start();
        }
        awaitUp(cluster, all);
    }

    private static void awaitUp(ClusterTool cluster, List<Node> nodes) {
        for (Node node : nodes) {
            Eventually.holds(
                    node + " serves",
                    () -> assertTrue(cluster.text(node, "CLUSTER", "INFO").contains("cluster_state:ok")));
        }
    }

    @Test
    void aKeyOf500MbMovesWithItsReplica() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = new Deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(3);
            cluster.expect(0, "Created", "create", "--replicas", 0, nodes.getFirst());
            assertEquals("500000000", cluster.text(nodes.getFirst(), "SETRANGE", "large", "499999997", "end"));
            cluster.call(nodes.getFirst(), "SETRANGE", "large", "123456789", "middle");
            String digest = cluster.text(nodes.getFirst(), "DEBUG", "DIGEST");
            cluster.expect(0, "Added", "add-shard", "--no-rebalance", nodes);
            cluster.expect(
                    0, "Moved 16384", "rebalance", "--weight", nodes.getFirst().address() + "=0", nodes.getFirst());
            assertEquals(digest, cluster.text(nodes.get(1), "DEBUG", "DIGEST"));
            assertEquals(digest, cluster.text(nodes.get(2), "DEBUG", "DIGEST"));
            assertEquals("1", nodes.get(1).info("stats", "sync_full"));
        }
    }

    @Test
    void worksWithAWriteQuorumTlsAndPasswords() throws Exception {
        Certificates certificates = Certificates.in(directory).issue("node");
        ClusterTool cluster = new ClusterTool("secret");
        try (Deployment deployment = InProcess.deployment(directory).withTls(certificates)) {
            List<Node> nodes = deployment.startClusterNodes(
                    4, "requirepass secret", "masterauth secret", "tls-cluster yes", "write-quorum majority");
            List<String> secure = nodes.stream()
                    .map(node -> "127.0.0.1:" + deployment.announcedPort(node))
                    .toList();
            List<Object> tls = List.of(
                    "--tls",
                    "--cacert",
                    certificates.authority(),
                    "--cert",
                    certificates.certificate("node"),
                    "--key",
                    certificates.key("node"));
            cluster.expect(0, "Created", "create", tls, secure.subList(0, 2));
            try (RedisClusterClient client = cluster.client(nodes.getFirst())) {
                fill(client, KEYS, 0);
                Counters counters = new Counters(client::incr);
                cluster.expect(0, "Moved 8192 slots", "add-shard", tls, secure.getFirst(), secure.subList(2, 4));
                counters.stop();
                assertFilled(client, KEYS);
            }
            assertTrue(cluster.text(nodes.get(2), "INFO", "replication").contains("quorum_status:ok"));
            assertEquals(cluster.keys(List.of(nodes.get(2))), cluster.keys(List.of(nodes.get(3))));
        }
    }

    @Test
    void createFindsTheServersThroughHazelcast() throws Exception {
        Path file = Checkout.clusterConfig(directory, "resharding");
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = new Deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(2);
            for (Node node : nodes) {
                node.signal("TERM");
                node.awaitExit();
                node.start("--cluster-config", file.toString());
            }
            nodes.forEach(Node::awaitServing);
            cluster.expect(0, nodes.getLast().address(), "create", "--dry-run", "--expect", 2, nodes.getFirst());
            String output = cluster.tool("create", "--expect", 2, "--cluster-config", file)
                    .output();
            assertTrue(output.contains("1 shard on 2 nodes"), output);
        }
    }

    @Test
    void refusesWhatWouldLoseData() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory);
                Deployment peers = new Deployment(directory.resolve("peers")).withMaker(Maker.REDIS)) {
            List<Node> nodes = deployment.startClusterNodes(2);
            Node seed = nodes.getFirst();
            Node single = peers.startServer();
            cluster.expect(4, "not in cluster mode", "create", seed, single);
            cluster.expect(2, "the same node", "create", seed, seed);
            cluster.expect(0, "Created", "create", nodes);
            cluster.expect(4, "already belongs to a cluster", "create", nodes);
            cluster.expect(4, "no other shard", "remove-shard", seed, seed);

            cluster.call(seed, "SET", "k", "some value");
            Path backup = directory.resolve("backup");
            cluster.expect(0, "Backed up", "backup", seed, backup);
            cluster.expect(4, "exists", "backup", seed, backup);
            Path part = backup.resolve("shard-1.rdb");
            Files.writeString(
                    part,
                    Files.readString(part, StandardCharsets.ISO_8859_1).replace("some", "SOME"),
                    StandardCharsets.ISO_8859_1);
            cluster.expect(1, "shard-1.rdb: damaged", "restore", "--merge", seed, backup);
            assertEquals("some value", cluster.text(seed, "GET", "k"));

            cluster.call(single, "SET", "a", "1");
            try (RunningProgram tool = cluster.tool("import", "--follow", "--merge", "--from", single, seed)
                    .in(directory)
                    .start()) {
                tool.awaitOutput("In sync");
                cluster.call(single, "RENAME", "a", "b");
                tool.signal("TERM");
                assertEquals(0, tool.awaitExit(), tool.err());
                assertEquals("0", cluster.text(seed, "EXISTS", "a"));
                assertEquals("1", cluster.text(seed, "GET", "b"));
            }
            cluster.call(single, "MOVE", "b", "1");
            cluster.expect(4, "only database 0", "import", "--merge", "--from", single, seed);
            try (TestClient replica = nodes.getLast().connect()) {
                replica.call("CONFIG", "SET", "requirepass", "unknown");
            }
            cluster.expect(1, "unreachable", "status", seed);
        }
    }
}
