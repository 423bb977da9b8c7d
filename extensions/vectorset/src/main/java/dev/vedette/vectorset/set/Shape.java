package dev.vedette.vectorset.set;

/**
 * The options that are fixed when a set is created.
 *
 * @param inputDimensions the dimensions before the projection of REDUCE, or 0 without one
 * @param m the number of links per element that the user has asked for
 */
public record Shape(int dimensions, int inputDimensions, Quantization quantization, int m) {

    public static final int DIMENSIONS_MAX = 65_536;
    public static final int M_DEFAULT = 16;
    public static final int M_MIN = 4;
    public static final int M_MAX = 4096;
    public static final long PROJECTION_BYTES_MAX = 1 << 30;

    /** More links would not improve the recall, and would make each change of the graph slow. */
    private static final int EFFECTIVE_M_MAX = 128;

    /** Returns the most links of an element on a level. */
    int capacity(int level) {
        return Math.min(m, EFFECTIVE_M_MAX) * (level == 0 ? 2 : 1);
    }

    int vectorBytes() {
        return quantization.bytes(dimensions);
    }

    public long projectionBytes() {
        return (long) inputDimensions * dimensions * Float.BYTES;
    }

    public Embedding encode(float[] vector) {
        return quantization.encode(vector);
    }

    public float[] decode(Embedding embedding) {
        return quantization.decode(embedding, dimensions);
    }
}
