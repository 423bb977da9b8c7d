package dev.vedette.keyspace;

import static dev.vedette.keyspace.NativeMemory.ALL;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.util.BitSet;

/**
 * Divides address ranges into spans of any size, with segregated free lists and boundary tags, as in the TLSF
 * allocator. A freed span merges with its free neighbours, so its memory can serve any other size. Allocating and
 * freeing take constant time.
 *
 * <pre>
 *   allocated:  size and flags (4) | range ID (4) | content
 *   free:       size and flags (4) | range ID (4) | next (8) | previous (8) | ... | size (4)
 * </pre>
 *
 * <p>A span is identified by the address of its content. A header with size 0 ends a range.
 */
final class Spans {

    private static final int HEADER_BYTES = 8;
    private static final int BYTES_MIN = 32;
    private static final int FREE = 1;
    private static final int FOLLOWS_FREE = 2;
    /** Each doubling of the size has 2 to this power free lists. */
    private static final int LIST_BITS = 5;
    /** Spans tried in the list of the requested size, some of which are too small. */
    private static final int PROBES = 4;

    private final long[] lists = new long[Integer.SIZE << LIST_BITS];
    private final BitSet nonEmpty = new BitSet();
    /** The range whose free spans are in no list, or -1. */
    private int withdrawn = -1;

    /** Returns the size of a span, including its header. */
    static int size(long span) {
        return tag(span) & -HEADER_BYTES;
    }

    static int rangeId(long span) {
        return ALL.get(JAVA_INT, span - Integer.BYTES);
    }

    void addRange(int id, long start, int bytes) {
        writeHeader(start + bytes, 0, id);
        makeFree(start + HEADER_BYTES, bytes - HEADER_BYTES, id);
    }

    /** Stops allocating from a range, until {@link #restore} or {@link #forgetWithdrawn}. One range at a time. */
    void withdraw(long start) {
        for (long span = start + HEADER_BYTES; size(span) != 0; span += size(span)) {
            if (isFree(span)) {
                unlist(span);
            }
        }
        withdrawn = rangeId(start + HEADER_BYTES);
    }

    void restore(long start) {
        withdrawn = -1;
        for (long span = start + HEADER_BYTES; size(span) != 0; span += size(span)) {
            if (isFree(span)) {
                list(span);
            }
        }
    }

    void forgetWithdrawn() {
        withdrawn = -1;
    }

    /** Returns a span for content of this length, or 0 if no free one is large enough. */
    long allocate(int length) {
        int size = Math.max(BYTES_MIN, length + 2 * HEADER_BYTES - 1 & -HEADER_BYTES);
        long span = find(size);
        if (span == 0) {
            return 0;
        }
        unlist(span);
        int rest = size(span) - size;
        if (rest >= BYTES_MIN) {
            makeFree(span + size, rest, rangeId(span));
        } else {
            size += rest;
            setTag(span + size, tag(span + size) & ~FOLLOWS_FREE);
        }
        setTag(span, size);
        return span;
    }

    private long find(int size) {
        int list = listOf(size);
        long span = lists[list];
        for (int i = 0; i < PROBES && span != 0; i++, span = ALL.get(JAVA_LONG, span)) {
            if (size(span) >= size) {
                return span;
            }
        }
        int larger = nonEmpty.nextSetBit(list + 1);
        return larger < 0 ? 0 : lists[larger];
    }

    void free(long span) {
        long start = span;
        long end = span + size(span);
        if (isFree(end)) {
            unlist(end);
            end += size(end);
        }
        if ((tag(span) & FOLLOWS_FREE) != 0) {
            start -= ALL.get(JAVA_INT, span - HEADER_BYTES - Integer.BYTES);
            unlist(start);
        }
        makeFree(start, (int) (end - start), rangeId(span));
    }

    private void makeFree(long span, int size, int rangeId) {
        writeHeader(span, size | FREE, rangeId);
        ALL.set(JAVA_INT, span + size - HEADER_BYTES - Integer.BYTES, size);
        setTag(span + size, tag(span + size) | FOLLOWS_FREE);
        list(span);
    }

    private void list(long span) {
        if (rangeId(span) != withdrawn) {
            int list = listOf(size(span));
            link(list, span, lists[list]);
            link(list, 0, span);
        }
    }

    private void unlist(long span) {
        if (rangeId(span) != withdrawn) {
            link(listOf(size(span)), ALL.get(JAVA_LONG, span + Long.BYTES), ALL.get(JAVA_LONG, span));
        }
    }

    /** Makes two spans neighbours in a free list. 0 stands for the start or the end of the list. */
    private void link(int list, long first, long second) {
        if (first == 0) {
            lists[list] = second;
            nonEmpty.set(list, second != 0);
        } else {
            ALL.set(JAVA_LONG, first, second);
        }
        if (second != 0) {
            ALL.set(JAVA_LONG, second + Long.BYTES, first);
        }
    }

    private static int listOf(int size) {
        int shift = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(size) - LIST_BITS;
        return (shift << LIST_BITS) + (size >>> shift);
    }

    private static boolean isFree(long span) {
        return (tag(span) & FREE) != 0;
    }

    private static int tag(long span) {
        return ALL.get(JAVA_INT, span - HEADER_BYTES);
    }

    private static void setTag(long span, int tag) {
        ALL.set(JAVA_INT, span - HEADER_BYTES, tag);
    }

    private static void writeHeader(long span, int tag, int rangeId) {
        setTag(span, tag);
        ALL.set(JAVA_INT, span - Integer.BYTES, rangeId);
    }
}
