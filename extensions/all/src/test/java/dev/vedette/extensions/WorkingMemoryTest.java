package dev.vedette.extensions;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.wire.resp.Reply;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command whose temporary memory grows with the data gets its result or an OOM error. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WorkingMemoryTest {

    private static final long GIB = 1 << 30;
    private static final MemoryBounds AMPLE = new MemoryBounds(GIB, 4 * GIB);

    private final BundledServer server = new BundledServer("maxmemory 1gb");

    @BeforeAll
    void fill() {
        String padding = "p".repeat(1000);
        batches(12, "SADD set", i -> padding + i);
        batches(12, "ZADD zset", i -> "1 " + padding + i);
        batches(130, "GEOADD places", i -> "1 1." + i + " " + i);
        batches(26, "SADD largeSet", i -> padding + i);
        batches(3, "HSET largeHash", i -> i + " " + padding.repeat(10));
        batches(400, "ZADD largeZset", i -> i + " " + i);
        server.run("SETRANGE text 2000 x");
        server.run("SET result kept");
        for (int i = 0; i < 20_000; i++) {
            server.run("TS.ADD s" + i + " 1 1 LABELS kind short host h" + i);
        }
        server.run("TS.CREATE long LABELS kind long");
        batches(1, "TS.MADD", i -> "long " + i + " 1");
        for (int i = 0; i < 2500; i++) {
            server.run("COPY long long" + i);
        }
    }

    private void batches(int count, String command, IntFunction<String> element) {
        for (int first = 0; first < count * 1000; first += 1000) {
            server.run(IntStream.range(first, first + 1000)
                    .mapToObj(element)
                    .collect(Collectors.joining(" ", command + " ", "")));
        }
    }

    @AfterAll
    void release() {
        server.close();
    }

    /** Leaves 3 MB free on the machine, which is enough for a write to be admitted. */
    private Reply whenNearlyFull(String command) {
        var headroom = server.store.memory.headroom;
        long machineBytes = GIB;
        for (int i = 0; i < 5; i++) {
            headroom.setBounds(new MemoryBounds(GIB, machineBytes));
            machineBytes -= headroom.temporaryLeftBytes() - (3 << 20);
        }
        try {
            return server.send(command);
        } finally {
            headroom.setBounds(AMPLE);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TS.MREVRANGE - + COUNT 1 FILTER kind=long GROUPBY kind REDUCE sum",
                "TS.MREVRANGE - + COUNT 1 FILTER kind=short GROUPBY kind REDUCE sum",
                "TS.MRANGE - + AGGREGATION twa 10 EMPTY FILTER kind=short GROUPBY kind REDUCE max",
                "COPY set result REPLACE",
                "COPY zset result REPLACE",
                "LCS text text LEN",
                "GEOSEARCH places FROMLONLAT 1 1 BYRADIUS 500 km COUNT 1",
                "GEOSEARCHSTORE result places FROMLONLAT 1 1 BYRADIUS 500 km",
                "SORT set ALPHA LIMIT 0 1",
                "SUNION set missing",
                "SDIFF set missing",
                "SUNIONSTORE result set",
                "SINTERSTORE result set",
                "SDIFFSTORE result set",
                "ZUNION 1 zset",
                "ZINTER 2 zset set",
                "ZDIFF 1 zset",
                "ZUNIONSTORE result 1 zset AGGREGATE COUNT",
                "ZINTERSTORE result 1 zset",
                "ZDIFFSTORE result 1 zset",
                "ZRANGESTORE result zset 0 -1"
            })
    void isRefusedOnlyIfItDoesNotFit(String command) {
        Reply reply = whenNearlyFull(command);
        assertTrue(
                reply instanceof Reply.Error(String text) && text.matches("OOM (TSDB|not enough memory).*"),
                () -> reply.isError() ? reply.toString() : "not refused");
        assertEquals("kept", server.run("GET result").text());
        server.run(command);
        server.run("SET result kept");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TS.QUERYINDEX kind=(short,long)",
                "TS.MGET LATEST FILTER kind=short",
                "TS.MREVRANGE - + COUNT 1 FILTER kind=long",
                "TS.MREVRANGE - + COUNT 1 AGGREGATION avg 10 EMPTY FILTER kind=long",
                "TS.MRANGE - + COUNT 1 FILTER kind=long GROUPBY kind REDUCE sum",
                "SUNIONCARD 2 set set",
                "ZINTERCARD 2 zset set"
            })
    void needsAlmostNoMemory(String command) {
        assertEquals(server.run(command), whenNearlyFull(command));
    }

    /** Each count is at most a third of its collection, and would take over 8 MB to remember. Only a scan keeps the stored order. */
    @ParameterizedTest
    @CsvSource({
        "HRANDFIELD largeHash, 1000, HKEYS largeHash",
        "SRANDMEMBER largeSet, 8600, SMEMBERS largeSet",
        "ZRANDMEMBER largeZset, 133000, ZRANGE largeZset 0 -1"
    })
    void aRandomSelectionScansIfItsDrawsDoNotFit(String command, int count, String listing) {
        Map<String, Integer> positions = new HashMap<>();
        server.run(listing).elements().forEach(element -> positions.put(element.text(), positions.size()));
        int[] drawn = positionsOf(server.run(command + " " + count), positions, count);
        int[] scanned = positionsOf(whenNearlyFull(command + " " + count), positions, count);

        assertFalse(Arrays.equals(IntStream.of(drawn).sorted().toArray(), drawn));
        assertArrayEquals(IntStream.of(scanned).sorted().toArray(), scanned);
        // The median of a uniform selection is near the middle. This margin is over ten standard deviations.
        assertEquals(0.5, (double) scanned[count / 2] / positions.size(), 0.2);
    }

    /** Checks that the reply has {@code count} distinct elements of the collection, and returns their positions. */
    private static int[] positionsOf(Reply reply, Map<String, Integer> positions, int count) {
        assertFalse(reply.isError(), reply::toString);
        int[] found = reply.elements().stream()
                .mapToInt(element -> positions.getOrDefault(element.text(), -1))
                .toArray();
        assertEquals(count, found.length);
        assertEquals(
                count,
                IntStream.of(found).filter(position -> position >= 0).distinct().count());
        return found;
    }
}
