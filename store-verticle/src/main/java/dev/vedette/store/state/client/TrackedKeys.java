package dev.vedette.store.state.client;

import dev.vedette.keyspace.KeyHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The tracking table: maps each key to the IDs of the clients that have read it. IDs avoid retaining disconnected sessions.
 *
 * <p>An entry is one array: the key's length, the key, and the IDs in ascending order. The entries are spread over segments,
 * so that no resize takes long. Thread: the event loop.
 */
final class TrackedKeys {

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int KEY_OFFSET = Integer.BYTES;
    private static final int SEGMENT_BITS = 6;
    /** An array's header and padding, and its share of its segment. */
    private static final long ENTRY_BYTES = 40;
    /** From this number of readers, a key drops its disconnected ones each time the number doubles. */
    private static final int PRUNED_READERS_MIN = 64;

    /** A key that was removed from the table, and its readers. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Readers(byte[] key, long[] ids) {}

    private final LongPredicate isConnected;
    private final @Nullable Segment[] segments = new Segment[1 << SEGMENT_BITS];
    private int size;
    private long items;
    private long bytes;
    /** Numbers the keys in insertion order. It may overflow. */
    private int sequence;

    TrackedKeys(LongPredicate isConnected) {
        this.isConnected = isConnected;
    }

    int size() {
        return size;
    }

    /** Returns the number of (key, client) pairs. */
    long items() {
        return items;
    }

    long heapBytes() {
        return bytes;
    }

    /** Records the client as a reader of the key. */
    void add(byte[] key, long id) {
        long hash = KeyHash.of(key, 0, key.length);
        Segment segment = segments[segmentOf(hash)];
        if (segment == null) {
            segment = new Segment();
            segments[segmentOf(hash)] = segment;
        }
        int index = segment.find(hash, key);
        byte[] old = index < 0 ? null : segment.entries[index];
        byte[] entry = withReader(old == null ? withoutReaders(key) : old, id);
        if (entry == null) {
            return;
        }
        if (old == null) {
            segment.append(hash, entry, sequence++);
        } else {
            segment.entries[index] = entry;
            count(old, -1);
        }
        count(entry, 1);
    }

    /** Removes the key, and returns its readers or null. */
    @Nullable
    Readers remove(byte[] key) {
        if (size == 0) {
            return null;
        }
        long hash = KeyHash.of(key, 0, key.length);
        Segment segment = segments[segmentOf(hash)];
        int index = segment == null ? -1 : segment.find(hash, key);
        if (segment == null || index < 0) {
            return null;
        }
        byte[] entry = segment.remove(index);
        count(entry, -1);
        return new Readers(key, readersOf(entry));
    }

    /** Removes the key that was added first. The table must not be empty. */
    Readers removeOldest() {
        Segment oldest = null;
        for (Segment segment : segments) {
            if (segment != null
                    && segment.live > 0
                    && (oldest == null || segment.sequences[segment.head] - oldest.sequences[oldest.head] < 0)) {
                oldest = segment;
            }
        }
        byte[] entry = Objects.requireNonNull(oldest).remove(oldest.head);
        count(entry, -1);
        return new Readers(Arrays.copyOfRange(entry, KEY_OFFSET, idsOffset(entry)), readersOf(entry));
    }

    private static int segmentOf(long hash) {
        return (int) (hash >>> (Long.SIZE - SEGMENT_BITS));
    }

    private void count(byte[] entry, int sign) {
        size += sign;
        items += (long) sign * readerCount(entry);
        bytes += sign * (ENTRY_BYTES + entry.length);
    }

    /** Entries in insertion order, and a hash index with linear probing. A removed entry leaves a null until the next rebuild. */
    private static final class Segment {
        private static final int CAPACITY_MIN = 4;

        private byte[][] entries = new byte[0][];
        private int[] sequences = {};
        /** One more than the index of an entry, or 0 for an empty slot. */
        private int[] slots = {0};
        /** The index of the oldest entry, or {@link #tail} if there is none. */
        private int head;

        private int tail;
        private int live;

