package dev.vedette.timeseries.query;

import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.aggregate.TimeWeightedMean;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.series.SeriesValue;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the time-weighted mean of buckets without a sample, from the nearest numbers outside them. It moves through the series once, in
 * the query's direction, and ignores the query's bounds and filters.
 */
final class GapEstimate {

    private final SeriesValue series;
    private final boolean reverse;
    private final Rows rows;

    /** The nearest number below the position. */
    private @Nullable Sample before;

    /** The nearest number at or above the position. */
    private @Nullable Sample after;

    /** Half of the interval between the outermost number and its neighbor, once that is needed. */
    private long reach = -1;

    GapEstimate(SeriesValue series, long time, boolean reverse) {
        this.series = series;
        this.reverse = reverse;
        rows = reverse ? series.between(0, time - 1, true) : series.between(time, Long.MAX_VALUE, false);
        before = reverse ? SeriesValue.nextNumber(rows) : series.nearestNumber(time - 1, true);
        after = reverse ? series.nearestNumber(time, false) : SeriesValue.nextNumber(rows);
    }

    /** Moves to a position that is not behind the last one. */
    void moveTo(long time) {
        while (reverse && before != null && before.time() >= time) {
            after = before;
            before = SeriesValue.nextNumber(rows);
            reach = -1;
        }
        while (!reverse && after != null && after.time() < time) {
            before = after;
            after = SeriesValue.nextNumber(rows);
            reach = -1;
        }
    }

    boolean isEnclosed() {
        return before != null && after != null;
    }

    /** Beyond the ends of a series, the outermost value holds for half of the interval to its neighbor. Otherwise the result is NaN. */
    double mean(long start, long end) {
        if (before != null && after != null) {
            return (height(before, after, start) + height(before, after, end)) / 2;
        }
        Sample outer = before == null ? after : before;
        if (outer == null) {
            return Double.NaN;
        }
        if (reach == -1) {
            Sample inner = before == null
                    ? series.nearestNumber(Buckets.saturatedSum(outer.time(), 1), false)
                    : series.nearestNumber(outer.time() - 1, true);
            reach = inner == null ? Long.MIN_VALUE : Math.abs(outer.time() - inner.time()) / 2;
        }
        long distance = before == null ? outer.time() - end : start - outer.time();
        return distance < reach ? outer.value() : Double.NaN;
    }

    private static double height(Sample left, Sample right, long time) {
        return TimeWeightedMean.interpolate(time, left.time(), left.value(), right.time(), right.value());
    }
}
