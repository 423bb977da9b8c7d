package dev.vedette.vectorset.set;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Connects elements to the graph, and repairs it when they leave. */
final class GraphEditor {

    /** Bounds the comparisons of a repair: each former neighbour considers this many of the others. */
    private static final int REPAIR_CANDIDATES = 32;

    private final VectorSet set;
    private final Links links;

    GraphEditor(VectorSet set) {
        this.set = set;
        this.links = set.links;
    }

    void connect(int element, Placement placement) {
        for (int level = 0; level <= links.topLevel(element); level++) {
            long[] neighbours = neighboursOf(element, placement, level);
            for (long hit : neighbours) {
                int other = Hit.element(hit);
                if (!links.isFull(element, level)
                        && !links.areLinked(element, other, level)
                        && makeRoom(other, level, Hit.distance(hit), isSparse(element, level))) {
                    links.link(element, other, level, Hit.distance(hit));
                }
            }
            if (links.count(element, level) == 0 && neighbours.length > 0) {
                splice(element, Hit.element(neighbours[0]), level);
            }
        }
        if (links.topLevel(element) > links.topLevel(set.entry)) {
            set.entry = element;
        }
    }

    private long[] neighboursOf(int element, Placement placement, int level) {
        return LongStream.of(placement.neighbours(set, level))
                .filter(hit -> Hit.element(hit) != element && links.topLevel(Hit.element(hit)) >= level)
                .toArray();
    }

    /** Inserts an element without links into a link of a neighbour that has no free slot. Every path stays intact. */
    private void splice(int element, int neighbour, int level) {
        Vectors.Ruler ruler = set.vectors.from(set.vectors.get(element));
        // Searches among copies converge on the lowest numbers, so those keep their links.
        int other = LongStream.of(links.get(neighbour, level))
                .mapToObj(Hit::element)
                .min(Comparator.<Integer>comparingDouble(ruler::to).thenComparing(Comparator.reverseOrder()))
                .orElseThrow();
        links.unlink(neighbour, other, level);
        links.link(element, neighbour, level, ruler.to(neighbour));
        links.link(element, other, level, ruler.to(other));
    }

    /** Searches new neighbours for an element that has none. */
    void connectIfIsolated(int element) {
        if (links.count(element, 0) == 0 && set.count() > 1) {
            connect(
                    element,
                    Placement.find(set, set.name(element), set.vectors.get(element), Placement.EFFORT_DEFAULT));
        }
    }

    private boolean isSparse(int element, int level) {
        return links.count(element, level) <= set.shape.capacity(level) / 4;
    }

    /**
     * Frees a slot if necessary, by removing the longest link that has a detour. Links that leave a tight cluster take precedence over
     * those within it, up to half of the capacity. Returns false if no link should go.
     *
     * @param needed whether the new link may replace a shorter one
     */
    private boolean makeRoom(int element, int level, float distance, boolean needed) {
        if (!links.isFull(element, level)) {
            return true;
        }
        long[] byLength = measuredLinks(element, level);
        Arrays.sort(byLength);
        int[] neighbours = new int[byLength.length];
        Arrays.setAll(neighbours, i -> Hit.element(byLength[i]));
        Arrays.sort(neighbours);
        float insideMax = Hit.distance(byLength[byLength.length / 2 - 1]) / Vectors.NEAR_COPY_RATIO;
        boolean replacesAny = needed || distance > insideMax;
        for (int i = byLength.length - 1; i >= 0 && (replacesAny || Hit.distance(byLength[i]) > distance); i--) {
            int other = Hit.element(byLength[i]);
            if (Hit.distance(byLength[i]) <= insideMax
                    && !isSparse(other, level)
                    && isLinkedToAny(other, level, neighbours)) {
                links.unlink(element, other, level);
                return true;
            }
        }
        return false;
    }

