package dev.vedette.timeseries.query;

import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.aggregate.TimeWeightedMean;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.series.SeriesValue;
import org.jspecify.annotations.Nullable;

/** Estimates the time-weighted mean of buckets without a sample, from the nearest samples outside them. */
record GapEstimate(
        SeriesValue series,
        @Nullable Sample before,
        @Nullable Sample after) {

    static GapEstimate around(SeriesValue series, long time) {
        return new GapEstimate(series, series.nearestNumber(time - 1, true), series.nearestNumber(time, false));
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
        Sample inner = before == null
                ? series.nearestNumber(Buckets.saturatedSum(outer.time(), 1), false)
                : series.nearestNumber(outer.time() - 1, true);
        long distance = before == null ? outer.time() - end : start - outer.time();
        return inner != null && distance < Math.abs(outer.time() - inner.time()) / 2 ? outer.value() : Double.NaN;
    }

    private static double height(Sample left, Sample right, long time) {
        return TimeWeightedMean.interpolate(time, left.time(), left.value(), right.time(), right.value());
    }
}
