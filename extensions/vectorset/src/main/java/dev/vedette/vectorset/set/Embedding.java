package dev.vedette.vectorset.set;

/**
 * A vector in its stored form: normalized and quantized.
 *
 * @param length the Euclidean length before normalization
 * @param range the magnitude of the largest normalized component for {@link Quantization#INT8}, and otherwise 0
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record Embedding(byte[] bytes, float length, float range) {

    /** Returns the range and the length as the high and low half of a number. */
    long scale() {
        return (long) Float.floatToIntBits(range) << Integer.SIZE
                | Integer.toUnsignedLong(Float.floatToIntBits(length));
    }

    static Embedding of(byte[] bytes, long scale) {
        return new Embedding(bytes, Float.intBitsToFloat((int) scale), rangeOf(scale));
    }

    static float rangeOf(long scale) {
        return Float.intBitsToFloat((int) (scale >>> Integer.SIZE));
    }
}
