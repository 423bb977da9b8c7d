package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** The state of one reducer for one group. All results are exact. */
interface Accumulator {

    /** Adds a row, and returns the bytes by which the state has grown. */
    long add(Row row);

    Object result();

    final class Count implements Accumulator {
        private double count;

        @Override
        public long add(Row row) {
            count++;
            return 0;
        }

        @Override
        public Object result() {
            return count;
        }
    }

    /** Summarizes a property's numbers, and skips its other values. */
    final class Numbers extends DoubleSummaryStatistics implements Accumulator {
        private final String property;
        private final ToDoubleFunction<Numbers> function;
        private final DoubleStream.@Nullable Builder kept;
        private double squares;

        /** @param keeps whether the function calls {@link #quantile} */
        Numbers(String property, boolean keeps, ToDoubleFunction<Numbers> function) {
            this.property = property;
            this.function = function;
            kept = keeps ? DoubleStream.builder() : null;
        }

        @Override
        public long add(Row row) {
            double number = Values.number(Objects.requireNonNullElse(row.value(property), Values.NULL));
            if (Double.isNaN(number)) {
                return 0;
            }
            double deviation = number - getAverage();
            accept(number);
            squares += deviation * (number - getAverage()); // Welford's algorithm
            if (kept == null) {
                return 0;
            }
            kept.add(number);
            return 3 * Double.BYTES; // with spare capacity and the sorted copy
        }

        /** Returns the sample standard deviation, or 0 for fewer than two numbers. */
        double standardDeviation() {
            return getCount() < 2 ? 0 : Math.sqrt(Math.max(squares, 0) / (getCount() - 1));
        }

        /** Returns the number at the nearest rank, or NaN if there is none. */
        double quantile(double fraction) {
            // The subtraction undoes a rounding error, such as 0.07 * 100 = 7.000000000000001.
            long rank = (long) Math.ceil(fraction * getCount() - 1e-9);
            DoubleStream sorted = Objects.requireNonNull(kept).build().sorted();
            return sorted.skip(Math.max(rank, 1) - 1).findFirst().orElse(Double.NaN);
        }

        @Override
        public Object result() {
            return function.applyAsDouble(this);
        }
    }

    record DistinctCount(String property, Set<Object> values) implements Accumulator {
        @Override
        public long add(Row row) {
            Object value = row.value(property);
            return value != null && !Values.isNull(value) && values.add(Values.hashable(value))
                    ? Row.entryBytes(value)
                    : 0;
        }

        @Override
        public Object result() {
            return (double) values.size();
        }
    }

    /** Lists the values in the order of their first rows. A list contributes its elements. */
    record DistinctList(String property, SequencedMap<Object, Row> firstRows) implements Accumulator {
        @Override
        public long add(Row row) {
            Object value = row.properties().getOrDefault(property, Values.NULL);
            long growth = 0;
            for (Object element : value instanceof List<?> list ? list : List.of(value)) {
                Row known = firstRows.get(Values.hashable(element));
                if (!Values.isNull(element) && (known == null || Row.ORDER.compare(row, known) < 0)) {
                    firstRows.putLast(Values.hashable(element), new Row(row.rank(), row.key(), Map.of()));
                    growth += Row.entryBytes(row.key())
                            + (known == null ? Row.entryBytes(element) : -Row.entryBytes(known.key()));
                }
            }
            return growth;
        }

        @Override
        public Object result() {
            return firstRows.keySet().stream()
                    .sorted(Comparator.comparing(firstRows::get, Row.ORDER))
                    .toList();
        }
    }

    final class First implements Accumulator {
        private final String property;
        private final Comparator<Row> order;
        private @Nullable Row first;

        First(String property, Comparator<Row> order) {
            this.property = property;
            this.order = order.thenComparing(Row.ORDER);
        }

        @Override
        public long add(Row row) {
            if (first != null && order.compare(row, first) >= 0) {
                return 0;
            }
            long freed = first == null ? 0 : first.bytes();
            first = row;
            return row.bytes() - freed;
        }

        @Override
        public Object result() {
            return Objects.requireNonNull(first).properties().getOrDefault(property, Values.NULL);
        }
    }

    /** Reservoir sampling. */
    final class Sample implements Accumulator {
        private final String property;
        private final int size;
        private final List<Object> values = new ArrayList<>();
        private long seen;

        Sample(String property, int size) {
            this.property = property;
            this.size = size;
        }

        @Override
        public long add(Row row) {
            Object value = row.properties().getOrDefault(property, Values.NULL);
            if (Values.isNull(value)) {
                return 0;
            } else if (++seen <= size) {
                values.add(value);
                return Row.entryBytes(value);
            }
            long index = ThreadLocalRandom.current().nextLong(seen);
            return index < size ? Row.entryBytes(value) - Row.entryBytes(values.set((int) index, value)) : 0;
        }

        @Override
        public Object result() {
            return values;
        }
    }
}
