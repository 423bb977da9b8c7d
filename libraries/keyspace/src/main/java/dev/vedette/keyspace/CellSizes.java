package dev.vedette.keyspace;

import java.util.Arrays;

/**
 * The size classes of {@link Cells}, numbered from 1: multiples of 8 up to 512 bytes, then about sixteen classes per
 * doubling. Sizes above 512 bytes are rounded up as far as possible without reducing the number of cells per page, so
 * almost no space is wasted at the end of a page.
 */
final class CellSizes {

    static final int UNIT_BYTES = 8;
    static final int PAGE_BYTES = 1 << 16;

    /** The largest cell size; fourteen such cells fit in a page. */
    static final int BYTES_MAX = 4680;

    private static final int EXACT_BYTES_MAX = 512;
    private static final int STEPS_OF_DOUBLING = 16;

    private static final int[] BYTES = sizes();

    /** Number of size classes, including class 0, which marks a free page. */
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

    /** Returns the smallest size class that holds {@code bytes}, which must not exceed {@link #BYTES_MAX}. */
    static int classOf(int bytes) {
        return CLASS_BY_UNITS[bytes + UNIT_BYTES - 1 >>> 3];
    }

    /** Returns the cell size of the class. */
    static int bytes(int sizeClass) {
        return BYTES[sizeClass];
    }

    /** Returns the number of cells per page for the class. */
    static int capacity(int sizeClass) {
        return CAPACITY[sizeClass];
    }

    /** Rounds {@code bytes} up to a cell size. A value above {@link #BYTES_MAX} is returned unchanged. */
    static int rounded(int bytes) {
        return bytes > BYTES_MAX ? bytes : BYTES[classOf(bytes)];
    }
}
