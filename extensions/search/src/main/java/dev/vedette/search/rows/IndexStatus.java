package dev.vedette.search.rows;

import dev.vedette.search.engine.IndexSizes;
import java.util.List;

/**
 * The figures of FT.INFO.
 *
 * @param indexedFraction 1 once the initial scan has finished
 * @param recentFailures the latest last
 */
public record IndexStatus(
        long documents,
        IndexSizes sizes,
        long memoryBytes,
        boolean indexing,
        double indexedFraction,
        long failures,
        List<Failure> recentFailures) {

    /** A key that is not indexed because one of its values is invalid. The key has one byte per char. */
    public record Failure(String key, String reason) {}
}
