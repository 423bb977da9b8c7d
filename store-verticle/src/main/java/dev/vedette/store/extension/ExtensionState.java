package dev.vedette.store.extension;

import java.util.List;

/**
 * The state that an extension keeps in one server, outside of keys. It is created when it is first needed. Thread: the
 * store's event loop.
 */
public interface ExtensionState {

    /** Returns the commands that recreate this state in an empty server. They are saved with the dataset, and never modified. */
    List<byte[][]> definitions();

    /**
     * Discards the state and recreates it from {@link #definitions}, because database 0 was flushed, swapped or loaded. The
     * new keys are in place. After a flush, the list is empty.
     *
     * @throws IllegalArgumentException if a definition is invalid
     */
    void reset(List<byte[][]> definitions);

    /** Returns whether changes of this key are reported. Called during a change, so it must not read keys. */
    boolean watches(byte[] key);

    /**
     * Reports that a watched key may have been created, changed or removed. Called between
     * commands or from {@link ExtensionHost#reportChanges}, so the key can be read. The array may be retained.
     */
    void keyChanged(byte[] key);

    /** Returns whether any writers may have to wait. Called before each command, so it must be cheap. */
    boolean isBackedUp();

    /** Returns whether writers of this key must wait for {@link ExtensionHost#resumeWriters}. */
    boolean holdsWriters(byte[] key);

    /** Returns whether this state is still being built from the keys. A part that has failed does not count. */
    default boolean isBuilding() {
        return false;
    }

    /**
     * Returns this state's share of {@code used_memory}. Called before each command, so it must be cheap. It must fall as soon as a
     * key's removal is reported, or too many keys are evicted.
     */
    long memoryBytes();

    /** Returns the part of {@link #heapBytes} that open cursors hold. It is in {@code used_memory}, but evicts no keys. Must be cheap. */
    default long cursorBytes() {
        return 0;
    }

    /** Returns all heap memory of this state. Temporary memory counts here, and not towards maxmemory. */
    long heapBytes();

    /** Like {@link #heapBytes}, outside the heap. */
    long offHeapBytes();

    /** Returns the number of parts, such as indexes, that have failed or do not fit in memory. */
    int failedParts();

    /** Writes the files of its {@link CacheSpace}, after the final save of a shutdown. May block for a few seconds. */
    default void saveCaches() {}

    /** Stops all threads and frees all memory, because the server is stopping. */
    void close();
}
