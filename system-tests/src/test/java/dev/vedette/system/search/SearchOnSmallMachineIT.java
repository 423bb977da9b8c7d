package dev.vedette.system.search;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Sampled;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mixes builds, writes, expiry, drops and 200 searching clients on a cache that has a machine of 512 MB. Every reply is compared
 * with a scan of the test's own copy of the data. {@code -Dvedette.sim.seed} sets the seed.
 */
@CpuHeavy
class SearchOnSmallMachineIT {

    private static final long SEED = Long.getLong("vedette.sim.seed", 1);
    private static final int ROUNDS = Round.choose(3, 40);
    private static final int MACHINE_MB = 512;
    private static final int CLIENTS = 200;
    private static final int TEXTS = 100_000;
    private static final int VECTORS = 4000;
    private static final int DIMENSIONS = 768;
    private static final int BATCH = 500;
    private static final List<String> WORDS = List.of("red", "green", "big", "small", "cup", "pot");

    private final Random random = new Random(SEED);
    private final SearchModel model = new SearchModel(random);
    private final int port = Ports.reserve();
    private final RedirectedClient writer = new RedirectedClient();
    private final List<TestClient> clients = new ArrayList<>();

    /** Updates never change a document's words, so the totals hold at any point in time. */
    private final List<List<String>> texts =
            Stream.generate(() -> words(5)).limit(TEXTS).toList();

    @AfterEach
    void disconnect() throws IOException {
        writer.close();
        for (TestClient client : clients) {
            client.close();
        }
    }

    @Test
    @Sampled(oneIn = 2)
    void staysWithinItsMemoryEvictsNothingAndAgreesWithAScan(@TempDir Path directory) throws IOException {
        System.out.println("SearchOnSmallMachineIT: -Dvedette.sim.seed=" + SEED);
        try (RunningProgram server = start(directory, "100mb")) {
            server.awaitPong(port);
            fill();
            for (int round = 0; round < ROUNDS; round++) {
                playRound();
            }
            assertEquals("0", TestClient.info(port, "stats").get("evicted_keys"));
            assertEquals(VECTORS, total("vectors", "*"));
            assertPeakFits(server);
        }
    }

    /** The manual's sizing rule allows 145 MB here. Beyond that, writes may be rejected, but the process must still fit. */
    @Test
    @Sampled(oneIn = 2)
    void aVectorCacheThatKeepsEvictingStaysWithinItsMemory(@TempDir Path directory) throws IOException {
        try (RunningProgram server = start(directory, "145mb")) {
            server.awaitPong(port);
            createVectorIndex("cache", "cached:", "FLAT");
            write(20 * VECTORS, i -> List.of("HSET", "cached:" + i, "v", vector()));
            assertTrue(total("cache", "*") > 5 * VECTORS);
            assertTrue(Long.parseLong(TestClient.info(port, "stats").get("evicted_keys")) > 10 * VECTORS);

            call("CONFIG SET maxmemory 200mb");
            write(
                    15 * VECTORS,
                    i -> List.of("HSET", "cached:more" + i, "v", vector()),
                    error -> error.startsWith("OOM"));
            assertPeakFits(server);
        }
    }

    private RunningProgram start(Path directory, String maxmemory) throws IOException {
        Files.writeString(directory.resolve("cache.conf"), """
                save ""
                warm-up no
                enable-debug-command yes
                search-timeout 120000
                maxmemory %s
                maxmemory-policy allkeys-lru
                """.formatted(maxmemory));
        return Program.bin("vedette-server", "cache.conf", "--port", Integer.toString(port))
                .javaOptions("-XX:MaxRAM=" + MACHINE_MB + "m")
                .in(directory)
                .start();
    }

    private static void assertPeakFits(RunningProgram server) throws IOException {
        String status = Files.readString(Path.of("/proc/" + server.pid() + "/status"));
        long peakMegabytes = Long.parseLong(status.replaceAll("(?s).*VmHWM:\\s*(\\d+).*", "$1")) >> 10;
        System.out.println("SearchOnSmallMachineIT: a peak of " + peakMegabytes + " MB");
        assertTrue(peakMegabytes < MACHINE_MB, peakMegabytes + " MB were resident");
    }

