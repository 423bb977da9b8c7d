package dev.vedette.store.type.table;

import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.KeyHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A few dozen entries of a {@link PackedTable}, stored in one array in insertion order.
 *
 * <pre>
 *   tags              end offsets        entries                                 (spare)
 *   1 byte per slot   2 bytes per slot   key length (1 byte), key, value | ...
 * </pre>
 *
 * <p>A tag is eight bits of the key's hash, and a lookup compares eight tags at a time. End offsets are relative to the
 * first entry. The slot count is derived from the entry count, so the used bytes and the entry count fully describe a
 * bucket.
 *
 * <p>An entry larger than {@link #INLINE_BYTES_MAX} is stored in a separate array with a four-byte key length, so that
 * no write moves more than a few kilobytes.
 */
public final class Bucket extends ElementGroup {

    public static final int INLINE_BYTES_MAX = 256;

    /** Buckets of at least this depth get extra capacity. A table reaches this depth at about 50,000 entries. */
    private static final int ROOMY_DEPTH_MIN = 11;

    private static final int ROOM_BYTES_MAX = 1024;
    private static final int SLOT_BYTES = 3;
    private static final int OBJECT_BYTES = 40;
    private static final long LOW_BITS = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final int CACHE_LINE_BYTES = 64;
    private static final VarHandle CHARS = MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** The number of top hash bits that all keys in this bucket share. */
    final byte depth;
    /** The token of the only table that may modify this bucket. */
    final Object owner;

    private byte[] data;
    private int count;
    /** The separately stored large entries, by index; null if there are none. */
    private byte @Nullable [] @Nullable [] large;

    private long largeBytes;
    /** Whether another table may reference the large entries. If so, they are replaced instead of overwritten. */
    private boolean sharesLarge;

    /** Creates an empty bucket with capacity for the given number of entries and total entry bytes. */
    public Bucket(int depth, Object owner, int entries, int entryBytes) {
        this(depth, owner, new byte[withRoom(depth, SLOT_BYTES * slots(entries) + entryBytes)]);
    }

    private Bucket(int depth, Object owner, byte[] data) {
        this.depth = (byte) depth;
        this.owner = owner;
        this.data = data;
    }

    Bucket copyFor(Object newOwner) {
        Bucket copy = new Bucket(depth, newOwner, data.clone());
        copy.count = count;
        copy.large = large == null ? null : large.clone();
        copy.largeBytes = largeBytes;
        copy.sharesLarge = true;
        return copy;
    }

    // ------------------------------------------------------------------ layout

    private static int slots(int entries) {
        return entries < Long.BYTES ? entries : entries + Long.BYTES - 1 & -Long.BYTES;
    }

    private static int withRoom(int bytes) {
        return bytes + Math.max(32, bytes >>> 2);
    }

    /**
     * Returns the capacity to allocate. In a large table, a bucket of short entries gets enough to last until it
     * splits, because each reallocation would leave garbage in the old generation.
     */
    private static int withRoom(int depth, int bytes) {
        return depth < ROOMY_DEPTH_MIN
                ? withRoom(bytes)
                : Math.max(withRoom(bytes), bytes + Math.min(bytes, ROOM_BYTES_MAX));
    }

    private int entriesAt() {
        return SLOT_BYTES * slots(count);
    }

    private int end(int index) {
        return (char) CHARS.get(data, slots(count) + 2 * index);
    }

    private int start(int index) {
        return index == 0 ? 0 : end(index - 1);
    }

    private byte @Nullable [] large(int index) {
        return large == null || index >= large.length ? null : large[index];
    }

    public int count() {
        return count;
    }

    public byte[] data() {
        return data;
    }

    /** Returns the number of bytes of {@link #data} in use. */
    public int usedBytes() {
        return entriesAt() + start(count);
    }

    /** Returns the entry's size within {@link #data}, excluding its tag and end offset. */
    int inlineBytes(int index) {
        return end(index) - start(index);
    }

    boolean hasLarge() {
        return large != null;
    }

    public long memoryBytes() {
        return OBJECT_BYTES + arrayBytes(data.length) + (large == null ? 0 : arrayBytes(4 * large.length) + largeBytes);
    }

    private static long arrayBytes(int length) {
        return 12L + length + 7 & ~7L;
    }

    // ------------------------------------------------------------------ reading

    /** Returns the array that holds the entry's key, immediately followed by its value. */
    public byte[] array(int index) {
        byte[] own = large(index);
        return own == null ? data : own;
    }

    public int keyOffset(int index) {
        return large(index) == null ? entriesAt() + start(index) + 1 : Integer.BYTES;
    }

    public int keyLength(int index) {
        byte[] own = large(index);
        return own == null ? data[entriesAt() + start(index)] & 0xff : (int) INTS.get(own, 0);
    }

    public int valueEnd(int index) {
        byte[] own = large(index);
        return own == null ? entriesAt() + end(index) : own.length;
    }

    public long hash(int index) {
        return KeyHash.of(array(index), keyOffset(index), keyLength(index));
    }

    public void visit(int index, PairVisitor visitor) {
        byte[] array = array(index);
        int key = keyOffset(index);
        int value = key + keyLength(index);
        visitor.pair(array, key, value - key, array, value, valueEnd(index) - value);
    }

    /** Returns the key's index, or -1. */
    public int find(long hash, byte[] key, int offset, int length) {
        for (int first = 0; first < count; first += Long.BYTES) {
            for (long matches = matches(first, hash); matches != 0; matches &= matches - 1) {
                int index = first + (Long.numberOfTrailingZeros(matches) >>> 3);
                if (index < count && keyLength(index) == length) {
                    int at = keyOffset(index);
                    if (Arrays.equals(array(index), at, at + length, key, offset, offset + length)) {
                        return index;
                    }
                }
            }
        }
        return -1;
    }

    /** Compares eight tags with the hash and sets the high bit of each matching byte. False positives are possible. */
    private long matches(int first, long hash) {
        long difference = (long) LONGS.get(data, first) ^ (hash & 0xff) * LOW_BITS;
        return difference - LOW_BITS & ~difference & HIGH_BITS;
    }

    @Override
    public int prefetchFields() {
        return count;
    }

    /** Prefetches the tags, the end offsets and the array of large entries. */
    @Override
    public int prefetchSlot(long hash) {
        int last = Math.max(0, entriesAt() - 1);
        return data[0]
                + data[Math.min(last, CACHE_LINE_BYTES)]
                + data[Math.min(last, 2 * CACHE_LINE_BYTES)]
                + data[last]
                + (large == null ? 0 : large.length);
    }

    /**
     * Returns the offset of the first entry whose tag matches, or {@code ~index} if that entry is large. Without a
     * match, returns the offset at which a new entry would be added.
     */
    @Override
    public int likelyPosition(long hash) {
        for (int first = 0; first < count; first += Long.BYTES) {
            long matches = matches(first, hash);
            int index = first + (Long.numberOfTrailingZeros(matches) >>> 3);
            if (matches != 0 && index < count) {
                return large(index) == null ? entriesAt() + start(index) : ~index;
            }
        }
        return usedBytes();
    }

    /** Prefetches the start of the entry: up to two cache lines, or up to six for a large entry. */
    @Override
    public int prefetchElement(int position) {
        if (position < 0) {
            byte[] own = array(~position);
            int end = own.length - 1;
            return own[CACHE_LINE_BYTES - 1]
                    + own[2 * CACHE_LINE_BYTES - 1]
                    + own[3 * CACHE_LINE_BYTES - 1]
                    + own[4 * CACHE_LINE_BYTES - 1]
                    + own[Math.min(end, 5 * CACHE_LINE_BYTES - 1)];
        }
        int last = data.length - 1;
        return data[Math.min(position, last)] + data[Math.min(position + CACHE_LINE_BYTES / 2, last)];
    }

    // ------------------------------------------------------------------ writing

    /** Adds an entry. The key must not be present. */
    public void add(
            long hash, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        byte[] own = largeEntry(key, keyOffset, keyLength, value, valueOffset, valueLength);
        if (own == null) {
            int at = append((byte) hash, 1 + keyLength + valueLength);
            write(at, key, keyOffset, keyLength, value, valueOffset, valueLength);
        } else {
            append((byte) hash, 0);
            setLarge(count - 1, own);
        }
    }

    /** Adds an entry from another bucket. */
    void addFrom(Bucket other, int index) {
        int bytes = other.inlineBytes(index);
        int at = append(other.data[index], bytes);
        if (bytes > 0) {
            System.arraycopy(other.data, other.entriesAt() + other.start(index), data, at, bytes);
        } else {
            setLarge(count - 1, other.large(index));
            sharesLarge |= other.sharesLarge || other.owner != owner;
        }
    }

    /** Replaces the value of the entry at the index. {@code key} must be that entry's key. */
    void replace(int index, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        int valueAt = keyOffset(index) + keyLength;
        if (valueEnd(index) - valueAt == valueLength && !(sharesLarge && large(index) != null)) {
            System.arraycopy(value, valueOffset, array(index), valueAt, valueLength);
            return;
        }
        byte[] own = largeEntry(key, keyOffset, keyLength, value, valueOffset, valueLength);
        resize(index, own == null ? 1 + keyLength + valueLength : 0);
        setLarge(index, own);
        if (own == null) {
            write(entriesAt() + start(index), key, keyOffset, keyLength, value, valueOffset, valueLength);
        }
    }

    public void remove(int index) {
        resize(index, 0);
        setLarge(index, null);
        if (large != null && index < large.length) {
            System.arraycopy(large, index + 1, large, index, large.length - index - 1);
            large[large.length - 1] = null;
        }
        int slots = slots(count);
        int bytes = start(count);
        count--;
        System.arraycopy(data, index + 1, data, index, count - index);
        System.arraycopy(data, slots + 2 * index + 2, data, slots + 2 * index, 2 * (count - index));
        int fewer = slots(count);
        if (fewer != slots) {
            System.arraycopy(data, slots, data, fewer, 2 * count);
            System.arraycopy(data, SLOT_BYTES * slots, data, SLOT_BYTES * fewer, bytes);
        }
    }

    /** Adopts an array that holds, or is about to hold, the used bytes of a bucket without large entries. */
    public void adopt(byte[] array, int entries) {
        if (data != array) {
            data = array;
        }
        count = entries;
        large = null;
        largeBytes = 0;
    }

    /** Copies the data to a new array without spare capacity. */
    void trim() {
        data = Arrays.copyOf(data, Math.max(Long.BYTES, usedBytes()));
    }

    void shrinkIfSparse() {
        int wanted = withRoom(depth, usedBytes());
        if (data.length > wanted + (wanted >>> 1)) {
            data = Arrays.copyOf(data, wanted);
        }
    }

    /** Appends a slot for an entry of the given size and returns the offset at which to write the entry. */
    private int append(byte tag, int bytes) {
        int slots = slots(count);
        int more = slots(count + 1);
        int start = start(count);
        ensure(SLOT_BYTES * more + start + bytes);
        if (more != slots) {
            System.arraycopy(data, SLOT_BYTES * slots, data, SLOT_BYTES * more, start);
            System.arraycopy(data, slots, data, more, 2 * count);
        }
        data[count] = tag;
        CHARS.set(data, more + 2 * count, (char) (start + bytes));
        count++;
        return SLOT_BYTES * more + start;
    }

    private void resize(int index, int bytes) {
        int growth = bytes - inlineBytes(index);
        if (growth == 0) {
            return;
        }
        int used = usedBytes();
        int next = entriesAt() + end(index);
        ensure(used + growth);
        byte[] array = data;
        System.arraycopy(array, next, array, next + growth, used - next);
        int endsEnd = slots(count) + 2 * count;
        for (int at = slots(count) + 2 * index; at < endsEnd; at += 2) {
            CHARS.set(array, at, (char) ((char) CHARS.get(array, at) + growth));
        }
    }

    private void ensure(int bytes) {
        if (bytes > data.length) {
            data = Arrays.copyOf(data, withRoom(bytes));
        }
    }

    private void write(
            int at, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        data[at] = (byte) keyLength;
        System.arraycopy(key, keyOffset, data, at + 1, keyLength);
        System.arraycopy(value, valueOffset, data, at + 1 + keyLength, valueLength);
    }

    /** Encodes a large entry as a separate array. Returns null if the entry is small enough to be stored inline. */
    private static byte @Nullable [] largeEntry(
            byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        if (1L + keyLength + valueLength <= INLINE_BYTES_MAX) {
            return null;
        }
        byte[] entry = new byte[Math.addExact(Integer.BYTES + keyLength, valueLength)];
        INTS.set(entry, 0, keyLength);
        System.arraycopy(key, keyOffset, entry, Integer.BYTES, keyLength);
        System.arraycopy(value, valueOffset, entry, Integer.BYTES + keyLength, valueLength);
        return entry;
    }

    private void setLarge(int index, byte @Nullable [] entry) {
        byte[] before = large(index);
        if (before == null && entry == null) {
            return;
        }
        if (large == null) {
            large = new byte[slots(count)][];
        } else if (index >= large.length) {
            large = Arrays.copyOf(large, slots(count));
        }
        Objects.requireNonNull(large)[index] = entry;
        largeBytes += (entry == null ? 0 : arrayBytes(entry.length)) - (before == null ? 0 : arrayBytes(before.length));
        if (largeBytes == 0) {
            large = null;
        }
    }
}
