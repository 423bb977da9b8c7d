package dev.vedette.store.extension;

import dev.vedette.keyspace.Value;
import dev.vedette.wire.rdb.RdbPieces;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/** Receives the commands that recreate a value. Arrays are not retained. */
public interface CommandWriter {

    /** Writes one whole command. */
    void command(byte[]... arguments) throws IOException;

    /** Returns the size above which the receiver may refuse a RESTORE. */
    default long payloadBytesMax() {
        return Long.MAX_VALUE;
    }

    /** Writes a RESTORE command that creates the value. */
    void restore(byte[] key, Value value) throws IOException;

    /**
     * Starts a series of commands, {@code name key element...}, that add {@code count} elements in batches. Each element
     * is one {@link #element} call and {@code argumentsEach - 1} {@link #argument} calls.
     */
    void beginElements(String name, byte[] key, long count, int argumentsEach);

    /** Writes the first argument of the next element. */
    void element(byte[] array, int offset, int length) throws IOException;

    /** Like {@link #element(byte[], int, int)}, for an argument of {@code length} bytes. */
    void element(long length, RdbPieces pieces) throws IOException;

    default void element(MemorySegment element) throws IOException {
        element(element.byteSize(), sink -> sink.write(element));
    }

    /** Writes a further argument of the current element. */
    void argument(byte[] array, int offset, int length) throws IOException;

    /** Like {@link #argument(byte[], int, int)}, for an argument of {@code length} bytes. */
    void argument(long length, RdbPieces pieces) throws IOException;

    default void argument(MemorySegment argument) throws IOException {
        argument(argument.byteSize(), sink -> sink.write(argument));
    }
}
