package dev.vedette.vectorset.set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.DegenerateVectors;
import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The graph finds the nearest elements also among zero vectors, copies and tight clusters, and reaches every element. */
class DegenerateRecallTest {

    private static final int COUNT = 2000;
    private static final int BUILD_EFFORT = 64;
    private static final int QUERY_EFFORT = 50;

    /** Rounding to bytes changes a score by up to about this much, which decides the order inside a tight cluster. */
    private static final double INT8_SCORE_ERROR = 0.002;

    @ParameterizedTest
    @EnumSource
    void withTheDefaultQuantization(DegenerateVectors history) {
        assertRecall(history, Quantization.INT8);
    }

    @ParameterizedTest
    @CsvSource({
        "ZEROS_FIRST, FLOAT32",
        "NEAR_COPIES_FIRST, FLOAT32",
        "TIGHT_CLUSTERS, FLOAT32",
        "COPIES_REPLACED, FLOAT32",
        "MOSTLY_COPIES, BINARY",
        "CLUSTERS_IN_TURN, BINARY"
    })
    void assertRecall(DegenerateVectors history, Quantization quantization) {
        Random random = new Random(1);
        Shape shape = new Shape(DegenerateVectors.DIMENSIONS, 0, quantization, Shape.M_DEFAULT);
        VectorSet set = VectorSet.create(shape, _ -> {});
        float[][] vectors = history.play(COUNT, random, (element, vector) -> {
            byte[] name = ByteText.bytes("e" + element);
            if (vector == null) {
                set.remove(set.find(name));
            } else {
                Embedding encoded = shape.encode(vector);
                set.put(name, encoded, Placement.find(set, name, encoded, BUILD_EFFORT));
            }
        });
        List<float[]> others = Stream.generate(() -> DegenerateVectors.ordinary(random))
                .limit(100)
                .toList();
        double ofStored = recall(set, DegenerateVectors.sample(vectors, random, 200), 1);
        double ofOthers = recall(set, others, 10);
        assertTrue(ofStored >= 0.98 && ofOthers >= 0.95, ofStored + " for stored vectors, " + ofOthers + " for others");
        assertEquals(set.count(), reachable(set));
    }

    /** Returns the share of matches that are as similar as the exact ones. */
    private static double recall(VectorSet set, List<float[]> queries, int count) {
        double error = set.shape.quantization() == Quantization.INT8 ? INT8_SCORE_ERROR : 1e-6;
        long found = 0;
        for (float[] query : queries) {
            Embedding vector = set.shape.encode(query);
            double least = new SimilarityQuery(vector, count, 1, null, 0, true)
                    .run(set, false)
                    .getLast()
                    .score();
            found += new SimilarityQuery(vector, count, QUERY_EFFORT, null, 0, false)
                    .run(set, false).stream()
                            .filter(match -> match.score() >= least - error)
                            .count();
        }
        return (double) found / count / queries.size();
    }

    private static int reachable(VectorSet set) {
        Visited visited = new Visited(set.count());
        LongHeap pending = new LongHeap();
        visited.add(set.entry);
        pending.add(set.entry);
        int count = 0;
        for (; pending.size() > 0; count++) {
            for (long link : set.links.get((int) pending.removeLeast(), 0)) {
                if (visited.add(Hit.element(link))) {
                    pending.add(Hit.element(link));
                }
            }
        }
        return count;
    }
}
