package dev.vedette.store.type.table;

import static java.util.Objects.requireNonNull;

import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.HashDirectory;
import dev.vedette.keyspace.KeyHash;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A hash table in the blobs of a value, with no per-entry objects. It implements the {@code hashtable} encoding of hashes
 * and, with empty values, of sets. An entry may have an expiry time.
 *
 * <p>Short entries are stored in their {@link Bucket}, and long ones in {@link EntryPages}. A lone bucket also holds long
 * entries, so that a small table is one contiguous byte range and can be stored in a cell.
 *
 * <p>Reading modifies nothing, so any thread may read the table of a pinned value.
 */
public final class PackedTable extends BucketDirectory {

    /** The longest key and value, together, that any bucket holds. Beyond it, spare capacity costs more than a reference. */
    static final int INLINE_BYTES_MAX = 96;
    /** A lone bucket accepts long entries until it has this size. */
    private static final int LONE_BYTES_MAX = 16 << 10;

    private static final int OBJECT_BYTES = 64;

    /** Null if there is no paged entry. */
    private @Nullable EntryPages pages;

    private long size;

    public PackedTable(BlobCollection owner) {
        super(owner);
    }

    private PackedTable(BlobCollection owner, PackedTable other, boolean share) {
        super(owner, other, share);
        pages = other.pages == null ? null : other.pages.copyFor(owner, share);
        size = other.size;
    }

    /** Returns a copy in the blobs of another value. */
    public PackedTable copyFor(BlobCollection copy) {
        return new PackedTable(copy, this, false);
    }

    /** Returns a table that shares this one's blobs copy-on-write. The successor must have inherited the memory. */
    public PackedTable successorFor(BlobCollection successor) {
        return new PackedTable(successor, this, true);
    }

    /** Frees all blobs. The table must not be used afterwards. */
    public void free() {
        for (int i = 0; i < directory.length; i = after(i)) {
            BlobCollection.free(directory[i].data());
        }
        freePages();
    }

    // ------------------------------------------------------------------ cell storage

    /** Returns whether {@link #packedArray}, the size and {@link #earliestExpiryMillis} are the table's entire state. */
    public boolean isContiguous() {
        return directory.length == 1 && pages == null && !hasFarExpiry();
    }

    public int packedBytes() {
        return directory[0].usedBytes();
    }

    public byte[] packedArray() {
        return BlobCollection.arrayOf(directory[0].data(), packedBytes());
    }

    /** Returns a table that is backed by an array with the packed form. Reuses the owner's former table if possible. */
    public static PackedTable over(BlobCollection owner, byte[] array, int entries, @Nullable PackedTable former) {
        PackedTable table = former != null && former.directory.length == 1 ? former : new PackedTable(owner);
        table.directory[0].adopt(array, entries);
        table.expiries = null;
        table.pages = null;
        table.size = entries;
        return table;
    }

    /** Restores {@link #earliestExpiryMillis} of a table from {@link #over}. */
    public void restoreExpiry(long earliestMillis) {
        expiries = new ExpiryIndex(1);
        expiries.set(0, earliestMillis);
    }

    /** Releases spare capacity and stops using a borrowed array. */
    public void compact() {
        for (int i = 0; i < directory.length; i = after(i)) {
            directory[i].trim(owner);
        }
        if (pages != null) {
            pages.trim();
        }
    }

    // ------------------------------------------------------------------ reading

    public long size() {
        return size;
    }

    /** Returns the memory that the table needs besides its owner's {@code blobBytes()}. */
    public long heapBytes() {
        return OBJECT_BYTES + directoryBytes() + (pages == null ? 0 : pages.heapBytes());
    }

    public ElementGroup groupToPrefetch(long hash) {
        return bucket(hash);
    }

    /** Prefetches the key and value of the entry at a likely position of the group, if they are in a page. */
    public int prefetchReferenced(ElementGroup group, int position) {
        if (pages == null || !(group instanceof Bucket bucket) || position >= bucket.count()) {
            return 0;
        }
        long reference = bucket.reference(position);
        return reference == Bucket.NO_REFERENCE ? 0 : pages.prefetch(reference);
    }

