package dev.vedette.probabilistic.bloom;

import dev.vedette.probabilistic.sketch.SketchBytes;

/**
 * The dimensions of one sub-filter.
 *
 * @param log2Bits 0, or the base-2 logarithm of {@code bits} in a filter from an early version of Redis's module
 */
record BloomShape(
        long capacity, double errorRate, long hashes, double bitsPerItem, long bits, long log2Bits, long bytes) {

    /** The memory that a sub-filter needs besides its bitmap. */
    static final int LAYER_BYTES = 104;

    /** The smallest positive error rate needs 1,075 hashes. */
    private static final int HASHES_MAX = 2048;

    /** ln(2)², to the 15 digits that reproduce the bits per item in Redis's dumps. */
    private static final double LN2_SQUARED = 0.480453013918201;

    private static final double LN2 = 0.693147180559945;

    /** Returns the optimal dimensions. The caller checks the size. */
    static BloomShape of(long capacity, double errorRate) {
        // StrictMath gives a replica the same result on any CPU.
        double bitsPerItem = -StrictMath.log(errorRate) / LN2_SQUARED;
        long words = Math.ceilDiv(Math.max(1, (long) Math.min(capacity * bitsPerItem, 0x1p62)), Long.SIZE);
        long hashes = (long) Math.ceil(LN2 * bitsPerItem);
        return new BloomShape(capacity, errorRate, hashes, bitsPerItem, words * Long.SIZE, 0, words * Long.BYTES);
    }

    /** Returns whether dimensions from an untrusted source are consistent. */
    boolean isValid() {
        return capacity > 0
                && errorRate > 0
                && errorRate < 1
                && hashes > 0
                && hashes <= HASHES_MAX
                && bitsPerItem > 0
                && Double.isFinite(bitsPerItem)
                && bytes > 0
                && bytes <= Integer.MAX_VALUE
                && bits > 0
                && bits <= bytes * Byte.SIZE
                && (log2Bits == 0 || (log2Bits > 0 && log2Bits < Long.SIZE && bits == 1L << log2Bits));
    }

    long memoryBytes() {
        return LAYER_BYTES + SketchBytes.memoryBytes(bytes);
    }
}
