package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Sampled;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tools read a cache that has little free memory, and it keeps all its keys. */
class CacheSourcesLive extends ImportFixture {

    private static final String CACHE =
            "maxmemory-policy allkeys-lru\nrepl-diskless-sync-delay 0\nrepl-backlog-size 64kb";
    private static final String NO_REPLICATION = "-psync -sync -replconf";
    private static final long PING_NANOS = 200_000;
    private static final long FREE_BYTES = 3 << 20;

    /** Each of these values is larger than the free memory. */
    private static final Map<String, String> LARGE_READS = Map.of(
            "string", "GET string",
            "list", "LRANGE list 0 -1",
            "set", "SMEMBERS set",
            "hash", "HGETALL hash",
            "zset", "ZRANGE zset 0 -1 WITHSCORES");

    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(strings = {"redis7", "redis8", "valkey", "vedette"})
    @Sampled(oneIn = 2)
    void aCacheKeepsItsKeys(String kind) throws Exception {
        Deployment deployment = switch (kind) {
            case "redis8" -> sources.withPeer(Peer.REDIS8);
            case "valkey" -> sources.withPeer(Peer.VALKEY9);
            case "vedette" -> sources.withMaker(Maker.VEDETTE);
            default -> sources;
        };
        Node source = deployment.startServer(CACHE);
        Node target = targets.startServer();
        boolean fieldExpiry = !kind.equals("redis7");
        fill(source);
        if (fieldExpiry) {
            send(source, "HSET hash brief v;HPEXPIREAT hash 4000000000000 FIELDS 1 brief");
        }
        List<Integer> expected = digests(source);
        limit(source);
        Path file = directory.resolve("backup.rdb");

        whileInUse(source, () -> {
            assertPrinted(runImport(0, target.address(), "--from", source.address()), "Source: unchanged");
            send(target, "FLUSHALL");
            send(source, "ACL SETUSER default " + NO_REPLICATION + (kind.equals("redis7") ? " -memory -config" : ""));
            assertPrinted(runImport(0, target.address(), "--from", source.address()), "Source: unchanged");
            assertEquals(expected, digests(target));
            if (kind.equals("redis8")) {
                process(0, "check", "--source", source.address());
                process(0, "backup", "-p", source.port(), file, "--scan");
                ToolRun.succeed("restore", file, "-p", target.port(), "--yes", "--no-backup");
                assertEquals(expected, digests(target));
            }
        });
        assertEquals(TestClient.text(source.port(), "DBSIZE"), TestClient.text(target.port(), "DBSIZE"));
        if (fieldExpiry) {
            assertEquals(
                    List.of("4000000000000"),
                    TestClient.list(target.port(), "HPEXPIRETIME", "hash", "FIELDS", "1", "brief"));
        }
    }

