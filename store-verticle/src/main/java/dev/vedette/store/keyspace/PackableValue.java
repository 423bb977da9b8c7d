package dev.vedette.store.keyspace;

/**
 * A collection that is one run of bytes while it is small, so that a database can keep it in a cell without any object.
 *
 * <p>Commands work on such a collection through a <em>borrowed</em> value: the bytes are copied into a buffer that the next
 * command uses again, as it does the value object. A borrowed value is valid until {@link Keyspace#writeBack}.
 */
public abstract class PackableValue extends Value {

    /** The largest packed form that goes into a cell. */
    public static final int PACKED_BYTES_MAX = 4096;

    /** What {@link #packedBytes} answers when there is no packed form. */
    protected static final int NOT_PACKED = Integer.MAX_VALUE;

    /** Length of the buffer of a borrowed value. */
    protected static final int BUFFER_BYTES = 2 * PACKED_BYTES_MAX;

    /** The array given to {@link #unpack} is at least this much longer than the packed form. */
    static final int SPARE_BYTES = 16;

    /** Makes the objects that packed collections are read into. Called from any thread. */
    @FunctionalInterface
    public interface Factory {
        /** An empty list, set, sorted set or hash. */
        PackableValue empty(ValueType type);
    }

    boolean borrowed;

    /** Length of the packed form, or {@link #NOT_PACKED}. */
    protected abstract int packedBytes();

    /** The array that holds the packed form. May rearrange the value, so it is called before {@link #packedOffset}. */
    protected abstract byte[] packedArray();

    /** Where the packed form begins in {@link #packedArray}. */
    protected int packedOffset() {
        return 0;
    }

    /** Eight bits that tell {@link #unpack} how to read the packed form. */
    protected abstract int packedFormat();

    /**
     * Forgets the present content and takes over {@code array}, into which the caller copies a packed form afterwards.
     *
     * @return the offset to copy it to
     */
    protected abstract int unpack(byte[] array, int format, int elements, int bytes);

    /** Copies whatever is still in the array given to {@link #unpack} to arrays without spare room. */
    protected abstract void leaveBuffer();

    /** Whether the content is in a reused buffer, which is not worth shrinking and must not be shared. */
    protected final boolean isBorrowed() {
        return borrowed;
    }

    /** Turns a borrowed value into an ordinary one, which may be kept or shared. */
    protected final void detach() {
        if (borrowed) {
            leaveBuffer();
            borrowed = false;
        }
    }
}
