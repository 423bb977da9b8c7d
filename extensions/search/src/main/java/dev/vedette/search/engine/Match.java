package dev.vedette.search.engine;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One matching document.
 *
 * @param sortValue a Double or a String, which is in lower case unless the attribute is UNF; null without a value or an order
 * @param distances by the names in the query, as Redis defines them for each metric
 * @param values the sort value of each column of {@link IndexSnapshot#scan}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record Match(
        byte[] key,
        double score,
        @Nullable Object sortValue,
        Map<String, Double> distances,
        List<@Nullable Object> values) {}
