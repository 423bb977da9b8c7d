package dev.vedette.search.engine.fields;

import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.Attribute.Metric;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.util.VectorUtil;

/** The indexed form of vectors, and Redis's distances between them. */
public final class Vectors {

    /** Up to this length, no distance overflows a float. */
    private static final double LENGTH_MAX = 1e18;

    private Vectors() {}

    public static Attribute.Vector type(Attribute attribute) {
        return (Attribute.Vector) attribute.type();
    }

    /** Returns a document's or a query's vector in its indexed form, which for COSINE has length 1 or 0. */
    public static float[] prepare(Attribute attribute, float[] vector) {
        double length = type(attribute).metric() == Metric.COSINE ? length(vector) : 0;
        if (length == 0) {
            return vector;
        }
        float[] unit = new float[vector.length];
        for (int i = 0; i < unit.length; i++) {
            unit[i] = (float) (vector[i] / length);
        }
        return unit;
    }

    /** Returns true if distances to a prepared vector can overflow, which Lucene's arithmetic does not allow. */
    public static boolean isHuge(float[] vector) {
        return length(vector) > LENGTH_MAX;
    }

    /** Like {@link #distance}, but slower, and also for huge vectors. The result may be infinite, but is never NaN. */
    public static float wideDistance(Metric metric, float[] a, float[] b) {
        if (metric == Metric.COSINE) {
            return distance(metric, a, b);
        }
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            double difference = (double) a[i] - b[i];
            sum += metric == Metric.L2 ? difference * difference : (double) a[i] * b[i];
        }
        return (float) (metric == Metric.L2 ? sum : 1 - sum);
    }

    /** Returns the distance between two prepared vectors that are not huge. The cosine distance to a zero vector is 1. */
    public static float distance(Metric metric, float[] a, float[] b) {
        return switch (metric) {
            case L2 -> VectorUtil.squareDistance(a, b);
            case IP -> 1 - VectorUtil.dotProduct(a, b);
            // Equals 1 - dot for unit vectors, but is exactly 0 for equal ones and never negative.
            case COSINE ->
                VectorUtil.isZeroVector(a) || VectorUtil.isZeroVector(b) ? 1 : VectorUtil.squareDistance(a, b) / 2;
        };
    }

    /** Lucene's COSINE rejects zero vectors, and its DOT_PRODUCT requires unit vectors. */
    static VectorSimilarityFunction similarity(Metric metric) {
        return metric == Metric.L2
                ? VectorSimilarityFunction.EUCLIDEAN
                : VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT;
    }

    private static double length(float[] vector) {
        double squares = 0;
        for (float element : vector) {
            squares += (double) element * element;
        }
        return Math.sqrt(squares);
    }
}
