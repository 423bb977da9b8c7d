package dev.vedette.system.resharding;

import static dev.vedette.system.resharding.ClusterTool.assertFilled;
import static dev.vedette.system.resharding.ClusterTool.fill;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.StreamEntryID;

/** The everyday uses of {@code vedette cluster}. {@code ReshardingFaults} has the slow cases. */
class ClusterToolIT {

    private static final int KEYS = 5000;
    private static final String LIBRARY = "#!lua name=lib\nredis.register_function('one', function() return 1 end)";

    @TempDir
    Path directory;

    @Test
    void growsShrinksAndRestoresAClusterWhileAClientWrites() throws Exception {
        ClusterTool cluster = new ClusterTool("secret");
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(4, "requirepass secret", "masterauth secret");
            Node seed = nodes.getFirst();
            cluster.expect(0, "Created a cluster of 2 shards", "create", "--replicas", 0, nodes.subList(0, 2));
            Path backup = directory.resolve("backup");
            try (RedisClusterClient client = cluster.client(seed)) {
                fill(client, KEYS, 0);
                client.hset("hash", "f", "v");
                client.pexpireAt("hash", 4_000_000_000_000L);
                client.functionLoad(LIBRARY);
                Counters counters = new Counters(client::incr);

                cluster.expect(0, "nothing was changed", "add-shard", "--dry-run", seed, nodes.subList(2, 4));
                assertEquals(
                        1,
                        cluster.text(nodes.get(2), "CLUSTER", "NODES").lines().count());
                cluster.expect(0, "100%  5461/5461 slots", "add-shard", seed, nodes.subList(2, 4));
                assertEquals("1", cluster.text(nodes.get(2), "FCALL", "one", "0"));
                cluster.expect(0, "3 shards, 4 nodes, no problems", "status", nodes.get(3));
                cluster.expect(4, "already a master with slots", "add-shard", seed, nodes.get(1));
                cluster.expect(0, "Backed up 3 shards", "backup", seed, backup);
                cluster.expect(0, "Removed the shard", "remove-shard", seed, nodes.get(1));
                counters.stop();
            }
            List<Node> masters = List.of(seed, nodes.get(2));
            assertEquals(KEYS + 1 + Counters.COUNT, cluster.keys(masters));
            assertEquals(
                    1, cluster.text(nodes.get(1), "CLUSTER", "NODES").lines().count());
            Eventually.equal(
                    "the replica's digest",
                    cluster.text(nodes.get(2), "DEBUG", "DIGEST"),
                    () -> cluster.text(nodes.get(3), "DEBUG", "DIGEST"));

            cluster.expect(4, "has keys", "restore", seed, backup);
            for (Node master : masters) {
                cluster.call(master, "FLUSHALL");
                cluster.call(master, "FUNCTION", "FLUSH");
            }
            cluster.expect(
                    0,
                    "Restored " + (KEYS + 1 + Counters.COUNT) + " keys to 2 shards",
                    "restore",
                    "--allow-memory-only",
                    seed,
                    backup,
                    "--backup-dir",
                    directory);
            try (RedisClusterClient client = cluster.client(seed)) {
                assertFilled(client, KEYS);
                assertEquals(4_000_000_000_000L, client.pexpireTime("hash"));
            }
            assertEquals("1", cluster.text(seed, "FCALL", "one", "0"));
        }
    }

    @Test
    void slotsMoveAtTheCostOfKeysOnlyInACacheOrOnRequest() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes =
                    deployment.startClusterNodes(2, "maxmemory-policy allkeys-lru", "repl-backlog-size 16kb");
            Node target = nodes.getFirst();
            Node source = nodes.getLast();
            cluster.expect(0, "Created", "create", "--replicas", 0, nodes);
            try (RedisClusterClient client = cluster.client(target)) {
                fill(client, KEYS, 1000);
                IntStream.range(0, 60).forEach(i -> client.set("{a}" + i, "x".repeat(100_000)));
            }
            long limit = usedMemory(target) + Long.parseLong(source.info("memory", "used_memory_dataset")) * 7 / 10;
            assertEquals("OK", cluster.text(target, "CONFIG", "SET", "maxmemory", Long.toString(limit)));

            cluster.expect(4, "or pass --allow-eviction", "remove-shard", target, source);
            cluster.expect(4, "or pass --allow-eviction", "rebalance", "--weight", source.address() + "=0", target);
            cluster.expect(0, "would evict keys", "remove-shard", "--allow-eviction", "--dry-run", target, source);
            assertEquals(KEYS + 60, cluster.keys(nodes));

            // Half of the source's keys fit by the estimate, but this half has all the large ones.
            cluster.expect(3, "during the moves", "rebalance", "--weight", target.address() + "=3", target);
            // Those evictions do not make the target a cache.
            cluster.expect(4, "or pass --allow-eviction", "remove-shard", target, source);
            cluster.expect(0, "during the moves", "remove-shard", "--allow-eviction", "--batch", 2048, target, source);
        }
    }

    private static long usedMemory(Node node) throws IOException {
        return Long.parseLong(node.info("memory", "used_memory"));
    }

    @Test
    void reportsAWriteQuorumWithoutASpareCopy() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(2, "write-quorum majority");
            Node master = nodes.getFirst();
            cluster.expect(0, "Warning: write-quorum majority needs 2 copies", "create", nodes);
            cluster.expect(0, "its writes stop when one node fails", "status", "--node", master);

            assertEquals("OK", cluster.text(master, "CONFIG", "SET", "write-quorum", "5"));
            Eventually.holds(
                    "the status fails",
                    () -> cluster.expect(1, "Problem: write-quorum 5 needs 5 copies", "status", master));
        }
    }

    @Test
    @LongRound("LiveCopyIT, InterruptedTransfersIT")
    void importsARedisClusterAndASingleServerWhileTheyAreWritten() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory);
                Deployment peers = new Deployment(directory.resolve("peers")).withMaker(Maker.REDIS)) {
            List<Node> redis = peers.startClusterNodes(2);
            cluster.expect(0, "Created", "create", "--replicas", 0, redis);
            List<Node> nodes = deployment.startClusterNodes(2);
            cluster.expect(0, "Created", "create", "--replicas", 0, nodes);

            try (RedisClusterClient source = cluster.client(redis.getFirst())) {
                fill(source, KEYS, 0);
                Counters counters = new Counters(source::incr);
                follow(cluster, redis.getFirst(), nodes, counters, () -> source.rpush("{a}list", "x"));
            }
            assertEquals(cluster.keys(redis), cluster.keys(nodes));
            for (Node node : nodes) {
                cluster.call(node, "FLUSHALL");
            }

            Node single = peers.startServer();
            try (RedisClient source = RedisClient.create("127.0.0.1", single.port())) {
                IntStream.range(0, KEYS).forEach(i -> source.set("key:" + i, Integer.toString(i)));
                source.zadd("{a}zset", 1, "x");
                source.xadd("stream", StreamEntryID.NEW_ENTRY, Map.of("f", "v"));
                follow(cluster, single, nodes, new Counters(source::incr), () -> {
                    source.mset("a", "1", "b", "2", "c", "3");
                    source.del("a", "b");
                    source.xgroupCreate("stream", "group", new StreamEntryID(), false);
                    source.zunionstore("{a}copy", "{a}zset");
                    source.eval("redis.call('rpush', KEYS[1], 'x') redis.call('set', 'd', 4)", 1, "{a}list");
                });
            }
            assertEquals(cluster.keys(List.of(single)), cluster.keys(nodes));
        }
    }

    private void follow(ClusterTool cluster, Node source, List<Node> target, Counters counters, Runnable lateWrites)
            throws Exception {
        long increments;
        try (RunningProgram tool = cluster.tool("import", "--follow", "--from", source.address(), target.getFirst())
                .in(directory)
                .start()) {
            tool.awaitOutput("In sync");
            lateWrites.run();
            increments = counters.stop();
            tool.signal("TERM");
            assertEquals(0, tool.awaitExit(), tool.err());
        }
        try (RedisClusterClient client = cluster.client(target.getFirst())) {
            assertFilled(client, KEYS);
            assertEquals(List.of("x"), client.lrange("{a}list", 0, -1));
            assertEquals(
                    increments,
                    IntStream.range(0, Counters.COUNT)
                            .mapToLong(i -> Long.parseLong(client.get("counter:" + i)))
                            .sum());
        }
        assertEquals(
                List.of("import-mode", "no"), TestClient.list(target.getLast().port(), "CONFIG", "GET", "import-mode"));
    }

    @Test
    void reconcileFinishesAndExtendsAClusterAndFunctionsFollowTheSlots() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(4);
            Node seed = nodes.getFirst();
            cluster.call(seed, "CLUSTER", "ADDSLOTSRANGE", "0", "100");
            cluster.expect(0, "1 shard on 1 node", "reconcile", "--replicas", 0, seed);
            cluster.call(seed, "FUNCTION", "LOAD", LIBRARY);
            cluster.call(seed, "SET", "a", "kept");
            cluster.expect(0, "2 shards on 2", "reconcile", "--replicas", 0, "--no-rebalance", nodes.subList(0, 2));
            assertEquals("OK", cluster.text(nodes.get(1), "FUNCTION", "DELETE", "lib"));
            cluster.expect(0, "Moved 8192", "rebalance", seed);
            assertEquals("1", cluster.text(nodes.get(1), "FCALL", "one", "1", "a"));

            cluster.expect(4, "cannot form 1 shard", "reconcile", nodes.subList(0, 3));
            cluster.expect(0, "2 shards on 4", "reconcile", nodes);
            assertEquals(1, cluster.keys(nodes.subList(2, 4)));

            Node reset = nodes.getLast();
            assertEquals("OK", cluster.text(seed, "CLUSTER", "FORGET", cluster.text(reset, "CLUSTER", "MYID")));
            assertEquals("OK", cluster.text(reset, "CLUSTER", "RESET", "HARD"));
            cluster.expect(0, "No slots need to move", "reconcile", nodes);
            assertNull(TestClient.info(reset.port(), "replication").get("lost_writes"));
        }
    }

    @Test
    @LongRound("LiveCopyIT, InterruptedTransfersIT")
    void anImportContinuesAfterFailoversAndAnExportBringsTheDataBack() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory);
                Deployment peers = new Deployment(directory.resolve("peers")).withMaker(Maker.REDIS)) {
            List<Node> redis = peers.startClusterNodes(2);
            cluster.expect(0, "Created", "create", redis);
            List<Node> nodes = deployment.startClusterNodes(2);
            cluster.expect(0, "Created", "create", "--replicas", 0, nodes);
            Node first = redis.getFirst();
            Node second = redis.getLast();
            cluster.call(first, "RPUSH", "list", "1");
            cluster.call(first, "FUNCTION", "LOAD", LIBRARY);
            try (RunningProgram tool = cluster.tool("import", "--follow", "--fence", "--from", first, nodes.getFirst())
                    .in(directory)
                    .start()) {
                tool.awaitOutput("In sync");
                cluster.call(second, "CLUSTER", "FAILOVER");
                tool.awaitOutput(second.address() + " with a partial resync");
                cluster.call(second, "RPUSH", "list", "2");
                first.awaitSynced(second);

                // The import gets a write that the next master lacks.
                cluster.call(first, "CONFIG", "SET", "masteruser", "nobody", "masterauth", "wrong");
                cluster.call(first, "CLIENT", "KILL", "TYPE", "master");
                cluster.call(second, "SET", "lost", "x");
                Eventually.equal("the imported keys", 2L, () -> cluster.keys(nodes));
                String killed = cluster.text(second, "CLUSTER", "MYID");
                second.signal("KILL");
                cluster.call(first, "CLUSTER", "FAILOVER", "TAKEOVER");
                cluster.call(first, "CLUSTER", "FORGET", killed);
                tool.awaitOutput(first.address() + " with a full sync");
                Eventually.equal("a write", "3", () -> cluster.text(first, "RPUSH", "list", "3"));
                finish(tool);
            }
            assertEquals(1, cluster.keys(nodes));
            assertTrue(cluster.text(first, "FLUSHALL").startsWith("NOREPLICAS"));
            cluster.call(first, "CONFIG", "SET", "min-replicas-to-write", "0");
            assertEquals("OK", cluster.text(first, "FLUSHALL"));

            try (RedisClusterClient client = cluster.client(nodes.getFirst());
                    RunningProgram tool = cluster.tool(
                                    "export", "--follow", "--compare", "--to", first, nodes.getFirst())
                            .in(directory)
                            .start()) {
                tool.awaitOutput("In sync");
                fill(client, KEYS, 0);
                finish(tool);
            }
            assertEquals(List.of("1", "2", "3"), TestClient.list(first.port(), "LRANGE", "list", "0", "-1"));
            assertEquals(KEYS + 1, cluster.keys(List.of(first)));

            try (RunningProgram tool = cluster.tool(
                            "export", "--follow", "--merge", "--fence", "--to", first, nodes.getFirst())
                    .in(directory)
                    .start()) {
                tool.awaitOutput("In sync");
                // The tool repairs a key, but not a library.
                cluster.call(first, "SET", "key:1", "changed");
                assertEquals("OK", cluster.text(first, "FUNCTION", "FLUSH"));
                tool.signal("TERM");
                assertEquals(1, tool.awaitExit(), tool.out() + tool.err());
            }
            assertEquals("1", cluster.text(first, "GET", "key:1"));
            assertEquals("OK", cluster.text(nodes.getFirst(), "SET", "b", "the fence is undone"));
        }
    }

    private static void finish(RunningProgram tool) throws IOException {
        tool.signal("TERM");
        assertEquals(0, tool.awaitExit(), tool.out() + tool.err());
        assertTrue(tool.out().contains("found no difference"), tool.out());
    }
}
