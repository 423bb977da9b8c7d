package dev.vedette.search.aggregate;

import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.expression.Values;
import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.DoubleStream;

/**
 * One REDUCE clause.
 *
 * @param name the property that receives the result
 * @param inputs the properties that it reads
 * @param function computes the result from the rows of one group
 */
record Reducer(
        String name, boolean isCount, List<String> inputs, Function<List<Map<String, Object>>, Object> function) {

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
        return new Reducer(name, reducer.isCount, reducer.inputs, reducer.function);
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
            case "count" -> new Reducer("", true, List.of(), rows -> (double) rows.size());
            case "count_distinct", "count_distinctish" -> ofValues(list.property(clause), Reductions::countDistinct);
            case "sum" -> ofNumbers(list.property(clause), DoubleStream::sum);
            case "min" -> ofNumbers(list.property(clause), all -> all.min().orElse(Double.POSITIVE_INFINITY));
            case "max" -> ofNumbers(list.property(clause), all -> all.max().orElse(Double.NEGATIVE_INFINITY));
            case "avg" -> ofNumbers(list.property(clause), all -> all.average().orElse(Double.NaN));
            case "stddev" -> ofNumbers(list.property(clause), Reductions::standardDeviation);
            case "quantile" -> quantile(list, clause);
            case "tolist" -> ofValues(list.property(clause), Reductions::distinctElements);
            case "first_value" -> firstValue(list, clause);
            case "random_sample" -> {
                String property = list.property(clause);
                int size = list.integer(clause, 0, SAMPLE_SIZE_MAX);
                yield ofValues(property, values -> Reductions.sample(values, size));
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
        return ofNumbers(property, all -> Reductions.quantile(all, fraction));
    }

    private static Reducer firstValue(ArgumentReader list, String clause) {
        String property = list.property(clause);
        if (!list.accept("by")) {
            return new Reducer(
                    "", false, List.of(property), rows -> rows.getFirst().getOrDefault(property, Values.NULL));
        }
        SortKey order = new SortKey(list.property(clause), list.accept("asc") || !list.accept("desc"));
        return new Reducer(
                "",
                false,
                List.of(property, order.property()),
                rows -> Reductions.first(rows, order).getOrDefault(property, Values.NULL));
    }

    private static Reducer ofValues(String property, Function<List<Object>, Object> function) {
        return new Reducer("", false, List.of(property), rows -> function.apply(Reductions.values(rows, property)));
    }

    private static Reducer ofNumbers(String property, Function<DoubleStream, Object> function) {
        return ofValues(property, values -> function.apply(Reductions.numbers(values)));
    }
}
