package dev.vedette.keyspace;

import java.util.Arrays;

/** A table entry whose value is a heap object. Off-heap entries are {@link PackedString}s. */
final class Entry {

    /** The entry's progress towards being packed into a cell; see {@link CollectionPacking}. */
    enum Packing {
        NONE,
        WAITING,
        /** Packing failed because no cell could be allocated. */
        NO_CELL
    }

    final byte[] key;
    Value value;
    /** Expiry time in Unix milliseconds, or -1 if there is no TTL. */
    long expireAtMillis;
    /** The 24 bits of LRU or LFU data; see {@link Access}. */
    int access;
    /** The entry's size as tracked by {@link DataBytes}; negative while the entry is dirty. */
    long accounted;

    Packing packing = Packing.NONE;

    Entry(byte[] key, Value value, long expireAtMillis, int access) {
        this.key = key;
        this.value = value;
        this.expireAtMillis = expireAtMillis;
        this.access = access;
    }

    boolean hasKey(byte[] array, int offset, int length) {
        return key.length == length && Arrays.equals(key, 0, length, array, offset, offset + length);
    }

    /** Returns the cell size that this entry would need, or 0 if it is not a small collection. */
    int cellBytes() {
        return PackedCollection.cellBytes(key.length, value, expireAtMillis >= 0);
    }

    long hash() {
        return KeyHash.of(key, 0, key.length);
    }

    /** Returns a copy of this entry and marks its value as held by the given snapshot. */
    Entry hold(long snapshot) {
        value.heldBySnapshot = snapshot;
        return new Entry(key, value, expireAtMillis, access);
    }
}
