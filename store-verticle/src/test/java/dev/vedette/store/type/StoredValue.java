package dev.vedette.store.type;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** One value in a keyspace of its own, with slow readers. Closing it deletes the value and checks for leaks. */
public final class StoredValue<V extends Value> implements AutoCloseable {

    private static final byte[] KEY = {'k'};
    private static final int READERS_MAX = 2;

    private final Keyspace keyspace = Keyspace.of(1);
    private final Class<V> type;
    private final Queue<Runnable> readers = new ArrayDeque<>();

    public StoredValue(Class<V> type, V value) {
        this.type = type;
        replace(value);
    }

    public void replace(V value) {
        keyspace.database(0).put(KEY, 0, KEY.length, value, -1);
    }

    /** Starts a new command, and returns the value for it. */
    public V forWrite() {
        keyspace.writeBack();
        Object entry = requireNonNull(keyspace.database(0).lookupForWrite(KEY, 0, KEY.length));
        return type.cast(requireNonNull(Entries.value(entry)));
    }

    /** Pins the present value, and checks it after later writes. */
    public void readLater(Consumer<V> check) {
        V value = forWrite();
        ValueMemory.Pin pin = value.pin();
        readers.add(() -> {
            check.accept(value);
            pin.close();
        });
        if (readers.size() > READERS_MAX) {
            readers.remove().run();
            reclaim();
        }
    }

    /** Finishes the readers, and returns the off-heap bytes that remain allocated. */
    public long offHeapBytes() {
        while (!readers.isEmpty()) {
            readers.remove().run();
        }
        reclaim();
        return keyspace.allocatedBlobBytes();
    }

    private void reclaim() {
        assertFalse(keyspace.defragment(System.nanoTime() + 60_000_000_000L));
    }

    @Override
    public void close() {
        keyspace.database(0).remove(KEY, 0, KEY.length);
        assertEquals(0, offHeapBytes());
        keyspace.release();
    }
}