    public boolean contains(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        return bucket(hash).find(hash, key, offset, length, pages) >= 0;
    }

    /** Points {@code value} at the key's value. Returns false if the key is not present. */
    public boolean get(byte[] key, int offset, int length, Slice value) {
        long hash = KeyHash.of(key, offset, length);
        Bucket bucket = bucket(hash);
        int index = bucket.find(hash, key, offset, length, pages);
        if (index >= 0) {
            bucket.locate(index, pages, value, value);
        }
        return index >= 0;
    }

    /** Iterates over the entries in no particular order. Any write to the table invalidates it. */
    public final class Cursor {
        private final Slice key = new Slice();
        private final Slice value = new Slice();
        private long expireAt;
        private int nextPosition = after(0);
        private Bucket bucket = directory[0];
        private int nextIndex;
        /** Stops the JIT from eliminating the prefetching loads. */
        private int unusedSum;

        public Slice key() {
            return key;
        }

        public Slice value() {
            return value;
        }

        /** Advances to the next entry. Returns false at the end. */
        public boolean next() {
            while (nextIndex == bucket.count()) {
                if (nextPosition == directory.length) {
                    return false;
                }
                bucket = directory[nextPosition];
                nextPosition = after(nextPosition);
                nextIndex = 0;
                for (int i = 0; pages != null && i < bucket.count(); i++) {
                    unusedSum += prefetchReferenced(bucket, i);
                }
            }
            expireAt = bucket.locate(nextIndex++, pages, key, value);
            return true;
        }
    }

    public Cursor cursor() {
        return new Cursor();
    }

    /** Visits every entry in no particular order. The visitor must not modify the table. */
    public void forEach(PairVisitor visitor) {
        for (Cursor all = cursor(); all.next(); ) {
            visitor.pair(all.key, all.value, all.expireAt);
        }
    }

    /**
     * Runs one scan step, visiting about {@code count} entries. The cursor is a hash prefix, so an entry that exists
     * throughout the scan is visited even if the table is resized.
     *
     * @param cursor 0 to start, then the previous result; any other value is harmless
     * @return the next cursor, or 0 when the scan is complete
     */
    public long scan(long cursor, long count, PairVisitor visitor) {
        Slice key = new Slice();
        Slice value = new Slice();
        long from = cursor << HashDirectory.CURSOR_SHIFT;
        long visited = 0;
        Bucket bucket = bucket(from);
        int[] prefixes = bucket.hashPrefixes();
        do {
            if (bucket != bucket(from)) {
                bucket = bucket(from);
                prefixes = bucket.hashPrefixes();
            }
            long next = HashDirectory.scanEnd(from, bucket.depth, bucket.count(), count - visited);
            for (int i = 0; i < bucket.count(); i++) {
                long hash = (long) prefixes[i] << Integer.SIZE;
                if (Long.compareUnsigned(hash, from) >= 0 && (next == 0 || Long.compareUnsigned(hash, next) < 0)) {
                    visitor.pair(key, value, bucket.locate(i, pages, key, value));
                    visited++;
                }
            }
            from = next;
        } while (from != 0 && visited < count);
        return from >>> HashDirectory.CURSOR_SHIFT;
    }

    /** Points the slices at a uniformly random entry, and returns its expiry time or -1. The table must not be empty. */
    public long random(Slice key, Slice value) {
        Bucket bucket = randomBucket();
        return bucket.locate(ThreadLocalRandom.current().nextInt(bucket.count()), pages, key, value);
    }

    // ------------------------------------------------------------------ expiry

    /** Returns the key's expiry time, or -1. */
    public long expireAt(byte[] key, int offset, int length) {
        if (expiries == null) {
            return -1;
        }
        long hash = KeyHash.of(key, offset, length);
        int index = bucket(hash).find(hash, key, offset, length, pages);
        return index < 0 ? -1 : bucket(hash).expireAt(index);
    }

    /** Sets the key's expiry time, or removes it if the time is -1. Ignores a missing key. */
    public void setExpireAt(byte[] key, int offset, int length, long millis) {
        long hash = KeyHash.of(key, offset, length);
        int index = bucket(hash).find(hash, key, offset, length, pages);
        if (index >= 0) {
            setExpireAt(hash, writableBucket(hash), index, millis);
        }
    }

