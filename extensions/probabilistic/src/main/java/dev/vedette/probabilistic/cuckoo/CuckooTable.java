package dev.vedette.probabilistic.cuckoo;

import dev.vedette.keyspace.MurmurHash;
import dev.vedette.probabilistic.sketch.SketchBytes;

/**
 * One sub-filter: buckets of one-byte fingerprints, where 0 marks a free slot. The number of buckets is a power of two, so
 * only the low bits of a hash matter, and a bucket's number is a valid hash in any table that is not larger.
 */
record CuckooTable(SketchBytes slots, int bucketSize, int buckets) {

    static final byte FREE = 0;

    CuckooTable(SketchBytes slots, int bucketSize) {
        this(slots, bucketSize, slots.length() / bucketSize);
    }

    long memoryBytes() {
        return 32 + slots.memoryBytes();
    }

    static byte fingerprint(long hash) {
        return (byte) (Long.remainderUnsigned(hash, 255) + 1);
    }

    /** Returns the hash of a fingerprint's other bucket. The function is its own inverse. */
    private static int alternate(int hash, byte fingerprint) {
        return hash ^ (fingerprint & 0xff) * MurmurHash.FACTOR_32;
    }

    private int firstSlot(int hash) {
        return (hash & buckets - 1) * bucketSize;
    }

    private int findInBucket(int hash, byte content) {
        for (int slot = firstSlot(hash), end = slot + bucketSize; slot < end; slot++) {
            if (slots.get(slot) == content) {
                return slot;
            }
        }
        return -1;
    }

    /** Returns the first slot with this content in the fingerprint's two buckets, or -1. */
    int find(int hash, byte fingerprint, byte content) {
        int slot = findInBucket(hash, content);
        return slot >= 0 ? slot : findInBucket(alternate(hash, fingerprint), content);
    }

    /** Replaces one occurrence of {@code from} in the fingerprint's two buckets. Returns false if there is none. */
    boolean replace(int hash, byte fingerprint, byte from, byte to) {
        int slot = find(hash, fingerprint, from);
        if (slot >= 0) {
            slots.set(slot, to);
        }
        return slot >= 0;
    }

    int count(int hash, byte fingerprint) {
        int first = firstSlot(hash);
        int second = firstSlot(alternate(hash, fingerprint));
        int count = 0;
        for (int i = 0; i < bucketSize; i++) {
            count += (slots.get(first + i) == fingerprint ? 1 : 0) + (slots.get(second + i) == fingerprint ? 1 : 0);
        }
        return count;
    }

    /**
     * Inserts a fingerprint whose buckets are full, by moving others to their alternate buckets. If no slot is free
     * after {@code movesMax} moves, undoes them and returns false.
     */
    boolean displace(int hash, byte fingerprint, int movesMax) {
        int bucket = hash;
        byte homeless = fingerprint;
        for (int move = 0; move < movesMax; move++) {
            homeless = swap(firstSlot(bucket) + move % bucketSize, homeless);
            bucket = alternate(bucket, homeless);
            int free = findInBucket(bucket, FREE);
            if (free >= 0) {
                slots.set(free, homeless);
                return true;
            }
        }
        for (int move = movesMax - 1; move >= 0; move--) {
            bucket = alternate(bucket, homeless);
            homeless = swap(firstSlot(bucket) + move % bucketSize, homeless);
        }
        return false;
    }

    private byte swap(int slot, byte fingerprint) {
        byte before = slots.get(slot);
        slots.set(slot, fingerprint);
        return before;
    }
}
