package dev.vedette.store.connection;

import java.util.ArrayList;
import java.util.List;

/**
 * A pool of the arrays in which commands that span several reads are assembled. Arrays are reused while such commands
 * continue, and dropped afterwards. Thread: the store's event loop.
 */
final class InputArrays {

    /** Longer arrays are not pooled, and longer commands are not assembled in one array. */
    static final int ARRAY_BYTES_MAX = 16 << 20;

    private static final int ARRAY_BYTES_MIN = 4096;
    private static final int SPARE_ARRAYS_MAX = 256;
    private static final long SPARE_BYTES_MAX =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);

    /** The free arrays, most recently returned last. */
    private final List<byte[]> spare = new ArrayList<>();

    private long spareBytes;

    /** The number of arrays at the start of {@link #spare} that have not been used since the last {@link #dropUnused}. */
    private int unused;

    /** Returns an array with arbitrary content. It is less than twice as long as needed, because it counts as client memory. */
    byte[] take(int length) {
        if (!isPooled(length)) {
            return new byte[length];
        }
        for (int i = spare.size() - 1; i >= 0; i--) {
            if (spare.get(i).length >= length && spare.get(i).length <= length * 7 / 4) {
                return remove(i);
            }
        }
        int step = Integer.highestOneBit(length) / 8;
        return new byte[Math.ceilDiv(length, step) * step];
    }

    /** Takes ownership of an array. */
    void giveBack(byte[] array) {
        if (isPooled(array.length)) {
            spare.add(array);
            spareBytes += array.length;
            while (spare.size() > SPARE_ARRAYS_MAX || spareBytes > SPARE_BYTES_MAX) {
                remove(0);
            }
        }
    }

    /** Drops the arrays that have not been used since the previous call. */
    void dropUnused() {
        while (unused > 0) {
            remove(0);
        }
        unused = spare.size();
    }

    private byte[] remove(int index) {
        byte[] array = spare.remove(index);
        spareBytes -= array.length;
        unused -= index < unused ? 1 : 0;
        return array;
    }

    private static boolean isPooled(int length) {
        return length >= ARRAY_BYTES_MIN && length <= ARRAY_BYTES_MAX;
    }
}
