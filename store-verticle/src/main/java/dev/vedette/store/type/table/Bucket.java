package dev.vedette.store.type.table;

import static java.util.Objects.requireNonNull;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ElementGroup;
import org.jspecify.annotations.Nullable;

/**
 * About a hundred entries of a {@link PackedTable}, stored in one blob in insertion order.
 *
 * <pre>
 *   tags (1 byte per slot) | end offsets (2 bytes per slot) | entries | (spare)
 *
 *   inline entry:  key length (1), or LONG_KEY and the length (2) | key | value    | [expiry time (8)]
 *   paged entry:   PAGED (1) | top of the hash (4) | page number (4) | offset (2)  | [expiry time (8)]
 * </pre>
 *
 * <p>A tag is eight bits of the key's hash, and a lookup compares eight tags at a time. End offsets are relative to the
 * first entry. The slot count is derived from the entry count, so the used bytes and the entry count fully describe a
 * bucket. The top bit of an entry's first byte is set if it has an expiry time. The key and value of a paged entry are in
 * {@link EntryPages}.
 *
 * <p>While its blob is frozen, a reader shares this object, and the table modifies a {@link #writable} copy instead.
 */
final class Bucket extends ElementGroup {

    static final long NO_REFERENCE = -1;
    static final int CACHE_LINE_BYTES = 64;
    static final int OBJECT_BYTES = 24;

    private static final int EXPIRES = 0x80;
    private static final int PAGED = 0x7f;
    private static final int LONG_KEY = 0x7e;
    private static final int HASH_AT = 1;
    private static final int PAGE_AT = 5;
    private static final int OFFSET_AT = 9;
    private static final int PAGED_BYTES = 11;
    private static final int SLOT_BYTES = 3;
    private static final long LOW_BITS = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    /** The number of top hash bits that all keys in this bucket share. */
    final byte depth;

    private Blob data;
    private int count;

    Bucket(int depth, Blob data, int count) {
        this.depth = (byte) depth;
        this.data = data;
        this.count = count;
    }

    /** Returns a new bucket with the entries whose next bit in {@link #hashPrefixes} is set, or clear. */
    Bucket half(BlobCollection owner, int[] prefixes, boolean high) {
        int entries = 0;
        int bytes = 0;
        for (int i = 0; i < count; i++) {
            if ((prefixes[i] << depth < 0) == high) {
                entries++;
                bytes += entryBytes(i);
            }
        }
        Bucket half = unfilled(owner, depth + 1, entries, bytes);
        for (int i = 0, to = 0; i < count; i++) {
            if ((prefixes[i] << depth < 0) == high) {
                half.fill(to++, this, i);
            }
        }
        return half;
    }

    /** Returns a new bucket with the entries of this one and its sibling. */
    Bucket merged(BlobCollection owner, Bucket sibling) {
        Bucket both = unfilled(owner, depth - 1, count + sibling.count, start(count) + sibling.start(sibling.count));
        for (int i = 0; i < count; i++) {
            both.fill(i, this, i);
        }
        for (int i = 0; i < sibling.count; i++) {
            both.fill(count + i, sibling, i);
        }
        return both;
    }

    private static Bucket unfilled(BlobCollection owner, int depth, int entries, int bytes) {
        return new Bucket(
                depth, owner.allocate(BlobCollection.withSpare(SLOT_BYTES * slots(entries) + bytes)), entries);
    }

    private void fill(int index, Bucket from, int fromIndex) {
        int bytes = from.entryBytes(fromIndex);
        data.set(index, from.data.get(fromIndex));
        data.setChar(slots(count) + 2 * index, (char) (start(index) + bytes));
        data.write(at(index), from.data, from.at(fromIndex), bytes);
    }

    /** Returns a copy that replaces this frozen bucket. */
    Bucket writable() {
        return new Bucket(depth, data.writable(), count);
    }

    // ------------------------------------------------------------------ layout

    private static int slots(int entries) {
        return entries < Long.BYTES ? entries : entries + Long.BYTES - 1 & -Long.BYTES;
    }

    private int start(int index) {
        return index == 0 ? 0 : data.getChar(slots(count) + 2 * index - 2);
    }

    /** Returns the entry's offset in the blob. */
    private int at(int index) {
        return SLOT_BYTES * slots(count) + start(index);
    }

    /** Returns the key length, {@link #LONG_KEY} or {@link #PAGED}. */
    private int kind(int at) {
        return data.get(at) & EXPIRES - 1;
    }

    private int expiryBytes(int at) {
        return (data.get(at) & EXPIRES) == 0 ? 0 : Long.BYTES;
    }

    private int keyLength(int at, int kind) {
        return kind == LONG_KEY ? data.getChar(at + 1) : kind;
    }

    private static int headerBytes(int keyLength) {
        return keyLength < LONG_KEY ? 1 : 1 + Character.BYTES;
    }

    private long referenceAt(int at) {
        return EntryPages.reference(data.getInt(at + PAGE_AT), data.getChar(at + OFFSET_AT));
    }

    int count() {
        return count;
    }

