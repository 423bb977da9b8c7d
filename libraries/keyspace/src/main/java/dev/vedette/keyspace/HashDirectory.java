package dev.vedette.keyspace;

import java.util.Arrays;

/** Operations on the directory of an extendible hash table: 2^depth references, indexed by the top bits of a hash. */
public final class HashDirectory {

    /** Cursors omit this many low hash bits, which keeps them positive and short. */
    public static final int CURSOR_SHIFT = 16;

    private HashDirectory() {}

    /** Returns the directory index for the hash. */
    public static int index(long hash, int depth) {
        // Java treats a shift by 64 as a shift by 0, so two shifts are needed to get index 0 at depth 0.
        return (int) (hash >>> 1 >>> (63 - depth));
    }

    /** Returns a directory of twice the size in which every hash maps to the same element as before. */
    public static <T> T[] doubled(T[] directory, int depthMax) {
        if (Integer.numberOfTrailingZeros(directory.length) == depthMax) {
            throw new IllegalStateException("the hash table has reached its maximum size");
        }
        T[] doubled = Arrays.copyOf(directory, directory.length * 2);
        for (int i = 0; i < doubled.length; i++) {
            doubled[i] = directory[i / 2];
        }
        return doubled;
    }

    /**
     * Returns the hash at which a scan step from the hash {@code from} ends, or 0 at the end of the table. The step covers about
     * {@code wanted} entries, or the rest of the segment, which has the given depth and number of entries. Only the upper 32 bits of the
     * result are set, because some tables store no more of a hash.
     */
    public static long scanEnd(long from, int depth, long entries, long wanted) {
        long start = from >>> Integer.SIZE;
        long segmentWidth = 1L << (Integer.SIZE - depth);
        long segmentEnd = (start | (segmentWidth - 1)) + 1;
        long width = entries <= wanted ? segmentWidth : Math.max(1, segmentWidth * wanted / entries);
        return Math.min(start + width, segmentEnd) << Integer.SIZE;
    }
}
