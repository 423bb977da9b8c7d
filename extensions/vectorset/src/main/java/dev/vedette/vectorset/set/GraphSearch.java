package dev.vedette.vectorset.set;

import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Finds the elements near one vector. It only reads the set, so it may run on any thread while the set is pinned. */
final class GraphSearch {

    static final IntPredicate ANY = _ -> true;

    /** With a single candidate, the descent can end in a neighbouring cluster. */
    private static final int DESCENT_EFFORT = 8;

    /** A search that is caught in a cluster continues from this many evenly spaced elements. */
    private static final int RESTARTS = 32;

    private static final int CROWD_SAMPLES = 8;
    private static final int NO_ELEMENT = -1;

    private final VectorSet set;
    private final Vectors.Ruler ruler;
    private final long[] links;

    GraphSearch(VectorSet set, Vectors.Ruler ruler) {
        this.set = set;
        this.ruler = ruler;
        links = new long[set.shape.capacity(0)];
    }

    /** Searches from an element's top level down to the given one, and returns the hits to continue from. */
    long[] descend(int start, int toLevel) {
        long[] best = {hit(start)};
        for (int level = set.links.topLevel(start); level > toLevel; level--) {
            best = explore(best, level, DESCENT_EFFORT, ANY, Long.MAX_VALUE);
        }
        return best;
    }

    /**
     * Returns up to {@code effort} accepted elements of one level, nearest first. The search also passes through other elements.
     *
     * <p>A tight cluster can displace every candidate that leads elsewhere. The search is then repeated with a second list, which has no
     * near copies, and returns the elements of both.
     *
     * @param stepsMax the most elements whose links are followed
     */
    long[] explore(long[] starts, int level, int effort, IntPredicate accepted, long stepsMax) {
        Nearest nearest = new Nearest(effort);
        new Beam(level, nearest, null, accepted, stepsMax).runFrom(starts);
        long[] hits = nearest.drain();
        if (hits.length < effort || !isCrowded(hits)) {
            return hits;
        }
        Nearest distinct = new Nearest(effort);
        Beam beam = new Beam(level, nearest, distinct, accepted, stepsMax);
        beam.runFrom(starts);
        if (level == 0 && !distinct.isFull()) {
            for (long i = 0; i <= RESTARTS; i++) {
                beam.visit((int) (i * (set.count() - 1) / RESTARTS), Hit.element(hits[effort - 1]));
            }
            beam.run();
        }
        return LongStream.concat(LongStream.of(nearest.drain()), LongStream.of(distinct.drain()))
                .sorted()
                .distinct()
                .toArray();
    }

    /** Returns whether a sample of the hits has several that are near copies of their predecessors. */
    private boolean isCrowded(long[] hits) {
        int step = Math.ceilDiv(hits.length, CROWD_SAMPLES);
        float radius = Hit.distance(hits[hits.length - 1]);
        int copies = 0;
        for (int i = hits.length - 1; i >= step; i -= step) {
            copies += set.vectors.areNearCopies(Hit.element(hits[i]), Hit.element(hits[i - 1]), radius) ? 1 : 0;
        }
        return copies > 1;
    }

    private long hit(int element) {
        return Hit.of(ruler.to(element), element);
    }

    /** The search of one level. It follows the links of the hits in both of its lists. */
    private final class Beam {
        private final Visited visited = new Visited(set.count());
        private final LongHeap frontier = new LongHeap();
        private final int level;
        private final Nearest nearest;
        /** Leaves out each near copy of the element through which it was reached. */
        private final @Nullable Nearest distinct;

        private final IntPredicate accepted;
        private long stepsLeft;

        Beam(int level, Nearest nearest, @Nullable Nearest distinct, IntPredicate accepted, long stepsMax) {
            this.level = level;
            this.nearest = nearest;
            this.distinct = distinct;
            this.accepted = accepted;
            stepsLeft = stepsMax;
        }

        void runFrom(long[] starts) {
            for (int i = 0; i < starts.length; i++) {
                visited.add(Hit.element(starts[i]));
                offer(starts[i], i == 0 ? NO_ELEMENT : Hit.element(starts[i - 1]));
            }
            run();
        }

        void run() {
            for (; stepsLeft > 0 && frontier.size() > 0 && !excludes(frontier.least()); stepsLeft--) {
                int element = Hit.element(frontier.removeLeast());
                int count = set.links.read(element, level, links);
                for (int i = 0; i < count; i++) {
                    visit(Hit.element(links[i]), element);
                }
            }
        }

        private boolean excludes(long hit) {
            return nearest.excludes(hit) && (distinct == null || distinct.excludes(hit));
        }

        void visit(int element, int from) {
            if (visited.add(element)) {
                offer(hit(element), from);
            }
        }

        private void offer(long hit, int from) {
            int element = Hit.element(hit);
            boolean isDistinct = distinct != null
                    && !distinct.excludes(hit)
                    && (from == NO_ELEMENT || !set.vectors.areNearCopies(element, from, Hit.distance(hit)));
            if (isDistinct || !nearest.excludes(hit)) {
                frontier.add(hit);
                if (accepted.test(element)) {
                    nearest.add(hit);
                    if (isDistinct && distinct != null) {
                        distinct.add(hit);
                    }
                }
            }
        }
    }

    /** Returns the exact result, by comparing all elements. */
    long[] scan(int count, IntPredicate accepted) {
        Nearest nearest = new Nearest(count);
        for (int element = 0; element < set.count(); element++) {
            long hit = hit(element);
            if (!nearest.excludes(hit) && accepted.test(element)) {
                nearest.add(hit);
            }
        }
        return nearest.drain();
    }
}
