package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Values;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs one GROUPBY. A row whose property is a list belongs to the group of each element. */
final class Grouping {

    private static final int MEMBER_BYTES = 8;

    private final Step.Group step;
    private final Deadline deadline;
    private final WorkingMemory memory;
    private final Map<List<Object>, List<Map<String, Object>>> groups = new LinkedHashMap<>();

    Grouping(Step.Group step, Deadline deadline, WorkingMemory memory) {
        this.step = step;
        this.deadline = deadline;
        this.memory = memory;
    }

    /** Returns one row per group, in the order of the groups' first rows. */
    List<Map<String, Object>> run(List<Map<String, Object>> rows) {
        rows.forEach(this::add);
        List<Map<String, Object>> result = new ArrayList<>(groups.size());
        groups.forEach((key, members) -> result.add(reduce(key, members)));
        return result;
    }

    private void add(Map<String, Object> row) {
        List<List<?>> choices = new ArrayList<>();
        long combinations = 1;
        for (String property : step.properties()) {
            List<?> values = choices(row.getOrDefault(property, Values.NULL));
            choices.add(values);
            combinations *= values.size();
            checkGroups(combinations);
        }
        for (int combination = 0; combination < combinations; combination++) {
            deadline.check();
            List<Object> key = new ArrayList<>(choices.size());
            int rest = combination;
            for (List<?> values : choices) {
                Object value = values.get(rest % values.size());
                key.add(value instanceof Double number && number == 0 ? (Object) 0.0 : value); // -0 equals 0
                rest /= values.size();
            }
            groups.computeIfAbsent(key, this::newGroup).add(row);
            memory.take(MEMBER_BYTES);
        }
    }

    private static List<?> choices(Object value) {
        if (value instanceof List<?> list) {
            return list.isEmpty() ? List.of(Values.NULL) : list;
        }
        return List.of(value);
    }

    private List<Map<String, Object>> newGroup(List<Object> key) {
        checkGroups(groups.size() + 1L);
        memory.take(WorkingMemory.valueBytes(key));
        return new ArrayList<>(1);
    }

    private static void checkGroups(long count) {
        if (count > Limits.RESULTS_MAX) {
            throw new SearchException("GROUPBY has more than the limit of " + Limits.RESULTS_MAX + " groups");
        }
    }

    private Map<String, Object> reduce(List<Object> key, List<Map<String, Object>> members) {
        Map<String, Object> row =
                LinkedHashMap.newLinkedHashMap(key.size() + step.reducers().size());
        for (int i = 0; i < key.size(); i++) {
            row.put(step.properties().get(i), key.get(i));
        }
        memory.take(WorkingMemory.rowBytes(row));
        for (Reducer reducer : step.reducers()) {
            deadline.check();
            Object value = reducer.function().apply(members);
            memory.take(WorkingMemory.propertyBytes(reducer.name(), value));
            row.put(reducer.name(), value);
        }
        return row;
    }
}
