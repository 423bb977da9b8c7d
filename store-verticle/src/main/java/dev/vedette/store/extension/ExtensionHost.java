package dev.vedette.store.extension;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The services of one server for an {@link ExtensionState}. Keys are those of database 0. Thread: the event loop, unless stated. */
public interface ExtensionHost {

    /** Runs a task on the event loop, when no command or script is running. Thread-safe. */
    void later(Runnable task);

    /** Like {@link #later}, after a delay. Not thread-safe. */
    void after(long delayMillis, Runnable task);

    /** Returns the time against which keys expire, in Unix milliseconds. */
    long nowMillis();

    /** Returns the server's log. Thread-safe. */
    System.Logger log();

    /** Returns the current value of an integer directive. */
    long integerDirective(String name);

    FreeMemory freeMemory();

    /** Blocks for a GC cycle if garbage threatens to exceed the machine's free memory. Thread: any but the event loop. */
    void limitGarbage(long freeBytes);

    /** Evicts keys if maxmemory is exceeded. Returns whether eviction is on and has enough keys. Call between commands. */
    boolean evict();

    /** Reports a change of {@link ExtensionState#watches}. Unless {@code any} key is watched, commands have no additional cost. */
    void watchKeys(boolean any);

    /** Calls {@link ExtensionState#keyChanged} now for all changes that have not been reported yet. */
    void reportChanges();

    /** Lets the writers continue that {@link ExtensionState#holdsWriters} has paused. */
    void resumeWriters();

    /**
     * Returns a key's current content, even if the key has expired or its slot is being imported. Has no side effects.
     *
     * @return null if the key is missing, or is neither a hash nor a JSON document
     */
    @Nullable
    KeyContent read(byte[] key);

    /**
     * Passes about {@code count} keys to the action, which must not read them. Includes the slots that are being imported. A
     * key that exists throughout the scan is visited at least once.
     *
     * @param cursor 0 to start, then the previous result
     * @return the next cursor, or 0 when the scan is complete
     */
    long scanKeys(long cursor, int count, Consumer<byte[]> action);

    /** Returns the number of keys. */
    long keyCount();

    /** Opens a view of the watched keys as they are now. */
    KeyView openView();

    /** Returns the syntax error of a JSON path, or null if it is valid. Returns an error if JSON is not installed. */
    @Nullable
    String jsonPathError(String path);

    /** Returns whether the keys are incomplete, because the dataset is being loaded. */
    boolean isLoading();

    CacheSpace cacheSpace();

    /** Returns null outside cluster mode. */
    @Nullable
    Shards shards();

    /** Returns the threads that this extension's queries share with those of the others. */
    QueryThreads queryThreads();
}
