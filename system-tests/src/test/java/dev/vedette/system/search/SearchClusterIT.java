package dev.vedette.system.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.LaunchMode;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.cluster.ClusterCommand;
import dev.vedette.tools.transfer.RestoreCommand;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.args.SortingOrder;
import redis.clients.jedis.search.Document;
import redis.clients.jedis.search.FTCreateParams;
import redis.clients.jedis.search.FTSearchParams;
import redis.clients.jedis.search.SearchResult;
import redis.clients.jedis.search.hybrid.FTHybridParams;
import redis.clients.jedis.search.hybrid.FTHybridSearchParams;
import redis.clients.jedis.search.hybrid.FTHybridVectorParams;
import redis.clients.jedis.search.schemafields.NumericField;

/** Search in one cluster of three shards with one replica each. The tests that move slots or stop nodes run last. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@CpuHeavy
class SearchClusterIT {

    private static final String PASSWORD = "secret";
    private static final int DOCUMENTS = 300;
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String CREATE = "FT.CREATE idx PREFIX 1 doc: SCHEMA n NUMERIC SORTABLE color TAG"
            + " v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2";
    private static final String COUNT = "FT.SEARCH idx * LIMIT 0 0";
    private static final String ALL = "[" + DOCUMENTS + "]";

    private VedetteDeployment cluster;
    private List<VedetteNode> masters;
    private RedisClusterClient jedis;

    @BeforeAll
    void start() {
        cluster = VedetteDeployment.start(new VedetteOptions()
                .setShards(3)
                .setReplicas(1)
                .setPassword(PASSWORD)
                .setDownAfter(Duration.ofMinutes(1))
                .setLaunchMode(LaunchMode.IN_PROCESS)
                .addServerConfig("search-timeout 60000"));
        masters = cluster.masters();
        jedis = RedisClusterClient.builder()
                .nodes(Set.of(HostAndPort.from(masters.getFirst().address())))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .password(PASSWORD)
                        .socketTimeoutMillis((int) LIMIT.toMillis())
                        .build())
                .build();
        assertEquals("OK", run(0, CREATE));
        for (int n = 0; n < DOCUMENTS; n++) {
            jedis.hset("doc:" + n, Map.of("n", Integer.toString(n), "color", n % 3 == 0 ? "red" : "blue"));
            jedis.hset(bytes("doc:" + n), bytes("v"), vector(n));
        }
    }

    @AfterAll
    void stop() {
        try (VedetteDeployment _ = cluster) {
            jedis.close();
        }
    }

    @Test
    void anyNodeReturnsSortedPagesOfAllShards() {
        cluster.awaitReplication();
        for (VedetteNode node : cluster.servers()) {
            assertEquals(
                    "[100, doc:267, doc:264, doc:261]",
                    run(node, "FT.SEARCH idx @color:{red} NOCONTENT SORTBY n DESC LIMIT 10 3"));
        }
        assertEquals("[1, doc:7, [n, 7]]", run(1, "FT.SEARCH idx * INKEYS 1 doc:7 RETURN 1 n"));
        assertEquals("[blue, red]", run(1, "FT.TAGVALS idx color"));
        assertContains("num_docs, " + DOCUMENTS, run(2, "FT.INFO idx"));
        assertEquals("Property `x` not loaded nor in schema", run(2, "FT.SEARCH idx * SORTBY x"));
    }

    @Test
    void knnKeepsTheNearestOfAllShards() {
        String query = "*=>[KNN 4 @v $v AS d]";
        FTSearchParams options =
                FTSearchParams.searchParams().addParam("v", vector(100.2f)).dialect(2);

        SearchResult nearest = jedis.ftSearch("idx", query, options);
        SearchResult sorted = jedis.ftSearch(
                "idx", query, options.sortBy("n", SortingOrder.DESC).limit(1, 2));

        assertEquals(4, nearest.getTotalResults());
        assertEquals(List.of("doc:100", "doc:101", "doc:99", "doc:102"), keys(nearest));
        assertEquals(List.of("doc:101", "doc:100"), keys(sorted));
    }

    @Test
    void anAggregationGroupsTheRowsOfAllShards() {
        assertContains("Counter, " + DOCUMENTS, run(1, "FT.PROFILE idx AGGREGATE QUERY * GROUPBY 1 @color"));
        assertContains("<WILDCARD>", run(1, "FT.EXPLAIN idx *"));
        assertEquals(
                "[2, [color, blue, count, 200], [color, red, count, 100]]",
                run(1, "FT.AGGREGATE idx * GROUPBY 1 @color REDUCE COUNT 0 AS count SORTBY 2 @color ASC"));
    }

    /** One slot has more matches than a batch, so the range of slots is split down to that slot. */
    @Test
    void aLargeAggregationReadsEachSlotOnce() {
        assertEquals("OK", run(0, "FT.CREATE large PREFIX 1 large: SCHEMA n NUMERIC"));
        jedis.eval(
                "for i = 1, 600 do redis.call('HSET', KEYS[1] .. i, 'n', 1000, 'pad', string.rep('x', 10000)) end",
                1,
                "large:{hot}");
        IntStream.range(0, 100).forEach(i -> jedis.hset("large:" + i, "n", "1"));
        assertEquals("[1, [sum, 600100]]", run(1, "FT.AGGREGATE large * LOAD * GROUPBY 0 REDUCE SUM 1 @n AS sum"));
        assertEquals("OK", run(0, "FT.DROPINDEX large DD"));
    }

    @Test
    void aHybridQueryRanksTheMatchesOfAllShards() {
        FTHybridVectorParams nearest = FTHybridVectorParams.builder()
                .field("@v")
                .vector("q")
                .method(FTHybridVectorParams.Knn.of(3))
                .build();
        FTHybridParams query = FTHybridParams.builder()
                .search(FTHybridSearchParams.builder().query("@n:[99 99]").build())
                .vectorSearch(nearest)
                .param("q", vector(100.2f))
                .build();

        List<Document> found = jedis.ftHybrid("idx", query).getDocuments();

        assertEquals(
                List.of("doc:99", "doc:100", "doc:101"),
                found.stream().map(Document::getId).toList());
    }

    @Test
    void oneCommandChangesTheDefinitionOnEveryNode() {
        FTCreateParams prefix = FTCreateParams.createParams().prefix("other:");
        assertEquals("OK", jedis.ftCreate("other", prefix, NumericField.of("a")));
        IntStream.range(0, 20).forEach(i -> jedis.hset("other:" + i, Map.of("a", "1", "b", "x")));
        assertEquals("OK", run(1, "FT.ALTER other SCHEMA ADD b TAG"));
        assertEquals("OK", run(2, "FT.ALIASADD alias other"));
        cluster.awaitReplication();
        cluster.servers().forEach(node -> assertEquals("[20]", run(node, "FT.SEARCH alias @b:{x} LIMIT 0 0")));

        assertEquals("OK", run(0, "FT.DROPINDEX other DD"));
        cluster.awaitReplication();
        cluster.servers().forEach(node -> assertEquals("[idx]", run(node, "FT._LIST")));
        assertEquals(DOCUMENTS, size(masters));
        assertEquals(DOCUMENTS, size(cluster.replicas()));
    }

    @Test
    void concurrentChangesHaveOneOrder() throws IOException {
        List<String> allOk = List.of("OK", "OK", "OK");
        assertEquals(
                List.of("Index already exists", "Index already exists", "OK"),
                race("FT.CREATE raced PREFIX 1 r#: SCHEMA a TAG").stream()
                        .sorted()
                        .toList());
        assertEquals(allOk, race("FT.ALTER raced SCHEMA ADD f# TAG"));
        assertEquals(allOk, race("FT.CREATE own# PREFIX 1 own: SCHEMA a TAG"));
        assertEquals(allOk, race("FT.ALIASUPDATE live own#"));

        assertEquals(List.of("[0]", "[0]", "[0]"), race("FT.SEARCH raced @f0:{x}|@f1:{x}|@f2:{x} DIALECT 2"));
        List<String> targets = race("FT.INFO live").stream()
                .map(info -> info.split(", ", -1)[1])
                .toList();
        assertEquals(1, Set.copyOf(targets).size(), targets::toString);
        assertEquals(allOk, race("FT.DROPINDEX own#"));
        assertEquals("OK", run(1, "FT.DROPINDEX raced"));
        assertEquals(List.of("[idx]", "[idx]", "[idx]"), race("FT._LIST"));
    }

    @Test
    void aChangeNeedsPermissionsAndMustFitIntoTheMap() {
        assertEquals("OK", run(2, "ACL SETUSER tenant on >pw ~tenant:* %R~doc:* +@all"));
        assertContains("NOPERM", run(2, "AUTH tenant pw", "FT.CREATE all SCHEMA a TAG"));
        assertContains("NOPERM", run(2, "AUTH tenant pw", "FT.DROPINDEX idx DD"));
        assertEquals("OK", run(2, "AUTH tenant pw", "FT.CREATE @tén+ PREFIX 1 tenant: SCHEMA a TAG"));
        assertEquals("OK", run(0, "FT.ALTER @tén+ SCHEMA ADD " + "b".repeat(110_000) + " TAG"));
        assertContains("a cluster's limit", run(1, "FT.ALTER @tén+ SCHEMA ADD " + "c".repeat(20_000) + " TAG"));
        assertEquals("OK", run(2, "AUTH tenant pw", "FT.DROPINDEX @tén+ DD"));
        assertEquals(ALL, run(0, COUNT));
    }

    /** Jedis 6 and 7 send these commands to every master. */
    @Test
    void aCommandThatIsSentToEveryMasterSucceedsOnEachOnce() {
        for (List<String> step : List.of(
                List.of("FT.CREATE each PREFIX 1 each: SCHEMA a TAG", "Index already exists"),
                List.of("FT.ALTER each SCHEMA ADD b TAG", "Duplicate field in schema - b"),
                List.of("FT.ALIASADD name each", "Alias already exists"),
                List.of("FT.ALIASDEL name", "Alias does not exist"),
                List.of("FT.DROPINDEX each", "Unknown index name"))) {
            masters.forEach(master -> assertEquals("OK", run(master, step.getFirst())));
            masters.forEach(master -> assertEquals(step.getLast(), run(master, step.getFirst())));
        }
    }

    @Test
    void aCommandThatIsSentToAllMastersAtOnceSucceedsOnEach() throws IOException {
        for (String command : List.of(
                "FT.CREATE once PREFIX 1 once: SCHEMA a TAG",
                "FT.ALTER once SCHEMA ADD b TAG",
                "FT.DROPINDEX once DD")) {
            assertEquals(List.of("OK", "OK", "OK"), race(command));
        }
    }

    @Test
    void transactionsAndInvalidInternalCommandsAreRefused() {
        assertContains("cannot run inside MULTI", run(0, "MULTI", "FT.DROPINDEX idx", "EXEC"));
        assertContains("cannot run inside MULTI", run(0, "MULTI", COUNT, "EXEC"));
        for (String command : List.of("_FT.SHARD idx", "_FT.SHARD idx x", "_FT.DEFINE x", "_FT.DEFINE x FT.DROP idx")) {
            assertContains("Invalid search message", run(0, command));
        }
        assertEquals(ALL, run(0, COUNT));
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void aSlotThatMovesKeyByKeyFailsQueries() {
        assertEquals("OK", run(0, "CLUSTER SETSLOT 0 MIGRATING " + id(1)));
        assertContains("TRYAGAIN Cannot search shard " + masters.getFirst().address(), run(1, COUNT));
        assertContains("TRYAGAIN Cannot delete the documents", run(0, "FT.DROPINDEX idx DD"));
        assertEquals("OK", run(0, "CLUSTER SETSLOT 0 STABLE"));
        assertEquals(ALL, run(1, COUNT));
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void queriesStayCompleteWhileSlotsMoveToAFlushedShard() {
        assertEquals("OK", run(0, "FT.ALIASADD moved idx"));
        String expected = run(0, "FT.SEARCH idx * NOCONTENT SORTBY n LIMIT 0 1000");
        AtomicBoolean moving = new AtomicBoolean(true);
        CompletableFuture<Void> queries = CompletableFuture.runAsync(
                () -> {
                    for (int i = 0; moving.get() || i < 2; i++) {
                        int node = i % 2;
                        // On a busy machine, a handover can outlast the server's own retries.
                        String reply = Eventually.match(
                                "a result",
                                () -> run(node, "FT.SEARCH idx * NOCONTENT SORTBY n LIMIT 0 1000"),
                                text -> !text.contains("TRYAGAIN"));
                        assertEquals(expected, reply);
                    }
                },
                Thread::startVirtualThread);
        try {
            String slots = call(masters.get(2), "CLUSTER NODES")
                    .toString()
                    .replaceAll("(?s).*myself[^\n]* (\\d+)-(\\d+)\n.*", "$1 $2");
            migrate(slots, 2, 1);
            assertEquals("OK", run(2, "FLUSHALL"));
            Eventually.equal("the index of a shard without slots", "[idx]", () -> run(2, "FT._LIST"));
            assertEquals("OK", run(0, "FT.ALIASUPDATE moved idx"));
            migrate(slots, 1, 2);
        } finally {
            moving.set(false);
        }
        queries.join();
        cluster.awaitReplication();
        cluster.servers().forEach(node -> assertEquals(ALL, run(node, "FT.SEARCH moved * LIMIT 0 0")));
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void aFlushOfOneShardDropsTheIndexesOfAll() {
        assertEquals("[OK]", run(2, "MULTI", "FLUSHALL", "EXEC"));
        cluster.servers().forEach(node -> Eventually.equal("no index", "[]", () -> run(node, "FT._LIST")));
        assertEquals("OK", run(0, CREATE));

        masters.forEach(master -> assertEquals("OK", run(master, "FLUSHALL")));
        assertEquals("OK", run(0, CREATE));
        IntStream.range(0, 20).forEach(i -> jedis.hset("doc:" + i, "n", "1"));
        assertEquals("[20]", run(2, COUNT));
        assertEquals("Index already exists", run(0, CREATE));
    }

    @Test
    @Order(Order.DEFAULT + 4)
    void aRestoreReplacesTheIndexesOfAllShards(@TempDir Path directory) {
        String backup = directory.resolve("backup").toString();
        VedetteNode seed = masters.getFirst();
        assertEquals("OK", run(0, "FT.ALIASADD saved idx"));
        assertEquals(
                0, new CommandLine(new ClusterCommand()).execute("backup", seed.address(), backup, "-a", PASSWORD));
        assertEquals("OK", run(1, "FT.DROPINDEX idx DD", "FT.CREATE newer SCHEMA a TAG"));

        assertEquals(
                0,
                new CommandLine(new RestoreCommand())
                        .execute(
                                backup,
                                "--port=" + seed.port(),
                                "-a",
                                PASSWORD,
                                "--yes",
                                "--no-backup",
                                "--allow-memory-only"));
        for (VedetteNode master : masters) {
            assertEquals("[idx]", run(master, "FT._LIST"));
            assertEquals("[20]", run(master, "FT.SEARCH saved * LIMIT 0 0"));
        }
    }

    @Test
    @Order(Order.DEFAULT + 5)
    void aStoppedShardIsNamedAndCatchesUpAfterAFailover() {
        assertEquals("OK", run(0, "FT.CREATE early PREFIX 1 early: SCHEMA a TAG"));
        cluster.awaitReplication();
        VedetteNode stopped = masters.get(2);
        VedetteNode successor = cluster.replicas().stream()
                .filter(node -> run(node, "ROLE").contains(", " + stopped.port() + ", connected"))
                .findAny()
                .orElseThrow();
        stopped.kill();
        assertContains("TRYAGAIN Cannot search shard " + stopped.address(), run(0, COUNT));
        assertContains("ERR The change has not reached shard " + stopped.address(), run(0, "FT.DROPINDEX early DD"));
        // The stopped node may have led the voters.
        Eventually.equal("a commit", "OK", () -> run(0, "FT.ALIASUPDATE current early"));
        for (String change :
                List.of("FT.DROPINDEX early", "FT.CREATE late PREFIX 1 late: SCHEMA a TAG", "FT.ALIASADD early late")) {
            assertEquals("OK", run(0, change));
        }

        Eventually.holds(
                LIMIT,
                "the failover",
                () -> assertContains("master", run(successor, "CLUSTER FAILOVER FORCE", "ROLE")));
        stopped.restart();
        for (VedetteNode node : cluster.servers()) {
            Eventually.equal("the indexes", "[idx, late]", () -> run(node, "FT._LIST"));
            Eventually.holds(LIMIT, "the alias", () -> assertContains("index_name, late", run(node, "FT.INFO early")));
        }
    }

    /** Sends one command to each master before it reads any reply. The master's number replaces each {@code #}. */
    private List<String> race(String command) throws IOException {
        try (TestClient first = new TestClient(masters.get(0).port());
                TestClient second = new TestClient(masters.get(1).port());
                TestClient third = new TestClient(masters.get(2).port())) {
            List<TestClient> clients = List.of(first, second, third);
            for (TestClient client : clients) {
                client.call("AUTH", PASSWORD);
            }
            for (int i = 0; i < clients.size(); i++) {
                clients.get(i).send(command.replace("#", Integer.toString(i)).split(" "));
            }
            return List.of(show(first.read()), show(second.read()), show(third.read()));
        }
    }

    private void migrate(String slots, int source, int target) {
        assertEquals("OK", run(source, "CLUSTER MIGRATESLOTS SLOTSRANGE " + slots + " NODE " + id(target)));
        for (int node : List.of(source, target)) {
            Eventually.holds(LIMIT, "the migration", () -> {
                List<Reply> tasks =
                        call(masters.get(node), "CLUSTER GETSLOTMIGRATIONS").elements();
                assertFalse(tasks.isEmpty());
                assertEquals("success", tasks.getFirst().fields().get("state"), () -> show(tasks.getFirst()));
            });
        }
    }

    private String id(int master) {
        return run(master, "CLUSTER MYID");
    }

    private static int size(List<VedetteNode> nodes) {
        return nodes.stream()
                .mapToInt(node -> Integer.parseInt(run(node, "DBSIZE")))
                .sum();
    }

    private String run(int master, String... commands) {
        return run(masters.get(master), commands);
    }

    private static String run(VedetteNode node, String... commands) {
        return show(call(node, commands));
    }

    /** Runs commands on a new connection, and returns the last reply. */
    private static Reply call(VedetteNode node, String... commands) {
        try (TestClient client = new TestClient(node.port())) {
            Reply reply = client.call("AUTH", PASSWORD);
            for (String command : commands) {
                reply = client.call(command.split(" "));
            }
            return reply;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String show(Reply reply) {
        return reply instanceof Reply.Array(List<Reply> values)
                ? values.stream().map(SearchClusterIT::show).toList().toString()
                : String.valueOf(reply.text());
    }

    private static void assertContains(String expected, String actual) {
        assertTrue(actual.contains(expected), actual);
    }

    private static List<String> keys(SearchResult result) {
        return result.getDocuments().stream().map(Document::getId).toList();
    }

    private static byte[] vector(float value) {
        return ByteBuffer.allocate(Float.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putFloat(value)
                .array();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
