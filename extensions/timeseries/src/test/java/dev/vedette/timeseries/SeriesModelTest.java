package dev.vedette.timeseries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.commands.KeyPositions;
import dev.vedette.store.state.change.KeyOffsets;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded property tests that compare a series with a sorted map. */
class SeriesModelTest {

    private final Random random = new Random(SeriesServer.SEED);
    private final SeriesServer server = new SeriesServer("ts-duplicate-policy last");
    private final TreeMap<Long, Double> model = new TreeMap<>();

    private long anyTime() {
        long bound = random.nextInt(20) == 0 ? Long.MAX_VALUE >> random.nextInt(50) : 3000;
        return random.nextLong(bound);
    }

    private double anyValue() {
        double arbitrary = Double.longBitsToDouble(random.nextLong());
        return random.nextInt(3) == 0 && Double.isFinite(arbitrary)
                ? arbitrary
                : random.nextInt(-3, 4) / 4.0 * random.nextInt(2);
    }

    private void add(long time, double value) {
        // A value that equals the newest one is ignored, and -0 equals 0.
        assertEquals(new Reply.Int(time), server.run("TS.ADD k " + time + " " + (value + 0.0)));
        model.put(time, value + 0.0);
    }

    private void delete(long from, long to) {
        Map<Long, Double> range = model.subMap(from, true, to, true);
        assertEquals(new Reply.Int(range.size()), server.run("TS.DEL k " + from + " " + to));
        range.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"COMPRESSED CHUNK_SIZE 48", "COMPRESSED", "UNCOMPRESSED CHUNK_SIZE 56", "UNCOMPRESSED"})
    void rangesReturnExactlyTheWrittenSamples(String options) {
        server.run("TS.CREATE k ENCODING " + options);
        for (int step = 0; step < 4000; step++) {
            add(step < 1000 ? 2L * step + random.nextInt(2) : anyTime(), anyValue());
            long from = anyTime() / 2;
            if (random.nextInt(40) == 0) {
                delete(from, from + anyTime() / 16);
            }
            if (step % 20 == 0) {
                long to = from + anyTime() / 2;
                assertEquals(SeriesServer.OK, server.send("RESTORE", "k", "0", server.dump("k"), "REPLACE"));
                List<Map.Entry<Long, Double>> expected =
                        List.copyOf(model.subMap(from, true, to, true).entrySet());
                assertEquals(expected, server.rows("TS.RANGE k " + from + " " + to), "seed " + SeriesServer.SEED);
                assertEquals(
                        expected.reversed(),
                        server.rows("TS.REVRANGE k " + from + " " + to),
                        "seed " + SeriesServer.SEED);
            }
        }
        assertEquals(
                Integer.toString(model.size()), server.run("TS.INFO k").fields().get("totalSamples"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"min", "max", "sum", "avg", "count", "first", "last", "range", "std.p", "var.s", "countall"})
    void aDestinationEqualsTheAggregatedSource(String aggregator) {
        server.run("TS.CREATE k CHUNK_SIZE 48");
        server.run("TS.CREATE d CHUNK_SIZE 48");
        assertEquals(SeriesServer.OK, server.run("TS.CREATERULE k d AGGREGATION " + aggregator + " 10 3"));
        for (int step = 0; step < 1500; step++) {
            long time = Math.max(0, (model.isEmpty() ? 0 : model.lastKey()) + random.nextInt(-30, 15));
            if (random.nextInt(6) == 0) {
                delete(time, time + random.nextInt(40));
            } else {
                add(time, random.nextInt(-5, 50));
            }
            assertEquals(
                    server.rows("TS.RANGE k - + ALIGN 3 AGGREGATION " + aggregator + " 10"),
                    server.rows("TS.RANGE d - + LATEST"),
                    "step " + step + ", seed " + SeriesServer.SEED);
        }
    }

    @Test
    void bucketsAreTheSameInBothDirections() {
        for (int i = 0; i < 200; i++) {
            add(random.nextInt(3000), random.nextInt(100));
        }
        for (int run = 0; run < 300; run++) {
            int from = random.nextInt(3000);
            int duration = random.nextInt(1, 60);
            String range = " k " + from + " " + (from + random.nextInt(400)) + " AGGREGATION ";
            TreeMap<Long, Double> sums = new TreeMap<>();
            server.rows("TS.RANGE" + range.replace(" AGGREGATION ", ""))
                    .forEach(row -> sums.merge(row.getKey() / duration * duration, row.getValue(), Double::sum));
            for (long start = sums.isEmpty() ? 0 : sums.firstKey();
                    !sums.isEmpty() && start < sums.lastKey();
                    start += duration) {
                sums.putIfAbsent(start, 0.0);
            }
            assertEquals(List.copyOf(sums.entrySet()), server.rows("TS.RANGE" + range + "sum " + duration + " EMPTY"));
            assertEquals(
                    List.copyOf(sums.reversed().entrySet()),
                    server.rows("TS.REVRANGE" + range + "sum " + duration + " EMPTY"));
            var forwards = server.rows("TS.RANGE" + range + "twa " + duration);
            var backwards =
                    server.rows("TS.REVRANGE" + range + "twa " + duration).reversed();
            assertEquals(forwards.size(), backwards.size());
            for (int i = 0; i < forwards.size(); i++) {
                assertEquals(forwards.get(i).getValue(), backwards.get(i).getValue(), 1e-9, range + duration);
            }
        }
    }

    @Test
    void anEmptyWeightedBucketIsInterpolatedBetweenTheNearestNumbers() {
        for (int time = 0; time < 3000; time += random.nextInt(1, 40)) {
            add(time, random.nextInt(3) == 0 ? Double.NaN : random.nextInt(100));
        }
        model.values().removeIf(value -> value.isNaN());
        int checked = 0;
        for (int run = 0; run < 200; run++) {
            int duration = random.nextInt(1, 30);
            int from = random.nextInt(3000) / duration * duration;
            String query = (run % 2 == 0 ? "TS.RANGE k " : "TS.REVRANGE k ") + from + " + AGGREGATION twa " + duration;
            for (var row : server.rows(query + " EMPTY")) {
                var before = model.lowerEntry(row.getKey());
                var after = model.ceilingEntry(row.getKey());
                if (before != null && after != null && after.getKey() >= row.getKey() + duration) {
                    double share =
                            (row.getKey() + duration / 2.0 - before.getKey()) / (after.getKey() - before.getKey());
                    double expected = before.getValue() + share * (after.getValue() - before.getValue());
                    assertEquals(expected, row.getValue(), 1e-9, query);
                    checked++;
                }
            }
        }
        assertTrue(checked > 1000, "checked " + checked);
    }

    @Test
    @Timeout(30)
    void weightedBucketsInALongRunOfNanTakeLinearTime() {
        int last = 200_000;
        for (int time = 0; time <= last; time++) {
            server.run("TS.ADD k " + time + (time % last == 0 ? " 1" : " nan"));
        }
        assertEquals(
                last / 2 + 1,
                server.rows("TS.RANGE k - + AGGREGATION twa 2 EMPTY").size());
    }

    @Test
    void aClosedBucketRaisesOnlyTheReadBoundsOfTheRulesKeys() {
        KeyOffsets offsets = server.server.store.dataset.keyOffsets;
        server.run("TS.CREATE k");
        server.run("TS.CREATE d");
        server.run("TS.CREATERULE k d AGGREGATION sum 10");
        server.run("TS.ADD k 1 1");
        offsets.reset();
        long before = offsets.ofAll();
        long start = offsets.beforeCommand();
        server.run("TS.ADD k 11 1");
        List<KeyPositions.Key> first = List.of(new KeyPositions.Key(1, List.of()));
        offsets.attribute(start, Args.of("TS.ADD", "k"), first);
        offsets.beforeCommand();
        assertTrue(offsets.of(Args.of("TS.GET", "d"), first) > before);
        assertEquals(before, offsets.of(Args.of("GET", "other"), first));
    }

    @Test
    void retentionFreesChunks() {
        server.run("TS.CREATE k RETENTION 1000");
        for (int time = 0; time < 50_000; time++) {
            server.run("TS.ADD k " + time + " " + random.nextDouble());
        }
        Map<String, String> info = server.run("TS.INFO k").fields();
        assertEquals("1001", info.get("totalSamples"));
        assertTrue(Long.parseLong(info.get("memoryUsage")) < 20_000, info::toString);
    }

    @Test
    void anyArgumentsGetAReply() {
        server.run("TS.ADD k 9223372036854775807 1 LABELS a b");
        server.run("TS.MADD k 0 nan k 7 -1e308 k 8 1e308");
        server.run("TS.ADD other 7 2 LABELS a c");
        List<String> parts = List.of(
                ("LATEST;EMPTY;WITHLABELS;SELECTED_LABELS a;SELECTED_LABELS;ALIGN +;ALIGN 9223372036854775807;FILTER_BY_TS 7 0;"
                                + "FILTER_BY_VALUE -inf 5;AGGREGATION twa 9223372036854775807 EMPTY;AGGREGATION twa,last,std.s 3 EMPTY;AGGREGATION , 1;AGGREGATION;"
                                + "AGGREGATION count 2 BUCKETTIMESTAMP +;FILTER a=b;FILTER a=(b,c) x=;FILTER;a!=(;=;a=(,);GROUPBY a REDUCE count;GROUPBY;-1;")
                        .split(";", -1));
        List<String> starts = List.of(
                "TS.RANGE k - + COUNT 9",
                "TS.REVRANGE k 7 + COUNT 9",
                "TS.MRANGE 0 8",
                "TS.MREVRANGE - + COUNT 3",
                "TS.MGET",
                "TS.QUERYINDEX",
                "TS.GET k",
                "_TS.SHARD x ts.mrange");
        int accepted = 0;
        for (int run = 0; run < 20_000; run++) {
            StringBuilder command = new StringBuilder(starts.get(random.nextInt(starts.size())));
            random.ints(random.nextInt(5), 0, parts.size())
                    .forEach(i -> command.append(' ').append(parts.get(i)));
            accepted += server.run(command.toString()).isError() ? 0 : 1;
        }
        assertTrue(accepted > 1000 && accepted < 19_000, "accepted " + accepted);
    }

    @Test
    void tooManyEmptyBucketsAreRefused() {
        server.run("TS.ADD k 0 1 LABELS a b");
        server.run("TS.ADD k 9000000000000000000 1");
        assertTrue(
                server.run("TS.RANGE k - + AGGREGATION sum 1 EMPTY").toString().contains("EMPTY would return"));
        assertTrue(server.run("TS.MRANGE - + AGGREGATION sum 1 EMPTY FILTER a=b")
                .toString()
                .contains("EMPTY would return"));
        assertEquals(
                5,
                server.rows("TS.REVRANGE k - + COUNT 5 AGGREGATION sum 1 EMPTY").size());
    }
}
