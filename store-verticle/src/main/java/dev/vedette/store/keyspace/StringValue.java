package dev.vedette.store.keyspace;

import java.util.Arrays;

/**
 * A string that may grow in place: what SET left when it was large, or what APPEND, SETRANGE and SETBIT work on.
 *
 * <p>Holds spare room at its end, as Redis's strings do, so that n appends cost O(n) altogether. A large one has some from
 * the beginning, since the collector gives it whole regions of the heap anyway: so its first append need not copy it.
 */
public final class StringValue extends Value {

    /** From this length on, a string has spare room when it is set. */
    private static final int LARGE_BYTES = 1 << 20;

    /** What the collector gives to a large array: so many bytes or a multiple, which it shares with nothing else. */
    private static final int REGION_BYTES = 1 << 20;

    private static final int ARRAY_HEADER_BYTES = 16;

    /** The least spare room of a large string. */
    private static final int SPARE_BYTES_MIN = 1 << 14;

    /** A string that is copied to grow gets a part of its length as spare room; from the second time on it doubles, up to this. */
    private static final int SPARE_BYTES_MAX = 1 << 20;

    private static final int SPARE_PART = 16;

    private static final int ARRAY_BYTES_MAX = Integer.MAX_VALUE - 16;

    private byte[] bytes;
    private int length;
    private boolean raw;
    private boolean lent;
    /** It has outgrown an array since it was set or compacted. Most strings are appended to a few times at most. */
    private boolean growing;

    /** How long the array of a string of that length should be. */
    public static int roomFor(int length) {
        if (length < LARGE_BYTES) {
            return length;
        }
        long wanted = (long) length + SPARE_BYTES_MIN + ARRAY_HEADER_BYTES;
        long given = (wanted + REGION_BYTES - 1) / REGION_BYTES * REGION_BYTES;
        return (int) Math.min(given - ARRAY_HEADER_BYTES, ARRAY_BYTES_MAX);
    }

    /** Takes over {@code bytes}; the caller must not touch it again. */
    public StringValue(byte[] bytes) {
        this(bytes, bytes.length, false);
    }

    /**
     * The string that a part of an array is. Takes the array over when the string begins it and fills it but for
     * {@link #roomFor spare room}; then the caller must not touch it again.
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

    /** As the other one; {@code raw} when OBJECT ENCODING is to say so whatever the length. */
    StringValue(byte[] bytes, boolean raw) {
        this(bytes, bytes.length, raw);
    }

    private StringValue(byte[] bytes, int length, boolean raw) {
        this.bytes = bytes;
        this.length = length;
        this.raw = raw;
    }

    /** The array that holds the string from 0 to {@link #length()}; longer than that by the spare room. */
    public byte[] array() {
        return bytes;
    }

    /**
     * As {@link #array}, for a reader who is not done when the command is: what is in there up to the present length stays,
     * since whoever changes the string changes a copy.
     */
    public byte[] lend() {
        lent = true;
        return bytes;
    }

    @Override
    boolean isLent() {
        return lent;
    }

    /** Length in bytes. */
    public int length() {
        return length;
    }

    /** Makes the string at least {@code newLength} long, filling with zero bytes. */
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

    /** Writes a part at {@code at}, growing as needed. */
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
}
