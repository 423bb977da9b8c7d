package dev.vedette.array;

/** The two ways in which Redis divides the indexes into aligned ranges. ARINFO reports how many of those have an element. */
enum Division {
    SLICES(12),
    BLOCKS(23);

    /** Stands for the neighbour that the first and the last element lack. It is above {@link ArrayValue#INDEX_MAX}. */
    static final long NO_INDEX = -1;

    private final int shift;

    Division(int shift) {
        this.shift = shift;
    }

    /** Returns the number of indexes in one range. */
    int width() {
        return 1 << shift;
    }

    /** Returns the number of ranges that a new element between these two adds. */
    int addedBy(long before, long index, long after) {
        return shares(index, before) || shares(index, after) ? 0 : 1;
    }

    /** Returns the number of ranges that become empty without the ranks from {@code from} to before {@code to}. */
    int emptiedBy(long before, Leaf leaf, int from, int to, long after) {
        long last = leaf.index(to - 1);
        int ranges = 1;
        for (int rank = from; !shares(leaf.index(rank), last); rank++) {
            ranges += shares(leaf.index(rank), leaf.index(rank + 1)) ? 0 : 1;
        }
        return Math.max(0, ranges - (shares(leaf.index(from), before) ? 1 : 0) - (shares(last, after) ? 1 : 0));
    }

    private boolean shares(long index, long other) {
        return other != NO_INDEX && index >>> shift == other >>> shift;
    }
}