        /** Returns the index of the key's entry, or -1. */
        int find(long hash, byte[] key) {
            int mask = slots.length - 1;
            for (int slot = (int) hash & mask; slots[slot] != 0; slot = (slot + 1) & mask) {
                byte[] entry = entries[slots[slot] - 1];
                if (entry != null && Arrays.equals(entry, KEY_OFFSET, idsOffset(entry), key, 0, key.length)) {
                    return slots[slot] - 1;
                }
            }
            return -1;
        }

        void append(long hash, byte[] entry, int sequence) {
            if (tail == entries.length) {
                rebuild();
            }
            int mask = slots.length - 1;
            int slot = (int) hash & mask;
            // Reusing the slots of removed entries keeps the probes short for a key that is read and written in turn.
            while (slots[slot] != 0 && entries[slots[slot] - 1] != null) {
                slot = (slot + 1) & mask;
            }
            entries[tail] = entry;
            sequences[tail] = sequence;
            slots[slot] = ++tail;
            live++;
        }

        byte[] remove(int index) {
            byte[] entry = Objects.requireNonNull(entries[index]);
            entries[index] = null;
            live--;
            while (head < tail && entries[head] == null) {
                head++;
            }
            if (live < entries.length / 4 - CAPACITY_MIN) {
                rebuild();
            }
            return entry;
        }

        private void rebuild() {
            byte[][] oldEntries = entries;
            int[] oldSequences = sequences;
            int capacity = CAPACITY_MIN + live + live / 2;
            entries = new byte[capacity][];
            sequences = new int[capacity];
            slots = new int[2 * Integer.highestOneBit(capacity + capacity / 3)];
            head = 0;
            tail = 0;
            live = 0;
            for (int i = 0; i < oldEntries.length; i++) {
                byte[] entry = oldEntries[i];
                if (entry != null) {
                    append(KeyHash.of(entry, KEY_OFFSET, idsOffset(entry) - KEY_OFFSET), entry, oldSequences[i]);
                }
            }
        }
    }

    // ------------------------------------------------------------------ entries

    private static byte[] withoutReaders(byte[] key) {
        byte[] entry = new byte[KEY_OFFSET + key.length];
        INTS.set(entry, 0, key.length);
        System.arraycopy(key, 0, entry, KEY_OFFSET, key.length);
        return entry;
    }

    private static int idsOffset(byte[] entry) {
        return KEY_OFFSET + (int) INTS.get(entry, 0);
    }

    private static int readerCount(byte[] entry) {
        return (entry.length - idsOffset(entry)) / Long.BYTES;
    }

    private static long readerAt(byte[] entry, int index) {
        return (long) LONGS.get(entry, idsOffset(entry) + index * Long.BYTES);
    }

    private static long[] readersOf(byte[] entry) {
        long[] ids = new long[readerCount(entry)];
        Arrays.setAll(ids, index -> readerAt(entry, index));
        return ids;
    }

    /** Returns a copy of the entry with another reader, or null if it has that reader. */
    private byte @Nullable [] withReader(byte[] entry, long id) {
        int count = readerCount(entry);
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            long other = readerAt(entry, middle);
            if (other == id) {
                return null;
            } else if (other < id) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        int offset = idsOffset(entry) + low * Long.BYTES;
        byte[] grown = Arrays.copyOf(entry, entry.length + Long.BYTES);
        System.arraycopy(entry, offset, grown, offset + Long.BYTES, entry.length - offset);
        LONGS.set(grown, offset, id);
        // A key that never changes would otherwise collect the ID of every client that has ever read it.
        return count >= PRUNED_READERS_MIN && Integer.bitCount(count) == 1 ? withoutDisconnected(grown) : grown;
    }

    private byte[] withoutDisconnected(byte[] entry) {
        int end = idsOffset(entry);
        for (long id : readersOf(entry)) {
            if (isConnected.test(id)) {
                LONGS.set(entry, end, id);
                end += Long.BYTES;
            }
        }
        return Arrays.copyOf(entry, end);
    }
}
