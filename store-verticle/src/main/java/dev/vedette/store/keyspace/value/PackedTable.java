package dev.vedette.store.keyspace.value;

import dev.vedette.store.keyspace.HashDirectory;
import dev.vedette.store.keyspace.KeyHash;
import dev.vedette.store.keyspace.PackableValue;
import dev.vedette.store.keyspace.value.HashValue.PairVisitor;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A hash table of keys and values without an object for each entry: the {@code hashtable} form of hashes and, with empty
 * values, of sets.
 *
 * <p>Extendible hashing, as in a database: a directory of {@link Bucket}s, chosen by the first bits of the key's hash. A
 * full bucket splits in two and sparse neighbours merge, so no command waits for the whole table. Buckets in directory
 * order are in the order of their hash prefixes, which makes a prefix a cursor that outlives growth and shrinkage. A table
 * of one bucket is one run of bytes, and can be kept in a cell.
 *
 * <p>{@link #copy} shares the buckets; whoever changes a shared bucket copies it first.
 */
final class PackedTable {

    private static final int ENTRIES_MAX = 64;
    /** A lone bucket may have more, since splitting it takes the table out of its cell. */
    private static final int LONE_ENTRIES_MAX = 128;
    /** No bucket of fewer entries splits, however long they are: the directory would grow out of proportion. */
    private static final int SPLIT_ENTRIES_MIN = 32;
    /** Two neighbours merge when they have no more entries than this together. */
    private static final int MERGED_ENTRIES_MAX = 24;

    private static final int DEPTH_MAX = 30;
    private static final int CURSOR_SHIFT = 16;

    /** When entries expire; null when none ever did. Kept for the hash that owns this table, which copies it as well. */
    @Nullable
    FieldTimes times;

    /** Names this table to its own buckets; a new one makes all of them shared. */
    private Object token = new Object();

    private Bucket[] directory;
    private int globalDepth;
    /** How many buckets use all {@link #globalDepth} bits. */
    private int deepest = 1;

    private long size;
    private long bucketBytes;
    /** The first bucket's array is a reused buffer, which is not worth shrinking. */
    private boolean borrowed;

    PackedTable() {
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

    /** The same entries. Copies the directory; the copy may be read by another thread. */
    PackedTable copy() {
        token = new Object();
        return new PackedTable(this);
    }

    // ------------------------------------------------------------------ as one run of bytes

    /** Whether {@link #first} holds all that there is to the table. */
    boolean isOneRun() {
        return globalDepth == 0
                && !directory[0].hasLarge()
                && (times == null || times.earliestMillis() == Long.MAX_VALUE);
    }

    Bucket first() {
        return directory[0];
    }

    /** The table whose only bucket is in that array; made of {@code spare}, which was never copied, where possible. */
    static PackedTable over(byte[] array, int entries, boolean borrowed, @Nullable PackedTable spare) {
        PackedTable table = spare != null && spare.globalDepth == 0 ? spare : new PackedTable();
        table.first().adopt(array, entries);
        table.times = null;
        table.size = entries;
        table.bucketBytes = table.first().memoryBytes();
        table.borrowed = borrowed;
        return table;
    }

    /** Gives back spare room, and leaves the array given to {@link #over}. */
    void compact() {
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

    long size() {
        return size;
    }

    /** Bytes on the heap. */
    long memoryBytes() {
        return 72 + (times == null ? 0 : times.memoryBytes()) + 4L * directory.length + bucketBytes;
    }

    /** The bucket in which a key of that hash is or would be; not to be changed. */
    Bucket bucket(long hash) {
        return directory[index(hash)];
    }

    boolean contains(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        return bucket(hash).find(hash, key, offset, length) >= 0;
    }

    /** Stands at one entry after the other, in no order. Any change of the table ends its use. */
    final class Cursor {
        private int position;
        Bucket bucket = directory[0];
        int index = -1;

        /** Goes to the next entry; false at the end. */
        boolean next() {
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

    Cursor cursor() {
        return new Cursor();
    }

    /** Shows every entry, in no order; the visitor must not change the table. */
    void forEach(PairVisitor visitor) {
        Cursor all = cursor();
        while (all.next()) {
            all.bucket.show(all.index, visitor);
        }
    }

    /**
     * One step of a scan: shows about {@code count} entries and answers the next cursor, 0 at the end. An entry that is
     * there from the first step to the last is shown at least once.
     *
     * @param cursor 0 at first, then what the step before answered; any other value is harmless
     */
    long scan(long cursor, long count, PairVisitor visitor) {
        long from = cursor << CURSOR_SHIFT;
        long shown = 0;
        do {
            Bucket bucket = bucket(from);
            int bits = bucket.depth;
            // Cut the bucket's range of hashes into ranges of about count entries each.
            for (long share = bucket.count(); share > count && bits < 64 - CURSOR_SHIFT; share >>= 1) {
                bits++;
            }
            long next = bits == 0 ? 0 : (from >>> 64 - bits) + 1 << 64 - bits;
            for (int i = 0; i < bucket.count(); i++) {
                long hash = bucket.hash(i);
                if (Long.compareUnsigned(hash, from) >= 0 && (next == 0 || Long.compareUnsigned(hash, next) < 0)) {
                    bucket.show(i, visitor);
                    shown++;
                }
            }
            from = next;
        } while (from != 0 && shown < count);
        return from >>> CURSOR_SHIFT;
    }

    /** A bucket chosen at random, with a chance in proportion to its entries; the table must not be empty. */
    Bucket randomBucket() {
        if (globalDepth == 0) {
            return first();
        }
        ThreadLocalRandom random = ThreadLocalRandom.current();
        while (true) {
            Bucket bucket = directory[random.nextInt(directory.length)];
            // A bucket is drawn as often as the directory points to it.
            if (random.nextLong((long) ENTRIES_MAX * span(bucket)) < bucket.count()) {
                return bucket;
            }
        }
    }

    // ------------------------------------------------------------------ changing

    /**
     * Sets the value of a key.
     *
     * @return true when the key was not there
     */
    boolean set(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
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

    /** Adds a key with an empty value; false when it was there. */
    boolean add(byte[] key, int offset, int length) {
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

    /** Removes a key; false when it was not there. */
    boolean remove(byte[] key, int offset, int length) {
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

    /** How many positions of the directory point to the bucket. */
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

    /** Puts the bucket wherever its prefix, that of the hash, leads. */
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

    /** Merges a bucket with the one that differs in the last bit of the prefix, for as long as both are sparse. */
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
