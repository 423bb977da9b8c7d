package dev.vedette.store.keyspace;

import java.util.Arrays;

/** The directory of an extendible hash table: 2^depth references, chosen by the first bits of a hash. */
public final class HashDirectory {

    private HashDirectory() {}

    /** Where that hash belongs. */
    public static int index(long hash, int depth) {
        // A shift by 64 would be a shift by 0; two shifts make depth 0 the index 0.
        return (int) (hash >>> 1 >>> (63 - depth));
    }

    /** The directory for one more bit, in which each hash leads where it led before. */
    public static <T> T[] doubled(T[] directory, int depthMax) {
        if (Integer.numberOfTrailingZeros(directory.length) == depthMax) {
            throw new IllegalStateException("the table cannot grow further");
        }
        T[] doubled = Arrays.copyOf(directory, directory.length * 2);
        for (int i = 0; i < doubled.length; i++) {
            doubled[i] = directory[i / 2];
        }
        return doubled;
    }
}
