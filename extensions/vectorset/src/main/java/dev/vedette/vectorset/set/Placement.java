package dev.vedette.vectorset.set;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The neighbours that a vector should get on each level. The set may change between finding them and linking them. */
public final class Placement {

    static final int LEVEL_MAX = 16;
    public static final int EFFORT_DEFAULT = 200;

    /** One in eight elements of a level is also on the next. */
    private static final int BITS_PER_LEVEL = 3;

    /** Hits by level, nearest first. */
    private final long[][] neighbours;

    private final long[][] ids;

    private Placement(int topLevel) {
        neighbours = new long[topLevel + 1][0];
        ids = new long[topLevel + 1][0];
    }

    /** Returns whether {@link #find} should leave the event loop. */
    public static boolean isLong(VectorSet set, int effort) {
        return set.takesLong((long) effort * SimilarityQuery.COMPARISONS_PER_STEP, 0);
    }

    /** Searches the neighbours of a new or replaced element. May run on any thread while the set is pinned. */
    public static Placement find(VectorSet set, byte[] name, Embedding vector, int effort) {
        int self = set.find(name);
        Placement placement = new Placement(self < 0 ? levelOf(name) : set.links.topLevel(self));
        if (set.count() == 0) {
            return placement;
        }
        Vectors.Ruler ruler = set.vectors.from(vector);
        GraphSearch search = new GraphSearch(set, ruler);
        int start = set.entry == self && set.links.count(self, 0) == 0 ? (self + 1) % set.count() : set.entry;
        int top = Math.min(placement.topLevel(), set.links.topLevel(start));
        long[] starts = search.descend(start, top);
        for (int level = top; level >= 0; level--) {
            long[] candidates = search.explore(
                    starts, level, Math.max(effort, set.shape.capacity(1)), other -> other != self, Long.MAX_VALUE);
            placement.neighbours[level] = choose(set, candidates, ruler.toCopy(), set.shape.capacity(level));
            placement.ids[level] = LongStream.of(placement.neighbours[level])
                    .map(hit -> set.vectors.id(Hit.element(hit)))
                    .toArray();
            starts = candidates.length == 0 ? starts : candidates;
        }
        return placement;
    }

    /** Uses a hash instead of chance, so that a failure can be reproduced. */
    private static int levelOf(byte[] name) {
        long mixed = new SplittableRandom(Arrays.hashCode(name)).nextLong();
        return Math.min(Long.numberOfTrailingZeros(mixed) / BITS_PER_LEVEL, LEVEL_MAX);
    }

    /**
     * Prefers candidates in different directions, which keeps clusters connected: one is skipped if a chosen one is nearer to it. The nearest
     * skipped ones then fill half of the capacity, with at most one of any group of near copies. A vector with many exact copies links only to
     * those, or its copies would take all slots of the elements around them.
     */
    private static long[] choose(VectorSet set, long[] candidates, float toCopy, int capacity) {
        long[] copies = LongStream.of(candidates)
                .limit(capacity / 4)
                .filter(hit -> Hit.distance(hit) <= toCopy)
                .toArray();
        if (copies.length == capacity / 4) {
            return copies;
        }
        List<Vectors.Ruler> fromChosen = new ArrayList<>();
        BitSet chosen = new BitSet();
        for (int i = 0; i < candidates.length && fromChosen.size() < capacity; i++) {
            if (!isCovered(candidates[i], Hit.distance(candidates[0]), fromChosen)) {
                chosen.set(i);
                fromChosen.add(set.vectors.from(set.vectors.get(Hit.element(candidates[i]))));
            }
        }
        for (int i = chosen.nextClearBit(0);
                i < candidates.length && chosen.cardinality() < capacity / 2;
                i = chosen.nextClearBit(i + 1)) {
            chosen.set(
                    i,
                    !set.vectors.areNearCopies(
                            Hit.element(candidates[i]),
                            Hit.element(candidates[chosen.previousSetBit(i)]),
                            Hit.distance(candidates[i])));
        }
        return chosen.stream().mapToLong(i -> candidates[i]).toArray();
    }

    /** A duplicate of the new vector is as near to every candidate as the vector itself, and covers only other duplicates. */
    private static boolean isCovered(long candidate, float nearest, List<Vectors.Ruler> fromChosen) {
        for (Vectors.Ruler ruler : fromChosen) {
            float distance = ruler.to(Hit.element(candidate));
            if (distance < Hit.distance(candidate) || distance <= nearest) {
                return true;
            }
        }
        return false;
    }

    int topLevel() {
        return neighbours.length - 1;
    }

    /** Returns the neighbours on a level, without those that have since been removed or renumbered. */
    long[] neighbours(VectorSet set, int level) {
        long[] planned = level > topLevel() ? new long[0] : neighbours[level];
        return IntStream.range(0, planned.length)
                .filter(i -> Hit.element(planned[i]) < set.count()
                        && set.vectors.id(Hit.element(planned[i])) == ids[level][i])
                .mapToLong(i -> planned[i])
                .toArray();
    }
}
