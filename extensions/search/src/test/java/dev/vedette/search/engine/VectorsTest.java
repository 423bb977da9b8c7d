package dev.vedette.search.engine;

import static dev.vedette.search.engine.TestIndex.keys;
import static dev.vedette.search.engine.TestIndex.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.query.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VectorsTest {

    private static TestIndex index(String algorithm, String metric, int dimensions) {
        String graph = algorithm.equals("HNSW") ? " 8 EF_CONSTRUCTION 40" : " 6";
        return new TestIndex(
                "v VECTOR " + algorithm + graph + " TYPE FLOAT32 DIM " + dimensions + " DISTANCE_METRIC " + metric,
                "n NUMERIC");
    }

    private static Node nearest(TestIndex index, String filter, int k, float... vector) {
        return new Node.Nearest(index.parse(filter), index.field("v"), vector, k, 50, "d");
    }

    private static List<Double> distances(Hits hits) {
        return hits.hits().stream().map(hit -> hit.distances().get("d")).toList();
    }

    @Test
    void distancesAreThoseOfRedis() {
        List<String> metrics = List.of("L2", "IP", "COSINE");
        List<List<Double>> expected = List.of(List.of(4.0, 9.0, 13.0), List.of(-9.0, 1.0, 1.0), List.of(0.0, 1.0, 1.0));
        for (int i = 0; i < metrics.size(); i++) {
            try (TestIndex index = index("HNSW", metrics.get(i), 2)) {
                index.put("a", "v", new float[] {5, 0});
                index.put("b", "v", new float[] {0, 3});
                index.put("c", "v", new float[] {0, 0});
                index.put("d", "n", 1);
                assertEquals(expected.get(i), distances(index.search(nearest(index, "*", 9, 2, 0))), metrics.get(i));
                assertEquals(3, index.search(nearest(index, "*", 9, 0, 0)).total());
                assertEquals(0, index.search(nearest(index, "*", 0, 2, 0)).total());
            }
        }
    }

    @Test
    void theNearestOfSeveralVectorsCountsAndAnOrderAppliesAfterKnn() {
        try (TestIndex index = index("FLAT", "L2", 1)) {
            index.put("a", "v", List.of(new float[] {9}, new float[] {8}, new float[] {1}), "n", 1);
            index.put("b", "v", new float[] {2}, "n", 2);
            index.put("c", "v", new float[] {3}, "n", 3);
            Hits hits = index.search(request(nearest(index, "*", 2, 0), new HitRequest.Order("n", false), null));
            assertEquals(List.of("b", "a"), keys(hits));
            assertEquals(List.of(4.0, 1.0), distances(hits));
            Node range = new Node.VectorRange(index.field("v"), new float[] {0}, 4, "d");
            assertEquals(
                    List.of(4.0, 1.0), distances(index.search(request(range, new HitRequest.Order("d", false), null))));
        }
    }

    @Test
    void aVectorMayBeWideAndItsDistancesMayOverflow() {
        for (String metric : List.of("L2", "IP")) {
            try (TestIndex index = index("HNSW", metric, 3000)) {
                float[] huge = new float[3000];
                huge[0] = 1e30f;
                index.put("huge", "v", huge);
                assertEquals(List.of("huge"), keys(index.search(nearest(index, "*", 9, huge))));
                index.put("a", "v", new float[3000]);
                List<Double> expected = metric.equals("L2")
                        ? List.of(0.0, Double.POSITIVE_INFINITY)
                        : List.of(Double.NEGATIVE_INFINITY, 1.0);
                assertEquals(expected, distances(index.search(nearest(index, "*", 9, huge))));
                assertEquals(List.of("a", "huge"), keys(index.search(nearest(index, "*", 9, new float[3000]))));
            }
        }
    }

    @Test
    void flatIsExactAndHnswIsCloseWithFiltersAndDeletions() {
        Random random = new Random(7);
        float[][] vectors = new float[4000][];
        try (TestIndex flat = index("FLAT", "L2", 20);
                TestIndex graph = index("HNSW", "L2", 20)) {
            for (int i = 0; i < vectors.length; i++) {
                vectors[i] = vector(random);
                for (TestIndex index : List.of(flat, graph)) {
                    index.put("" + i, "v", vectors[i], "n", i);
                    if (i % 7 == 0 || i % 11 == 0) {
                        index.remove("" + i);
                    }
                }
            }
            for (int limit : new int[] {4000, 3000, 900, 6}) {
                int found = 0;
                int wanted = 0;
                for (int round = 0; round < 20; round++) {
                    float[] query = vector(random);
                    String filter = limit == vectors.length ? "*" : "@n:[0 (" + limit + "]";
                    IntPredicate visible = i -> i < limit && i % 7 != 0 && i % 11 != 0;
                    List<String> exact = scan(vectors, visible, query);
                    assertEquals(exact, keys(flat.search(nearest(flat, filter, 10, query))));
                    List<String> approximate = keys(graph.search(nearest(graph, filter, 10, query)));
                    assertEquals(exact.size(), approximate.size());
                    assertTrue(
                            approximate.stream().mapToInt(Integer::parseInt).allMatch(visible), approximate::toString);
                    found += (int) approximate.stream().filter(exact::contains).count();
                    wanted += exact.size();
                }
                assertTrue(found >= 0.9 * wanted, found + " of " + wanted + " below " + limit);
            }
        }
    }

    @Test
    void hnswFindsTheNearestOfVectorsThatAreVeryCloseTogether() {
        Random random = new Random(7);
        float[][] vectors = new float[3000][];
        try (TestIndex index = index("HNSW", "L2", 20)) {
            for (int i = 0; i < vectors.length; i++) {
                vectors[i] = tinyVector(random);
                index.put("" + i, "v", vectors[i]);
            }
            float[] query = tinyVector(random);
            assertEquals(scan(vectors, _ -> true, query), keys(index.search(nearest(index, "*", 10, query))));
        }
    }

    @Test
    void manyCopiesOfAVectorKeepTheRecallAndAreAllFound() {
        Random random = new Random(7);
        float[][] vectors = new float[2400][];
        try (TestIndex index = index("HNSW", "L2", 20)) {
            for (int i = 0; i < vectors.length; i++) {
                vectors[i] = i >= 8 && i % 2 == 0 ? vectors[i % 8] : vector(random);
                index.put("" + i, "v", vectors[i], "n", i);
            }
            assertRecall(index, vectors, random);
            assertEquals(
                    scan(vectors, i -> i >= 1000, vectors[0]),
                    keys(index.search(nearest(index, "@n:[1000 inf]", 10, vectors[0]))));
            for (int i = 0; i < 2392; i += 8) {
                index.remove("" + i);
            }
            assertEquals(List.of("2392"), keys(index.search(nearest(index, "*", 1, vectors[0]))));
        }
    }

    @Test
    void rewritesBesideAnUnchangedVectorKeepTheRecall() {
        Random random = new Random(7);
        float[][] vectors = new float[1500][];
        try (TestIndex index = index("HNSW", "L2", 20)) {
            for (int i = 0; i < vectors.length; i++) {
                vectors[i] = vector(random);
                index.put("" + i, "v", vectors[i]);
            }
            for (int i = 0; i < 1000; i++) {
                index.put("" + i % 10, "v", vectors[i % 10], "n", i);
            }
            assertRecall(index, vectors, random);
        }
    }

    /** Queries for the first vectors, and for random ones. */
    private static void assertRecall(TestIndex index, float[][] vectors, Random random) {
        long found = 0;
        for (int i = 0; i < 50; i++) {
            float[] query = i < 10 ? vectors[i] : vector(random);
            List<String> exact = scan(vectors, _ -> true, query);
            found += keys(index.search(nearest(index, "*", 10, query))).stream()
                    .filter(exact::contains)
                    .count();
        }
        assertTrue(found >= 475, found + " of 500");
    }

    private static float[] tinyVector(Random random) {
        float[] vector = vector(random);
        for (int i = 0; i < vector.length; i++) {
            vector[i] = Math.scalb(vector[i], -24);
        }
        return vector;
    }

    private static float[] vector(Random random) {
        float[] vector = new float[20];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = random.nextInt(500);
        }
        return vector;
    }

    private static List<String> scan(float[][] vectors, IntPredicate visible, float[] query) {
        double[] distances = new double[vectors.length];
        for (int i = 0; i < vectors.length; i++) {
            for (int j = 0; j < query.length; j++) {
                distances[i] += (vectors[i][j] - query[j]) * (vectors[i][j] - query[j]);
            }
        }
        return IntStream.range(0, vectors.length)
                .filter(visible)
                .boxed()
                .sorted(Comparator.<Integer>comparingDouble(i -> distances[i]).thenComparing(String::valueOf))
                .limit(10)
                .map(String::valueOf)
                .toList();
    }
}
