package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Expression;
import dev.vedette.search.expression.Scope;
import dev.vedette.search.expression.Values;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.QueryMemory;
import dev.vedette.search.query.Distances;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.rows.TopRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes rows through the steps one at a time. Only groups and pages stay in memory. Thread: the query's own. */
final class Pipeline {

    private static final int STEPS_PER_CHECK = 128;

    private final Deadline deadline;
    private final QueryMemory memory;
    private final List<Stage> stages = new ArrayList<>();
    private int stepsDone;

    /** The size of the values that APPLY has added to the current row. */
    private long appliedBytes;

    /** The rows that FILTER has dropped since the last GROUPBY. */
    private long filtered;

    Pipeline(List<Step> steps, Deadline deadline) {
        this.deadline = deadline;
        memory = deadline.memory();
        steps.forEach(step -> stages.add(start(step)));
        if (steps.isEmpty() || !(steps.getLast() instanceof Step.Page)) {
            stages.add(new Paging(new Step.Page(List.of(), 0, Limits.RESULTS_MAX + 1)));
        }
    }

    /** Runs FT.AGGREGATE. Throws a {@code SearchException} instead of returning a partial result. */
    static Result run(Aggregation aggregation, RowSource source) {
        Node query = QueryParser.parse(aggregation.query(), source.definition());
        Inputs inputs = new Inputs(aggregation, source.definition(), Distances.names(query));
        String order = query instanceof Node.Nearest nearest ? nearest.distanceName() : null;
        QueryText text = aggregation.query();
        // A mere filter on tags leaves the rows in the order of their keys.
        RowRequest request = inputs.request(aggregation.scored() ? text : text.withoutTagScores(), order);
        List<Step> steps = new ArrayList<>(inputs.steps());
        int first = (int) steps.stream()
                .takeWhile(step -> step instanceof Step.Apply || step instanceof Step.LateLoad)
                .count();
        Step leading = first < steps.size() ? steps.get(first) : null;
        if (leading instanceof Step.Page page && page.keys().isEmpty() && page.end() <= Limits.RESULTS_MAX) {
            steps.remove(first);
            Pipeline pipeline = new Pipeline(steps, source.deadline());
            Rows found = source.fetch(request.page(page.offset(), page.count()));
            found.rows().forEach(row -> pipeline.add(inputs.convert(row, List.of(), order)));
            return pipeline.finish(found.total());
        }
        if (first == 0 && leading instanceof Step.Group group && onlyCounts(group)) {
            steps.removeFirst();
            return new Pipeline(steps, source.deadline())
                    .count(group, source.fetch(request).total());
        }
        Pipeline pipeline = new Pipeline(steps, source.deadline());
        RowSource.Visitor visitor = (row, values) -> pipeline.add(inputs.convert(row, values, order));
        return pipeline.finish(source.scan(request, inputs.columns(), visitor));
    }

    private static boolean onlyCounts(Step.Group group) {
        return group.properties().isEmpty()
                && group.reducers().stream().map(Reducer::inputs).allMatch(List::isEmpty);
    }

    private Result count(Step.Group group, long matches) {
        if (matches > 0) {
            Row row = new Row(0, new byte[0], new LinkedHashMap<>());
            group.reducers().forEach(reducer -> row.properties().put(reducer.name(), (double) matches));
            add(row);
        }
        return finish(Math.min(matches, 1));
    }

    void add(Row row) {
        pass(row, 0);
    }

    /** @param matches the number of documents, including those that were not added */
    Result finish(long matches) {
        long total = matches;
        for (int i = 0; i < stages.size() - 1; i++) {
            if (stages.get(i) instanceof Grouping groups) {
                total = groups.size();
                filtered = 0;
            }
            int next = i + 1;
            stages.get(i).finish(row -> pass(row, next));
        }
        return Result.of(total - filtered, stages.getLast(), memory);
    }

    private void pass(Row row, int firstStage) {
        int stage = firstStage;
        do {
            progress();
        } while (stages.get(stage++).add(row));
        if (appliedBytes > 0) {
            memory.giveBack(appliedBytes);
            appliedBytes = 0;
        }
    }

    private Stage start(Step step) {
        return switch (step) {
            case Step.Apply apply -> row -> apply(apply, row);
            case Step.LateLoad load -> row -> load(load, row);
            case Step.Filter filter -> row -> filter(filter, row);
            case Step.Page page -> new Paging(page);
            case Step.Group group -> new Grouping(group, this::progress, memory);
        };
    }

    private boolean apply(Step.Apply step, Row row) {
        Object value = evaluate(step.expression(), row);
        long bytes = Row.entryBytes(value);
        memory.take(bytes);
        appliedBytes += bytes;
        row.properties().put(step.name(), value);
        return true;
    }

    /** The values were read with the document. {@link Inputs#steps} gives their temporary names as the sources. */
    private static boolean load(Step.LateLoad step, Row row) {
        for (Aggregation.Load load : step.loads()) {
            Object value = row.properties().remove(load.source());
            if (value != null) {
                row.properties().put(load.name(), value);
            }
        }
        return true;
    }

    private boolean filter(Step.Filter step, Row row) {
        boolean passes = Values.isTrue(evaluate(step.expression(), row));
        filtered += passes ? 0 : 1;
        return passes;
    }

    private Object evaluate(Expression expression, Row row) {
        return expression.evaluate(new Scope() {
            @Override
            public @Nullable Object value(String name) {
                return row.value(name);
            }

            @Override
            public void checkDeadline() {
                progress();
            }
        });
    }

    private void progress() {
        if (++stepsDone % STEPS_PER_CHECK == 0) {
            deadline.check();
        }
    }

    private final class Paging implements Stage {
        private final Step.Page page;
        private final TopRows<Row> first;

        Paging(Step.Page page) {
            this.page = page;
            first = new TopRows<>(page.end(), this::compare, Row::bytes, memory);
        }

        private int compare(Row a, Row b) {
            progress();
            return SortKey.compare(page.keys(), a, b);
        }

        @Override
        public boolean add(Row row) {
            first.add(row);
            return false;
        }

        @Override
        public void finish(Consumer<Row> next) {
            Queue<Row> rows = new ArrayDeque<>(first.drain());
            for (int rank = 0; !rows.isEmpty(); rank++) {
                progress();
                Row row = rows.remove();
                memory.giveBack(row.bytes());
                if (rank >= page.offset()) {
                    next.accept(new Row(rank, row.key(), row.properties()));
                }
            }
        }
    }
}
