package dev.vedette.keyspace;

import static dev.vedette.keyspace.NativeMemory.ALL;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.vedette.syntax.Decimals;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A view of an off-heap entry that packs a key and its string value together. This class defines the layout:
 *
 * <pre>
 *   0      1           2..4    5..6          7
 *   flags  key length  access  value length  [key length]  [expire]  key  value
 *   |      0xff: see the                     4 bytes       8 bytes
 *   |      4-byte field                                    (if TTL)
 *   +-- bit 0: short form, see below
 *       bit 1: the value is a 64-bit integer (8 bytes)
 *       bit 2: the entry has a TTL
 *       bit 3: the entry is newer than all active snapshots (see {@link Keyspace#mayOverwrite})
 *       bit 4: OBJECT ENCODING is raw regardless of length (the string was modified in place)
 *       bits 5 to 7: 0 for a string, a {@link PackedCollection} type, or 7 for a free cell (see {@link Cells})
 *
 *   0..1                                                 2..4    5
 *   flags (4 bits), value length (6), key length (6)     access  [expire]  key  value
 * </pre>
 *
 * <p>The short form is used if the key and the value each have at most 63 bytes. Raw strings and collections never use
 * it, because their length changes in place. Numbers are little-endian, and an entry takes at least eight bytes.
 *
 * <p>A view is valid until its entry is removed or the view is reused (see {@link Cells#view}).
 */
final class PackedString {

    static final int INTEGER = 2;
    static final int TTL = 4;
    static final int UNSEEN = 8;
    static final int RAW = 0x10;
    static final int TYPE = 0xe0;

    private static final int SHORT_FORM = 1;
    private static final byte FREE = (byte) TYPE;
    private static final int SHORT_HEADER_BYTES = 5;
    private static final int SHORT_LENGTH_MAX = 63;
    private static final int HEADER_BYTES = 7;
    private static final int SIZE_MIN = 8;
    private static final int LONG_KEY = 0xff;
    /** Up to this length, a loop is faster than a bulk copy call. */
    private static final int SHORT_COPY_MAX = 64;

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfChar CHAR = ValueLayout.JAVA_CHAR_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final byte[] NOTHING = {};

    /** Resolves a cell to its collection object. */
    @FunctionalInterface
    interface Collections {
        PackableValue at(int cellId, long address);
    }

    private final Collections collections;
    private long address;
    private int cellId;
    private byte[] copied = NOTHING;

    PackedString(Collections collections) {
        this.collections = collections;
    }

    boolean isCollection() {
        return PackedCollection.isAt(address);
    }

    /** Returns the value of an entry for which {@link #isCollection} is true. */
    PackableValue collection() {
        return collections.at(cellId, address);
    }

    /** Points this view at a cell. */
    void pointAt(long cell, int id) {
        address = cell;
        cellId = id;
    }

    long address() {
        return address;
    }

    /** Returns the cell ID. */
    int cellId() {
        return cellId;
    }

    /**
     * Copies the entry to the start of a reused array, which may be longer than the entry, and returns the array. For a
     * collection, only the header and key are copied. The copy is valid until the view is reused.
     */
    byte[] bytes() {
        int size = isCollection() ? (int) (valueAddress(address, header(address)) - address) : size(address);
        if (copied.length < size) {
            copied = new byte[size + 64];
        }
        copyOut(address, copied, 0, size);
        return copied;
    }

    /** Writes the value bytes. The header must already hold their length. */
    void setValue(byte[] from, int offset, int length) {
        copyIn(from, offset, valueAddress(address, header(address)), length);
    }

    // ------------------------------------------------------------------ memory

    static void copyOut(long from, byte[] to, int at, int length) {
        if (length > SHORT_COPY_MAX) {
            MemorySegment.copy(ALL, JAVA_BYTE, from, to, at, length);
            return;
        }
        int i = 0;
        for (; i <= length - 8; i += 8) {
            LONGS.set(to, at + i, ALL.get(LONG, from + i));
        }
        for (; i < length; i++) {
            to[at + i] = ALL.get(JAVA_BYTE, from + i);
        }
    }

    static void copyIn(byte[] from, int at, long to, int length) {
        if (length > SHORT_COPY_MAX) {
            MemorySegment.copy(from, at, ALL, JAVA_BYTE, to, length);
            return;
        }
        int i = 0;
        for (; i <= length - 8; i += 8) {
            ALL.set(LONG, to + i, (long) LONGS.get(from, at + i));
        }
        for (; i < length; i++) {
            ALL.set(JAVA_BYTE, to + i, from[at + i]);
        }
    }

    /** Copies bytes between two addresses. The ranges may overlap. */
    static void copy(long from, long to, long length) {
        MemorySegment.copy(ALL, from, ALL, to, length);
    }

    static void clear(long from, long length) {
        ALL.asSlice(from, length).fill((byte) 0);
    }

    private static boolean equal(long address, byte[] key, int offset, int length) {
        int i = 0;
        for (; i <= length - 8; i += 8) {
            if (ALL.get(LONG, address + i) != (long) LONGS.get(key, offset + i)) {
                return false;
            }
        }
        if (i < length && length >= 8) {
            // Compare the last eight bytes, overlapping the previous comparison.
            return ALL.get(LONG, address + length - 8) == (long) LONGS.get(key, offset + length - 8);
        }
        for (; i < length; i++) {
            if (ALL.get(JAVA_BYTE, address + i) != key[offset + i]) {
                return false;
            }
        }
        return true;
    }

    // ------------------------------------------------------------------ layout

    private static boolean fitsShortForm(int flags, int keyLength, int valueLength) {
        return (flags & (RAW | TYPE)) == 0 && (keyLength | valueLength) <= SHORT_LENGTH_MAX;
    }

    private static boolean isShortForm(long header) {
        return (header & SHORT_FORM) != 0;
    }

    /** Returns the size of an entry with the given flags and lengths, capped at {@link Integer#MAX_VALUE}. */
    static int size(int flags, int keyLength, int valueLength, boolean ttl) {
        int header = fitsShortForm(flags, keyLength, valueLength)
                ? SHORT_HEADER_BYTES
                : HEADER_BYTES + (keyLength < LONG_KEY ? 0 : 4);
        long size = (long) header + (ttl ? 8 : 0) + keyLength + valueLength;
        return (int) Math.max(SIZE_MIN, Math.min(size, Integer.MAX_VALUE));
    }

    /** Returns the size of the entry at the address. */
    static int size(long address) {
        long header = header(address);
        return (int) (valueAddress(address, header) + valueLength(header) - address);
    }

    /** Writes the header, expiry time and key. The caller writes the value at {@link #valueAddress}. */
    static void write(
            long address,
            int flags,
            int access,
            byte[] key,
            int keyOffset,
            int keyLength,
            int valueLength,
            long expireAt) {
        long header = flags | (expireAt < 0 ? 0 : TTL) | (long) access << 16;
        long to;
        if (fitsShortForm(flags, keyLength, valueLength)) {
            ALL.set(LONG, address, header | SHORT_FORM | (long) valueLength << 4 | (long) keyLength << 10);
            to = address + SHORT_HEADER_BYTES;
        } else {
            ALL.set(LONG, address, header | (long) Math.min(keyLength, LONG_KEY) << 8 | (long) valueLength << 40);
            to = address + HEADER_BYTES;
            if (keyLength >= LONG_KEY) {
                ALL.set(INT, to, keyLength);
                to += 4;
            }
        }
        if (expireAt >= 0) {
            ALL.set(LONG, to, expireAt);
            to += 8;
        }
        copyIn(key, keyOffset, to, keyLength);
    }

    /** Returns the entry's first eight bytes, which the accessors below decode. */
    static long header(long address) {
        return ALL.get(LONG, address);
    }

    static int flags(long header) {
        return (int) header & (isShortForm(header) ? INTEGER | TTL | UNSEEN : 0xff);
    }

    static boolean isUnseen(long address) {
        return (ALL.get(JAVA_BYTE, address) & UNSEEN) != 0;
    }

    static void setUnseen(long address) {
        ALL.set(JAVA_BYTE, address, (byte) (ALL.get(JAVA_BYTE, address) | UNSEEN));
    }

    static void setSeen(long address) {
        ALL.set(JAVA_BYTE, address, (byte) (ALL.get(JAVA_BYTE, address) & ~UNSEEN));
    }

    static int valueLength(long header) {
        return isShortForm(header) ? (int) header >>> 4 & SHORT_LENGTH_MAX : (int) (header >>> 40) & 0xffff;
    }

    private static int keyLengthByte(long header) {
        return (int) header >>> 8 & 0xff;
    }

    static int keyLength(long address, long header) {
        int length = keyLengthByte(header);
        if (isShortForm(header)) {
            return length >>> 2;
        }
        return length < LONG_KEY ? length : ALL.get(INT, address + HEADER_BYTES);
    }

    static long keyAddress(long address, long header) {
        int headerBytes =
                isShortForm(header) ? SHORT_HEADER_BYTES : HEADER_BYTES + (keyLengthByte(header) < LONG_KEY ? 0 : 4);
        return address + headerBytes + ((header & TTL) == 0 ? 0 : 8);
    }

    static long valueAddress(long address, long header) {
        return keyAddress(address, header) + keyLength(address, header);
    }

    static boolean hasKey(long address, byte[] key, int offset, int length) {
        long header = header(address);
        return keyLength(address, header) == length && equal(keyAddress(address, header), key, offset, length);
    }

    static long expireAt(long address) {
        long header = header(address);
        return (header & TTL) == 0 ? -1 : ALL.get(LONG, keyAddress(address, header) - 8);
    }

    /**
     * Copies the entry to {@code target} with a new expiry time, or with none if {@code expireAt} is -1. The target may
     * equal {@code address}.
     */
    static void writeWithExpiry(long address, long target, long expireAt) {
        long header = header(address);
        long from = keyAddress(address, header);
        long length = (long) keyLength(address, header) + valueLength(header);
        long upToExpiry = from - address - ((header & TTL) == 0 ? 0 : 8);
        long to = target + upToExpiry + (expireAt < 0 ? 0 : 8);
        copy(from, to, length);
        if (target != address) {
            copy(address, target, upToExpiry);
        }
        ALL.set(JAVA_BYTE, target, (byte) (header & ~TTL | (expireAt < 0 ? 0 : TTL)));
        if (expireAt >= 0) {
            ALL.set(LONG, to - 8, expireAt);
        }
    }

    static int access(long address) {
        return (int) (header(address) >>> 16) & 0xffffff;
    }

    static void setAccess(long address, int access) {
        // Write the whole word: a wide read after a narrow write causes a store-forwarding stall.
        ALL.set(LONG, address, header(address) & ~(0xffffffL << 16) | (access & 0xffffffL) << 16);
    }

    /** Sets the value length of a raw string or a collection. Not valid for the short form. */
    static void setValueLength(long address, int length) {
        ALL.set(CHAR, address + 5, (char) length);
    }

    /** Returns the value of an integer entry. */
    static long integer(long address) {
        return ALL.get(LONG, valueAddress(address, header(address)));
    }

    static void setInteger(long address, long value) {
        ALL.set(LONG, valueAddress(address, header(address)), value);
    }

    /** Prefetches the entry by reading its header and last byte. */
    static int prefetch(long address) {
        return ALL.get(JAVA_BYTE, address + size(address) - 1);
    }

    // ------------------------------------------------------------------ free cells

    static boolean isFree(long cell) {
        return ALL.get(JAVA_BYTE, cell) == FREE;
    }

    /** Returns the free-list link that {@link #markFree} stored. */
    static char link(long cell) {
        return ALL.get(CHAR, cell + 1);
    }

    static void markFree(long cell, char next) {
        ALL.set(JAVA_BYTE, cell, FREE);
        ALL.set(CHAR, cell + 1, next);
    }

    /** Converts this entry to an equivalent heap entry. */
    Entry unpacked() {
        Value value;
        if (isCollection()) {
            PackableValue collection = collection();
            collection.detach();
            value = collection;
        } else {
            value = new StringValue(value(address), (flags(header(address)) & RAW) != 0);
        }
        return new Entry(Entries.key(this), value, expireAt(address), access(address));
    }

    /** Returns a copy of the value. An integer is formatted as decimal text. */
    static byte[] value(long address) {
        long header = header(address);
        if ((flags(header) & INTEGER) != 0) {
            return Decimals.bytes(integer(address));
        }
        byte[] value = new byte[valueLength(header)];
        copyOut(valueAddress(address, header), value, 0, value.length);
        return value;
    }
}