    private boolean isLinkedToAny(int element, int level, int[] sortedElements) {
        for (long link : links.get(element, level)) {
            if (Arrays.binarySearch(sortedElements, Hit.element(link)) >= 0) {
                return true;
            }
        }
        return false;
    }

    private long[] measuredLinks(int element, int level) {
        long[] all = links.get(element, level);
        Vectors.Ruler ruler = null;
        for (int i = 0; i < all.length; i++) {
            if (Hit.distance(all[i]) == Hit.UNMEASURED) {
                ruler = ruler == null ? set.vectors.from(set.vectors.get(element)) : ruler;
                all[i] = Hit.of(ruler.to(Hit.element(all[i])), Hit.element(all[i]));
                links.setSlot(element, level, i, all[i]);
            }
        }
        return all;
    }

    /** Removes all links of an element, links its neighbours to each other instead, and returns those of level 0. */
    int[] disconnect(int element) {
        int[] neighbours = {};
        for (int level = links.topLevel(element); level >= 0; level--) {
            neighbours = LongStream.of(links.get(element, level))
                    .mapToInt(Hit::element)
                    .toArray();
            for (int neighbour : neighbours) {
                links.unlink(element, neighbour, level);
            }
            if (set.entry == element && neighbours.length > 0) {
                set.entry = neighbours[0];
            }
            bridge(neighbours, level);
        }
        return neighbours;
    }

    /** Joins the elements by the shortest links that keep them connected. Those with few links get more. */
    private void bridge(int[] elements, int level) {
        int[] groups = IntStream.range(0, elements.length).toArray();
        LongHeap pairs = new LongHeap();
        int measuredFrom = -1;
        Vectors.Ruler ruler = null;
        // A new link never makes another one wanted, so the pairs that are not wanted now need no comparison.
        for (int pair : unlinkedPairs(elements, groups, level)) {
            int a = pair / elements.length;
            int b = pair % elements.length;
            if (isWanted(elements, groups, a, b, level)) {
                if (ruler == null || measuredFrom != a) {
                    ruler = set.vectors.from(set.vectors.get(elements[a]));
                    measuredFrom = a;
                }
                pairs.add(Hit.of(ruler.to(elements[b]), pair));
            }
        }
        while (pairs.size() > 0) {
            long pair = pairs.removeLeast();
            int a = Hit.element(pair) / elements.length;
            int b = Hit.element(pair) % elements.length;
            if (isWanted(elements, groups, a, b, level)) {
                links.link(elements[a], elements[b], level, Hit.distance(pair));
                groups[root(groups, a)] = root(groups, b);
            }
        }
    }

    /** Joins the groups of linked elements. Returns the other pairs of positions, each as {@code a * elements.length + b}. */
    private int[] unlinkedPairs(int[] elements, int[] groups, int level) {
        IntStream.Builder pairs = IntStream.builder();
        for (int a = 0; a < elements.length; a++) {
            for (int b = a + 1; b < Math.min(elements.length, a + REPAIR_CANDIDATES); b++) {
                if (links.areLinked(elements[a], elements[b], level)) {
                    groups[root(groups, a)] = root(groups, b);
                } else {
                    pairs.add(a * elements.length + b);
                }
            }
        }
        return pairs.build().toArray();
    }

    private boolean isWanted(int[] elements, int[] groups, int a, int b, int level) {
        boolean useful = root(groups, a) != root(groups, b)
                || isBelowHalf(elements[a], level)
                || isBelowHalf(elements[b], level);
        return useful && !links.isFull(elements[a], level) && !links.isFull(elements[b], level);
    }

    private boolean isBelowHalf(int element, int level) {
        return links.count(element, level) < set.shape.capacity(level) / 2;
    }

    /** Finds the representative of a member in a disjoint-set forest. */
    private static int root(int[] parents, int member) {
        int root = member;
        while (parents[root] != root) {
            root = parents[root];
        }
        parents[member] = root;
        return root;
    }
}
