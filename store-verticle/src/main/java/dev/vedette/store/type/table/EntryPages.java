package dev.vedette.store.type.table;

import static java.util.Objects.requireNonNull;

import dev.vedette.keyspace.Blob;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The long entries of a {@link PackedTable}, appended to pages of one size. They need no spare capacity, and do not move
 * when their buckets grow or split.
 *
 * <pre>
 *   used bytes (4) | key length (4), value length (4), key, value | ...     (spare)
 * </pre>
 *
 * <p>A <em>reference</em> is a page number and a 16-bit offset. A removed entry is only counted as garbage, so a frozen
 * page is not copied. The table evacuates a page once a quarter of it is garbage. A very long entry has a page of its own.
 */
final class EntryPages {

    /** Limits the time of an evacuation. */
    private static final int PAGE_BYTES = 32 << 10;

    private static final int SHARED_ENTRY_BYTES_MAX = PAGE_BYTES / 8;
    private static final int PAGE_HEADER_BYTES = Integer.BYTES;
    private static final int ENTRY_HEADER_BYTES = 2 * Integer.BYTES;
    private static final int OBJECT_BYTES = 72;
    private static final int NO_PAGE = -1;

    private final BlobCollection owner;
    private @Nullable Blob[] pages = new @Nullable Blob[0];
    /** The garbage bytes of each page. For an unused page number, the next unused one. */
    private int[] garbage = new int[0];

    private int firstUnused;
    /** The page that receives new entries. */
    private int tail = NO_PAGE;

    private long liveBytes;

    EntryPages(BlobCollection owner) {
        this.owner = owner;
    }

    /** Returns pages with the same references, which share or copy the blobs. */
    EntryPages copyFor(BlobCollection newOwner, boolean share) {
        EntryPages copy = new EntryPages(newOwner);
        copy.pages = pages.clone();
        copy.garbage = garbage.clone();
        copy.firstUnused = firstUnused;
        copy.tail = tail;
        copy.liveBytes = liveBytes;
        for (int i = 0; !share && i < pages.length; i++) {
            Blob page = pages[i];
            copy.pages[i] = page == null ? null : newOwner.copyOf(page, page.length());
        }
        return copy;
    }

    static long reference(int number, int offset) {
        return (long) number << Character.SIZE | offset;
    }

    static int number(long reference) {
        return (int) (reference >>> Character.SIZE);
    }

    static char offset(long reference) {
        return (char) reference;
    }

    private Blob page(int number) {
        return requireNonNull(pages[number]);
    }

    private static int usedBytes(Blob page) {
        return page.getInt(0);
    }

    private static int valueLength(Blob page, int at) {
        return page.getInt(at + Integer.BYTES);
    }

    private static int entryBytes(Blob page, int at) {
        return ENTRY_HEADER_BYTES + page.getInt(at) + valueLength(page, at);
    }

    long liveBytes() {
        return liveBytes;
    }

    /** Returns the memory besides the blobs. */
    long heapBytes() {
        return OBJECT_BYTES + 8L * pages.length;
    }

    // ------------------------------------------------------------------ reading

    boolean hasKey(long reference, byte[] key, int offset, int length) {
        Blob page = page(number(reference));
        int at = offset(reference);
        return page.compare(at + ENTRY_HEADER_BYTES, page.getInt(at), key, offset, length) == 0;
    }

    void locate(long reference, Slice key, Slice value) {
        Blob page = page(number(reference));
        int at = offset(reference);
        int keyLength = page.getInt(at);
        key.pointAt(page, at + ENTRY_HEADER_BYTES, keyLength);
        value.pointAt(page, at + ENTRY_HEADER_BYTES + keyLength, valueLength(page, at));
    }

    /** Loads the entry's first four cache lines. */
    int prefetch(long reference) {
        Blob page = page(number(reference));
        int at = offset(reference);
        int last = page.length() - 1;
        return page.get(at)
                + page.get(Math.min(last, at + Bucket.CACHE_LINE_BYTES))
                + page.get(Math.min(last, at + 2 * Bucket.CACHE_LINE_BYTES))
                + page.get(Math.min(last, at + 3 * Bucket.CACHE_LINE_BYTES));
    }

    // ------------------------------------------------------------------ writing

