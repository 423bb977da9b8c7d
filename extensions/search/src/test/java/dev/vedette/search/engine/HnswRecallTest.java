package dev.vedette.search.engine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.engine.fields.Vectors;
import dev.vedette.search.query.Node;
import dev.vedette.search.schema.Attribute;
import dev.vedette.store.DegenerateVectors;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** KNN queries find the nearest documents also among zero vectors, copies and tight clusters. */
class HnswRecallTest {

    private static final int COUNT = 2400;
    private static final int EF = 30;

    @ParameterizedTest
    @CsvSource({
        "ZEROS_FIRST, COSINE",
        "ZEROS_BETWEEN, IP",
        "COPIES_FIRST, L2",
        "MOSTLY_COPIES, COSINE",
        "NEAR_COPIES_FIRST, L2",
        "NEAR_COPIES_FIRST, COSINE",
        "NEAR_COPIES_FIRST, IP",
        "TIGHT_CLUSTERS, COSINE",
        "CLUSTERS_IN_TURN, L2",
        "ZEROS_REPLACED, L2",
        "COPIES_REMOVED, COSINE"
    })
    void recall(DegenerateVectors history, String metric) {
        Random random = new Random(1);
        try (TestIndex index = new TestIndex("v VECTOR HNSW 8 EF_CONSTRUCTION 100 TYPE FLOAT32 DIM "
                + DegenerateVectors.DIMENSIONS + " DISTANCE_METRIC " + metric)) {
            float[][] vectors = history.play(COUNT, random, (element, vector) -> {
                if (vector == null) {
                    index.remove("" + element);
                } else {
                    index.put("" + element, "v", vector);
                }
            });
            List<float[]> others = Stream.generate(() -> DegenerateVectors.ordinary(random))
                    .limit(40)
                    .toList();
            double ofStored = recall(index, vectors, DegenerateVectors.sample(vectors, random, 100), 1);
            double ofOthers = recall(index, vectors, others, 10);
            assertTrue(
                    ofStored >= 0.95 && ofOthers >= 0.93,
                    ofStored + " for stored vectors, " + ofOthers + " for others");
        }
    }

    /** Returns the share of hits that are as near as the exact ones. */
    private static double recall(TestIndex index, float[][] vectors, List<float[]> queries, int k) {
        Attribute field = index.field("v");
        Attribute.Metric metric = Vectors.type(field).metric();
        List<float[]> stored = Arrays.stream(vectors)
                .filter(Objects::nonNull)
                .map(vector -> Vectors.prepare(field, vector))
                .toList();
        long found = 0;
        for (float[] query : queries) {
            float[] prepared = Vectors.prepare(field, query);
            double kth = stored.stream()
                    .mapToDouble(vector -> Vectors.distance(metric, prepared, vector))
                    .sorted()
                    .toArray()[k - 1];
            found += index.search(new Node.Nearest(index.parse("*"), field, query, k, EF, "d")).hits().stream()
                    .filter(hit -> Objects.requireNonNull(hit.distances().get("d")) <= kth + Math.abs(kth) * 1e-5)
                    .count();
        }
        return (double) found / k / queries.size();
    }
}
