package dev.vedette.store.type.list;

import dev.vedette.keyspace.Blob;
import dev.vedette.store.type.table.BlobCollection;

/**
 * Static accessors for a chunk: consecutive list elements stored in one blob.
 *
 * <pre>
 *   0      4    8      12       start                              end
 *   start  end  count  (spare)  element element ...                (spare)
 *
 *   element shorter than 255 bytes:   length  bytes  length
 *   any other:                        0xff length(4)  bytes  length(4) 0xff
 * </pre>
 *
 * <p>Each element has its length at both ends, so a chunk can be traversed in either direction. Spare capacity is kept
 * at the end that receives pushes.
 */
final class ListChunk {

    static final Blob NONE = BlobCollection.EMPTY;
    static final int HEADER_BYTES = 12;

    private static final int START = 0;
    private static final int END = 4;
    private static final int COUNT = 8;

    private static final int LONG = 0xff;

    private ListChunk() {}

    // ------------------------------------------------------------------ header

    static int start(Blob chunk) {
        return chunk.getInt(START);
    }

    static int end(Blob chunk) {
        return chunk.getInt(END);
    }

    static int count(Blob chunk) {
        return chunk.getInt(COUNT);
    }

    static int used(Blob chunk) {
        return end(chunk) - start(chunk);
    }

    static int capacity(Blob chunk) {
        return chunk.length() - HEADER_BYTES;
    }

    static void set(Blob chunk, int start, int end, int count) {
        chunk.setInt(START, start);
        chunk.setInt(END, end);
        chunk.setInt(COUNT, count);
    }

    // ------------------------------------------------------------------ elements

    /** Returns the encoded size of an element of the given length. */
    static int sizeOf(int length) {
        return length < LONG ? length + 2 : Math.addExact(length, 10);
    }

    /** Returns the offset of the content of the element at {@code at}. */
    static int offset(Blob chunk, int at) {
        return chunk.get(at) == (byte) LONG ? at + 5 : at + 1;
    }

    /** Returns the content length of the element at {@code at}. */
    static int length(Blob chunk, int at) {
        int length = chunk.get(at) & 0xff;
        return length == LONG ? chunk.getInt(at + 1) : length;
    }

    /** Returns the offset of the element after the one at {@code at}. */
    static int next(Blob chunk, int at) {
        int length = chunk.get(at) & 0xff;
        return length == LONG ? at + 10 + chunk.getInt(at + 1) : at + 2 + length;
    }

    /** Returns the offset of the element that ends at {@code at}. */
    static int previous(Blob chunk, int at) {
        int length = chunk.get(at - 1) & 0xff;
        return length == LONG ? at - 10 - chunk.getInt(at - 5) : at - 2 - length;
    }

    /** Returns the offset of the element with the index, from 0 to count - 1. */
    static int seek(Blob chunk, int index) {
        int count = count(chunk);
        if (index <= count >>> 1) {
            int at = start(chunk);
            for (int i = 0; i < index; i++) {
                at = next(chunk, at);
            }
            return at;
        }
        int at = end(chunk);
        for (int i = count; i > index; i--) {
            at = previous(chunk, at);
        }
        return at;
    }

    /** Writes an element's two lengths, and returns the offset for its content. The caller updates the header. */
    static int frame(Blob chunk, int at, int length) {
        if (length < LONG) {
            chunk.set(at, (byte) length);
            chunk.set(at + 1 + length, (byte) length);
            return at + 1;
        }
        chunk.set(at, (byte) LONG);
        chunk.setInt(at + 1, length);
        chunk.setInt(at + 5 + length, length);
        chunk.set(at + 9 + length, (byte) LONG);
        return at + 5;
    }

    static boolean same(Blob chunk, int at, byte[] array, int offset, int length) {
        if (length(chunk, at) != length) {
            return false;
        }
        return chunk.compare(offset(chunk, at), length, array, offset, length) == 0;
    }

    /** Appends {@code count} elements, which lie between two offsets of another chunk. */
    static void append(Blob chunk, Blob source, int from, int to, int count) {
        chunk.write(end(chunk), source, from, to - from);
        set(chunk, start(chunk), end(chunk) + to - from, count(chunk) + count);
    }

    static void append(Blob chunk, Blob source) {
        append(chunk, source, start(source), end(source), count(source));
    }

    /** Moves the elements so that {@code spare} bytes precede them. */
    static void shift(Blob chunk, int spare) {
        int used = used(chunk);
        chunk.write(HEADER_BYTES + spare, chunk, start(chunk), used);
        set(chunk, HEADER_BYTES + spare, HEADER_BYTES + spare + used, count(chunk));
    }

    /** Removes the elements between two byte offsets, closing the gap from the shorter side. */
    static void cut(Blob chunk, int from, int to, int elements) {
        int start = start(chunk);
        int end = end(chunk);
        int count = count(chunk) - elements;
        if (from - start < end - to) {
            chunk.write(start + to - from, chunk, start, from - start);
            set(chunk, start + to - from, end, count);
        } else {
            chunk.write(from, chunk, to, end - to);
            set(chunk, start, end - (to - from), count);
        }
    }

    static int countEqual(Blob chunk, byte[] array, int offset, int length) {
        int matches = 0;
        int end = end(chunk);
        for (int at = start(chunk); at < end; at = next(chunk, at)) {
            if (same(chunk, at, array, offset, length)) {
                matches++;
            }
        }
        return matches;
    }

    /** Skips {@code skip} matches, then removes {@code take} matches, compacting the chunk in a single pass. */
    static void dropEqual(Blob chunk, byte[] array, int offset, int length, int skip, int take) {
        int end = end(chunk);
        int to = start(chunk);
        int seen = 0;
        int at = to;
        while (at < end) {
            int next = next(chunk, at);
            boolean match = seen < skip + take && same(chunk, at, array, offset, length);
            if (match) {
                seen++;
            }
            if (!match || seen <= skip) {
                if (to != at) {
                    chunk.write(to, chunk, at, next - at);
                }
                to += next - at;
            }
            at = next;
        }
        set(chunk, start(chunk), to, count(chunk) - take);
    }
}
