package dev.vedette.store.type.table;

import static java.util.Objects.requireNonNull;

import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.KeyHash;
import dev.vedette.keyspace.Value;
import java.io.IOException;

/**
 * Delays a few entries of a large table that is being loaded, and prefetches their buckets together. The hash seed
 * differs between processes, so a dump's entries go to random buckets, and each would wait for several cache misses.
 */
public final class LoadBatch {

    private static final int ENTRIES = 16;
    /** A longer entry is inserted at once, because the extra copy would cost as much as the cache misses. */
    private static final int ENTRY_BYTES_MAX = 1024;

    /** Inserts an entry into the table. */
    @FunctionalInterface
    public interface Inserter {
        void insert(byte[] key, int keyLength, byte[] value, int valueLength, long expireAtMillis) throws IOException;
    }

    private static final class Pending {
        final byte[] key = new byte[ENTRY_BYTES_MAX];
        final byte[] value = new byte[ENTRY_BYTES_MAX];
        int keyLength;
        int valueLength;
        long expireAtMillis;
        long hash;
    }

    private final Value table;
    private final Inserter inserter;
    private final Pending[] pending = new Pending[ENTRIES];
    private int count;
    /** Stops the JIT from eliminating the prefetching loads. */
    private int unusedSum;

    /** @param table a value that {@linkplain Value#isWorthPrefetching is worth prefetching} */
    public LoadBatch(Value table, Inserter inserter) {
        this.table = table;
        this.inserter = inserter;
        for (int i = 0; i < ENTRIES; i++) {
            pending[i] = new Pending();
        }
    }

    /** Inserts the entry now or later. The arrays are not retained. */
    public void add(byte[] key, int keyLength, byte[] value, int valueLength, long expireAtMillis) throws IOException {
        if (keyLength > ENTRY_BYTES_MAX - valueLength) {
            inserter.insert(key, keyLength, value, valueLength, expireAtMillis);
            return;
        }
        Pending entry = pending[count++];
        System.arraycopy(key, 0, entry.key, 0, keyLength);
        System.arraycopy(value, 0, entry.value, 0, valueLength);
        entry.keyLength = keyLength;
        entry.valueLength = valueLength;
        entry.expireAtMillis = expireAtMillis;
        entry.hash = KeyHash.of(key, 0, keyLength);
        if (count == ENTRIES) {
            flush();
        }
    }

    /** Inserts the delayed entries. */
    public void flush() throws IOException {
        prefetch();
        for (int i = 0; i < count; i++) {
            Pending entry = pending[i];
            inserter.insert(entry.key, entry.keyLength, entry.value, entry.valueLength, entry.expireAtMillis);
        }
        count = 0;
    }

    private void prefetch() {
        ElementGroup[] groups = new ElementGroup[count];
        int sum = 0;
        for (int i = 0; i < count; i++) {
            groups[i] = requireNonNull(table.groupToPrefetch(pending[i].hash));
        }
        for (ElementGroup group : groups) {
            sum += group.prefetchFields();
        }
        for (int i = 0; i < count; i++) {
            sum += groups[i].prefetchSlot(pending[i].hash);
        }
        for (ElementGroup group : groups) {
            // Every entry is new, and goes to the end of its bucket.
            sum += group.prefetchElement(((Bucket) group).count());
        }
        unusedSum += sum;
    }
}
