package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Values;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.QueryMemory;
import dev.vedette.search.limits.SearchException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Runs one GROUPBY. A row whose property is a list belongs to the group of each element. */
final class Grouping implements Stage {

    private static final int ACCUMULATOR_BYTES = 128;

    private static final class Group {
        private final List<Accumulator> accumulators = new ArrayList<>();
        private Row head;
        private long bytes;

        Group(Row head) {
            this.head = head;
        }
    }

    private final Step.Group step;
    private final Runnable progress;
    private final QueryMemory memory;
    private final Map<List<Object>, Group> groups = new HashMap<>();

    /** The current row's properties. */
    private final Object[] values;

    /** @param progress checks the deadline from time to time */
    Grouping(Step.Group step, Runnable progress, QueryMemory memory) {
        this.step = step;
        this.progress = progress;
        this.memory = memory;
        values = new Object[step.properties().size()];
    }

    int size() {
        return groups.size();
    }

    @Override
    public boolean add(Row row) {
        long combinations = 1;
        for (int i = 0; i < values.length; i++) {
            values[i] = Objects.requireNonNullElse(row.value(step.properties().get(i)), Values.NULL);
            combinations *= values[i] instanceof List<?> list ? Math.max(1, list.size()) : 1;
            checkGroups(combinations);
        }
        for (int combination = 0; combination < combinations; combination++) {
            progress.run();
            add(key(combination), row);
        }
        return false;
    }

    private List<Object> key(int combination) {
        Object[] key = new Object[values.length];
        int rest = combination;
        for (int i = 0; i < key.length; i++) {
            Object value = values[i];
            if (value instanceof List<?> list) {
                value = list.isEmpty() ? Values.NULL : list.get(rest % list.size());
                rest /= Math.max(1, list.size());
            }
            key[i] = Values.hashable(value);
        }
        return List.of(key);
    }

    private void add(List<Object> key, Row row) {
        Group group = groups.get(key);
        long growth = 0;
        if (group == null) {
            checkGroups(groups.size() + 1L);
            group = new Group(head(key, row));
            for (Reducer reducer : step.reducers()) {
                group.accumulators.add(reducer.accumulators().get());
            }
            groups.put(key, group);
            growth = group.head.bytes() + ACCUMULATOR_BYTES * (1L + group.accumulators.size());
        } else if (Row.ORDER.compare(row, group.head) < 0) {
            growth -= group.head.bytes();
            group.head = head(key, row);
            growth += group.head.bytes();
        }
        for (Accumulator accumulator : group.accumulators) {
            growth += accumulator.add(row);
        }
        if (growth > 0) {
            memory.take(growth);
        } else if (growth < 0) {
            memory.giveBack(-growth);
        }
        group.bytes += growth;
    }

    /** Returns a group's row without the reducers' results. */
    private Row head(List<Object> key, Row first) {
        Map<String, Object> properties = LinkedHashMap.newLinkedHashMap(key.size());
        for (int i = 0; i < key.size(); i++) {
            String name = step.properties().get(i);
            properties.put(name, first.properties().get(name) instanceof Row.Matches all ? all : key.get(i));
        }
        return new Row(first.rank(), first.key(), properties);
    }

    private static void checkGroups(long count) {
        if (count > Limits.RESULTS_MAX) {
            throw new SearchException("GROUPBY has more than the limit of " + Limits.RESULTS_MAX + " groups");
        }
    }

    /** Ranks the groups by their first rows. One row can be the first of several groups. */
    @Override
    public void finish(Consumer<Row> next) {
        List<Map.Entry<List<Object>, Group>> sorted = new ArrayList<>(groups.entrySet());
        sorted.sort((a, b) -> {
            progress.run();
            int order = Row.ORDER.compare(a.getValue().head, b.getValue().head);
            return order != 0 ? order : Values.compare(a.getKey(), b.getKey());
        });
        groups.clear();
        Collections.reverse(sorted);
        for (int rank = 0; !sorted.isEmpty(); rank++) {
            Group group = sorted.removeLast().getValue();
            Map<String, Object> properties = group.head.properties();
            for (int i = 0; i < group.accumulators.size(); i++) {
                String name = step.reducers().get(i).name();
                properties.put(name, group.accumulators.get(i).result());
            }
            memory.giveBack(group.bytes);
            next.accept(new Row(rank, group.head.key(), properties));
        }
    }
}
