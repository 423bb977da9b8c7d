package dev.vedette.search.rows;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.QueryMemory;
import dev.vedette.search.schema.IndexDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One index as one command sees it: in this server, or in all shards of a cluster. Its methods block the query's thread, and
 * throw {@code SearchException}.
 */
public interface RowSource {

    @FunctionalInterface
    interface Visitor {
        /** @param values the sort value of each column, or an empty list if the row has the columns as fields */
        void visit(Rows.Row row, List<@Nullable Object> values);
    }

    IndexDefinition definition();

    Deadline deadline();

    default QueryMemory memory() {
        return deadline().memory();
    }

    Rows fetch(RowRequest request);

    /**
     * Visits every match, in no particular order, and holds only a few of them at a time. Returns their number.
     *
     * @param columns those loads of the request for which the attribute's sort value can replace the content
     */
    long scan(RowRequest request, List<RowRequest.Load> columns, Visitor visitor);

    List<String> tagValues(String attribute);

    IndexStatus status();
}
