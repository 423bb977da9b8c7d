package dev.vedette.store.family.scripting;

import java.util.concurrent.ThreadLocalRandom;

/** The generator behind {@code math.random}: C's 48-bit lrand48, so that a seed gives the same sequence as in Redis. */
final class RandomNumbers {

    private static final long MULTIPLIER = 0x5DEECE66DL;
    private static final long INCREMENT = 0xB;
    private static final long MASK = (1L << 48) - 1;
    private static final int MAX = Integer.MAX_VALUE;

    private long state = ThreadLocalRandom.current().nextLong() & MASK;

    void seed(int seed) {
        state = ((long) seed << 16 | 0x330E) & MASK;
    }

    /** Returns the next number in [0, 1). */
    double next() {
        state = state * MULTIPLIER + INCREMENT & MASK;
        return (double) ((state >>> 17) % MAX) / MAX;
    }
}
