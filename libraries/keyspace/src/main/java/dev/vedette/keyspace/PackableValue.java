package dev.vedette.keyspace;

/**
 * A collection that is a contiguous byte sequence while it is small, so a database can store it in a cell with no heap
 * object.
 *
 * <p>Commands access a packed collection through a <em>borrowed</em> value: its bytes are copied into a buffer, and the
 * next command reuses both the buffer and the value object. A borrowed value is valid until {@link Keyspace#writeBack}.
 */
public abstract class PackableValue extends Value {

    /** Maximum size of a packed form that is stored in a cell. */
    public static final int PACKED_BYTES_MAX = 4096;

    /** Returned by {@link #packedBytes} if the value has no packed form. */
    protected static final int NOT_PACKED = Integer.MAX_VALUE;

    /** Size of a borrowed value's buffer. */
    protected static final int BUFFER_BYTES = 2 * PACKED_BYTES_MAX;

    /** The array given to {@link #unpack} is at least this much longer than the packed form. */
    static final int SPARE_BYTES = 16;

    /** Creates the objects that packed collections are read into. Must be thread-safe. */
    @FunctionalInterface
    public interface Factory {
        /** Returns a new, empty list, set, sorted set or hash. */
        PackableValue empty(ValueType type);
    }

    boolean borrowed;

    /** Returns the length of the packed form, or {@link #NOT_PACKED}. */
    protected abstract int packedBytes();

    /** Returns the array that holds the packed form. May move the data, so call it before {@link #packedOffset}. */
    protected abstract byte[] packedArray();

    /** Returns the offset of the packed form in {@link #packedArray}. */
    protected int packedOffset() {
        return 0;
    }

    /** Returns the format byte that {@link #unpack} needs to interpret the packed form. */
    protected abstract int packedFormat();

    /**
     * Discards the current content and adopts {@code array}. The caller then copies a packed form into it.
     *
     * @return the offset at which to copy the packed form
     */
    protected abstract int unpack(byte[] array, int format, int elements, int bytes);

    /** Restores {@link #nextFieldExpiryMillis} after {@link #unpack}. Called only for a value that has field TTLs. */
    protected void unpackFieldExpiry(long nextMillis) {}

    /** Moves all data out of the array given to {@link #unpack} into exactly sized arrays. */
    protected abstract void leaveBuffer();

    /** Returns whether the content is in a reused buffer, which must not be shared and is not worth shrinking. */
    protected final boolean isBorrowed() {
        return borrowed;
    }

    /** Converts a borrowed value into an independent one that can be retained or shared. */
    protected final void detach() {
        if (borrowed) {
            leaveBuffer();
            borrowed = false;
        }
    }
}
