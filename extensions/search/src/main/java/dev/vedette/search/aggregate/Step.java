package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Expression;
import java.util.List;

/** One stage of an aggregation's pipeline. */
sealed interface Step {

    record Apply(Expression expression, String name) implements Step {}

    /** A LOAD that follows another step. {@code all} is true for {@code LOAD *}. */
    record LateLoad(List<Aggregation.Load> loads, boolean all) implements Step {}

    record Filter(Expression expression) implements Step {}

    /** SORTBY and LIMIT together. Without keys, the rows keep their order. */
    record Page(List<SortKey> keys, int offset, int count) implements Step {
        int end() {
            return offset + count;
        }
    }

    record Group(List<String> properties, List<Reducer> reducers) implements Step {}
}
