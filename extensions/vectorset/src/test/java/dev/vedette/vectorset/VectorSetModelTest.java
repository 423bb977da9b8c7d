package dev.vedette.vectorset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.ContentDigest;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.TypeFixture;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The elements and the graph of a set under random changes. A load checks that all links are valid and mutual. */
class VectorSetModelTest {

    private static final int DIMENSIONS = 35;
    private static final int CLUSTERS = 8;

    private final Random random = new Random(TypeFixture.SEED);
    private final TypeFixture server = new TypeFixture();

    private String vector() {
        Random centre = new Random(random.nextInt(CLUSTERS));
        return "VALUES " + DIMENSIONS
                + IntStream.range(0, DIMENSIONS)
                        .mapToObj(_ -> " " + (float) (centre.nextGaussian() + random.nextGaussian() / 2))
                        .collect(Collectors.joining());
    }

    private void fill(int count, String options) {
        IntStream.range(0, count)
                .forEach(i -> server.run("VADD k " + vector() + " e" + i + " SETATTR {\"n\":" + i + "}" + options));
    }

    private void assertRecall(double least, String options) {
        int found = 0;
        for (int i = 0; i < 50; i++) {
            String query = "VSIM k " + vector() + options;
            found += (int) server.texts(query).stream()
                    .filter(server.texts(query + " TRUTH")::contains)
                    .count();
        }
        assertTrue(found / 500.0 >= least, found + " of 500 with" + options);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Q8 M 4", "NOQUANT", "BIN M 200"})
    void randomChangesMatchTheModel(String options) throws IOException {
        TreeMap<String, String> model = new TreeMap<>();
        for (int step = 0; step < 4000; step++) {
            String name = "e" + random.nextInt(700);
            if (random.nextInt(10) < (step / 1000 % 2 == 0 ? 8 : 2)) {
                String attributes = "a".repeat(random.nextInt(1, 600));
                String added = server.run(
                                "VADD k " + vector() + " " + name + " EF 20 SETATTR " + attributes + " " + options)
                        .text();
                assertEquals(model.put(name, attributes) == null ? "1" : "0", added);
            } else {
                assertEquals(
                        model.remove(name) == null ? "0" : "1",
                        server.run("VREM k " + name).text());
            }
            if (step % 250 == 249) {
                assertEquals(
                        List.copyOf(model.tailMap(name, false).keySet()), server.texts("VRANGE k (" + name + " +"));
                model.forEach((each, attributes) -> assertEquals(
                        attributes, server.run("VGETATTR k " + each).text()));
                long digest = ContentDigest.portable(server.value("k"));
                assertEquals(
                        "OK",
                        server.restore("k", TypeFixture.serialized(server.value("k")))
                                .text(),
                        "step " + step);
                assertEquals(digest, ContentDigest.portable(server.value("k")));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {" Q8", " NOQUANT"})
    void theGraphFindsTheNearestAlsoAfterRemovals(String quantization) {
        fill(6000, " EF 64" + quantization);
        assertRecall(0.97, " EF 100");
        assertRecall(0.95, " FILTER .n%7==0 FILTER-EF 500");
        long full = server.value("k").memoryBytes();
        IntStream.range(0, 6000).filter(i -> i % 4 != 0).forEach(i -> server.run("VREM k e" + i));
        assertRecall(0.97, " EF 100");
        assertTrue(server.value("k").memoryBytes() < full / 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Q8", "NOQUANT"})
    void groupsOfDuplicatesHideNoOtherElement(String quantization) {
        List<String> repeated = Stream.generate(this::vector).limit(20).toList();
        for (int i = 0; i < 3000; i++) {
            server.run("VADD k " + (i % 3 == 0 ? repeated.get(random.nextInt(20)) : vector()) + " e" + i + " "
                    + quantization);
        }
        long found = IntStream.range(0, 300)
                .mapToObj(i -> "e" + (9 * i + 1))
                .filter(name -> server.texts("VSIM k ELE " + name).contains(name))
                .count();
        assertTrue(found >= 297, found + " of 300");
    }

    @Test
    void writesLeaveAPinnedValueUnchanged() throws IOException {
        fill(600, " EF 20");
        server.assertPinnedValueStays(
                "k",
                IntStream.range(0, 40)
                        .boxed()
                        .flatMap(i -> Stream.of(
                                "VREM k e" + i,
                                "VADD k " + vector() + " n" + i,
                                "VADD k " + vector() + " e" + (100 + i),
                                "VSETATTR k e300 " + "a".repeat(i * 20 + 1)))
                        .toList());
    }

    @Test
    void aLongSearchLetsOtherClientsRunAndSeesTheSetAsItWas() {
        fill(5000, " EF 8");
        MemoryClient searcher = server.server.client();
        assertNull(searcher.command("VSIM", "k", "ELE", "e0", "TRUTH", "COUNT", "9999", "FILTER", ".n < 3"));
        assertEquals("1", server.run("VREM k e1").text());
        assertEquals(3, searcher.awaitNext().elements().size());
        assertTrue(String.valueOf(server.run("INFO commandstats").text()).contains("cmdstat_vsim:calls=1,"));

        assertNull(searcher.command("VSIM", "k", "ELE", "e0", "TRUTH", "FILTER", ".n < 3"));
        server.run("DEL k");
        server.run("VADD k VALUES 1 1 e0 SETATTR {\"n\":0}");
        assertEquals(List.of(Reply.Bulk.of("e0")), searcher.awaitNext().elements());
    }

    @ParameterizedTest
    @ValueSource(strings = {"VSIM k ELE e0", "VADD k VALUES 2 1 1 e0"})
    void aLongPipelineOfShortSearchesLetsOtherClientsRun(String command) {
        IntStream.range(0, 100).forEach(i -> server.run("VADD k VALUES 2 1 " + i + " e" + i));
        MemoryClient client = server.server.client();
        server.server.dispatcher.runner().beginRun();
        Reply expected = client.command(command.split(" "));
        assertNotNull(expected);
        int replied = 0;
        while (client.command(command.split(" ")) != null) {
            assertTrue(++replied < 10_000, "the pipeline never left the event loop");
        }
        server.server.dispatcher.runner().endRun();
        assertEquals(expected, client.awaitNext());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FLUSHALL",
                "FLUSHALL ASYNC",
                "PEXPIREAT k 1",
                "SWAPDB 0 1",
                "CONFIG SET maxmemory-policy allkeys-lru maxmemory 1"
            })
    void aLongSearchOutlivesItsKey(String removal) {
        fill(5000, " EF 8");
        MemoryClient searcher = server.server.client();
        MemoryClient leaver = server.server.client();
        assertNull(searcher.command("VSIM", "k", "ELE", "e0", "TRUTH", "FILTER", ".n < 3"));
        assertNull(leaver.command("VSIM", "k", "ELE", "e0", "TRUTH", "FILTER", ".n < 3"));
        leaver.close();
        assertFalse(server.run(removal).isError());
        assertEquals("0", server.run("EXISTS k").text());
        assertEquals(new Reply.Array(List.of()), searcher.awaitNext());
    }

    @Test
    void aLongInsertTakesEffectAfterTheWritesThatPassedIt() throws IOException {
        String wide = " FP32 " + "abcd".repeat(4000);
        IntStream.range(0, 480).forEach(i -> server.run("VADD k" + wide + " e" + i + " NOQUANT EF 1 M 4"));
        IntStream.range(480, 520).forEach(i -> server.run("VADD k" + wide + " e" + i + " NOQUANT M 4"));
        MemoryClient writer = server.server.client();
        assertNull(writer.command(("VADD k" + wide + " late NOQUANT M 4 CAS").split(" ")));
        IntStream.range(0, 500).forEach(i -> server.run("VREM k e" + i));
        assertEquals("0", server.run("VISMEMBER k late").text());
        assertEquals("1", writer.awaitNext().text());
        assertTrue(ByteText.of(server.server.takeChanges()).endsWith("$1\r\nM\r\n$1\r\n4\r\n"));
        assertFalse(server.run("VLINKS k late").elements().getLast().elements().isEmpty());
        assertEquals(
                "OK",
                server.restore("k", TypeFixture.serialized(server.value("k"))).text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Q8", "BIN", "NOQUANT"})
    void aDamagedPayloadIsRefusedOrUsable(String quantization) throws IOException {
        IntStream.range(0, 12)
                .forEach(i -> server.run(
                        "VADD k REDUCE 2 VALUES 3 1 " + i + " -2 e" + i + " M 4 SETATTR {} " + quantization));
        server.assertDamageIsRefusedOrHarmless(
                "k",
                10,
                List.of(
                        "VSIM k ELE e1 WITHSCORES",
                        "VLINKS k e2",
                        "VREM k e3",
                        "VEMB k e4",
                        "VADD k REDUCE 2 VALUES 3 1 2 3 new M 4 " + quantization,
                        "VREM k e0",
                        "VINFO k"));
    }
}
