package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.Blob;

/** Accessors for a leaf of a {@link ScoreTree}: a blob of sorted pairs of a score and a member ID. Its parent has the count. */
final class ScoreLeaf {

    static final int ENTRY_BYTES = Double.BYTES + Integer.BYTES;
    static final int ENTRIES_MAX = 4096 / ENTRY_BYTES;

    private static final int SAMPLE_STEP = 16;

    private ScoreLeaf() {}

    static double score(Blob leaf, int index) {
        return Double.longBitsToDouble(leaf.getLong(index * ENTRY_BYTES));
    }

    static int id(Blob leaf, int index) {
        return leaf.getInt(index * ENTRY_BYTES + Double.BYTES);
    }

    /** Returns the number of entries with a lower score. */
    static int countBelow(Blob leaf, int count, double score) {
        // Unlike those of a binary search, these loads are independent, so their cache misses overlap.
        int index = 0;
        while (index + SAMPLE_STEP <= count && score(leaf, index + SAMPLE_STEP - 1) < score) {
            index += SAMPLE_STEP;
        }
        while (index < count && score(leaf, index) < score) {
            index++;
        }
        return index;
    }

    /** Returns the index of an entry that is present. */
    static int indexOf(Blob leaf, int count, double score, int id) {
        for (int index = countBelow(leaf, count, score); index < count; index++) {
            if (id(leaf, index) == id) {
                return index;
            }
        }
        throw new IllegalStateException("member " + id + " is not in the score tree");
    }

    /** Returns the leaf or its replacement, writable and with capacity for {@code count} entries. */
    static Blob reserve(Blob leaf, int count) {
        if (count * ENTRY_BYTES > leaf.length()) {
            return leaf.resized(bytesFor(count));
        }
        return leaf.isFrozen() ? leaf.writable() : leaf;
    }

    /** Returns the size of a leaf for this many entries and some more. */
    static int bytesFor(int count) {
        return Math.min(ENTRIES_MAX, count + count / 2 + 2) * ENTRY_BYTES;
    }

    /** Inserts an entry, and returns the leaf or its replacement. */
    static Blob insert(Blob leaf, int count, int index, double score, int id) {
        Blob to = reserve(leaf, count + 1);
        copy(to, index, to, index + 1, count - index);
        to.setLong(index * ENTRY_BYTES, Double.doubleToRawLongBits(score));
        to.setInt(index * ENTRY_BYTES + Double.BYTES, id);
        return to;
    }

    /** Removes consecutive entries, and returns the leaf or its replacement. */
    static Blob remove(Blob leaf, int count, int index, int removed) {
        Blob to = reserve(leaf, count);
        copy(to, index + removed, to, index, count - index - removed);
        return to;
    }

    static void copy(Blob from, int fromIndex, Blob to, int toIndex, int count) {
        if (count > 0) {
            to.write(toIndex * ENTRY_BYTES, from, fromIndex * ENTRY_BYTES, count * ENTRY_BYTES);
        }
    }
}
