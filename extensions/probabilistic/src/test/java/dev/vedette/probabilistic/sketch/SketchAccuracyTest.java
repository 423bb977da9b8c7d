package dev.vedette.probabilistic.sketch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded property tests of each type's guarantees. {@code -Dvedette.sim.seed} sets the seed. */
class SketchAccuracyTest {

    private final Random random = new Random(SketchServer.SEED);
    private final SketchServer server = new SketchServer("cf-max-expansions 1000");
    private final int base = random.nextInt(1 << 30);

    private String items(int from, int to) {
        return SketchServer.items(base + from, base + to);
    }

    @ParameterizedTest
    @ValueSource(strings = {"20000 NONSCALING", "500 EXPANSION 2", "4000 EXPANSION 1"})
    void aBloomFilterKeepsItsErrorRate(String options) {
        server.run("BF.RESERVE k 0.02 " + options);
        assertEquals(server.ones("BF.MADD k" + items(0, 20_000)), server.integer("BF.CARD k"));
        assertEquals(20_000, server.ones("BF.MEXISTS k" + items(0, 20_000)));
        assertEquals(0.02, server.ones("BF.MEXISTS k" + items(20_000, 50_000)) / 30_000.0, 0.005);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BUCKETSIZE 2", "BUCKETSIZE 3 EXPANSION 2", "BUCKETSIZE 1 MAXITERATIONS 500"})
    void aCuckooFilterLosesNothingWhenItGrowsAndShrinks(String options) {
        server.run("CF.RESERVE k 512 " + options);
        assertEquals(3000, server.ones("CF.INSERT k ITEMS" + items(0, 3000)));
        assertEquals(3000, server.ones("CF.MEXISTS k" + items(0, 3000)));
        long grown = server.integer("MEMORY USAGE k");
        for (int i = 100; i < 3000; i++) {
            assertEquals(1, server.integer("CF.DEL k " + (base + i)));
        }
        assertEquals(100, server.ones("CF.MEXISTS k" + items(0, 100)));
        assertTrue(server.ones("CF.MEXISTS k" + items(100, 3000)) < 60);
        assertTrue(server.integer("MEMORY USAGE k") < grown / 2);
    }

    @Test
    void aFailedCuckooInsertionChangesNothing() {
        server.run("CF.RESERVE k 64 BUCKETSIZE 4 MAXITERATIONS 7 EXPANSION 0");
        int failures = 0;
        for (int i = 0; i < 200; i++) {
            long before = server.digest("k");
            if (server.run("CF.ADD k " + (base + i)).isError()) {
                failures++;
                assertEquals(before, server.digest("k"));
            }
        }
        assertEquals(200 - 64, failures, 4);
    }

    @Test
    void aCountMinSketchKeepsItsBounds() {
        server.run("CMS.INITBYPROB k 0.01 0.001");
        int[] counts = random.ints(2000, 0, 20).toArray();
        for (int i = 0; i < counts.length; i++) {
            server.run("CMS.INCRBY k " + (base + i) + " " + counts[i]);
        }
        double bound = 0.01 * Arrays.stream(counts).sum();
        for (int i = 0; i < counts.length; i++) {
            long excess = server.integer("CMS.QUERY k " + (base + i)) - counts[i];
            assertTrue(excess >= 0 && excess <= bound, "excess " + excess);
        }
    }

    @Test
    void topKFindsHeavyHittersThatArriveLate() {
        server.run("TOPK.RESERVE k 5 64 5 0.9");
        server.run("TOPK.ADD k" + items(10, 5000));
        for (int i = 0; i < 10_000; i++) {
            server.run("TOPK.ADD k " + (base + random.nextInt(random.nextInt(4) == 0 ? 5 : 5000)));
        }
        assertEquals(5, server.ones("TOPK.QUERY k" + items(0, 5)));
    }

    /** Emptying a bucket of count 10 takes the sum of 0.8^-c for c from 1 to 10, about 41.6 occurrences. */
    @ParameterizedTest
    @ValueSource(ints = {1, 4, 12})
    void topKDecaysAtTheSameRateForAnyIncrement(int increment) {
        // All runs share one sketch, and so one sequence of random numbers. Each run displaces the previous owner.
        server.run("TOPK.RESERVE k 1 1 1 0.8");
        double spent = 0;
        for (int run = 0; run < 300; run++) {
            for (int step = 0; step < 10_000 && server.integer("TOPK.COUNT k old") < 10; step++) {
                server.run("TOPK.ADD k old");
            }
            int sent = 0;
            for (; sent < 10_000 && server.integer("TOPK.COUNT k new") == 0; sent += increment) {
                server.run("TOPK.INCRBY k new " + increment);
            }
            spent += sent + 1 - server.integer("TOPK.COUNT k new");
        }
        assertEquals(41.6, spent / 300, 3.5);
    }

    @Test
    void aDigestEstimatesRanksAndQuantiles() {
        double[] values =
                random.doubles(30_000).map(uniform -> -Math.log(1 - uniform)).toArray();
        server.run("TDIGEST.CREATE 0");
        server.run("TDIGEST.CREATE 1");
        for (int i = 0; i < values.length; i += 3) {
            server.run("TDIGEST.ADD " + i % 2 + " " + values[i] + " " + values[i + 1] + " " + values[i + 2]);
        }
        server.run("TDIGEST.MERGE k 2 0 1");
        Arrays.sort(values);
        double previous = 0;
        for (int rank = 0; rank < values.length; rank += 97) {
            double quantile = (double) rank / values.length;
            // A centroid may hold 0.65 * q * (1 - q) of these observations. Allow half of that.
            double tolerance = 0.0005 + 0.32 * quantile * (1 - quantile);
            double estimate = server.number("TDIGEST.QUANTILE k " + quantile);
            assertEquals(quantile, Math.abs(Arrays.binarySearch(values, estimate) + 1.0) / values.length, tolerance);
            assertEquals(quantile, server.number("TDIGEST.CDF k " + values[rank]), tolerance);
            assertTrue(estimate >= previous);
            previous = estimate;
        }
        assertEquals(values[values.length - 1], server.number("TDIGEST.BYREVRANK k 0"));
    }

    @Test
    void aDigestSurvivesExtremeValuesAndWeights() {
        server.run("TDIGEST.CREATE k COMPRESSION 1");
        int doublings = 0;
        do {
            server.run("TDIGEST.ADD k 1.7e308 -1.7e308 " + random.nextGaussian() * 1e307);
            assertTrue(Double.isFinite(server.number("TDIGEST.QUANTILE k " + random.nextDouble())));
            assertEquals(0.5, server.number("TDIGEST.CDF k 1e308"), 0.5);
            assertEquals(SketchServer.OK, server.run("RESTORE copy" + doublings++ + " 0", server.dump("k")));
        } while (!server.run("TDIGEST.MERGE k 1 k").isError());
        assertEquals(51, doublings);
    }

    /** Redis's mean error on such data is about 0.35 %. The sizes vary the number of observations since the last compression. */
    @Test
    void recentObservationsDoNotDistortADigest() {
        DoubleSummaryStatistics errors = new DoubleSummaryStatistics();
        for (int key = 0; key < 8; key++) {
            double[] values = DoubleStream.generate(() -> Math.exp(random.nextGaussian(3, 0.6)))
                    .limit(20_000 + 137L * key)
                    .toArray();
            server.run("TDIGEST.CREATE " + key);
            server.run("TDIGEST.ADD " + key
                    + Arrays.stream(values).mapToObj(value -> " " + value).collect(Collectors.joining()));
            Arrays.sort(values);
            for (double quantile : new double[] {0.25, 0.5, 0.75, 0.9, 0.95, 0.99}) {
                double exact = values[(int) (quantile * values.length)];
                errors.accept(Math.abs(server.number("TDIGEST.QUANTILE " + key + " " + quantile) / exact - 1));
                assertEquals(quantile, server.number("TDIGEST.CDF " + key + " " + exact), 0.01);
            }
        }
        assertEquals(0, errors.getAverage(), 0.006);
    }
}