    Blob data() {
        return data;
    }

    int usedBytes() {
        return at(count);
    }

    /** Returns the entry's size in this bucket, excluding its tag and end offset. */
    int entryBytes(int index) {
        return start(index + 1) - start(index);
    }

    // ------------------------------------------------------------------ reading

    /** Returns the reference of a paged entry, or {@link #NO_REFERENCE}. */
    long reference(int index) {
        int at = at(index);
        return kind(at) == PAGED ? referenceAt(at) : NO_REFERENCE;
    }

    /** Points the slices at the entry, first {@code key} and then {@code value}. Returns its expiry time, or -1. */
    long locate(int index, @Nullable EntryPages pages, Slice key, Slice value) {
        int at = at(index);
        int kind = kind(at);
        int expiryBytes = expiryBytes(at);
        int end = at(index + 1) - expiryBytes;
        if (kind == PAGED) {
            requireNonNull(pages).locate(referenceAt(at), key, value);
        } else {
            int keyLength = keyLength(at, kind);
            int keyAt = at + headerBytes(keyLength);
            key.pointAt(data, keyAt, keyLength);
            value.pointAt(data, keyAt + keyLength, end - keyAt - keyLength);
        }
        return expiryBytes == 0 ? -1 : data.getLong(end);
    }

    /** Returns the top 32 bits of each key's hash. */
    int[] hashPrefixes() {
        int[] prefixes = new int[count];
        Slice key = new Slice();
        for (int i = 0; i < count; i++) {
            int at = at(i);
            int kind = kind(at);
            if (kind == PAGED) {
                prefixes[i] = data.getInt(at + HASH_AT);
            } else {
                int keyLength = keyLength(at, kind);
                key.pointAt(data, at + headerBytes(keyLength), keyLength);
                prefixes[i] = (int) (key.hash() >>> Integer.SIZE);
            }
        }
        return prefixes;
    }

    /** Returns the entry's expiry time, or -1. */
    long expireAt(int index) {
        return expiryBytes(at(index)) == 0 ? -1 : data.getLong(at(index + 1) - Long.BYTES);
    }

    /** See {@link ExpiryIndex#deadline}. */
    long deadline(int index) {
        return ExpiryIndex.deadline(expireAt(index));
    }

    /** Returns the earliest {@link #deadline}. The caller knows that none is before {@code lowerBound}. */
    long earliestDeadline(long lowerBound) {
        long earliest = ExpiryIndex.NEVER;
        for (int i = 0; i < count && earliest > lowerBound; i++) {
            earliest = Math.min(earliest, deadline(i));
        }
        return earliest;
    }

    /** Returns the key's index, or -1. */
    int find(long hash, byte[] key, int offset, int length, @Nullable EntryPages pages) {
        for (int index = candidate(hash, 0); index < count; index = candidate(hash, index + 1)) {
            int at = at(index);
            int kind = kind(at);
            if (kind != PAGED) {
                if (keyLength(at, kind) == length
                        && data.compare(at + headerBytes(length), length, key, offset, length) == 0) {
                    return index;
                }
            } else if (data.getInt(at + HASH_AT) == (int) (hash >>> Integer.SIZE)
                    && requireNonNull(pages).hasKey(referenceAt(at), key, offset, length)) {
                return index;
            }
        }
        return -1;
    }

    /** Returns the index of the entry with this reference, or -1. */
    int findReference(long hash, long reference) {
        for (int index = candidate(hash, 0); index < count; index = candidate(hash, index + 1)) {
            if (reference(index) == reference) {
                return index;
            }
        }
        return -1;
    }

    /** Returns the first index from {@code from} on whose tag matches the hash, or the entry count. */
    private int candidate(long hash, int from) {
        long tags = (hash & 0xff) * LOW_BITS;
        for (int first = from; first < count; first += Long.BYTES) {
            long difference = data.getLong(first) ^ tags;
            long zeroBytes = difference - LOW_BITS & ~difference & HIGH_BITS;
            if (zeroBytes != 0) {
                return Math.min(count, first + (Long.numberOfTrailingZeros(zeroBytes) >>> 3));
            }
        }
        return count;
    }

    @Override
    public int prefetchFields() {
        return data.length();
    }

    /** Prefetches the tags and the end offsets. */
    @Override
    public int prefetchSlot(long hash) {
        return data.prefetch(0, SLOT_BYTES * slots(count));
    }

    /** Returns the index of the first entry whose tag matches, or else the index that a new entry would get. */
    @Override
    public int likelyPosition(long hash) {
        return candidate(hash, 0);
    }

    /** Prefetches the start of the entry: up to two cache lines. */
    @Override
    public int prefetchElement(int position) {
        int at = at(position);
        int last = data.length() - 1;
        return data.get(Math.min(at, last)) + data.get(Math.min(at + CACHE_LINE_BYTES / 2, last));
    }

    // ------------------------------------------------------------------ writing

