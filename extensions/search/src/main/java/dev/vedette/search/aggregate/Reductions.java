package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.DoubleStream;

/** The computations of the reducers. All are exact. */
final class Reductions {

    private Reductions() {}

    /** Returns a property's values, except missing and null ones. */
    static List<Object> values(List<Map<String, Object>> rows, String property) {
        return rows.stream()
                .map(row -> row.getOrDefault(property, Values.NULL))
                .filter(value -> !Values.isNull(value))
                .toList();
    }

    /** Skips the values that are not numeric. */
    static DoubleStream numbers(List<Object> values) {
        return values.stream().mapToDouble(Values::number).filter(number -> !Double.isNaN(number));
    }

    static double countDistinct(List<Object> values) {
        Set<Object> distinct = new TreeSet<>(Values::compare);
        distinct.addAll(values);
        return distinct.size();
    }

    /** Returns the distinct values in order of appearance. A list contributes its elements. */
    static List<Object> distinctElements(List<Object> values) {
        Set<Object> distinct = new LinkedHashSet<>();
        for (Object value : values) {
            distinct.addAll(value instanceof List<?> list ? list : List.of(value));
        }
        return List.copyOf(distinct);
    }

    /** Returns the sample standard deviation, or 0 for fewer than two numbers. */
    static double standardDeviation(DoubleStream numbers) {
        double[] all = numbers.toArray();
        if (all.length < 2) {
            return 0;
        }
        double mean = Arrays.stream(all).sum() / all.length;
        return Math.sqrt(Arrays.stream(all).map(x -> (x - mean) * (x - mean)).sum() / (all.length - 1));
    }

    /** Returns the number at the nearest rank, or NaN if there is none. */
    static double quantile(DoubleStream numbers, double fraction) {
        double[] sorted = numbers.sorted().toArray();
        // The subtraction undoes a rounding error, such as 0.07 * 100 = 7.000000000000001.
        int rank = (int) Math.ceil(fraction * sorted.length - 1e-9);
        return sorted.length == 0 ? Double.NaN : sorted[Math.max(rank, 1) - 1];
    }

    static Map<String, Object> first(List<Map<String, Object>> rows, SortKey order) {
        return Collections.min(rows, (a, b) -> order.compare(order.valueIn(a), order.valueIn(b)));
    }

    static List<Object> sample(List<Object> values, int size) {
        List<Object> shuffled = new ArrayList<>(values);
        Collections.shuffle(shuffled, ThreadLocalRandom.current());
        return List.copyOf(shuffled.subList(0, Math.min(size, shuffled.size())));
    }
}