    private void fill() throws IOException {
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new TestClient(port));
            model.write(writer, port);
        }
        write(3000, i -> List.of("SET", "plain:" + i, "x".repeat(10_000)));
        write(TEXTS, i -> List.of("HSET", "text:" + i, "body", String.join(" ", texts.get(i))));
        write(VECTORS, i -> List.of("HSET", "vector:" + i, "v", vector()));
        call("FT.CREATE texts PREFIX 1 text: SCHEMA body TEXT n NUMERIC");
        createVectorIndex("vectors", "vector:", "FLAT");
        SearchModel.createIndex(writer, port, false);
        SearchModel.createIndex(writer, port, true);
    }

    private void playRound() throws IOException {
        call("FT.CREATE rebuilt PREFIX 1 text: SCHEMA body TEXT");
        createVectorIndex("batch", "batch:", "HNSW");
        List<List<String>> queries = new ArrayList<>();
        for (TestClient client : clients) {
            queries.add(words(2));
            client.send("FT.SEARCH", "texts", String.join(" ", queries.getLast()));
        }

        write(BATCH, _ -> List.of("HINCRBY", "text:" + random.nextInt(TEXTS), "n", "1"));
        write(BATCH, _ -> List.of("HSET", "vector:" + random.nextInt(VECTORS), "v", vector()));
        write(20 * BATCH, _ -> List.of("EXPIRE", "vector:" + random.nextInt(100), "86400"));
        write(BATCH, i -> List.of("HSET", "batch:" + i, "v", vector()));
        call("FT.DROPINDEX batch DD");
        assertEquals(List.of(), TestClient.list(port, "KEYS", "batch:*"));
        for (int i = 0; i < 20; i++) {
            model.write(writer, port);
            new QueryCheck(model, random).run(writer, port);
        }
        // Otherwise, the index may be dropped during its build.
        if (random.nextBoolean()) {
            assertEquals(matches(List.of("cup")), total("rebuilt", "cup"));
        }
        call("FT.DROPINDEX rebuilt");

        for (int i = 0; i < CLIENTS; i++) {
            check(queries.get(i), clients.get(i).read());
        }
    }

    private void check(List<String> query, Reply reply) {
        assertFalse(reply.isError(), reply::toString);
        List<Reply> parts = reply.elements();
        assertEquals(new Reply.Int(matches(query)), parts.getFirst(), query::toString);
        assertEquals(21, parts.size());
        for (int i = 1; i < parts.size(); i += 2) {
            String key = String.valueOf(parts.get(i).text());
            List<String> text = texts.get(Integer.parseInt(key.substring("text:".length())));
            assertTrue(text.containsAll(query), () -> key + " must not match " + query);
            assertEquals(String.join(" ", text), parts.get(i + 1).fields().get("body"));
        }
    }

    private long matches(List<String> query) {
        return texts.stream().filter(text -> text.containsAll(query)).count();
    }

    private long total(String index, String query) throws IOException {
        Reply reply = writer.call(port, "FT.SEARCH", index, query, "LIMIT", 0, 0);
        return ((Reply.Int) reply.elements().getFirst()).value();
    }

    private void createVectorIndex(String name, String prefix, String algorithm) throws IOException {
        call("FT.CREATE %s PREFIX 1 %s SCHEMA v VECTOR %s 6 TYPE FLOAT32 DIM %d DISTANCE_METRIC L2"
                .formatted(name, prefix, algorithm, DIMENSIONS));
    }

    private void call(String command) throws IOException {
        writer.call(port, List.of(command.split(" ")));
    }

    private void write(int count, IntFunction<List<String>> command) throws IOException {
        write(count, command, _ -> false);
    }

    /** @param count a multiple of {@link #BATCH} */
    private void write(int count, IntFunction<List<String>> command, Predicate<String> allowedError)
            throws IOException {
        try (TestClient client = new TestClient(port)) {
            for (int first = 0; first < count; first += BATCH) {
                List<byte[][]> batch = IntStream.range(first, first + BATCH)
                        .mapToObj(i -> bytes(command.apply(i)))
                        .toList();
                for (Reply reply : client.pipeline(batch)) {
                    assertFalse(
                            reply instanceof Reply.Error(String error) && !allowedError.test(error), reply::toString);
                }
            }
        }
    }

    private static byte[][] bytes(List<String> command) {
        return command.stream().map(part -> part.getBytes(ISO_8859_1)).toArray(byte[][]::new);
    }

    private List<String> words(int count) {
        return random.ints(count, 0, WORDS.size()).mapToObj(WORDS::get).toList();
    }

    /** Returns a blob with one byte per char. */
    private String vector() {
        ByteBuffer blob = ByteBuffer.allocate(DIMENSIONS * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        while (blob.hasRemaining()) {
            blob.putFloat(random.nextFloat());
        }
        return new String(blob.array(), ISO_8859_1);
    }
}
