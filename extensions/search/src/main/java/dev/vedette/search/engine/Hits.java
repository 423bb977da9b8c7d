package dev.vedette.search.engine;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The first hits of a search, in order.
 *
 * @param total the exact number of matches
 */
public record Hits(long total, List<Hit> hits) {

    /**
     * @param sortValue a Double or a String, which is in lower case unless the attribute is UNF; null without a value or an order
     * @param distances by the names in the query, as Redis defines them for each metric
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    public record Hit(byte[] key, double score, @Nullable Object sortValue, Map<String, Double> distances) {}
}
