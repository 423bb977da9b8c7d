package dev.vedette.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Histories of an index that are hard for a nearest-neighbour graph. Most mix degenerate vectors with ordinary ones. */
public enum DegenerateVectors {
    ORDINARY,
    ZEROS_FIRST,
    ZEROS_BETWEEN,
    COPIES_FIRST,
    COPIES_LAST,
    MOSTLY_COPIES,
    FEW_DISTINCT,
    NEAR_COPIES_FIRST,
    TIGHT_CLUSTERS,
    CLUSTERS_IN_TURN,
    SORTED,
    COPIES_REPLACED,
    ZEROS_REPLACED,
    NEAR_COPIES_REPLACED,
    COPIES_REMOVED,
    MOSTLY_REMOVED;

    public static final int DIMENSIONS = 24;

    /** Receives the changes of a history. */
    public interface Index {
        /** Adds or replaces an element's vector, or removes the element for null. */
        void set(int element, float @Nullable [] vector);
    }

    public static float[] ordinary(Random random) {
        return near(new float[DIMENSIONS], 1, random);
    }

    private static float[] near(float[] centre, double spread, Random random) {
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) {
            vector[i] = (float) (centre[i] + spread * random.nextGaussian());
        }
        return vector;
    }

    /** Plays the history of about {@code count} elements, and returns their final vectors, with null for a removed one. */
    public float[][] play(int count, Random random, Index index) {
        float[][] vectors = new float[count][];
        float[][] centres = new float[20][];
        Arrays.setAll(centres, _ -> ordinary(random));
        float[] zero = new float[DIMENSIONS];
        IntFunction<float[]> first = i -> switch (this) {
            case ORDINARY, MOSTLY_REMOVED -> ordinary(random);
            case ZEROS_FIRST -> i < count / 4 ? zero : ordinary(random);
            case ZEROS_BETWEEN -> i % 2 == 1 ? zero : ordinary(random);
            case COPIES_FIRST, COPIES_REMOVED -> i < count / 2 ? centres[0] : ordinary(random);
            case COPIES_LAST -> i > count / 4 ? centres[0] : ordinary(random);
            case MOSTLY_COPIES -> i % 50 < 49 ? centres[0] : ordinary(random);
            case FEW_DISTINCT -> i % 10 < 9 ? centres[random.nextInt(centres.length)] : ordinary(random);
            case NEAR_COPIES_FIRST -> i < count / 2 ? near(centres[0], 1e-4, random) : ordinary(random);
            case TIGHT_CLUSTERS -> i % 10 < 9 ? near(centres[random.nextInt(8)], 0.01, random) : ordinary(random);
            case CLUSTERS_IN_TURN -> near(centres[i * 8 / count], 0.05, random);
            case SORTED -> onCurve(3.0 * i / count);
            case COPIES_REPLACED -> centres[0];
            case ZEROS_REPLACED -> zero;
            case NEAR_COPIES_REPLACED -> near(centres[0], 1e-3, random);
        };
        Index recorded = (i, vector) -> {
            vectors[i] = vector;
            index.set(i, vector);
        };
        for (int i = 0; i < count; i++) {
            recorded.set(i, first.apply(i));
        }
        for (int i = 0; i < count; i++) {
            if (this == COPIES_REPLACED || this == ZEROS_REPLACED || this == NEAR_COPIES_REPLACED) {
                recorded.set(i, ordinary(random));
            } else if (this == MOSTLY_REMOVED ? i % 10 < 7 : this == COPIES_REMOVED && i < count / 4) {
                recorded.set(i, null);
            }
        }
        return vectors;
    }

    /** Returns distinct vectors of a history's result. Rare vectors are as likely as those with many copies. */
    public static List<float[]> sample(float[][] vectors, Random random, int count) {
        List<float[]> distinct = new ArrayList<>(
                Arrays.stream(vectors).filter(Objects::nonNull).distinct().toList());
        Collections.shuffle(distinct, random);
        return distinct.subList(0, Math.min(count, distinct.size()));
    }

    private static float[] onCurve(double position) {
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) {
            vector[i] = (float) Math.sin(position * (i + 1) + i);
        }
        return vector;
    }
}
