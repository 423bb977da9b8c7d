package dev.vedette.keyspace;

import dev.vedette.syntax.Decimals;
import java.util.Arrays;

/**
 * A heap string that can grow in place through APPEND, SETRANGE and SETBIT. Used for strings that do not fit in a cell.
 *
 * <p>Like a Redis string, it keeps spare capacity so that appends take amortized constant time per byte. A large string
 * has spare capacity from the start, because the GC allocates whole heap regions for it anyway. Its first append
 * therefore needs no copy.
 */
public final class StringValue extends Value {

    /** Strings of at least this length are created with spare capacity. */
    private static final int LARGE_BYTES = 1 << 20;

    /** The GC region size. A large array occupies whole regions exclusively. */
    private static final int REGION_BYTES = 1 << 20;

    private static final int ARRAY_HEADER_BYTES = 16;

    /** Minimum spare capacity of a large string. */
    private static final int SPARE_BYTES_MIN = 1 << 14;

    /**
     * On its first reallocation, a string gains 1/16 of its length as spare capacity. Later reallocations double it,
     * adding at most this many bytes or 1/16, whichever is more.
     */
    private static final int SPARE_BYTES_MAX = 1 << 20;

    private static final int SPARE_PART = 16;

    private static final int ARRAY_BYTES_MAX = Integer.MAX_VALUE - 16;

    private byte[] bytes;
    private int length;
    private boolean raw;
    private boolean lent;
    /**
     * Whether the string has been reallocated since it was set or compacted. Most strings are appended to only a few
     * times.
     */
    private boolean growing;

    /** Returns the array capacity to allocate for a string of the given length. */
    public static int roomFor(int length) {
        if (length < LARGE_BYTES) {
            return length;
        }
        long wanted = (long) length + SPARE_BYTES_MIN + ARRAY_HEADER_BYTES;
        long given = (wanted + REGION_BYTES - 1) / REGION_BYTES * REGION_BYTES;
        return (int) Math.min(given - ARRAY_HEADER_BYTES, ARRAY_BYTES_MAX);
    }

    /** Takes ownership of {@code bytes}; the caller must not use the array afterwards. */
    public StringValue(byte[] bytes) {
        this(bytes, bytes.length, false);
    }

    /**
     * Creates a string from an array range. If the range starts at offset 0 and the array's length is {@code length} or
     * {@link #roomFor roomFor(length)}, takes ownership of the array, which the caller must not use afterwards.
     */
    static StringValue of(byte[] array, int offset, int length) {
        int room = roomFor(length);
        if (offset == 0 && (array.length == length || array.length == room)) {
            return new StringValue(array, length, false);
        }
        byte[] own = new byte[room];
        System.arraycopy(array, offset, own, 0, length);
        return new StringValue(own, length, false);
    }

    /** Takes ownership of {@code bytes}. If {@code raw} is set, OBJECT ENCODING reports "raw" regardless of length. */
    StringValue(byte[] bytes, boolean raw) {
        this(bytes, bytes.length, raw);
    }

    private StringValue(byte[] bytes, int length, boolean raw) {
        this.bytes = bytes;
        this.length = length;
        this.raw = raw;
    }

    /** Returns the backing array. The string occupies its first {@link #length()} bytes. */
    public byte[] array() {
        return bytes;
    }

    /**
     * Returns the backing array for zero-copy reading after the command ends. The content stays stable, because later
     * writes go to a copy.
     */
    public byte[] lend() {
        lent = true;
        return bytes;
    }

    @Override
    boolean isLent() {
        return lent;
    }

    /** Returns the length in bytes. */
    public int length() {
        return length;
    }

    /** Pads the string with zero bytes to at least {@code newLength}. */
    public void ensureLength(int newLength) {
        raw = true;
        if (newLength <= length) {
            return;
        }
        if (newLength > bytes.length) {
            int spare = Math.max(growing ? Math.min(newLength, SPARE_BYTES_MAX) : 0, newLength / SPARE_PART);
            growing = true;
            bytes = Arrays.copyOf(bytes, (int) Math.min((long) newLength + spare, ARRAY_BYTES_MAX));
        } else {
            Arrays.fill(bytes, length, newLength, (byte) 0);
        }
        length = newLength;
    }

    /** Writes bytes at offset {@code at}, growing the string if needed. */
    public void write(int at, byte[] from, int offset, int count) {
        ensureLength(at + count);
        System.arraycopy(from, offset, bytes, at, count);
    }

    @Override
    public ValueType type() {
        return ValueType.STRING;
    }

    @Override
    public String encoding() {
        if (raw || length > Entries.EMBEDDED_BYTES_MAX) {
            return "raw";
        }
        return Decimals.isInteger(bytes, 0, length) ? "int" : "embstr";
    }

    @Override
    public long size() {
        return length;
    }

    @Override
    public long memoryBytes() {
        return 40L + bytes.length;
    }

    @Override
    public void compact() {
        if (isWorthCopying(roomFor(length), bytes.length)) {
            bytes = Arrays.copyOf(bytes, roomFor(length));
            growing = false;
        }
    }

    @Override
    public StringValue copy() {
        return new StringValue(Arrays.copyOf(bytes, length), raw);
    }

    @Override
    public void digest(ValueDigest digest) {
        digest.ordered(array(), 0, length());
    }
}
