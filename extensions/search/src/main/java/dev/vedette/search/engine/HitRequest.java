package dev.vedette.search.engine;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.query.Node;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A search in one {@link IndexSnapshot}.
 *
 * @param language the language in which the query's words are stemmed
 * @param scorer the name of SCORER, in upper case
 * @param order null for descending score. Ties are always ordered by key, ascending and unsigned.
 * @param count the number of hits to return, possibly 0
 * @param keys if not null, only these keys match
 * @param slots if not null, only the keys of these hash slots match
 */
public record HitRequest(
        Node query,
        String language,
        String scorer,
        @Nullable Order order,
        int count,
        @Nullable List<byte[]> keys,
        @Nullable BitSet slots,
        Deadline deadline) {

    /** Sorts by a distance of the query, a NUMERIC attribute or a SORTABLE one. Documents without a value come last. */
    public record Order(String property, boolean ascending) {}
}