    private void setExpireAt(long hash, Bucket bucket, int index, long millis) {
        long before = bucket.expireAt(index);
        bucket.setExpireAt(owner, index, millis);
        expiryChanged(hash, bucket, before, millis);
    }

    /** Returns the earliest expiry time, or {@link Long#MAX_VALUE} if there is none. */
    public long earliestExpiryMillis() {
        return expiries == null ? Long.MAX_VALUE : expiries.earliestMillis();
    }

    /** Returns whether an entry expires too late for Redis to load it. */
    public boolean hasFarExpiry() {
        return expiries != null && expiries.hasFarTimes();
    }

    /** Returns a copy of the key that expires first, or null if none has expired. */
    public byte @Nullable [] firstExpired(long nowMillis) {
        long earliest = earliestExpiryMillis();
        if (earliest == Long.MAX_VALUE || earliest > nowMillis) {
            return null;
        }
        Bucket bucket = directory[requireNonNull(expiries).earliestPosition()];
        int index = 0;
        while (bucket.deadline(index) != earliest) {
            index++;
        }
        Slice key = new Slice();
        bucket.locate(index, pages, key, new Slice());
        return key.toArray();
    }

    /**
     * The entries that have expired at {@code nowMillis}.
     *
     * @param nextMillis the earliest expiry time of the other entries, or {@link Long#MAX_VALUE}
     */
    public record Expired(long nowMillis, long count, long nextMillis) {

        public boolean includes(long expireAtMillis) {
            return expireAtMillis != -1 && expireAtMillis <= nowMillis;
        }
    }

    /** Counts the expired entries, and reads only their buckets. An entry must have an expiry time. */
    public Expired expired(long nowMillis) {
        long[] count = {0};
        long[] next = {Long.MAX_VALUE};
        long nextElsewhere = requireNonNull(expiries).forEachDue(nowMillis, position -> {
            Bucket bucket = directory[position];
            for (int i = 0; i < bucket.count(); i++) {
                long deadline = bucket.deadline(i);
                if (deadline <= nowMillis) {
                    count[0]++;
                } else {
                    next[0] = Math.min(next[0], deadline);
                }
            }
        });
        return new Expired(nowMillis, count[0], Math.min(next[0], nextElsewhere));
    }

    // ------------------------------------------------------------------ writing

    /** Sizes a new table for entries whose keys and values have {@code bytes} bytes in total, if one bucket can hold them. */
    public void presize(int entries, int bytes) {
        if (entries <= ENTRIES_MAX && bytes <= LONE_BYTES_MAX) {
            directory[0].presize(owner, entries, bytes);
        }
    }

    /** Sets the value of a key. Returns true if the key is new. */
    public boolean set(
            byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength, boolean keepTtl) {
        long hash = KeyHash.of(key, keyOffset, keyLength);
        Bucket bucket = writableBucket(hash);
        int index = bucket.find(hash, key, keyOffset, keyLength, pages);
        if (index < 0) {
            put(hash, bucket, bucket.count(), key, keyOffset, keyLength, value, valueOffset, valueLength);
            added(hash, bucket);
            return true;
        }
        if (expiries != null && !keepTtl) {
            setExpireAt(hash, bucket, index, -1);
        }
        long reference = pages == null ? Bucket.NO_REFERENCE : bucket.reference(index);
        if (reference == Bucket.NO_REFERENCE || !pages().overwrite(reference, value, valueOffset, valueLength)) {
            put(hash, bucket, index, key, keyOffset, keyLength, value, valueOffset, valueLength);
            reclaim(reference);
        }
        return false;
    }

    /** Adds a key with an empty value. Returns false if it was already present. */
    public boolean add(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        if (bucket(hash).find(hash, key, offset, length, pages) >= 0) {
            return false;
        }
        Bucket bucket = writableBucket(hash);
        put(hash, bucket, bucket.count(), key, offset, length, key, 0, 0);
        added(hash, bucket);
        return true;
    }

