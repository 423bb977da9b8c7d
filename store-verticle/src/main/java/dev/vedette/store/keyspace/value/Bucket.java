package dev.vedette.store.keyspace.value;

import dev.vedette.store.keyspace.ElementGroup;
import dev.vedette.store.keyspace.KeyHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Some dozen entries of a {@link PackedTable} in one array, in the order of their arrival.
 *
 * <pre>
 *   tags            ends             entries                                   (room)
 *   1 byte a slot   2 bytes a slot   key length (1 byte), key, value | ...
 * </pre>
 *
 * <p>A tag is eight bits of the key's hash; a search compares eight tags at a time. An end is counted from the first
 * entry. The number of slots follows from the number of entries, so the used bytes and the count are the whole state.
 *
 * <p>An entry of more than {@link #INLINE_BYTES_MAX} bytes takes no bytes here. It is an array of its own, with four bytes
 * of key length, so that no change moves more than a few kilobytes.
 */
final class Bucket extends ElementGroup {

    static final int INLINE_BYTES_MAX = 256;

    /** Of a table of some 50,000 entries. */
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

    /** The hashes of all keys here share their first so many bits. */
    final byte depth;
    /** The token of the only table that may change this bucket. */
    final Object owner;

    private byte[] data;
    private int count;
    /** The large entries, by index; null when there are none. */
    private byte @Nullable [] @Nullable [] large;

    private long largeBytes;
    /** Another table may have the large entries too: they are replaced, not overwritten. */
    private boolean sharesLarge;

    /** An empty bucket with room for so many entries of so many bytes together. */
    Bucket(int depth, Object owner, int entries, int entryBytes) {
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

    /** In a large table a bucket of short entries has room until it splits: each copy would be garbage in the old generation. */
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

    int count() {
        return count;
    }

    byte[] data() {
        return data;
    }

    /** How much of {@link #data} is in use. */
    int usedBytes() {
        return entriesAt() + start(count);
    }

    /** How much of it that entry takes, without its slot. */
    int inlineBytes(int index) {
        return end(index) - start(index);
    }

    boolean hasLarge() {
        return large != null;
    }

    long memoryBytes() {
        return OBJECT_BYTES + arrayBytes(data.length) + (large == null ? 0 : arrayBytes(4 * large.length) + largeBytes);
    }

    private static long arrayBytes(int length) {
        return 12L + length + 7 & ~7L;
    }

    // ------------------------------------------------------------------ reading

    /** The array that holds the entry's key and, right behind it, the value. */
    byte[] array(int index) {
        byte[] own = large(index);
        return own == null ? data : own;
    }

    int keyOffset(int index) {
        return large(index) == null ? entriesAt() + start(index) + 1 : Integer.BYTES;
    }

    int keyLength(int index) {
        byte[] own = large(index);
        return own == null ? data[entriesAt() + start(index)] & 0xff : (int) INTS.get(own, 0);
    }

    int valueEnd(int index) {
        byte[] own = large(index);
        return own == null ? entriesAt() + end(index) : own.length;
    }

    long hash(int index) {
        return KeyHash.of(array(index), keyOffset(index), keyLength(index));
    }

    void show(int index, HashValue.PairVisitor visitor) {
        byte[] array = array(index);
        int key = keyOffset(index);
        int value = key + keyLength(index);
        visitor.pair(array, key, value - key, array, value, valueEnd(index) - value);
    }

    /** The index of that key, or -1. */
    int find(long hash, byte[] key, int offset, int length) {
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

    /** Of eight tags, the high bit of each that is the hash's; now and then of another one as well. */
    private long matches(int first, long hash) {
        long difference = (long) LONGS.get(data, first) ^ (hash & 0xff) * LOW_BITS;
        return difference - LOW_BITS & ~difference & HIGH_BITS;
    }

    @Override
    public int warmFields() {
        return count;
    }

    /** Reads tags, ends, and where the large entries are. */
    @Override
    public int warmSlot(long hash) {
        int last = Math.max(0, entriesAt() - 1);
        return data[0]
                + data[Math.min(last, CACHE_LINE_BYTES)]
                + data[Math.min(last, 2 * CACHE_LINE_BYTES)]
                + data[last]
                + (large == null ? 0 : large.length);
    }

    /** Where the entry begins that probably has that hash, or else a new one would; the complement of a large one's index. */
    @Override
    public int likelyPlace(long hash) {
        for (int first = 0; first < count; first += Long.BYTES) {
            long matches = matches(first, hash);
            int index = first + (Long.numberOfTrailingZeros(matches) >>> 3);
            if (matches != 0 && index < count) {
                return large(index) == null ? entriesAt() + start(index) : ~index;
            }
        }
        return usedBytes();
    }

    /** Reads the beginning of the entry, which may lie in two cache lines; of a large one, up to six. */
    @Override
    public int warmElement(int place) {
        if (place < 0) {
            byte[] own = array(~place);
            int end = own.length - 1;
            return own[CACHE_LINE_BYTES - 1]
                    + own[2 * CACHE_LINE_BYTES - 1]
                    + own[3 * CACHE_LINE_BYTES - 1]
                    + own[4 * CACHE_LINE_BYTES - 1]
                    + own[Math.min(end, 5 * CACHE_LINE_BYTES - 1)];
        }
        int last = data.length - 1;
        return data[Math.min(place, last)] + data[Math.min(place + CACHE_LINE_BYTES / 2, last)];
    }

    // ------------------------------------------------------------------ changing

    /** Adds an entry whose key is not there. */
    void add(long hash, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        byte[] own = largeEntry(key, keyOffset, keyLength, value, valueOffset, valueLength);
        if (own == null) {
            int at = append((byte) hash, 1 + keyLength + valueLength);
            write(at, key, keyOffset, keyLength, value, valueOffset, valueLength);
        } else {
            append((byte) hash, 0);
            setLarge(count - 1, own);
        }
    }

    /** Adds an entry of another bucket. */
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

    /** Gives the entry of that index, which has that key, another value. */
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

    void remove(int index) {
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

    /** Takes over an array that holds, or is about to hold, the used bytes of a bucket without large entries. */
    void adopt(byte[] array, int entries) {
        if (data != array) {
            data = array;
        }
        count = entries;
        large = null;
        largeBytes = 0;
    }

    /** Moves to a new array without spare room. */
    void trim() {
        data = Arrays.copyOf(data, Math.max(Long.BYTES, usedBytes()));
    }

    void shrinkIfSparse() {
        int wanted = withRoom(depth, usedBytes());
        if (data.length > wanted + (wanted >>> 1)) {
            data = Arrays.copyOf(data, wanted);
        }
    }

    /** Adds a slot for an entry of so many bytes; answers where they go. */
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

    /** The entry as an array of its own; null when it is short enough to go without. */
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