    /** Adds an entry and returns its reference. */
    long add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        long reference = reserve(keyLength, valueLength);
        Blob page = page(number(reference));
        int at = offset(reference) + ENTRY_HEADER_BYTES;
        page.write(at, key, keyOffset, keyLength);
        page.write(at + keyLength, value, valueOffset, valueLength);
        return reference;
    }

    /** Adds a copy of a stored entry, whose value follows its key, and returns the new reference. */
    long add(Slice key, Slice value) {
        long reference = reserve(key.length(), value.length());
        page(number(reference))
                .write(offset(reference) + ENTRY_HEADER_BYTES, key.blob(), key.at(), key.length() + value.length());
        return reference;
    }

    private long reserve(int keyLength, int valueLength) {
        int bytes = Math.toIntExact((long) ENTRY_HEADER_BYTES + keyLength + valueLength);
        int number = bytes > SHARED_ENTRY_BYTES_MAX ? newPage(PAGE_HEADER_BYTES + bytes) : tailFor(bytes);
        Blob page = page(number);
        int at = usedBytes(page);
        page.setInt(0, at + bytes);
        page.setInt(at, keyLength);
        page.setInt(at + Integer.BYTES, valueLength);
        liveBytes += bytes;
        return reference(number, at);
    }

    /** Returns the tail page, writable and with capacity for an entry of this size. */
    private int tailFor(int bytes) {
        if (tail == NO_PAGE || usedBytes(page(tail)) + bytes > PAGE_BYTES) {
            trim();
            tail = newPage(tailCapacity(PAGE_HEADER_BYTES + bytes));
        }
        Blob page = page(tail);
        int needed = usedBytes(page) + bytes;
        if (needed > page.length() || page.isFrozen()) {
            pages[tail] = page.resized(tailCapacity(needed));
        }
        return tail;
    }

    /** The spare capacity is proportional to the whole value, so a large one allocates full pages at once. */
    private int tailCapacity(int needed) {
        return (int) Math.min(PAGE_BYTES, needed + (owner.blobBytes() >>> 3));
    }

    /** Releases the spare capacity of the tail page. */
    void trim() {
        if (tail != NO_PAGE) {
            pages[tail] = owner.trimmed(page(tail), usedBytes(page(tail)));
        }
    }

    private int newPage(int capacity) {
        int number = firstUnused;
        if (number == pages.length) {
            pages = Arrays.copyOf(pages, number + (number >>> 1) + 3);
            garbage = Arrays.copyOf(garbage, pages.length);
            for (int i = number; i < garbage.length; i++) {
                garbage[i] = i + 1;
            }
        }
        Blob page = owner.allocate(capacity);
        page.setInt(0, PAGE_HEADER_BYTES);
        pages[number] = page;
        firstUnused = garbage[number];
        garbage[number] = 0;
        return number;
    }

    /** Replaces a value in place. Returns false if its length differs or its page is frozen. */
    boolean overwrite(long reference, byte[] value, int offset, int length) {
        Blob page = page(number(reference));
        int at = offset(reference);
        if (valueLength(page, at) != length || page.isFrozen()) {
            return false;
        }
        page.write(at + ENTRY_HEADER_BYTES + page.getInt(at), value, offset, length);
        return true;
    }

    /** Counts the entry as garbage. Returns true if the caller must {@link #evacuate} its page. */
    boolean remove(long reference) {
        int number = number(reference);
        int bytes = entryBytes(page(number), offset(reference));
        liveBytes -= bytes;
        garbage[number] += bytes;
        return garbage[number] > page(number).length() >>> 2;
    }

    /** Passes the references of a page's entries to {@code mover}, which adds the live ones again. Then frees the page. */
    void evacuate(int number, LongConsumer mover) {
        if (tail == number) {
            tail = NO_PAGE;
        }
        Blob page = page(number);
        int live = usedBytes(page) - PAGE_HEADER_BYTES - garbage[number];
        for (int at = PAGE_HEADER_BYTES; live > 0 && at < usedBytes(page); at += entryBytes(page, at)) {
            mover.accept(reference(number, at));
        }
        liveBytes -= live;
        page.free();
        pages[number] = null;
        garbage[number] = firstUnused;
        firstUnused = number;
    }

    /** Frees all pages. This object must not be used afterwards. */
    void free() {
        for (Blob page : pages) {
            if (page != null) {
                page.free();
            }
        }
    }
}
