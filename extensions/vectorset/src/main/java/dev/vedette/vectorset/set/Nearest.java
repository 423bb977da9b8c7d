package dev.vedette.vectorset.set;

/** Keeps a limited number of the nearest {@link Hit}s. */
final class Nearest {

    /** The hits with inverted bits, so that the farthest comes first. */
    private final LongHeap inverted = new LongHeap();

    private final int limit;

    Nearest(int limit) {
        this.limit = limit;
    }

    boolean isFull() {
        return inverted.size() == limit;
    }

    /** Returns whether the list is full, and all its hits are nearer. */
    boolean excludes(long hit) {
        return isFull() && hit > ~inverted.least();
    }

    void add(long hit) {
        inverted.add(~hit);
        if (inverted.size() > limit) {
            inverted.removeLeast();
        }
    }

    /** Removes and returns the hits, nearest first. */
    long[] drain() {
        long[] hits = new long[inverted.size()];
        for (int i = hits.length - 1; i >= 0; i--) {
            hits[i] = ~inverted.removeLeast();
        }
        return hits;
    }
}
