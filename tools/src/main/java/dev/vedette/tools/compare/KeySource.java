package dev.vedette.tools.compare;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ServerReader;
import dev.vedette.topology.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * One side of a {@link Comparison}. Keys have one byte per char. One thread at a time.
 *
 * <p>Each reading has a horizon: a Unix time that should be later than the end of the reading on both sides. Hash fields that
 * expire before it are ignored.
 */
public interface KeySource extends AutoCloseable {

    int BATCH_KEYS = ServerReader.BATCH_KEYS;

    /** Returns the state of each key of a batch. */
    @FunctionalInterface
    interface Reading {
        List<KeyState> states() throws ToolException;
    }

    /** Keys of one database. A server reads their values only on demand. */
    record Batch(int database, List<String> keys, long horizonMillis, Reading reading) {}

    /** Receives the keys of a scan. It may use the source meanwhile. */
    @FunctionalInterface
    interface BatchReceiver {
        void accept(Batch batch) throws ToolException;
    }

    /** The code of each function library by name, as the owners of these slots must have it. */
    record Libraries(String location, SlotSet slots, Map<String, String> code) {}

    /** Returns the number of keys in each database that has some. */
    Map<Integer, Long> keyCounts() throws ToolException;

    default long keyCount(IntPredicate databases) throws ToolException {
        return keyCounts().entrySet().stream()
                .filter(count -> databases.test(count.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Passes each key of the selected databases at least once, unless it is created or deleted meanwhile. */
    void scan(IntPredicate databases, BatchReceiver receiver) throws ToolException;

    List<KeyState> read(int database, List<String> keys, long horizonMillis) throws ToolException;

    default Batch batch(int database, List<String> keys, long horizonMillis) {
        return new Batch(database, keys, horizonMillis, () -> read(database, keys, horizonMillis));
    }

    /** Returns the keys that do not exist. */
    List<String> lacking(int database, List<String> keys) throws ToolException;

    List<Libraries> libraries() throws ToolException;

    /** Names the server or snapshot that holds the key, for messages. */
    String locationOf(String key);

    /** Returns false before Redis 7.0, where expiry times are estimated from PTTL. */
    default boolean hasExactExpiries() {
        return true;
    }

    @Override
    void close();
}
