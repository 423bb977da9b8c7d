package dev.vedette.search.rows;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.QueryMemory;
import dev.vedette.search.schema.IndexDefinition;
import java.util.List;

/**
 * One index as one command sees it: in this server, or in all shards of a cluster. Its methods block the query's thread, and
 * throw {@code SearchException}.
 */
public interface RowSource {

    IndexDefinition definition();

    Deadline deadline();

    default QueryMemory memory() {
        return deadline().memory();
    }

    Rows fetch(RowRequest request);

    List<String> tagValues(String attribute);

    IndexStatus status();
}