    /**
     * Replaces an entry but not its expiry time, or adds one if the index is the entry count. Returns the offset in {@link
     * #data} at which the caller writes the key, followed by the value.
     */
    int putInline(BlobCollection owner, int index, long hash, int keyLength, int valueLength) {
        int header = headerBytes(keyLength);
        int at = put(owner, index, hash, Math.min(keyLength, LONG_KEY), header + keyLength + valueLength);
        if (keyLength >= LONG_KEY) {
            data.setChar(at + 1, (char) keyLength);
        }
        return at + header;
    }

    /** Like {@link #putInline}, for an entry in {@link EntryPages}. */
    void putPaged(BlobCollection owner, int index, long hash, long reference) {
        int at = put(owner, index, hash, PAGED, PAGED_BYTES);
        data.setInt(at + HASH_AT, (int) (hash >>> Integer.SIZE));
        data.setInt(at + PAGE_AT, EntryPages.number(reference));
        data.setChar(at + OFFSET_AT, EntryPages.offset(reference));
        if (data.isWrapper()) {
            // The value is too large for a cell now, so this part must be able to move off-heap too.
            data = owner.resized(data, usedBytes());
        }
    }

    private int put(BlobCollection owner, int index, long hash, int kind, int bytes) {
        if (index == count) {
            int at = append(owner, (byte) hash, bytes);
            data.set(at, (byte) kind);
            return at;
        }
        int at = at(index);
        int expiryBytes = expiryBytes(at);
        int end = at(index + 1) - expiryBytes;
        shift(owner, index, end, at + bytes - end);
        data.set(at, (byte) (expiryBytes == 0 ? kind : kind | EXPIRES));
        return at;
    }

    /** Sets the entry's expiry time, or removes it if the time is -1. */
    void setExpireAt(BlobCollection owner, int index, long millis) {
        int at = at(index);
        shift(owner, index, at(index + 1), (millis == -1 ? 0 : Long.BYTES) - expiryBytes(at));
        data.set(at, (byte) (millis == -1 ? kind(at) : kind(at) | EXPIRES));
        if (millis != -1) {
            data.setLong(at(index + 1) - Long.BYTES, millis);
        }
    }

    void remove(BlobCollection owner, int index) {
        shift(owner, index, at(index + 1), -entryBytes(index));
        int slots = slots(count);
        int bytes = start(count);
        count--;
        data.write(index, data, index + 1, count - index);
        data.write(slots + 2 * index, data, slots + 2 * index + 2, 2 * (count - index));
        int fewer = slots(count);
        if (fewer != slots) {
            data.write(fewer, data, slots, 2 * count);
            data.write(SLOT_BYTES * fewer, data, SLOT_BYTES * slots, bytes);
        }
    }

    /** Adopts an array that holds, or is about to hold, the used bytes of a bucket without paged entries. */
    @SuppressWarnings("ReferenceEquality")
    void adopt(byte[] array, int entries) {
        if (data.heapArray() != array) {
            data = Blob.wrap(array);
        }
        count = entries;
    }

    /** Sizes an empty bucket for inline entries whose keys and values have {@code bytes} bytes in total. */
    void presize(BlobCollection owner, int entries, int bytes) {
        data = owner.resized(data, SLOT_BYTES * slots(entries) + entries + bytes + Long.BYTES);
    }

    /** Releases spare capacity, except for the bytes that {@link #candidate} reads beyond the tags. */
    void trim(BlobCollection owner) {
        data = owner.trimmed(data, Math.max(count + Long.BYTES, usedBytes()));
    }

    /** Appends a slot for an entry of the given size and returns the offset at which to write the entry. */
    private int append(BlobCollection owner, byte tag, int bytes) {
        int slots = slots(count);
        int more = slots(count + 1);
        int start = start(count);
        setData(owner.grown(data, SLOT_BYTES * more + start + bytes));
        if (more != slots) {
            data.write(SLOT_BYTES * more, data, SLOT_BYTES * slots, start);
            data.write(more, data, slots, 2 * count);
        }
        data.set(count, tag);
        data.setChar(more + 2 * count, (char) (start + bytes));
        count++;
        return SLOT_BYTES * more + start;
    }

    /** Resizes the entry at the index, by moving all bytes from the offset {@code from} on. */
    private void shift(BlobCollection owner, int index, int from, int growth) {
        if (growth == 0) {
            return;
        }
        int used = usedBytes();
        if (growth > 0) {
            setData(owner.grown(data, used + growth));
        }
        Blob blob = data;
        blob.write(from + growth, blob, from, used - from);
        int end = slots(count) + 2 * count;
        int at = slots(count) + 2 * index;
        // Four end offsets at a time. Each stays within 16 bits, so no carry crosses them.
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            blob.setLong(at, blob.getLong(at) + growth * 0x0001_0001_0001_0001L);
        }
        for (; at < end; at += Character.BYTES) {
            blob.setChar(at, (char) (blob.getChar(at) + growth));
        }
        if (growth < 0) {
            setData(owner.fitted(data, used + growth));
        }
    }

    private void setData(Blob fitted) {
        // Skipping the store avoids the GC write barrier.
        if (fitted != data) {
            data = fitted;
        }
    }
}
