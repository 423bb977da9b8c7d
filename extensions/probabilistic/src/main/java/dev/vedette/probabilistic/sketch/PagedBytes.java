package dev.vedette.probabilistic.sketch;

import dev.vedette.keyspace.ValueDigest;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A byte array of fixed length, split into copy-on-write pages. A write during a snapshot copies one page, and a page
 * that has never been written is not allocated. The tracked size always includes all pages.
 */
public final class PagedBytes {

    private static final int PAGE_SHIFT = 14;
    public static final int PAGE_BYTES = 1 << PAGE_SHIFT;
    private static final int IN_PAGE = PAGE_BYTES - 1;
    private static final int OBJECT_BYTES = 64;
    private static final int PAGE_OVERHEAD_BYTES = 24;

    /** Up to this length, the array is serialized as one piece and compressed like any other string. */
    private static final int CONTIGUOUS_BYTES_MAX = 1 << 20;

    private static final byte[] ZEROS = new byte[PAGE_BYTES];
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private final int length;
    private final byte[][] pages;
    /** False for a page that is {@link #ZEROS} or is shared with a predecessor. */
    private final boolean[] writable;

    /** Creates an array of zeros. */
    public PagedBytes(int length) {
        this(length, new byte[Math.ceilDiv(length, PAGE_BYTES)][]);
        Arrays.fill(pages, ZEROS);
    }

    private PagedBytes(int length, byte[][] pages) {
        this.length = length;
        this.pages = pages;
        this.writable = new boolean[pages.length];
    }

    /** Returns a paged copy of the bytes. */
    public static PagedBytes of(byte[] bytes) {
        PagedBytes paged = new PagedBytes(bytes.length);
        paged.put(0, bytes, 0, bytes.length);
        return paged;
    }

    /** Returns the tracked size of an array of this length. */
    public static long memoryBytes(long length) {
        return OBJECT_BYTES + length + Math.ceilDiv(length, PAGE_BYTES) * PAGE_OVERHEAD_BYTES;
    }

    public int length() {
        return length;
    }

    public byte get(int at) {
        return pages[at >>> PAGE_SHIFT][at & IN_PAGE];
    }

    public void set(int at, byte value) {
        writablePage(at >>> PAGE_SHIFT)[at & IN_PAGE] = value;
    }

    /** Returns the little-endian, unsigned 32-bit number at byte {@code 4 * index}. */
    public long word(int index) {
        int at = index * Integer.BYTES;
        return Integer.toUnsignedLong((int) INTS.get(pages[at >>> PAGE_SHIFT], at & IN_PAGE));
    }

    /** Stores the low 32 bits of the value; see {@link #word}. */
    public void setWord(int index, long value) {
        int at = index * Integer.BYTES;
        INTS.set(writablePage(at >>> PAGE_SHIFT), at & IN_PAGE, (int) value);
    }

    /** Returns the first position from {@code from} whose byte is not zero, or the length if there is none. */
    public int nextNonZero(int from) {
        for (int page = from >>> PAGE_SHIFT, start = from & IN_PAGE; page < pages.length; page++, start = 0) {
            int end = pageLength(page);
            int found = pages[page] == ZEROS ? -1 : Arrays.mismatch(pages[page], start, end, ZEROS, start, end);
            if (found >= 0) {
                return (page << PAGE_SHIFT) + start + found;
            }
        }
        return length;
    }

    /** Returns a copy of a range. */
    public byte[] range(int from, int count) {
        byte[] bytes = new byte[count];
        for (int done = 0; done < count; ) {
            int at = from + done;
            int step = Math.min(count - done, PAGE_BYTES - (at & IN_PAGE));
            System.arraycopy(pages[at >>> PAGE_SHIFT], at & IN_PAGE, bytes, done, step);
            done += step;
        }
        return bytes;
    }

    /** Overwrites a range. Pages whose content stays the same are not allocated or copied. */
    public void put(int to, byte[] source, int offset, int count) {
        for (int done = 0; done < count; ) {
            int page = (to + done) >>> PAGE_SHIFT;
            int start = (to + done) & IN_PAGE;
            int step = Math.min(count - done, PAGE_BYTES - start);
            if (!Arrays.equals(pages[page], start, start + step, source, offset + done, offset + done + step)) {
                System.arraycopy(source, offset + done, writablePage(page), start, step);
            }
            done += step;
        }
    }

    /** Returns a copy. With {@code sharing}, it shares all pages, and this array must never be modified again. */
    public PagedBytes copy(boolean sharing) {
        PagedBytes copy = new PagedBytes(length, pages.clone());
        for (int page = 0; page < pages.length && !sharing; page++) {
            if (pages[page] != ZEROS) {
                copy.writablePage(page);
            }
        }
        return copy;
    }

    public void digest(ValueDigest digest) {
        for (int page = 0; page < pages.length; page++) {
            digest.ordered(pages[page], 0, pageLength(page));
        }
    }

    /** Writes the array as one string field. */
    public void write(ModuleWriter out) throws IOException {
        if (length <= CONTIGUOUS_BYTES_MAX) {
            out.string(range(0, length));
        } else {
            out.string(pages, length);
        }
    }

    private byte[] writablePage(int page) {
        if (!writable[page]) {
            pages[page] = Arrays.copyOf(pages[page], pageLength(page));
            writable[page] = true;
        }
        return pages[page];
    }

    private int pageLength(int page) {
        return Math.min(PAGE_BYTES, length - (page << PAGE_SHIFT));
    }
}
