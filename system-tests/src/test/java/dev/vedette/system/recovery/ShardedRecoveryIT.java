package dev.vedette.system.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.nodes.NodeGroup;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.search.FTCreateParams;
import redis.clients.jedis.search.schemafields.NumericField;

/** A sharded group keeps its continuous backup, and a standby with other shards, while it changes its own number of shards. */
@Isolated("runs two sharded groups")
class ShardedRecoveryIT {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final int KEYS = 60;
    private static final String LIBRARY =
            "#!lua name=lib\nredis.register_function{function_name='seven', callback=function() return 7 end, flags={'no-writes'}}";

    private final Path root;
    private final NodeGroup main;
    private final NodeGroup standby;

    /** The time at which each INCR was sent, and at which it was acknowledged. INCR n changes the key n modulo {@link #KEYS}. */
    private final List<long[]> increments = new CopyOnWriteArrayList<>();

    private volatile boolean writing = true;

    ShardedRecoveryIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root) throws IOException {
        this.root = root;
        main = new NodeGroup(Files.createDirectory(root.resolve("main")), "127.0.62");
        standby = new NodeGroup(Files.createDirectory(root.resolve("standby")), "127.0.63");
    }

    @AfterEach
    void close() {
        writing = false;
        main.close();
        standby.close();
    }

    @Test
    void theBackupAndTheStandbyFollowAChangeOfTheShards() throws Exception {
        for (int node : NODES) {
            main.start(node, NODES, "--shards", 1, "--no-console");
            standby.start(
                    node, NODES, "--shards", 2, "--no-console", "--standby-of", main.host(1) + ":" + main.sentinelPort);
        }
        main.awaitHealthy();
        Path archive = Files.createDirectory(root.resolve("archive"));
        main.group(0, 1, "set", "backup-to", archive);
        main.group(0, 1, "set-user", "shop", "on", ">secret", "~*", "+@all");
        try (RedisClusterClient active = client(main, "shop", "secret")) {
            active.functionLoad(LIBRARY);
            active.ftCreate("items", FTCreateParams.createParams().prefix("item:"), NumericField.of("price"));
            IntStream.range(0, 20).forEach(number -> active.hset("item:" + number, "price", "" + number));
            main.awaitHealthy();
            Eventually.match(
                    "a restorable time",
                    () -> main.run("restore", archive, "--list").out(),
                    text -> text.contains("Restorable"));
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> increment(active));
            long began = Instant.now().getEpochSecond();
            main.group(0, 1, "set", "shards", 3);
            long ended = Instant.now().getEpochSecond();
            writing = false;
            writer.join();
            assertCopied(standby, increments.size());
            assertTrue(standby.group(4, 1, "set", "shards", 3).contains("A standby keeps"));
            assertRestores(archive, (began + ended) / 2 + 1);
            String listing = main.run("restore", archive, "--list").out();
            assertFalse(listing.contains("Gap"), listing);
            Files.move(archive, root.resolve("lost-archive"));
            Files.createDirectory(archive);
        }
        standby.group(0, 1, "switch");
        try (RedisClusterClient former = client(main, "shop", "secret");
                RedisClusterClient active = client(standby, "shop", "secret")) {
            assertTrue(assertThrows(JedisDataException.class, () -> former.incr("n:0"))
                    .toString()
                    .contains("READONLY"));
            active.incr("n:" + increments.size() % KEYS);
            assertCopied(main, increments.size() + 1);
            active.flushAll();
            active.set("after", "flush");
            Eventually.equal(
                    "the former active group has only the new key",
                    List.of("flush", 1L),
                    () -> unlessRefused(() -> List.of(former.get("after"), former.dbSize())));
        }
        Eventually.match(
                "the emptied target has a new backup",
                () -> main.run("check", archive).out(),
                text -> text.contains("OK: "));
        try (Stream<Path> files = Files.walk(root.resolve("main"))) {
            assertEquals(
                    List.of(),
                    files.filter(file -> file.getFileName().toString().startsWith("replaced-"))
                            .toList(),
                    "a switch needs no full sync");
        }
    }

    private void increment(RedisClusterClient client) {
        while (writing) {
            long sentMillis = System.currentTimeMillis();
            client.incr("n:" + increments.size() % KEYS);
            increments.add(new long[] {sentMillis, System.currentTimeMillis()});
        }
    }

    private static List<String> countersAfter(long count) {
        return IntStream.range(0, KEYS)
                .mapToObj(key -> "" + (count + KEYS - 1 - key) / KEYS)
                .toList();
    }

    private static List<String> counters(UnaryOperator<String> get) {
        return IntStream.range(0, KEYS)
                .mapToObj(key -> Objects.requireNonNullElse(get.apply("n:" + key), "0"))
                .toList();
    }

    private static void assertCopied(NodeGroup group, int count) {
        Eventually.equal(
                "the standby has the keys, the user, the function and the index",
                List.of(countersAfter(count), 7L, 20L),
                () -> unlessRefused(() -> {
                    try (RedisClusterClient client = client(group, "shop", "secret")) {
                        return List.of(
                                counters(client::get),
                                client.fcallReadonly("seven", List.of("item:1"), List.of()),
                                client.ftSearch("items").getTotalResults());
                    }
                }));
    }

    private static Object unlessRefused(Supplier<Object> query) {
        try {
            return query.get();
        } catch (JedisException | NullPointerException notYet) {
            return notYet.toString();
        }
    }

    /** Restores a second in which slots were moving. */
    private void assertRestores(Path archive, long second) throws IOException {
        try (Deployment plain = InProcess.deployment(Files.createDirectory(root.resolve("plain")))) {
            Node server = plain.startServer();
            Program.Result result = Program.bin(
                            "vedette",
                            "restore",
                            archive,
                            "--until",
                            second,
                            "-p",
                            server.port(),
                            "--allow-memory-only")
                    .in(root)
                    .run();
            assertEquals(0, result.status(), result.output());
            try (RedisClient client = RedisClient.create("127.0.0.1", server.port())) {
                List<String> counters = counters(client::get);
                long count = counters.stream().mapToLong(Long::parseLong).sum();
                assertEquals(countersAfter(count), counters);
                assertTrue(increments.stream()
                                .filter(times -> times[1] / 1000 <= second)
                                .count()
                        <= count);
                assertTrue(increments.stream()
                                .filter(times -> times[0] / 1000 <= second)
                                .count()
                        >= count);
                assertEquals(20, client.keys("item:*").size());
            }
        }
    }

    private static RedisClusterClient client(NodeGroup group, String user, String password) {
        return RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(group.host(1), group.serverPort)))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .user(user)
                        .password(password)
                        .timeoutMillis(30_000)
                        .build())
                .build();
    }
}
