package dev.vedette.search.index;

import dev.vedette.search.schema.Attribute;
import java.util.List;

/**
 * The statistics of search in one server. In cluster mode, they cover only this node.
 *
 * @param queries the successful queries that clients have sent to this server
 * @param cursorReads the successful FT.CURSOR READ commands
 * @param queryMillis the total execution time of those queries
 */
public record SearchUsage(List<Index> indexes, int cursors, long queries, long cursorReads, long queryMillis) {

    public static final SearchUsage NONE = new SearchUsage(List.of(), 0, 0, 0, 0);

    /**
     * @param documents as of the last refresh
     * @param failures the documents that could not be indexed because of an invalid value
     * @param activeQueries the queries that run or wait
     * @param indexing whether a build or queued changes are in progress
     * @param outOfMemory whether the index was discarded because it does not fit
     */
    public record Index(
            List<Attribute> attributes,
            long documents,
            long memoryBytes,
            long vectorBytes,
            long failures,
            int activeQueries,
            boolean indexing,
            boolean outOfMemory) {}
}
