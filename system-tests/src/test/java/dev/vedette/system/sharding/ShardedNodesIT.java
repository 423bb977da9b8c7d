package dev.vedette.system.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.nodes.NodeGroup;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.search.FTCreateParams;
import redis.clients.jedis.search.schemafields.NumericField;

/** Four cluster clients with default settings write and verify through the faults and changes of a sharded group of nodes. */
@Isolated("runs nine servers and four clients")
@Needs({Need.NODE, Need.REDIS_PY})
class ShardedNodesIT {

    private static final List<Integer> FOUNDERS = List.of(1, 2, 3);
    private static final String LIBRARY = "#!lua name=lib\nredis.register_function('seven', function() return 7 end)";

    private final Path root;
    private final NodeGroup group;
    private final List<VerifyingWriter> writers = new ArrayList<>();

    ShardedNodesIT(@TempDir Path root) throws IOException {
        this.root = root;
        group = new NodeGroup(root, "127.0.57");
    }

    @AfterEach
    void close() {
        writers.forEach(VerifyingWriter::close);
        group.close();
    }

    @Test
    void importedDataAndUsersReachNewShardsWhileClientsWrite() throws Exception {
        found(2);
        String refusal = group.call(1, group.masterPort, List.of(NodeGroup.FIRST_PASSWORD), "GET", "a");
        assertTrue(refusal.startsWith("SHARDED") && refusal.contains("Use a Redis Cluster client"), refusal);
        assertEquals(
                4,
                group.run("cluster", "rebalance", group.host(1) + ":" + group.serverPort)
                        .status());
        assertTrue(group.group(0, 1, "remove", "--cancel", group.host(2)).contains("is not being removed"));
        importFromASingleShard();

        startWriters();
        group.start(4, List.of(1), "--no-console");
        assertTrue(group.group(0, 2, "set", "shards", 3).contains("The group has 3 shards."));
        assertNoErrors("a join and a third shard");
        group.stop(1, "KILL");
        // Lettuce reads the topology again only after 30 s, so it gets the time of the removal too.
        writers.stream().filter(writer -> !writer.toString().equals("Lettuce")).forEach(VerifyingWriter::awaitProgress);
        group.group(0, 2, "remove", group.host(1));
        Eventually.match(
                "each host has one master",
                () -> NodeGroup.nodesWhere(group.awaitHealthy(), "role", "master"),
                List.of(2, 3, 4)::equals);
        assertTrue(group.group(4, 2, "remove", group.host(3)).contains("three"));
        awaitWrites("a lost host and its removal");
        verifyWriters();

        tool("backup", "all.rdb");
        try (RedisClusterClient shop = shop()) {
            assertHasImportedData(shop);
            shop.flushAll();
            tool("restore", "all.rdb", "--yes", "--no-backup");
            assertHasImportedData(shop);
        }
    }

    @Test
    @LongRound("the history checker's short round has these faults")
    void clientsWriteThroughASilentHostACrashOfAllADrainAndFewerShards() throws Exception {
        found(3);
        startWriters();
        group.signal(2, "STOP");
        Eventually.match(
                "its masters are replaced",
                () -> NodeGroup.nodesWhere(group.status(1), "role", "master"),
                hosts -> hosts.size() == 3 && !hosts.contains(2));
        group.signal(2, "CONT");
        awaitWrites("a silent host");
        for (int node : FOUNDERS) {
            group.signal(node, "KILL");
        }
        for (int node : FOUNDERS) {
            group.awaitExit(node);
            group.restart(node);
        }
        group.awaitHealthy();
        awaitWrites("a crash of all hosts");
        group.start(4, List.of(1), "--no-console");
        group.awaitHealthy();
        group.group(0, 2, "remove", group.host(1));
        assertEquals(0, group.awaitExit(1).awaitExit());
        assertNoErrors("the removal of the clients' seed");
        group.group(0, 2, "set", "shards", 2);
        assertNoErrors("the removal of a shard");
        verifyWriters();
    }

    private void found(int shards) throws IOException {
        for (int node : FOUNDERS) {
            group.start(node, FOUNDERS, "--shards", shards, "--no-console");
        }
        group.awaitHealthy();
    }

    private void importFromASingleShard() throws IOException {
        try (Deployment single = InProcess.deployment(Files.createDirectory(root.resolve("single")))) {
            Node server = single.startServer("user shop on >secret ~* +@all");
            try (RedisClient source = RedisClient.builder()
                    .hostAndPort("127.0.0.1", server.port())
                    .clientConfig(patient().build())
                    .build()) {
                source.functionLoad(LIBRARY);
                source.ftCreate("items", FTCreateParams.createParams().prefix("item:"), NumericField.of("price"));
                IntStream.range(0, 50).forEach(number -> source.hset("item:" + number, "price", "" + number));
            }
            tool("import", "--from", server.address());
        }
    }

    /** The keys are in all shards, so the function and the index must be too. */
    private static void assertHasImportedData(RedisClusterClient shop) {
        IntStream.range(0, 50)
                .forEach(number -> assertEquals(7L, shop.fcall("seven", List.of("item:" + number), List.of())));
        Eventually.match("the index is complete", () -> shop.ftSearch("items").getTotalResults(), found -> found == 50);
    }

    /** The first function or index of a new process can take longer than Jedis's two seconds. */
    private static DefaultJedisClientConfig.Builder patient() {
        return DefaultJedisClientConfig.builder().timeoutMillis(30_000);
    }

    private RedisClusterClient shop() {
        return RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(group.host(4), group.serverPort)))
                .clientConfig(patient().user("shop").password("secret").build())
                .build();
    }

    private void tool(Object... arguments) throws IOException {
        Program.Result result = group.run(arguments, "--node", group.host(2) + ":" + group.masterPort);
        assertEquals(0, result.status(), result.output());
    }

    private void startWriters() throws Exception {
        URI seed = URI.create("redis://:" + NodeGroup.FIRST_PASSWORD + "@" + group.host(1) + ":" + group.serverPort);
        writers.add(new VerifyingWriter(ClusterClient.jedis(seed)));
        writers.add(new VerifyingWriter(ClusterClient.lettuce(seed)));
        writers.add(new VerifyingWriter(ClusterClient.ioredis(seed)));
        writers.add(new VerifyingWriter(ClusterClient.redisPy(seed, root)));
        assertNoErrors("the start");
    }

    private void assertNoErrors(String event) {
        for (VerifyingWriter writer : writers) {
            assertEquals(List.of(), writer.awaitProgress(), writer + " during " + event);
        }
    }

    private void awaitWrites(String event) {
        for (VerifyingWriter writer : writers) {
            long startNanos = System.nanoTime();
            List<String> errors = writer.awaitProgress();
            System.out.println(writer + " writes " + (System.nanoTime() - startNanos) / 1_000_000 + " ms after " + event
                    + ", with " + errors.size() + " errors: "
                    + errors.stream().distinct().limit(3).toList());
        }
    }

    private void verifyWriters() throws Exception {
        for (VerifyingWriter writer : writers) {
            writer.verifyAll();
        }
    }
}
