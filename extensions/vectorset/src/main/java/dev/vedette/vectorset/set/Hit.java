package dev.vedette.vectorset.set;

/** An element with its distance, packed into a {@code long} that sorts by distance. */
final class Hit {

    /** Marks a link whose length has not been measured since it was loaded. */
    static final float UNMEASURED = Float.POSITIVE_INFINITY;

    private Hit() {}

    static long of(float distance, int element) {
        return (long) Float.floatToRawIntBits(distance) << Integer.SIZE | element;
    }

    static int element(long hit) {
        return (int) hit;
    }

    static float distance(long hit) {
        return Float.intBitsToFloat((int) (hit >>> Integer.SIZE));
    }
}
