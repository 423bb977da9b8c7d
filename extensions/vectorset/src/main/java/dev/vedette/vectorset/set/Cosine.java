package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;

/**
 * Computes cosine distances from one vector to stored ones. Each long loop is a plain sum of integers, because the JIT compiles only those
 * to SIMD instructions: it may not reorder a sum of floats, and is slow on mixed widths. Not thread-safe.
 */
abstract sealed class Cosine {

    static Cosine from(Shape shape, Embedding origin) {
        return switch (shape.quantization()) {
            case FLOAT32 -> new OfFloats(shape, origin);
            case INT8 -> new OfBytes(shape, origin);
            case BINARY -> new OfBits(shape, origin);
        };
    }

    /** Returns one minus the cosine, from 0 to 2. A vector that is not finite is orthogonal to all others. */
    final float distance(Blob page, int at, float range) {
        float distance = unbounded(page, at, range);
        return Float.isNaN(distance) ? 1 : Math.clamp(distance, 0, 2);
    }

    abstract float unbounded(Blob page, int at, float range);

    private static final class OfFloats extends Cosine {
        /** Below this, a sum of floats is as fast. */
        private static final int FIXED_POINT_DIMENSIONS_MIN = 32;
        /** The products of two unit vectors sum to at most 1, so 30 bits can hold the fraction. */
        private static final float FIXED_POINT_ONE = 0x1p30f;

        private final float[] origin;
        private final float[] other;

        OfFloats(Shape shape, Embedding vector) {
            origin = new float[shape.dimensions()];
            other = new float[origin.length];
            Blob.wrap(vector.bytes()).read(0, origin);
        }

        @Override
        float unbounded(Blob page, int at, float range) {
            page.read(at, other);
            return 1
                    - (origin.length < FIXED_POINT_DIMENSIONS_MIN
                            ? product(origin, other)
                            : fixedPointProduct(origin, other));
        }

        private static float product(float[] a, float[] b) {
            float sum = 0;
            for (int i = 0; i < a.length; i++) {
                sum += a[i] * b[i];
            }
            return sum;
        }

        private static float fixedPointProduct(float[] a, float[] b) {
            int sum = 0;
            for (int i = 0; i < a.length; i++) {
                sum += (int) (a[i] * b[i] * FIXED_POINT_ONE);
            }
            return sum / FIXED_POINT_ONE;
        }
    }

    private static final class OfBytes extends Cosine {
        /** One array for each byte of a word. */
        private final int[][] origin;

        private final int[] other;
        private final float scale;

        OfBytes(Shape shape, Embedding vector) {
            other = new int[Vectors.words(shape)];
            origin = new int[Integer.BYTES][other.length];
            scale = vector.range() / Quantization.INT8_MAX;
            for (int i = 0; i < shape.dimensions(); i++) {
                origin[i % Integer.BYTES][i / Integer.BYTES] = vector.bytes()[i];
            }
        }

        @Override
        float unbounded(Blob page, int at, float range) {
            page.read(at, other);
            int product = product(origin[0], origin[1], other, Short.SIZE) + product(origin[2], origin[3], other, 0);
            return 1 - product * (scale * (range / Quantization.INT8_MAX));
        }

        /** Multiplies two bytes of each word: those that the shift moves to its high half. */
        private static int product(int[] low, int[] high, int[] words, int shift) {
            int sum = 0;
            for (int i = 0; i < words.length; i++) {
                int word = words[i] << shift;
                sum += low[i] * (word << 8 >> 24) + high[i] * (word >> 24);
            }
            return sum;
        }
    }

    private static final class OfBits extends Cosine {
        private final int dimensions;
        private final int[] origin;
        private final int[] other;

        OfBits(Shape shape, Embedding vector) {
            dimensions = shape.dimensions();
            origin = new int[Vectors.words(shape)];
            other = new int[origin.length];
            Blob.wrap(vector.bytes()).read(0, origin);
        }

        @Override
        float unbounded(Blob page, int at, float range) {
            page.read(at, other);
            int differing = 0;
            for (int i = 0; i < origin.length; i++) {
                differing += Integer.bitCount(origin[i] ^ other[i]);
            }
            return 2f * differing / dimensions;
        }
    }
}
