package dev.vedette.timeseries.query;

import dev.vedette.store.extension.OtherKeys;
import dev.vedette.timeseries.series.Label;
import dev.vedette.timeseries.series.SeriesValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The conditions of a FILTER, all of which must hold. At least one of them {@linkplain Condition#isIndexed is indexed}. */
public record LabelFilter(List<Condition> conditions) {

    /**
     * Requires that a series has a label, or that it lacks it.
     *
     * @param values the label's possible values, or null for any value
     */
    public record Condition(String name, @Nullable Set<String> values, boolean present) {

        /** Parses {@code name=value} or {@code name=(a,b)}, also with {@code !=} or without a value. Returns null if it is invalid. */
        public static @Nullable Condition parse(String text) {
            int equals = text.indexOf('=');
            boolean negated = equals > 0 && text.charAt(equals - 1) == '!';
            if (equals < (negated ? 2 : 1)) {
                return null;
            }
            String name = text.substring(0, negated ? equals - 1 : equals);
            String value = text.substring(equals + 1);
            if (!value.startsWith("(")) {
                return value.isEmpty()
                        ? new Condition(name, null, negated)
                        : new Condition(name, Set.of(value), !negated);
            }
            if (!value.endsWith(")")) {
                return null;
            }
            List<String> items = value.equals("()")
                    ? List.of()
                    : List.of(value.substring(1, value.length() - 1).split(",", -1));
            return items.contains("") ? null : new Condition(name, Set.copyOf(items), !negated);
        }

        public boolean isIndexed() {
            return present && values != null;
        }

        private boolean holds(List<Label> labels) {
            for (Label label : labels) {
                if (label.name().equals(name) && (values == null || values.contains(label.value()))) {
                    return present;
                }
            }
            return !present;
        }

        private List<String> terms() {
            return Objects.requireNonNull(values).stream()
                    .map(value -> new Label(name, value).term())
                    .toList();
        }
    }

    /** Returns the matching series in the order of their keys. The time depends on the indexed condition with the fewest keys. */
    public List<SeriesValue> select(OtherKeys keys) {
        List<String> terms = conditions.stream()
                .filter(Condition::isIndexed)
                .map(Condition::terms)
                .min(Comparator.comparingLong(
                        each -> each.stream().mapToLong(keys::countWithTerm).sum()))
                .orElseThrow();
        List<SeriesValue> found = new ArrayList<>();
        for (String term : terms) {
            for (byte[] key : keys.withTerm(term)) {
                SeriesValue series = keys.read(key, SeriesValue.class);
                if (series != null
                        && conditions.stream()
                                .allMatch(condition ->
                                        condition.holds(series.options().labels()))) {
                    found.add(series);
                }
            }
        }
        found.sort(Comparator.comparing(SeriesValue::key));
        // A series that repeats a label's name may have several of the terms.
        return IntStream.range(0, found.size())
                .filter(i ->
                        i == 0 || !found.get(i).key().equals(found.get(i - 1).key()))
                .mapToObj(found::get)
                .toList();
    }
}
