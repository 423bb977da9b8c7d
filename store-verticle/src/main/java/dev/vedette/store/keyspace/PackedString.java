package dev.vedette.store.keyspace;

import static dev.vedette.store.keyspace.NativeMemory.ALL;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A look at a string that is packed with its key outside of the heap, and the one place that knows how:
 *
 * <pre>
 *   0      1           2..4    5..6          7
 *   flags  key length  access  value length  [key length]  [expire]  key  value
 *   |      0xff: it                          4 bytes       8 bytes
 *   |      stands behind                                   (if TTL)
 *   +-- bit 0: the short form, see below
 *       bit 1: value is a 64-bit integer, 8 bytes
 *       bit 2: a TTL is there
 *       bit 3: no snapshot in progress has seen it (see {@link Keyspace#mayOverwrite})
 *       bit 4: OBJECT ENCODING says raw whatever the length (the string was appended to)
 *       bits 5 to 7: 0, or the type of the {@link PackedCollection} that the value is; 7: a free cell (see {@link Cells})
 *
 *   0..1                                                 2..4    5
 *   flags (4 bits), value length (6), key length (6)     access  [expire]  key  value
 * </pre>
 *
 * <p>The short form is for keys and values of up to 63 bytes each. Raw strings and collections never have it: their length
 * changes in place.
 *
 * <p>It stands in one of the {@link Cells}, or is a snapshot's copy. A look is good until the entry goes, and until a few
 * more have been asked for. Numbers are in little-endian order. An entry is at least eight bytes.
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
    /** Up to here a loop is quicker than a call. */
    private static final int SHORT_COPY_MAX = 64;

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfChar CHAR = ValueLayout.JAVA_CHAR_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final byte[] NOTHING = {};

    /** Gives the collection that a cell holds. */
    @FunctionalInterface
    interface Collections {
        PackableValue at(int place, long address);
    }

    private final Collections collections;
    private long address;
    private int place;
    private byte[] copied = NOTHING;

    PackedString(Collections collections) {
        this.collections = collections;
    }

    boolean isCollection() {
        return PackedCollection.isAt(address);
    }

    /** The value of an entry for which {@link #isCollection} holds. */
    PackableValue collection() {
        return collections.at(place, address);
    }

    /** Looks at a cell. */
    void lookAt(long cell, int cellPlace) {
        address = cell;
        place = cellPlace;
    }

    long address() {
        return address;
    }

    /** The cell. */
    int place() {
        return place;
    }

    /**
     * The entry's bytes as they are now, from 0 on, longer than it by some: a copy that lasts until this looks elsewhere,
     * and that {@link #writeBack} takes the value from. Of a collection, only up to the end of the key.
     */
    byte[] bytes() {
        int size = isCollection() ? (int) (valueAddress(address, header(address)) - address) : size(address);
        if (copied.length < size) {
            copied = new byte[size + 64];
        }
        copyOut(address, copied, 0, size);
        return copied;
    }

    /** Makes the value what it is in {@link #bytes}, of the same length. */
    void writeBack() {
        long header = header(address);
        long from = valueAddress(address, header);
        copyIn(copied, (int) (from - address), from, valueLength(header));
    }

    /** Writes the value, whose length is already there. */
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

    /** Copies bytes to another place, which may overlap. */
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
            // The last eight, some of them once more.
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

    /** Bytes of an entry with such flags and lengths; beyond what an int holds, some number above all cells'. */
    static int size(int flags, int keyLength, int valueLength, boolean ttl) {
        int header = fitsShortForm(flags, keyLength, valueLength)
                ? SHORT_HEADER_BYTES
                : HEADER_BYTES + (keyLength < LONG_KEY ? 0 : 4);
        long size = (long) header + (ttl ? 8 : 0) + keyLength + valueLength;
        return (int) Math.max(SIZE_MIN, Math.min(size, Integer.MAX_VALUE));
    }

    /** Bytes of the entry there. */
    static int size(long address) {
        long header = header(address);
        return (int) (valueAddress(address, header) + valueLength(header) - address);
    }

    /** Writes all but the value: that follows at {@link #valueAddress}. */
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

    /** The first eight bytes, of which the accessors below make something. */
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
     * Writes the entry with another time, or without one ({@code expireAt} -1). The target may be where the entry is.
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
        // The whole word: a read of it after a narrower write would stall the processor.
        ALL.set(LONG, address, header(address) & ~(0xffffffL << 16) | (access & 0xffffffL) << 16);
    }

    /** For a raw string or a collection. */
    static void setValueLength(long address, int length) {
        ALL.set(CHAR, address + 5, (char) length);
    }

    /** The integer of an entry that is one. */
    static long integer(long address) {
        return ALL.get(LONG, valueAddress(address, header(address)));
    }

    static void setInteger(long address, long value) {
        ALL.set(LONG, valueAddress(address, header(address)), value);
    }

    /** Reads the end of the entry. */
    static int warm(long address) {
        return ALL.get(JAVA_BYTE, address + size(address) - 1);
    }

    // ------------------------------------------------------------------ free cells

    static boolean isFree(long cell) {
        return ALL.get(JAVA_BYTE, cell) == FREE;
    }

    /** Where the next free cell is, as {@link #markFree} has been told. */
    static char link(long cell) {
        return ALL.get(CHAR, cell + 1);
    }

    static void markFree(long cell, char next) {
        ALL.set(JAVA_BYTE, cell, FREE);
        ALL.set(CHAR, cell + 1, next);
    }

    /** The same key and value as an object entry. */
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

    /** A copy of the value as GET would answer it. */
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
