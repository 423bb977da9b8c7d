package dev.vedette.keyspace;

import java.nio.ByteBuffer;

/** Receives a value's content from {@link Value#digest}. Arrays and blobs are not retained. */
public interface ValueDigest {

    /** How much of a value's state the digest covers. */
    enum Scope {
        /** Only the elements, as Redis's DEBUG DIGEST does. */
        ELEMENTS,
        /** Also the metadata that Redis and Valkey always replicate. */
        PORTABLE,
        /** Everything that Vedette replicates. */
        EXACT
    }

    Scope scope();

    /** Adds bytes whose position in the value matters. */
    void ordered(byte[] array, int offset, int length);

    void ordered(Blob blob, int at, int length);

    default void ordered(byte[] bytes) {
        ordered(bytes, 0, bytes.length);
    }

    default void ordered(long number) {
        ordered(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    /** Like {@link #ordered}, for an item that is passed by calls to {@link #part} and ends with {@link #endOrdered}. */
    void beginOrdered(long length);

    void part(byte[] array, int offset, int length);

    void part(Blob blob, int at, int length);

    void endOrdered();

    /** Adds a member whose position does not matter. */
    void member(byte[] array, int offset, int length);

    void member(Blob blob, int at, int length);

    /** Adds a member with its score. Its position does not matter. */
    void member(byte[] array, int offset, int length, double score);

    void member(Blob blob, int at, int length, double score);

    /**
     * Adds a field with its value. Its position does not matter.
     *
     * @param expireAtMillis the field's expiry time, or -1
     */
    void field(
            byte[] fields,
            int fieldOffset,
            int fieldLength,
            byte[] values,
            int valueOffset,
            int valueLength,
            long expireAtMillis);

    void field(
            Blob fields, int fieldAt, int fieldLength, Blob values, int valueAt, int valueLength, long expireAtMillis);
}
