package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/** The vectors of the elements. Each also has an ID, which stays the same when its number changes. */
final class Vectors {

    private static final int SCALE_AT = Long.BYTES;
    private static final int VECTOR_AT = 2 * Long.BYTES;

    /** Two vectors are near copies if their distance is at most this share of their distance from a third one. */
    static final float NEAR_COPY_RATIO = 0.1f;

    private static final int SAMPLED_DIMENSIONS = 32;

    /** A normalized vector has a larger component, unless its length was 0 or not finite. */
    private static final float ZERO_COMPONENT_MAX = 1e-10f;

    private final Shape shape;
    private final Records records;

    /**
     * Measures distances from one vector. A zero vector is orthogonal to all others, but has the distance 0 from other zero vectors, so
     * that they form one cluster in the graph. Not thread-safe.
     */
    final class Ruler {
        private final Embedding origin;
        private final Cosine cosine;
        private final boolean fromZero;

        private Ruler(Embedding origin) {
            this.origin = origin;
            cosine = Cosine.from(shape, origin);
            fromZero = isZero(Blob.wrap(origin.bytes()), 0, origin.range());
        }

        float to(int element) {
            Blob page = records.page(element);
            int at = records.offset(element);
            float range = Embedding.rangeOf(page.getLong(at + SCALE_AT));
            if (fromZero) {
                return isZero(page, at + VECTOR_AT, range) ? 0 : 1;
            }
            return cosine.distance(page, at + VECTOR_AT, range);
        }

        /** Returns the distance to an exact copy, which rounding can make positive. */
        float toCopy() {
            byte[] padded = Arrays.copyOf(origin.bytes(), words(shape) * Integer.BYTES);
            return fromZero ? 0 : cosine.distance(Blob.wrap(padded), 0, origin.range());
        }

        /** Converts a distance to the score in replies. */
        double score(float distance) {
            return fromZero ? 0.5 : 1 - distance / 2.0;
        }
    }

    /** Returns the size of a vector that is padded with zeros to whole 32-bit words. */
    static int words(Shape shape) {
        return Math.ceilDiv(shape.vectorBytes(), Integer.BYTES);
    }

    Vectors(ValueMemory memory, Shape shape) {
        this(shape, new Records(memory, VECTOR_AT + words(shape) * Integer.BYTES));
    }

    private Vectors(Shape shape, Records records) {
        this.shape = shape;
        this.records = records;
    }

    Vectors duplicate(ValueMemory owner, UnaryOperator<Blob> blobs) {
        return new Vectors(shape, records.duplicate(owner, blobs));
    }

    int size() {
        return records.size();
    }

    long id(int element) {
        return records.page(element).getLong(records.offset(element));
    }

    Embedding get(int element) {
        Blob page = records.page(element);
        int at = records.offset(element);
        return Embedding.of(page.toArray(at + VECTOR_AT, shape.vectorBytes()), page.getLong(at + SCALE_AT));
    }

    Ruler from(Embedding origin) {
        return new Ruler(origin);
    }

    /** Estimates from a sample of the dimensions whether two elements are near copies, seen from the given distance. */
    boolean areNearCopies(int a, int b, float distance) {
        int step = Math.ceilDiv(shape.dimensions(), SAMPLED_DIMENSIONS);
        // The cosine distance of unit vectors is half of their squared Euclidean distance.
        float squaresLeft = 2 * NEAR_COPY_RATIO * distance / step;
        for (int i = 0; i < shape.dimensions() && squaresLeft >= 0; i += step) {
            float difference = component(a, i) - component(b, i);
            squaresLeft -= difference * difference;
        }
        return squaresLeft >= 0 || Float.isNaN(squaresLeft);
    }

    private float component(int element, int i) {
        Blob page = records.page(element);
        int at = records.offset(element);
        float range = Embedding.rangeOf(page.getLong(at + SCALE_AT));
        return shape.quantization().component(page, at + VECTOR_AT, i, range, shape.dimensions());
    }

    private boolean isZero(Blob page, int at, float range) {
        for (int i = 0; i < shape.dimensions(); i++) {
            if (Math.abs(shape.quantization().component(page, at, i, range, shape.dimensions())) > ZERO_COMPONENT_MAX) {
                return false;
            }
        }
        return true;
    }

    void add(long id, Embedding embedding) {
        int element = size();
        records.add();
        records.writable(element).setLong(records.offset(element), id);
        set(element, embedding);
    }

    void set(int element, Embedding embedding) {
        Blob page = records.writable(element);
        page.setLong(records.offset(element) + SCALE_AT, embedding.scale());
        page.write(records.offset(element) + VECTOR_AT, embedding.bytes(), 0, embedding.bytes().length);
    }

    void remove(int element) {
        records.remove(element);
    }
}
