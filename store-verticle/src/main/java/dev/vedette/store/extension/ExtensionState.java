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

    /**
     * Reports that a {@linkplain ExtensionHost#watchKeys watched} key may have been created, changed or removed. Called between
     * commands or from {@link ExtensionHost#reportChanges}, so the key can be read. The array may be retained.
     */
    void keyChanged(byte[] key);

    /** Returns whether writers of watched keys must wait for {@link ExtensionHost#resumeWriters}. Called before such writes. */
    boolean isBackedUp();

    /** Returns whether this state is still being built from the keys. A part that has failed does not count. */
    default boolean isBuilding() {
        return false;
    }

    /** Returns this state's share of {@code used_memory}. Called before each command, so it must be cheap. */
    long memoryBytes();

    /** Stops all threads and frees all memory, because the server is stopping. */
    void close();
}