    @Test
    void theShardsOfAClusterKeepTheirKeys() throws Exception {
        List<Node> shards = sources.startClusterNodes(2, CACHE);
        Side source = Side.cluster(shards, 0);
        source.awaitServing();
        source.write(IntStream.range(0, 100)
                .mapToObj(i -> "SET report:" + i + " " + text(150_000))
                .toList());
        for (Node shard : shards) {
            limit(shard);
        }
        Node target = targets.startServer();
        whileInUse(
                shards.getFirst(),
                () -> whileInUse(shards.getLast(), () -> {
                    ToolRun.succeed("cluster", "backup", source.address(), directory.resolve("backup"), "--scan");
                    runImport(0, target.address(), "--from", source.address(), "--scan");
                }));
        assertEquals("100", TestClient.text(target.port(), "DBSIZE"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aValueWithoutPagesThatDoesNotFitIsRefused(boolean stream) throws Exception {
        Node source = sources.startServer(CACHE);
        if (stream) {
            for (int i = 0; i < 5; i++) {
                send(source, "XADD events * field " + text(1_000_000));
            }
        } else {
            send(source, "HSET events field " + text(5_000_000));
        }
        limit(source);
        whileInUse(
                source,
                () -> assertPrinted(
                        process(
                                ToolRun.REFUSED,
                                "backup",
                                "-p",
                                source.port(),
                                directory.resolve("backup.rdb"),
                                "--scan"),
                        "\"events\" would make"));
    }

    @Test
    void anEvictionIsReported() throws IOException {
        Node source = sources.startServer(CACHE);
        Node target = targets.startServer();
        send(source, "SET a 1;SET b 1");
        ToolRun tool = runImport(
                0,
                "[2/5]",
                (_, _) -> {
                    send(source, "CONFIG SET maxmemory 1;PING;CONFIG SET maxmemory 0");
                    assertEquals("0", TestClient.text(source.port(), "DBSIZE"));
                },
                target.address(),
                "--from",
                source.address());
        assertPrinted(tool, source.address() + " evicted 2 keys");
        assertFalse(tool.output().contains("unchanged"), tool::output);
    }

    /** Many small values, a run of medium ones, long names, and large values. The list's large elements follow its small ones. */
    private void fill(Node source) throws IOException {
        List<String> commands = new ArrayList<>();
        IntStream.range(0, 2000).forEach(i -> commands.add("SET small:" + i + " " + i));
        IntStream.range(0, 40).forEach(i -> commands.add("SET medium:" + i + " " + text(100_000) + " EX 86400"));
        IntStream.range(0, 10).forEach(i -> commands.add("HSET object:" + i + " body " + text(400_000)));
        IntStream.range(0, 20).forEach(i -> commands.add("SET " + text(10_000) + " " + i));
        commands.add("SET string " + text(4_000_000));
        IntStream.range(0, 400).forEach(i -> commands.add("RPUSH list " + i));
        for (int i = 0; i < 40; i++) {
            commands.add("RPUSH list " + text(100_000));
            commands.add("SADD set " + text(100_000));
            commands.add("HSET hash " + i + " " + text(100_000));
            commands.add("ZADD zset " + i + ".5 " + text(100_000));
        }
        assertEquals(commands.size(), Side.of(source).write(commands));
    }

    /** Returns text that DUMP cannot compress. */
    private String text(int length) {
        byte[] bytes = new byte[length * 3 / 4];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static List<Integer> digests(Node node) {
        return LARGE_READS.entrySet().stream()
                .map(read -> {
                    String[] command = read.getValue().split(" ", -1);
                    return switch (read.getKey()) {
                        case "string" -> TestClient.text(node.port(), command).hashCode();
                        case "set" ->
                            Set.copyOf(TestClient.list(node.port(), command)).hashCode();
                        case "hash" -> TestClient.fields(node.port(), command).hashCode();
                        default -> TestClient.list(node.port(), command).hashCode();
                    };
                })
                .toList();
    }

    private static void limit(Node node) throws IOException {
        // The buffers of earlier clients would count as free memory once they are released.
        node.awaitInfo("clients", "connected_clients", "1");
        long used = Long.parseLong(node.info("memory", "used_memory"));
        send(node, "CONFIG SET maxmemory " + (used + FREE_BYTES));
    }

    private interface Action {
        void run() throws Exception;
    }

    /** A server evicts only before a command, so another client sends commands meanwhile. Asserts that no key is evicted. */
    private static void whileInUse(Node node, Action action) throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        FutureTask<Boolean> client = new FutureTask<>(() -> {
            try (TestClient connection = node.connect()) {
                while (!done.get()) {
                    connection.call("PING");
                    LockSupport.parkNanos(PING_NANOS);
                }
                return true;
            }
        });
        Thread.ofPlatform().daemon().start(client);
        try {
            action.run();
        } finally {
            done.set(true);
        }
        assertTrue(client.get());
        assertEquals("0", node.info("stats", "evicted_keys"));
    }
}
