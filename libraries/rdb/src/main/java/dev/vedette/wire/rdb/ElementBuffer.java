package dev.vedette.wire.rdb;

import java.io.IOException;

/** Holds one string at a time in a reused array, so that loading an element allocates nothing. */
final class ElementBuffer {
    private static final int KEPT_BYTES_MAX = RdbReader.ALLOCATE_UNSEEN_BYTES_MAX;

    private byte[] array = new byte[0];
    private int length;

    /** Reads the string to the start of the returned array, which is valid until the next call. */
    byte[] read(RdbString string) throws IOException {
        length = string.length();
        if (length > KEPT_BYTES_MAX) {
            return string.toArray();
        }
        if (array.length <= length) {
            array = new byte[Math.min(2 * length, KEPT_BYTES_MAX) + 1];
        }
        string.readFully(array, 0, length);
        return array;
    }

    /** Returns the length of the last string. */
    int length() {
        return length;
    }
}
