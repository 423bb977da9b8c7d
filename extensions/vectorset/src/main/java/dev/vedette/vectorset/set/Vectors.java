package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import java.util.function.UnaryOperator;

/** The vectors of the elements. Each also has an ID, which stays the same when its number changes. */
final class Vectors {

    private static final int SCALE_AT = Long.BYTES;
    private static final int VECTOR_AT = 2 * Long.BYTES;

    private final Shape shape;
    private final Records records;

    /** Measures distances from one vector. Not thread-safe. */
    final class Ruler {
        private final Cosine cosine;

        private Ruler(Embedding origin) {
            cosine = Cosine.from(shape, origin);
        }

        float to(int element) {
            Blob page = records.page(element);
            int at = records.offset(element);
            return cosine.distance(page, at + VECTOR_AT, Embedding.rangeOf(page.getLong(at + SCALE_AT)));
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
