package dev.vedette.vectorset.set;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A search for the elements that are most similar to a vector.
 *
 * @param effort the number of candidates that the search keeps, if that exceeds {@code count}
 * @param filter tests an element's attributes; null accepts all elements
 * @param filterEffort with a filter, one more than the most elements whose links are followed
 * @param exact whether to compare all elements instead of using the graph
 */
public record SimilarityQuery(
        Embedding vector, int count, int effort, @Nullable Predicate<byte[]> filter, long filterEffort, boolean exact) {

    /** About this many elements are compared for each one whose links are followed. A smaller set is faster to scan. */
    static final int COMPARISONS_PER_STEP = 10;

    /** The time to test a filter, and the time for each byte of it and of the attributes, as numbers of compared bytes. */
    private static final int FILTER_COST = 2000;

    private static final int FILTER_COST_PER_BYTE = 10;

    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    public record Match(byte[] name, double score, byte @Nullable [] attributes) {}

    private long comparisons() {
        long steps = filter == null ? Math.max(effort, count) : Math.min(filterEffort, Integer.MAX_VALUE);
        return exact ? Long.MAX_VALUE : steps * COMPARISONS_PER_STEP;
    }

    /** Returns whether the query should leave the event loop, given the length of its filter's text. */
    public boolean isLong(VectorSet set, int filterBytes) {
        long parsedBytes = filterBytes + set.memoryBytes() / set.count();
        return set.takesLong(comparisons(), filter == null ? 0 : FILTER_COST + FILTER_COST_PER_BYTE * parsedBytes);
    }

    /** Returns the matches, most similar first. May run on any thread while the set is pinned. */
    public List<Match> run(VectorSet set, boolean withAttributes) {
        Vectors.Ruler ruler = set.vectors.from(vector);
        long[] hits = search(set, ruler);
        List<Match> matches = new ArrayList<>();
        for (int i = 0; i < Math.min(count, hits.length); i++) {
            int element = Hit.element(hits[i]);
            matches.add(new Match(
                    set.name(element),
                    ruler.score(Hit.distance(hits[i])),
                    withAttributes ? set.attributes(element) : null));
        }
        return matches;
    }

    private long[] search(VectorSet set, Vectors.Ruler ruler) {
        GraphSearch search = new GraphSearch(set, ruler);
        Predicate<byte[]> test = filter;
        IntPredicate accepted = test == null
                ? GraphSearch.ANY
                : element -> {
                    byte[] attributes = set.attributes(element);
                    return attributes != null && test.test(attributes);
                };
        if (set.count() <= comparisons()) {
            return search.scan(count, accepted);
        }
        long stepsMax = test == null ? Long.MAX_VALUE : filterEffort - 1;
        long[] hits = search.explore(search.descend(set.entry, 0), 0, Math.max(effort, count), accepted, stepsMax);
        // Removals can cut a small part off the graph.
        return test == null && hits.length < count ? search.scan(count, accepted) : hits;
    }
}
