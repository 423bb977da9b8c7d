package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/** A list of records of one size, in pages. A write during a snapshot copies only its page. */
final class Records {

    private static final int PAGE_BYTES = 32 << 10;

    private final ValueMemory memory;
    private final int recordBytes;
    private final int pageShift;
    private Blob[] pages = {};
    private int size;

    Records(ValueMemory memory, int recordBytes) {
        this.memory = memory;
        this.recordBytes = recordBytes;
        pageShift = Integer.numberOfTrailingZeros(Integer.highestOneBit(Math.max(1, PAGE_BYTES / recordBytes)));
    }

    Records duplicate(ValueMemory owner, UnaryOperator<Blob> blobs) {
        Records other = new Records(owner, recordBytes);
        other.size = size;
        other.pages = new Blob[pages.length];
        for (int i = 0; i < Math.ceilDiv(size, 1 << pageShift); i++) {
            other.pages[i] = blobs.apply(pages[i]);
        }
        return other;
    }

    int size() {
        return size;
    }

    /** Returns the blob that holds a record at {@link #offset}. It is valid until the next change. */
    Blob page(int index) {
        return pages[index >>> pageShift];
    }

    int offset(int index) {
        return (index & (1 << pageShift) - 1) * recordBytes;
    }

    Blob writable(int index) {
        return resize(index, page(index).length());
    }

    private Blob resize(int index, int pageBytes) {
        pages[index >>> pageShift] = page(index).resized(pageBytes);
        return page(index);
    }

    /** Appends a record of zeros. The first page starts small, and doubles. */
    void add() {
        int page = size >>> pageShift;
        if (offset(size) == 0) {
            if (page == pages.length) {
                pages = Arrays.copyOf(pages, 2 * page + 1);
            }
            pages[page] = memory.allocate(page == 0 ? recordBytes : recordBytes << pageShift);
        } else if (offset(size) == page(size).length()) {
            resize(size, 2 * offset(size));
        } else {
            writable(size).clear(offset(size), recordBytes);
        }
        size++;
    }

    /** Removes a record, and moves the last one into its place. */
    void remove(int index) {
        size--;
        if (index != size) {
            Blob target = writable(index);
            target.write(offset(index), page(size), offset(size), recordBytes);
        }
        if (offset(size) == 0) {
            page(size).free();
        }
    }
}
