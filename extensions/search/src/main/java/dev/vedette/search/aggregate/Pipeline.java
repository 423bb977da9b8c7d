package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Expression;
import dev.vedette.search.expression.Scope;
import dev.vedette.search.expression.Values;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Distances;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.Rows;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs one aggregation: fetches the matching documents and applies each step to all rows. Thread: the query's own. */
final class Pipeline {

    /** The size of a first fetch, which detects an excessive total before a million documents are loaded. */
    private static final int FIRST_FETCH_ROWS = 1000;

    private final Aggregation aggregation;
    private final RowSource source;
    private final Deadline deadline;
    private final WorkingMemory memory;
    private final Node query;
    private final Inputs inputs;
    private List<Map<String, Object>> rows = new ArrayList<>();

    /** The number of rows, plus those that LIMIT and MAX have dropped since the last GROUPBY. */
    private long total;

    private Pipeline(Aggregation aggregation, RowSource source, WorkingMemory memory) {
        this.aggregation = aggregation;
        this.source = source;
        this.memory = memory;
        deadline = source.deadline();
        query = QueryParser.parse(aggregation.query(), source.definition());
        inputs = new Inputs(aggregation, source.definition(), Distances.names(query));
    }

    /** @throws SearchException instead of returning a partial result */
    static Result run(Aggregation aggregation, RowSource source) {
        try (WorkingMemory memory = new WorkingMemory()) {
            return new Pipeline(aggregation, source, memory).run();
        }
    }

    private Result run() {
        List<Step> steps = new ArrayList<>(aggregation.steps());
        int first = 0;
        while (first < steps.size() && steps.get(first) instanceof Step.Apply) {
            first++;
        }
        if (first < steps.size() && steps.get(first) instanceof Step.Limit limit) {
            steps.remove(first);
            load(limit.offset(), limit.count());
        } else if (!steps.isEmpty() && steps.getFirst() instanceof Step.Group group && onlyCounts(group)) {
            steps.removeFirst();
            count(group);
        } else {
            load(0, Limits.RESULTS_MAX + 1);
        }
        steps.forEach(this::apply);
        return Result.of(total, rows, deadline);
    }

    private static boolean onlyCounts(Step.Group group) {
        return group.properties().isEmpty() && group.reducers().stream().allMatch(Reducer::isCount);
    }

    private void count(Step.Group group) {
        double matches = (double) fetch(0, 0).total();
        if (matches > 0) {
            Map<String, Object> row = new LinkedHashMap<>();
            group.reducers().forEach(reducer -> row.put(reducer.name(), matches));
            rows.add(row);
        }
        total = rows.size();
    }

    private void load(int offset, int count) {
        int allowed = Math.min(count, Limits.RESULTS_MAX - offset);
        boolean probes = allowed < count && allowed > FIRST_FETCH_ROWS;
        Rows found = fetch(offset, probes ? FIRST_FETCH_ROWS : allowed);
        if (probes && found.total() > offset + FIRST_FETCH_ROWS && found.total() <= Limits.RESULTS_MAX) {
            found = fetch(offset, allowed);
        }
        if (allowed < count && found.total() > Limits.RESULTS_MAX) {
            throw new SearchException("The query matches " + found.total() + " documents, more than the limit of "
                    + Limits.RESULTS_MAX + " rows of an aggregation; narrow the query or start with a smaller LIMIT");
        }
        total = found.total();
        for (Rows.Row document : found.rows()) {
            deadline.check();
            Map<String, Object> row = inputs.convert(document);
            memory.take(WorkingMemory.rowBytes(row));
            rows.add(row);
        }
    }

    private Rows fetch(int offset, int count) {
        String order = query instanceof Node.Nearest nearest ? nearest.distanceName() : null;
        return source.fetch(new RowRequest(
                queryText(),
                null,
                aggregation.scorer(),
                null,
                order,
                true,
                offset,
                count,
                aggregation.loadsAll(),
                inputs.loads()));
    }

    /** Dialect 3 differs from 2 in loading each JSON path as the text of an array, with which steps cannot compute. */
    private QueryText queryText() {
        QueryText text = aggregation.query();
        if (text.dialect() <= 2 || !inputs.readsProperties()) {
            return text;
        }
        return new QueryText(
                text.text(),
                2,
                text.parameters(),
                text.verbatim(),
                text.keepsStopWords(),
                text.inFields(),
                text.slop(),
                text.inOrder());
    }

    private void apply(Step step) {
        switch (step) {
            case Step.Apply(Expression expression, String name) -> {
                for (Map<String, Object> row : rows) {
                    Object value = evaluate(expression, row);
                    memory.take(WorkingMemory.propertyBytes(name, value));
                    row.put(name, value);
                }
            }
            case Step.Filter(Expression expression) -> {
                int before = rows.size();
                rows.removeIf(row -> !Values.isTrue(evaluate(expression, row)));
                total -= before - rows.size();
            }
            case Step.Sort(List<SortKey> keys) -> rows.sort((a, b) -> compare(keys, a, b));
            case Step.Limit(int offset, int count) ->
                rows = new ArrayList<>(
                        rows.subList(Math.min(offset, rows.size()), Math.min(offset + count, rows.size())));
            case Step.Group group -> {
                rows = new Grouping(group, deadline, memory).run(rows);
                total = rows.size();
            }
        }
    }

    private Object evaluate(Expression expression, Map<String, Object> row) {
        deadline.check();
        return expression.evaluate(new Scope() {
            @Override
            public @Nullable Object value(String name) {
                return row.get(name);
            }

            @Override
            public void checkDeadline() {
                deadline.check();
            }
        });
    }

    private int compare(List<SortKey> keys, Map<String, Object> a, Map<String, Object> b) {
        deadline.check();
        for (SortKey key : keys) {
            int order = key.compare(key.valueIn(a), key.valueIn(b));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }
}
