package dev.vedette.vectorset.set;

import java.util.function.IntPredicate;

/** Finds the elements near one vector. It only reads the set, so it may run on any thread while the set is pinned. */
final class GraphSearch {

    static final IntPredicate ANY = _ -> true;

    /** With a single candidate, the descent can end in a neighbouring cluster. */
    private static final int DESCENT_EFFORT = 8;

    private final VectorSet set;
    private final Vectors.Ruler ruler;
    private final long[] links;

    GraphSearch(VectorSet set, Embedding query) {
        this.set = set;
        ruler = set.vectors.from(query);
        links = new long[set.shape.capacity(0)];
    }

    /** Searches from an element's top level down to the given one, and returns the element to continue from. */
    int descend(int start, int toLevel) {
        int best = start;
        for (int level = set.links.topLevel(start); level > toLevel; level--) {
            best = Hit.element(explore(best, level, DESCENT_EFFORT, ANY, Long.MAX_VALUE)[0]);
        }
        return best;
    }

    /**
     * Returns up to {@code effort} accepted elements of one level, nearest first. The search also passes through other elements.
     *
     * @param stepsMax the most elements whose links are followed
     */
    long[] explore(int start, int level, int effort, IntPredicate accepted, long stepsMax) {
        Visited visited = new Visited(set.count());
        LongHeap frontier = new LongHeap();
        Nearest nearest = new Nearest(effort);
        visited.add(start);
        offer(start, frontier, nearest, accepted);
        for (long steps = 0; steps < stepsMax && frontier.size() > 0 && !nearest.excludes(frontier.least()); steps++) {
            int count = set.links.read(Hit.element(frontier.removeLeast()), level, links);
            for (int i = 0; i < count; i++) {
                if (visited.add(Hit.element(links[i]))) {
                    offer(Hit.element(links[i]), frontier, nearest, accepted);
                }
            }
        }
        return nearest.drain();
    }

    private void offer(int element, LongHeap frontier, Nearest nearest, IntPredicate accepted) {
        long hit = Hit.of(ruler.to(element), element);
        if (!nearest.excludes(hit)) {
            frontier.add(hit);
            if (accepted.test(element)) {
                nearest.add(hit);
            }
        }
    }

    /** Returns the exact result, by comparing all elements. */
    long[] scan(int count, IntPredicate accepted) {
        Nearest nearest = new Nearest(count);
        for (int element = 0; element < set.count(); element++) {
            long hit = Hit.of(ruler.to(element), element);
            if (!nearest.excludes(hit) && accepted.test(element)) {
                nearest.add(hit);
            }
        }
        return nearest.drain();
    }
}
