package dev.vedette.timeseries.aggregate;

import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;

/** The accumulators that ignore timestamps. */
final class Accumulators {

    private Accumulators() {}

    static final class Extremes extends Accumulator {

        private final Aggregator kind;
        private double max = -Double.MAX_VALUE;
        private double min = Double.MAX_VALUE;

        Extremes(Aggregator kind) {
            this.kind = kind;
        }

        @Override
        public void add(long time, double value) {
            boolean first = max < min;
            max = first || value > max ? value : max;
            min = first || value < min ? value : min;
        }

        @Override
        public double result() {
            return kind == Aggregator.MIN ? min : kind == Aggregator.MAX ? max : max - min;
        }

        @Override
        public void write(ModuleWriter out) throws IOException {
            out.doubleValue(max);
            out.doubleValue(min);
        }

        @Override
        public void read(ModuleReader in) throws IOException {
            max = in.doubleValue();
            min = in.doubleValue();
            if (in.version() < 6) {
                in.openString(); // an obsolete flag
            }
            // Redis leaves the other bound at its initial value.
            if (kind == Aggregator.MIN && min != Double.MAX_VALUE) {
                max = Math.max(max, min);
            } else if (kind == Aggregator.MAX && max != -Double.MAX_VALUE) {
                min = Math.min(max, min);
            }
        }
    }

    /** An accumulator whose state is its result. */
    abstract static class Single extends Accumulator {

        double result;

        @Override
        public final double result() {
            return result;
        }

        @Override
        public final double emptyResult() {
            return result;
        }

        @Override
        public final void write(ModuleWriter out) throws IOException {
            out.doubleValue(result);
        }

        @Override
        public final void read(ModuleReader in) throws IOException {
            result = in.doubleValue();
            if (in.version() >= 3 && in.version() < 7) {
                in.unsigned(); // an obsolete flag
            }
        }
    }

    static final class Total extends Single {

        private final boolean counts;

        Total(Aggregator kind) {
            counts = kind.isCount();
        }

        @Override
        public void add(long time, double value) {
            result += counts ? 1 : value;
        }
    }

    /** An empty bucket repeats the previous value. */
    static final class Last extends Single {

        Last() {
            result = Double.NaN;
        }

        @Override
        public void add(long time, double value) {
            result = value;
        }

        @Override
        public void follow(Accumulator previous) {
            result = previous.result();
        }
    }

    static final class First extends Accumulator {

        private double first;
        private boolean empty = true;

        @Override
        public void add(long time, double value) {
            first = empty ? value : first;
            empty = false;
        }

        @Override
        public double result() {
            return first;
        }

        @Override
        public void write(ModuleWriter out) throws IOException {
            out.doubleValue(first);
            out.unsigned(empty ? 1 : 0);
        }

        @Override
        public void read(ModuleReader in) throws IOException {
            first = in.doubleValue();
            empty = in.version() >= 3 ? in.unsigned() != 0 : first == 0;
        }
    }

    static final class Mean extends Accumulator {

        /** The sum, or the mean once the sum has overflowed. */
        private double total;

        private double count;
        private boolean overflowed;

        @Override
        public void add(long time, double value) {
            count++;
            if (overflowed) {
                total += value / count - total / count;
            } else if (Double.isInfinite(total + value) && Double.isFinite(total) && Double.isFinite(value)) {
                overflowed = true;
                total = total / count + value / count;
            } else {
                total += value;
            }
        }

        @Override
        public double result() {
            return overflowed ? total : total / count;
        }

        @Override
        public void write(ModuleWriter out) throws IOException {
            out.doubleValue(total);
            out.doubleValue(count);
            out.unsigned(overflowed ? 1 : 0);
        }

        @Override
        public void read(ModuleReader in) throws IOException {
            total = in.doubleValue();
            count = in.doubleValue();
            overflowed = in.version() >= 4 && in.unsigned() != 0;
        }
    }

    /** The variance or the standard deviation, of a population or of a sample. */
    static final class Spread extends Accumulator {

        private final Aggregator kind;
        private double sum;
        private double squares;
        private long count;

        Spread(Aggregator kind) {
            this.kind = kind;
        }

        @Override
        public void add(long time, double value) {
            sum += value;
            squares += value * value;
            count++;
        }

        @Override
        public double result() {
            double mean = sum / count;
            // The order of the operations gives Redis's last digits. Rounding can make the difference negative.
            double variance = Math.max(0, (squares - 2 * sum * sum / count + mean * mean * count) / count);
            if (kind == Aggregator.VAR_S || kind == Aggregator.STD_S) {
                variance = count == 1 ? 0 : variance * count / (count - 1);
            }
            return kind == Aggregator.STD_P || kind == Aggregator.STD_S ? Math.sqrt(variance) : variance;
        }

        @Override
        public void write(ModuleWriter out) throws IOException {
            out.doubleValue(sum);
            out.doubleValue(squares);
            out.unsigned(count);
        }

        @Override
        public void read(ModuleReader in) throws IOException {
            sum = in.doubleValue();
            squares = in.doubleValue();
            count = in.unsigned();
        }
    }
}
