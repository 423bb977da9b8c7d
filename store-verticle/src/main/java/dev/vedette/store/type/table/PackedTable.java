package dev.vedette.store.type.table;

import dev.vedette.keyspace.HashDirectory;
import dev.vedette.keyspace.KeyHash;
import dev.vedette.keyspace.PackableValue;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A hash table with no per-entry objects. It implements the {@code hashtable} encoding of hashes and, with empty
 * values, of sets.
 *
 * <p>Like a database, it uses extendible hashing: a directory of {@link Bucket}s indexed by the top bits of the key's
 * hash. A full bucket splits and sparse siblings merge, so no command waits for a full rehash. The directory orders
 * buckets by hash prefix, so a prefix is a scan cursor that survives resizing. A single-bucket table is one contiguous
 * byte range and can be stored in a cell.
 *
 * <p>{@link #copy} shares buckets copy-on-write.
 */
public final class PackedTable {

    private static final int ENTRIES_MAX = 64;
    /**
     * The entry limit for a single-bucket table. It is higher because a table that splits can no longer be stored in a
     * cell.
     */
    private static final int LONE_ENTRIES_MAX = 128;
    /**
     * A bucket with fewer entries never splits, whatever their size; otherwise the directory would grow
     * disproportionately.
     */
    private static final int SPLIT_ENTRIES_MIN = 32;
    /** Sibling buckets merge at or below this combined entry count. */
    private static final int MERGED_ENTRIES_MAX = 24;

    private static final int DEPTH_MAX = 30;

    /** The expiry times of a hash's fields, as far as the table depends on them. */
    public interface Expiries {
        /** Returns the earliest expiry time, or {@link Long#MAX_VALUE} if there is none. */
        long earliestMillis();

        long memoryBytes();
    }

    private @Nullable Expiries times;

    /**
     * Identifies the buckets that this table may modify. Replacing the token makes all existing buckets copy-on-write.
     */
    private Object token = new Object();

    private Bucket[] directory;
    private int globalDepth;
    /** The number of buckets that use all {@link #globalDepth} bits. */
    private int deepest = 1;

    private long size;
    private long bucketBytes;
    /** Whether the first bucket's array is a reused buffer, which is not worth shrinking. */
    private boolean borrowed;

    public PackedTable() {
        directory = new Bucket[] {new Bucket(0, token, 0, 0)};
        bucketBytes = directory[0].memoryBytes();
    }

    private PackedTable(PackedTable other) {
        directory = other.directory.clone();
        globalDepth = other.globalDepth;
        deepest = other.deepest;
        size = other.size;
        bucketBytes = other.bucketBytes;
    }

    /** Returns a copy that shares all buckets and duplicates only the directory. Another thread may read the copy. */
    public PackedTable copy() {
        token = new Object();
        return new PackedTable(this);
    }

    public void attachTimes(@Nullable Expiries fieldTimes) {
        times = fieldTimes;
    }

    /** The field TTLs, or null if none was ever set. The owning hash maintains and copies them. */
    public @Nullable Expiries times() {
        return times;
    }

    // ------------------------------------------------------------------ cell storage

    /** Returns whether the array of the {@link #first} bucket holds the table's entire state. */
    public boolean isContiguous() {
        return globalDepth == 0
                && !directory[0].hasLarge()
                && (times == null || times.earliestMillis() == Long.MAX_VALUE);
    }

    public Bucket first() {
        return directory[0];
    }

    /**
     * Returns a single-bucket table backed by the array. Reuses {@code spare} if possible, which must never have been
     * copied.
     */
    public static PackedTable over(byte[] array, int entries, boolean borrowed, @Nullable PackedTable spare) {
        PackedTable table = spare != null && spare.globalDepth == 0 ? spare : new PackedTable();
        table.first().adopt(array, entries);
        table.times = null;
        table.size = entries;
        table.bucketBytes = table.first().memoryBytes();
        table.borrowed = borrowed;
        return table;
    }

    /** Releases spare capacity and stops using the array given to {@link #over}. */
    public void compact() {
        for (int i = 0; i < directory.length; i += span(directory[i])) {
            Bucket bucket = directory[i];
            if (bucket.owner == token && (borrowed || bucket.data().length > bucket.usedBytes())) {
                long before = bucket.memoryBytes();
                bucket.trim();
                bucketBytes += bucket.memoryBytes() - before;
            }
        }
        borrowed = false;
    }

    // ------------------------------------------------------------------ reading

    public long size() {
        return size;
    }

    /** Returns the heap size in bytes. */
    public long memoryBytes() {
        return 72 + (times == null ? 0 : times.memoryBytes()) + 4L * directory.length + bucketBytes;
    }

    /** Returns the bucket for the hash. The caller must not modify it. */
    public Bucket bucket(long hash) {
        return directory[index(hash)];
    }

    public boolean contains(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        return bucket(hash).find(hash, key, offset, length) >= 0;
    }

    /** Iterates over the entries in no particular order. Any write to the table invalidates it. */
    public final class Cursor {
        private int position;
        private Bucket bucket = directory[0];
        private int index = -1;

        public int keyLength() {
            return bucket.keyLength(index);
        }

        /** Copies the current key to the start of the array. */
        public void copyKey(byte[] target) {
            System.arraycopy(bucket.array(index), bucket.keyOffset(index), target, 0, keyLength());
        }

        /** Advances to the next entry. Returns false at the end. */
        public boolean next() {
            index++;
            while (index >= bucket.count()) {
                if (position + span(bucket) == directory.length) {
                    return false;
                }
                position += span(bucket);
                bucket = directory[position];
                index = 0;
            }
            return true;
        }
    }

    public Cursor cursor() {
        return new Cursor();
    }

    /** Visits every entry in no particular order. The visitor must not modify the table. */
    public void forEach(PairVisitor visitor) {
        Cursor all = cursor();
        while (all.next()) {
            all.bucket.visit(all.index, visitor);
        }
    }

    /**
     * Runs one scan step, visiting about {@code count} entries. An entry that exists throughout the scan is visited at
     * least once.
     *
     * @param cursor 0 to start, then the previous result; any other value is harmless
     * @return the next cursor, or 0 when the scan is complete
     */
    public long scan(long cursor, long count, PairVisitor visitor) {
        long from = cursor << HashDirectory.CURSOR_SHIFT;
        long visited = 0;
        do {
            Bucket bucket = bucket(from);
            long next = HashDirectory.scanEnd(from, bucket.depth, bucket.count(), count);
            for (int i = 0; i < bucket.count(); i++) {
                long hash = bucket.hash(i);
                if (Long.compareUnsigned(hash, from) >= 0 && (next == 0 || Long.compareUnsigned(hash, next) < 0)) {
                    bucket.visit(i, visitor);
                    visited++;
                }
            }
            from = next;
        } while (from != 0 && visited < count);
        return from >>> HashDirectory.CURSOR_SHIFT;
    }

    /** Returns a random bucket, weighted by entry count. The table must not be empty. */
    public Bucket randomBucket() {
        if (globalDepth == 0) {
            return first();
        }
        ThreadLocalRandom random = ThreadLocalRandom.current();
        while (true) {
            Bucket bucket = directory[random.nextInt(directory.length)];
            // Compensate for buckets that appear several times in the directory.
            if (random.nextLong((long) ENTRIES_MAX * span(bucket)) < bucket.count()) {
                return bucket;
            }
        }
    }

    // ------------------------------------------------------------------ writing

    /**
     * Sets the value of a key.
     *
     * @return true if the key is new
     */
    public boolean set(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        long hash = KeyHash.of(key, keyOffset, keyLength);
        Bucket bucket = ownBucket(hash);
        int index = bucket.find(hash, key, keyOffset, keyLength);
        long before = bucket.memoryBytes();
        if (index < 0) {
            bucket.add(hash, key, keyOffset, keyLength, value, valueOffset, valueLength);
            size++;
        } else {
            bucket.replace(index, key, keyOffset, keyLength, value, valueOffset, valueLength);
            shrink(bucket);
        }
        bucketBytes += bucket.memoryBytes() - before;
        splitIfFull(hash, bucket);
        return index < 0;
    }

    /** Adds a key with an empty value. Returns false if it was already present. */
    public boolean add(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        if (bucket(hash).find(hash, key, offset, length) >= 0) {
            return false;
        }
        Bucket bucket = ownBucket(hash);
        long before = bucket.memoryBytes();
        bucket.add(hash, key, offset, length, key, 0, 0);
        size++;
        bucketBytes += bucket.memoryBytes() - before;
        splitIfFull(hash, bucket);
        return true;
    }

    /** Removes a key. Returns false if it was not present. */
    public boolean remove(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        int index = bucket(hash).find(hash, key, offset, length);
        if (index < 0) {
            return false;
        }
        Bucket bucket = ownBucket(hash);
        long before = bucket.memoryBytes();
        bucket.remove(index);
        size--;
        shrink(bucket);
        bucketBytes += bucket.memoryBytes() - before;
        mergeIfSparse(hash, bucket);
        return true;
    }

    private void shrink(Bucket bucket) {
        if (!borrowed) {
            bucket.shrinkIfSparse();
        }
    }

    // ------------------------------------------------------------------ the directory

    private int index(long hash) {
        return HashDirectory.index(hash, globalDepth);
    }

    /** Returns the number of directory entries that point to the bucket. */
    private int span(Bucket bucket) {
        return 1 << (globalDepth - bucket.depth);
    }

    private Bucket ownBucket(long hash) {
        Bucket bucket = bucket(hash);
        if (bucket.owner != token) {
            bucket = bucket.copyFor(token);
            fill(hash, bucket);
        }
        return bucket;
    }

    /** Points all directory entries that share the bucket's prefix of {@code hash} at the bucket. */
    private void fill(long hash, Bucket bucket) {
        int first = index(hash) & -span(bucket);
        Arrays.fill(directory, first, first + span(bucket), bucket);
    }

    private void splitIfFull(long hash, Bucket bucket) {
        if (bucket.count() > (bucket.depth == 0 ? LONE_ENTRIES_MAX : ENTRIES_MAX)
                || bucket.count() >= SPLIT_ENTRIES_MIN && bucket.usedBytes() > PackableValue.PACKED_BYTES_MAX) {
            split(hash, bucket);
        }
    }

    private void split(long hash, Bucket full) {
        int depth = full.depth + 1;
        long bit = 1L << (64 - depth);
        boolean[] goesHigh = new boolean[full.count()];
        int highCount = 0;
        int highBytes = 0;
        int lowBytes = 0;
        for (int i = 0; i < goesHigh.length; i++) {
            goesHigh[i] = (full.hash(i) & bit) != 0;
            if (goesHigh[i]) {
                highCount++;
                highBytes += full.inlineBytes(i);
            } else {
                lowBytes += full.inlineBytes(i);
            }
        }
        Bucket low = new Bucket(depth, token, goesHigh.length - highCount, lowBytes);
        Bucket high = new Bucket(depth, token, highCount, highBytes);
        for (int i = 0; i < goesHigh.length; i++) {
            (goesHigh[i] ? high : low).addFrom(full, i);
        }
        if (depth > globalDepth) {
            doubleDirectory();
        }
        fill(hash & ~bit, low);
        fill(hash | bit, high);
        bucketBytes += low.memoryBytes() + high.memoryBytes() - full.memoryBytes();
        if (depth == globalDepth) {
            deepest += 2;
        }
        splitIfFull(hash & ~bit, low);
        splitIfFull(hash | bit, high);
    }

    private void doubleDirectory() {
        directory = HashDirectory.doubled(directory, DEPTH_MAX);
        globalDepth++;
        deepest = 0;
    }

    /** Merges a bucket with its sibling, whose prefix differs in the last bit, and repeats while both are sparse. */
    private void mergeIfSparse(long hash, Bucket bucket) {
        if (bucket.depth == 0 || bucket.count() > MERGED_ENTRIES_MAX) {
            return;
        }
        Bucket other = bucket(hash ^ 1L << (64 - bucket.depth));
        if (other.depth != bucket.depth || bucket.count() + other.count() > MERGED_ENTRIES_MAX) {
            return;
        }
        Bucket both = new Bucket(bucket.depth - 1, token, 0, bucket.usedBytes() + other.usedBytes());
        for (int i = 0; i < bucket.count(); i++) {
            both.addFrom(bucket, i);
        }
        for (int i = 0; i < other.count(); i++) {
            both.addFrom(other, i);
        }
        fill(hash, both);
        bucketBytes += both.memoryBytes() - bucket.memoryBytes() - other.memoryBytes();
        if (bucket.depth == globalDepth) {
            deepest -= 2;
            if (deepest == 0) {
                halveDirectory();
            }
        }
        mergeIfSparse(hash, both);
    }

    private void halveDirectory() {
        Bucket[] halved = new Bucket[directory.length / 2];
        globalDepth--;
        for (int i = 0; i < halved.length; i++) {
            halved[i] = directory[2 * i];
            if (halved[i].depth == globalDepth) {
                deepest++;
            }
        }
        directory = halved;
    }
}
