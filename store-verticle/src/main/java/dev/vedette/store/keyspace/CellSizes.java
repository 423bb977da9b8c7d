package dev.vedette.store.keyspace;

import java.util.Arrays;

/**
 * The size classes of {@link Cells}, numbered from 1 on: the multiples of 8 up to 512 bytes, then about sixteen to each
 * doubling. Each of the larger sizes is the largest of which so many fit into a page, so that no page ends in unusable bytes.
 */
final class CellSizes {

    static final int UNIT_BYTES = 8;
    static final int PAGE_BYTES = 1 << 16;

    /** The largest cell: fourteen to a page. */
    static final int BYTES_MAX = 4680;

    private static final int EXACT_BYTES_MAX = 512;
    private static final int STEPS_OF_DOUBLING = 16;

    private static final int[] BYTES = sizes();

    /** Number of classes, with class 0, which stands for a free page. */
    static final int CLASSES = BYTES.length;

    private static final int[] CAPACITY = new int[CLASSES];
    private static final byte[] CLASS_BY_UNITS = new byte[BYTES_MAX / UNIT_BYTES + 1];

    static {
        for (int sizeClass = 1; sizeClass < CLASSES; sizeClass++) {
            CAPACITY[sizeClass] = PAGE_BYTES / BYTES[sizeClass];
            int from = BYTES[sizeClass - 1] / UNIT_BYTES + 1;
            Arrays.fill(CLASS_BY_UNITS, from, BYTES[sizeClass] / UNIT_BYTES + 1, (byte) sizeClass);
        }
    }

    private CellSizes() {}

    private static int[] sizes() {
        int[] sizes = new int[Byte.MAX_VALUE + 1];
        int count = 1;
        int step = UNIT_BYTES;
        for (int wanted = step; sizes[count - 1] < BYTES_MAX; wanted += step) {
            int size = wanted <= EXACT_BYTES_MAX ? wanted : PAGE_BYTES / (PAGE_BYTES / wanted) & -UNIT_BYTES;
            if (size > sizes[count - 1]) {
                sizes[count++] = size;
            }
            if (wanted >= EXACT_BYTES_MAX) {
                step = Integer.highestOneBit(wanted) / STEPS_OF_DOUBLING;
            }
        }
        return Arrays.copyOf(sizes, count);
    }

    /** The class of the smallest cell for so many bytes, at most {@link #BYTES_MAX}. */
    static int classOf(int bytes) {
        return CLASS_BY_UNITS[bytes + UNIT_BYTES - 1 >>> 3];
    }

    /** Bytes of a cell of that class. */
    static int bytes(int sizeClass) {
        return BYTES[sizeClass];
    }

    /** How many cells of that class a page has. */
    static int capacity(int sizeClass) {
        return CAPACITY[sizeClass];
    }

    /** Bytes of the cell for so many; more than a cell holds are answered as they are. */
    static int rounded(int bytes) {
        return bytes > BYTES_MAX ? bytes : BYTES[classOf(bytes)];
    }
}
