package dev.vedette.keyspace;

import dev.vedette.syntax.Decimals;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A string that does not fit in a cell. It is stored in pages, so neither growth nor a write under a pinned reader copies
 * more than the pages that it touches.
 *
 * <p>Invariant: every page but the last has {@link #PAGE_BYTES}. The last one may have spare capacity, which holds zeros.
 */
public final class StringValue extends Value {

    public static final int PAGE_BYTES = 256 * 1024;

    /** This object and the header of {@link #pages}. */
    private static final int OBJECT_BYTES = 56;

    /** A string that grows for the first time gains this fraction as spare capacity. Later, it doubles, up to a page. */
    private static final int SPARE_DIVISOR = 16;

    private static final Blob[] NO_PAGES = {};

    private Blob[] pages = NO_PAGES;
    private int length;

    /** Whether OBJECT ENCODING reports "raw" regardless of length. */
    private boolean raw;

    /** Whether the string has grown since it was set or compacted. Most strings are appended to only a few times. */
    private boolean growing;

    /** Creates an empty string. */
    public StringValue() {}

    /** Creates a string with a copy of the bytes. */
    public StringValue(byte[] bytes) {
        this(bytes, false);
    }

    StringValue(byte[] bytes, boolean raw) {
        assign(bytes, 0, bytes.length);
        this.raw = raw;
    }

    // ------------------------------------------------------------------ reading

    public int length() {
        return length;
    }

    byte get(int at) {
        return pages[at / PAGE_BYTES].get(at % PAGE_BYTES);
    }

    /** Copies {@code count} bytes to the array. */
    public void read(int at, byte[] to, int offset, int count) {
        Objects.checkFromIndexSize(at, count, length);
        for (int done = 0; done < count; ) {
            int position = at + done;
            int part = inPage(position, count - done);
            pages[position / PAGE_BYTES].read(position % PAGE_BYTES, to, offset + done, part);
            done += part;
        }
    }

    /** Returns a copy of a range. */
    public byte[] toArray(int at, int count) {
        byte[] copy = new byte[count];
        read(at, copy, 0, count);
        return copy;
    }

    /** Returns a range as one {@link Blob#view} per page. */
    public List<MemorySegment> views(int at, int count) {
        Objects.checkFromIndexSize(at, count, length);
        List<MemorySegment> views = new ArrayList<>(count / PAGE_BYTES + 2);
        for (int position = at; position < at + count; ) {
            int part = inPage(position, at + count - position);
            views.add(pages[position / PAGE_BYTES].view(position % PAGE_BYTES, part));
            position += part;
        }
        return views;
    }

    /** Returns the page that contains an offset, for reading during the current command. */
    public Blob pageAt(int at) {
        return pages[Objects.checkIndex(at, length) / PAGE_BYTES];
    }

    /** Returns how many bytes of a range lie in its first page. */
    private static int inPage(int at, int count) {
        return Math.min(count, PAGE_BYTES - at % PAGE_BYTES);
    }

    /** Returns the number of bytes in the given page of a string of {@code length} bytes. */
    private static int pageLength(int index, long length) {
        return (int) Math.min(PAGE_BYTES, length - (long) index * PAGE_BYTES);
    }

    // ------------------------------------------------------------------ writing

    /** Replaces the content with a copy of the range, reusing the pages. */
    void assign(byte[] from, int offset, int count) {
        int pageCount = Math.ceilDiv(count, PAGE_BYTES);
        int kept = Math.min(pageCount, pages.length);
        for (int i = kept; i < pages.length; i++) {
            pages[i].free();
        }
        if (pageCount != pages.length) {
            pages = Arrays.copyOf(pages, pageCount);
        }
        for (int i = 0; i < pageCount; i++) {
            int start = offset + i * PAGE_BYTES;
            int part = pageLength(i, count);
            setPage(i, i < kept ? pages[i].overwritten(from, start, part) : memory().copyOf(from, start, part));
        }
        length = count;
        growing = false;
    }

    /** Frees the bytes of an abandoned string of one page, and keeps its objects for {@link #assign}. Returns false for any other. */
    boolean recycle() {
        if (pages.length != 1 || !isAbandoned()) {
            return false;
        }
        memory().vacate(pages[0]);
        length = 0;
        heldBySnapshot = 0;
        return true;
    }

    /** Appends the next piece of a string that will have {@code finalLength} bytes. Allocates at most one page ahead. */
    public void append(byte[] from, int offset, int count, int finalLength) {
        int at = length;
        grow(at + count, Math.max(at + count, finalLength));
        write(at, from, offset, count);
    }

    /** Like the overload above, but does not clear new pages, so the string must not be used until it is complete. */
    void append(MemorySegment from, int finalLength) {
        int count = Math.toIntExact(from.byteSize());
        for (int done = 0; done < count; ) {
            int index = length / PAGE_BYTES;
            if (index == pages.length) {
                Blob page = memory().allocateUninitialized(pageLength(index, finalLength));
                pages = Arrays.copyOf(pages, index + 1);
                pages[index] = page;
            }
            int part = inPage(length, count - done);
            MemorySegment.copy(from, done, pages[index].segment(length % PAGE_BYTES, part), 0, part);
            length += part;
            done += part;
        }
    }

    /** Pads the string with zero bytes to at least {@code newLength}. */
    public void ensureLength(int newLength) {
        raw = true;
        if (newLength > capacity()) {
            int spare = growing ? Math.min(length, PAGE_BYTES) : length / SPARE_DIVISOR;
            growing = length > 0;
            grow(newLength, (long) newLength + spare);
        }
        length = Math.max(length, newLength);
    }

    private long capacity() {
        int last = pages.length - 1;
        return last < 0 ? 0 : (long) last * PAGE_BYTES + pages[last].length();
    }

    /** Pads the string to {@code newLength}. The capacity ends with the last page at the latest. */
    private void grow(int newLength, long capacity) {
        if (newLength > capacity()) {
            int present = pages.length;
            int pageCount = Math.ceilDiv(newLength, PAGE_BYTES);
            if (present > 0 && pages[present - 1].length() < PAGE_BYTES) {
                setPage(present - 1, pages[present - 1].resized(pageLength(present - 1, capacity)));
            }
            if (pageCount > present) {
                Blob[] more = Arrays.copyOf(pages, pageCount);
                for (int i = present; i < pageCount; i++) {
                    more[i] = memory().allocate(pageLength(i, capacity));
                }
                pages = more;
            }
        }
        length = newLength;
    }

    /** Writes bytes at offset {@code at}, growing the string if needed. */
    public void write(int at, byte[] from, int offset, int count) {
        if (at + count > length) {
            ensureLength(at + count);
        }
        for (int done = 0; done < count; ) {
            int position = at + done;
            int part = inPage(position, count - done);
            writablePage(position).write(position % PAGE_BYTES, from, offset + done, part);
            done += part;
        }
    }

    void set(int at, byte value) {
        writablePage(at).set(at % PAGE_BYTES, value);
    }

    private Blob writablePage(int at) {
        Blob page = pages[at / PAGE_BYTES].writable();
        setPage(at / PAGE_BYTES, page);
        return page;
    }

    private void setPage(int index, Blob page) {
        // Usually unchanged, so skip the GC write barrier.
        if (pages[index] != page) {
            pages[index] = page;
        }
    }

    // ------------------------------------------------------------------ Value

    @Override
    public ValueType type() {
        return ValueType.STRING;
    }

    @Override
    public String encoding() {
        if (raw || length > Entries.EMBEDDED_BYTES_MAX) {
            return "raw";
        }
        return Decimals.isInteger(toArray(0, length), 0, length) ? "int" : "embstr";
    }

    @Override
    public long size() {
        return length;
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + (long) Integer.BYTES * pages.length + blobBytes();
    }

    @Override
    public void compact() {
        int last = pages.length - 1;
        if (isWorthCopying(length, capacity()) && !pages[last].isFrozen()) {
            setPage(last, pages[last].resized(pageLength(last, length)));
            growing = false;
        }
    }

    @Override
    public StringValue successor() {
        StringValue next = withSamePages();
        next.inheritMemory(this);
        next.growing = growing;
        return next;
    }

    @Override
    public StringValue copy() {
        StringValue copy = withSamePages();
        copy.allocateLike(this);
        Arrays.setAll(copy.pages, i -> copy.memory().copyOf(pages[i], pageLength(i, length)));
        return copy;
    }

    private StringValue withSamePages() {
        StringValue other = new StringValue();
        other.pages = pages.clone();
        other.length = length;
        other.raw = raw;
        return other;
    }

    @Override
    public void digest(ValueDigest digest) {
        digest.beginOrdered(length);
        digestParts(digest);
        digest.endOrdered();
    }

    void digestParts(ValueDigest digest) {
        for (int i = 0; i < pages.length; i++) {
            digest.part(pages[i], 0, pageLength(i, length));
        }
    }
}
