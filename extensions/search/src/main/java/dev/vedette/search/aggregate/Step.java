package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Expression;
import java.util.List;

/** One stage of an aggregation's pipeline. */
sealed interface Step {

    record Apply(Expression expression, String name) implements Step {}

    record Filter(Expression expression) implements Step {}

    record Sort(List<SortKey> keys) implements Step {}

    record Limit(int offset, int count) implements Step {}

    record Group(List<String> properties, List<Reducer> reducers) implements Step {}
}
