package dev.vedette.probabilistic.cuckoo;

import dev.vedette.probabilistic.sketch.SketchBytes;

/**
 * The parameters of a cuckoo filter.
 *
 * @param buckets the number of buckets of the first sub-filter
 * @param expansion the ratio of the sizes of consecutive sub-filters; 0 if the filter does not grow
 */
record CuckooShape(long buckets, long bucketSize, long maxIterations, long expansion) {

    static final int BUCKET_SIZE_MAX = 255;
    static final int ITERATIONS_MAX = 65_535;
    static final int EXPANSION_MAX = 32_768;
    static final int TABLES_MAX = 65_535;

    /** Rounds the number of buckets and the expansion up to powers of two. */
    static CuckooShape of(long capacity, long bucketSize, long maxIterations, long expansion) {
        return new CuckooShape(
                powerOfTwo(Math.clamp(capacity / bucketSize, 1, 1L << 62)),
                bucketSize,
                maxIterations,
                powerOfTwo(expansion));
    }

    private static long powerOfTwo(long atLeast) {
        return atLeast <= 1 ? atLeast : Long.highestOneBit(atLeast - 1) << 1;
    }

    /** Returns whether parameters from an untrusted source are valid for a filter with this many sub-filters. */
    boolean isValid(long tables) {
        return buckets > 0
                && Long.bitCount(buckets) == 1
                && bucketSize > 0
                && bucketSize <= BUCKET_SIZE_MAX
                && maxIterations > 0
                && maxIterations <= ITERATIONS_MAX
                && expansion >= 0
                && expansion <= EXPANSION_MAX
                && Long.bitCount(expansion) <= 1
                && tables > 0
                && tables <= (expansion == 0 ? 1 : TABLES_MAX);
    }

    /** Returns the number of slots of a sub-filter. A number too large for any limit is capped. */
    long slots(int table) {
        double slots = Math.scalb((double) buckets * bucketSize, table * Long.numberOfTrailingZeros(expansion));
        return (long) Math.min(slots, 0x1p40);
    }

    long memoryBytes(int table) {
        return 32 + SketchBytes.memoryBytes(slots(table));
    }
}
