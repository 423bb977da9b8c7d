package dev.vedette.store.type.list;

import dev.vedette.keyspace.Blob;
import dev.vedette.store.type.table.BlobCollection;

/**
 * Consecutive list elements in one blob. A chunk is immutable while its blob is frozen.
 *
 * <pre>
 *            start                              end
 *   (spare)  element element ...                (spare)
 *
 *   element shorter than 255 bytes:   length  bytes  length
 *   any other:                        0xff length(4)  bytes  length(4) 0xff
 * </pre>
 *
 * <p>Each element has its length at both ends, so a chunk can be traversed in either direction. Spare capacity is kept
 * at the end that receives pushes.
 */
final class ListChunk {

    static final ListChunk NONE = new ListChunk(BlobCollection.EMPTY, 0);
    static final int OBJECT_BYTES = 32;

    private static final int LONG = 0xff;

    /** Above this length, an extra copy of an element costs more than an off-heap access. */
    private static final int COPIED_BYTES_MAX = 1024;

    private static final int WINDOW_BYTES = 8192;

    /** The buffer of {@link #read}. Snapshot threads and the event loop may read the same chunk concurrently. */
    private static final ThreadLocal<byte[]> WINDOW = ThreadLocal.withInitial(() -> new byte[WINDOW_BYTES]);

    private final Blob blob;
    private int start;
    private int end;
    private int count;

    /** Creates an empty chunk with {@code spare} bytes before its start. */
    ListChunk(Blob blob, int spare) {
        this.blob = blob;
        start = spare;
        end = spare;
    }

    /** Returns a chunk that replaces this frozen one. */
    ListChunk thawed() {
        ListChunk copy = new ListChunk(blob.writable(), 0);
        copy.set(start, end, count);
        return copy;
    }

    Blob blob() {
        return blob;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    int count() {
        return count;
    }

    int used() {
        return end - start;
    }

    int capacity() {
        return blob.length();
    }

    void set(int start, int end, int count) {
        this.start = start;
        this.end = end;
        this.count = count;
    }

    // ------------------------------------------------------------------ elements

    /** Returns the encoded size of an element of the given length. */
    static int sizeOf(int length) {
        return length < LONG ? length + 2 : Math.addExact(length, 10);
    }

    /** Returns the offset of the content of the element at {@code at}. */
    int offset(int at) {
        return blob.get(at) == (byte) LONG ? at + 5 : at + 1;
    }

    /** Returns the content length of the element at {@code at}. */
    int length(int at) {
        int length = blob.get(at) & 0xff;
        return length == LONG ? blob.getInt(at + 1) : length;
    }

    /** Returns the offset of the element after the one at {@code at}. */
    int next(int at) {
        int length = blob.get(at) & 0xff;
        return length == LONG ? at + 10 + blob.getInt(at + 1) : at + 2 + length;
    }

    /** Returns the offset of the element that ends at {@code at}. */
    int previous(int at) {
        int length = blob.get(at - 1) & 0xff;
        return length == LONG ? at - 10 - blob.getInt(at - 5) : at - 2 - length;
    }

    /** Returns the offset of the element with the index, from 0 to count - 1. */
    int seek(int index) {
        if (index <= count >>> 1) {
            int at = start;
            for (int i = 0; i < index; i++) {
                at = next(at);
            }
            return at;
        }
        int at = end;
        for (int i = count; i > index; i--) {
            at = previous(at);
        }
        return at;
    }

    /**
     * Passes elements to the sink, starting at the index. Off-heap accesses cost more than array accesses, especially
     * before JIT compilation, so consecutive short elements are copied to the heap together.
     */
    <E extends Exception> void read(int index, int elements, ElementSink<E> sink) throws E {
        byte[] array = blob.heapArray();
        // The window holds the blob's bytes from windowStart to windowEnd.
        byte[] window = array != null ? array : WINDOW.get();
        int windowStart = 0;
        int windowEnd = array != null ? end : 0;
        int at = seek(index);
        for (int left = elements; left > 0; left--) {
            int length = at < windowEnd ? window[at - windowStart] & 0xff : LONG;
            if (length == LONG) {
                length = length(at);
            }
            int size = sizeOf(length);
            int content = at + (size - length >> 1);
            if (length > COPIED_BYTES_MAX) {
                sink.element(blob, content, length);
            } else {
                if (at + size > windowEnd) {
                    // Assumes that the remaining elements have a similar size.
                    int bytes = Math.min(left * size, Math.min(end - at, WINDOW_BYTES));
                    blob.read(at, window, 0, bytes);
                    windowStart = at;
                    windowEnd = at + bytes;
                }
                sink.element(window, content - windowStart, length);
            }
            at += size;
        }
    }

    /** Writes an element's two lengths, and returns the offset for its content. The caller updates the bounds. */
    int frame(int at, int length) {
        if (length < LONG) {
            blob.set(at, (byte) length);
            blob.set(at + 1 + length, (byte) length);
            return at + 1;
        }
        blob.set(at, (byte) LONG);
        blob.setInt(at + 1, length);
        blob.setInt(at + 5 + length, length);
        blob.set(at + 9 + length, (byte) LONG);
        return at + 5;
    }

    boolean same(int at, byte[] array, int offset, int length) {
        if (length(at) != length) {
            return false;
        }
        return blob.compare(offset(at), length, array, offset, length) == 0;
    }

    /** Appends the elements that lie between two offsets of another chunk. */
    void append(ListChunk source, int from, int to, int elements) {
        blob.write(end, source.blob, from, to - from);
        set(start, end + to - from, count + elements);
    }

    void append(ListChunk source) {
        append(source, source.start, source.end, source.count);
    }

    /** Moves the elements so that {@code spare} bytes precede them. */
    void shift(int spare) {
        int used = used();
        blob.write(spare, blob, start, used);
        set(spare, spare + used, count);
    }

    /** Removes the elements between two byte offsets, closing the gap from the shorter side. */
    void cut(int from, int to, int elements) {
        count -= elements;
        if (from - start < end - to) {
            blob.write(start + to - from, blob, start, from - start);
            set(start + to - from, end, count);
        } else {
            blob.write(from, blob, to, end - to);
            set(start, end - (to - from), count);
        }
    }

    int countEqual(byte[] array, int offset, int length) {
        int matches = 0;
        for (int at = start; at < end; at = next(at)) {
            if (same(at, array, offset, length)) {
                matches++;
            }
        }
        return matches;
    }

    /** Skips {@code skip} matches, then removes {@code take} matches, compacting the chunk in a single pass. */
    void dropEqual(byte[] array, int offset, int length, int skip, int take) {
        int to = start;
        int seen = 0;
        int at = to;
        while (at < end) {
            int next = next(at);
            boolean match = seen < skip + take && same(at, array, offset, length);
            if (match) {
                seen++;
            }
            if (!match || seen <= skip) {
                if (to != at) {
                    blob.write(to, blob, at, next - at);
                }
                to += next - at;
            }
            at = next;
        }
        set(start, to, count - take);
    }
}
