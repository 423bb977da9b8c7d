package dev.vedette.store.extension;

import java.io.IOException;

/** Receives the commands that recreate a value. Arrays are not retained. */
public interface CommandWriter {

    /** Writes one whole command. */
    void command(byte[]... arguments) throws IOException;

    /**
     * Starts a series of commands, {@code name key element...}, that add {@code count} elements in batches. Each element
     * is one {@link #element} call and {@code argumentsEach - 1} {@link #argument} calls.
     */
    void beginElements(String name, byte[] key, long count, int argumentsEach);

    /** Writes the first argument of the next element. */
    void element(byte[] array, int offset, int length) throws IOException;

    /** Writes a further argument of the current element. */
    void argument(byte[] array, int offset, int length) throws IOException;
}
