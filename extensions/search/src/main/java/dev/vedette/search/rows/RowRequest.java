package dev.vedette.search.rows;

import dev.vedette.search.query.QueryText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects, orders and loads documents, for FT.SEARCH and for the first step of FT.AGGREGATE. It holds only plain values, so
 * that it can be sent to other shards.
 *
 * @param language null for the index's language
 * @param keys the keys of INKEYS, or null
 * @param sortBy an attribute or a distance; null for descending score
 * @param loadsAll whether to load all fields of a hash, or a whole JSON document as {@code $}
 * @param loads further properties to load
 */
public record RowRequest(
        QueryText query,
        @Nullable String language,
        String scorer,
        @Nullable List<byte[]> keys,
        @Nullable String sortBy,
        boolean ascending,
        int offset,
        int count,
        boolean loadsAll,
        List<Load> loads) {

    /**
     * @param source an attribute's name, a hash field or a JSON path
     * @param name the name in the row
     */
    public record Load(String source, String name) {}

    /** Returns the same request for another range of rows. */
    public RowRequest page(int first, int rows) {
        return new RowRequest(query, language, scorer, keys, sortBy, ascending, first, rows, loadsAll, loads);
    }
}