    /** Removes a key. Returns false if it was not present. */
    public boolean remove(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        int index = bucket(hash).find(hash, key, offset, length, pages);
        if (index < 0) {
            return false;
        }
        Bucket bucket = writableBucket(hash);
        long reference = bucket.reference(index);
        long expireAt = bucket.expireAt(index);
        bucket.remove(owner, index);
        size--;
        expiryChanged(hash, bucket, expireAt, -1);
        mergeIfSparse(hash, bucket);
        reclaim(reference);
        return true;
    }

    private void put(
            long hash,
            Bucket bucket,
            int index,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int valueOffset,
            int valueLength) {
        if (fitsInline(bucket, index, (long) keyLength + valueLength)) {
            int at = bucket.putInline(owner, index, hash, keyLength, valueLength);
            bucket.data().write(at, key, keyOffset, keyLength);
            bucket.data().write(at + keyLength, value, valueOffset, valueLength);
        } else {
            bucket.putPaged(
                    owner, index, hash, pages().add(key, keyOffset, keyLength, value, valueOffset, valueLength));
        }
    }

    private static boolean fitsInline(Bucket bucket, int index, long bytes) {
        if (bytes <= INLINE_BYTES_MAX) {
            return true;
        }
        int replaced = index == bucket.count() ? 0 : bucket.entryBytes(index);
        return bucket.depth == 0 && bucket.usedBytes() - replaced + bytes <= LONE_BYTES_MAX;
    }

    private void added(long hash, Bucket bucket) {
        size++;
        if (bucket.count() > ENTRIES_MAX) {
            if (bucket.depth == 0) {
                moveToPages(bucket);
            }
            splitIfFull(hash, bucket);
        }
    }

    // ------------------------------------------------------------------ pages

    private EntryPages pages() {
        if (pages == null) {
            pages = new EntryPages(owner);
        }
        return pages;
    }

    /** Frees what a removal or replacement has made unnecessary. {@code reference} is that of the former entry. */
    private void reclaim(long reference) {
        EntryPages present = pages;
        if (present == null) {
            return;
        }
        if (reference != Bucket.NO_REFERENCE && present.remove(reference)) {
            evacuate(present, EntryPages.number(reference));
        }
        if (present.liveBytes() == 0) {
            freePages();
        } else if (directory.length == 1 && packedBytes() + present.liveBytes() <= LONE_BYTES_MAX / 2) {
            moveFromPages(writableBucket(0));
        }
    }

    /** Moves the entries that a bucket still refers to out of a page. */
    private void evacuate(EntryPages from, int page) {
        Slice key = new Slice();
        Slice value = new Slice();
        from.evacuate(page, reference -> {
            from.locate(reference, key, value);
            long hash = key.hash();
            int index = bucket(hash).findReference(hash, reference);
            if (index >= 0) {
                writableBucket(hash).putPaged(owner, index, hash, from.add(key, value));
            }
        });
    }

    /** Moves the long entries out of the lone bucket. Starts at the end, so that few bytes are shifted. */
    private void moveToPages(Bucket lone) {
        Slice key = new Slice();
        Slice value = new Slice();
        for (int i = lone.count() - 1; i >= 0; i--) {
            lone.locate(i, pages, key, value);
            if (lone.reference(i) == Bucket.NO_REFERENCE && key.length() + value.length() > INLINE_BYTES_MAX) {
                lone.putPaged(owner, i, key.hash(), pages().add(key, value));
            }
        }
    }

    /** Moves all paged entries into the lone bucket, so that a table that has shrunk can return to a cell. */
    private void moveFromPages(Bucket lone) {
        Slice key = new Slice();
        Slice value = new Slice();
        for (int i = 0; i < lone.count(); i++) {
            if (lone.reference(i) != Bucket.NO_REFERENCE) {
                lone.locate(i, pages, key, value);
                int at = lone.putInline(owner, i, key.hash(), key.length(), value.length());
                lone.data().write(at, key.blob(), key.at(), key.length() + value.length());
            }
        }
        freePages();
    }

    private void freePages() {
        if (pages != null) {
            pages.free();
            pages = null;
        }
    }
}
