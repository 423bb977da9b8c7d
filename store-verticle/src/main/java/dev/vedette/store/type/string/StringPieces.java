package dev.vedette.store.type.string;

import dev.vedette.keyspace.Entries;

/**
 * Reads a range of a string entry through a buffer that stays in the CPU cache. A thread has one buffer, so a piece is
 * valid only until the thread reads another.
 */
final class StringPieces {

    static final int PIECE_BYTES = 16 * 1024;

    private static final ThreadLocal<byte[]> BUFFER = ThreadLocal.withInitial(() -> new byte[PIECE_BYTES]);

    private final byte[] array = BUFFER.get();
    private final Object entry;
    private final int end;
    private int position;
    private int length;

    StringPieces(Object entry) {
        this(entry, 0, Entries.stringLength(entry));
    }

    StringPieces(Object entry, int from, int end) {
        this.entry = entry;
        this.position = from;
        this.end = end;
    }

    /** Reads the first piece. It is longer than any valid number, so parsing it has the same result as parsing the string. */
    static StringPieces first(Object entry) {
        StringPieces pieces = new StringPieces(entry);
        pieces.next();
        return pieces;
    }

    /** Reads the next piece. Returns false at the end of the range. */
    boolean next() {
        position += length;
        if (position >= end) {
            return false;
        }
        length = Math.min(PIECE_BYTES, end - position);
        Entries.copyString(entry, position, array, 0, length);
        return true;
    }

    /** Returns the array whose first {@link #length} bytes are the piece. */
    byte[] array() {
        return array;
    }

    int length() {
        return length;
    }

    /** Returns the piece's offset in the string. */
    int position() {
        return position;
    }
}
