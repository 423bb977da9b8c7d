package dev.vedette.search.aggregate;

import dev.vedette.search.aggregate.Accumulator.Numbers;
import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.expression.Values;
import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * One REDUCE clause.
 *
 * @param name the property that receives the result
 * @param inputs the properties that it reads
 * @param accumulators creates the state for each group
 */
record Reducer(String name, List<String> inputs, Supplier<Accumulator> accumulators) {

    static final int SAMPLE_SIZE_MAX = 1000;

    /** Reads the arguments after REDUCE. */
    static Reducer parse(ArgumentReader in) {
        String function = in.byteText("REDUCE");
        String clause = "REDUCE " + ArgumentReader.quoteBytes(function);
        ArgumentReader list = in.counted(clause);
        ArgumentReader forName = list.rest();
        Reducer reducer = unnamed(function, list, clause);
        if (list.hasNext()) {
            throw ArgumentReader.badArguments(
                    clause, "Unexpected argument " + ArgumentReader.quoteBytes(list.byteText(clause)));
        }
        String name = in.accept("as") ? in.byteText("AS") : defaultName(function, forName);
        return new Reducer(name, reducer.inputs, reducer.accumulators);
    }

    private static String defaultName(String function, ArgumentReader list) {
        StringJoiner name = new StringJoiner(",", "__generated_alias" + function, "");
        while (list.hasNext()) {
            name.add(list.property("REDUCE"));
        }
        return ByteText.lower(name.toString());
    }

    private static Reducer unnamed(String function, ArgumentReader list, String clause) {
        return switch (ByteText.lower(function)) {
            case "count" -> new Reducer("", List.of(), Accumulator.Count::new);
            case "count_distinct", "count_distinctish" ->
                of(list.property(clause), name -> new Accumulator.DistinctCount(name, new HashSet<>()));
            case "sum" -> ofNumbers(list.property(clause), Numbers::getSum);
            case "min" -> ofNumbers(list.property(clause), Numbers::getMin);
            case "max" -> ofNumbers(list.property(clause), Numbers::getMax);
            case "avg" -> ofNumbers(list.property(clause), all -> all.getSum() / all.getCount());
            case "stddev" -> ofNumbers(list.property(clause), Numbers::standardDeviation);
            case "quantile" -> quantile(list, clause);
            case "tolist" ->
                of(list.property(clause), name -> new Accumulator.DistinctList(name, new LinkedHashMap<>()));
            case "first_value" -> firstValue(list, clause);
            case "random_sample" -> {
                String property = list.property(clause);
                int size = list.integer(clause, 0, SAMPLE_SIZE_MAX);
                yield of(property, _ -> new Accumulator.Sample(property, size));
            }
            default -> throw new SearchException("No such reducer " + ArgumentReader.quoteBytes(function));
        };
    }

    private static Reducer quantile(ArgumentReader list, String clause) {
        String property = list.property(clause);
        double fraction = Values.number(list.byteText(clause));
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new SearchException("Percentage must be between 0.0 and 1.0");
        }
        if (list.hasNext()) {
            list.longInteger(clause, 1, Long.MAX_VALUE); // the resolution of Redis's estimate; this result is exact
        }
        return of(property, _ -> new Numbers(property, true, all -> all.quantile(fraction)));
    }

    private static Reducer firstValue(ArgumentReader list, String clause) {
        String property = list.property(clause);
        if (!list.accept("by")) {
            return of(property, _ -> new Accumulator.First(property, Row.ORDER));
        }
        String by = list.property(clause);
        SortKey key = new SortKey(by, list.accept("asc") || !list.accept("desc"));
        Comparator<Row> order = (a, b) -> key.compare(nonNull(a.value(by)), nonNull(b.value(by)));
        return new Reducer("", List.of(property, by), () -> new Accumulator.First(property, order));
    }

    /** Treats the null value as missing. */
    private static @Nullable Object nonNull(@Nullable Object value) {
        return Values.NULL.equals(value) ? null : value;
    }

    private static Reducer of(String property, Function<String, Accumulator> accumulator) {
        return new Reducer("", List.of(property), () -> accumulator.apply(property));
    }

    private static Reducer ofNumbers(String property, ToDoubleFunction<Numbers> function) {
        return of(property, _ -> new Numbers(property, false, function));
    }
}
