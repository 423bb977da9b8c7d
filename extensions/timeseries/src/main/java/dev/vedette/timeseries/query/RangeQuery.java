package dev.vedette.timeseries.query;

import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.series.SeriesValue;
import java.util.NavigableSet;
import org.jspecify.annotations.Nullable;

/**
 * Selects and aggregates the samples of one series.
 *
 * @param from with {@code to}, the inclusive bounds
 * @param times the only timestamps that pass, or null
 * @param limit the largest number of rows, which the reader applies
 */
public record RangeQuery(
        long from,
        long to,
        boolean reverse,
        @Nullable NavigableSet<Long> times,
        @Nullable ValueRange values,
        @Nullable Aggregation aggregation,
        long limit) {

    // The heap sizes of the filter and of the aggregation around a cursor.
    private static final int SELECTION_BYTES = 80;
    private static final int AGGREGATION_BYTES = 320;

    /** Inclusive bounds, which NaN never meets. */
    public record ValueRange(double min, double max) {}

    public int columns() {
        return aggregation == null ? 1 : aggregation.aggregators().size();
    }

    /**
     * @param openBucket a sample that follows the stored ones, for LATEST
     * @param chronological whether {@code first} and {@code last} refer to time instead of the order of the reply, as with Redis's GROUPBY
     */
    public Rows run(SeriesValue series, @Nullable Sample openBucket, boolean chronological) {
        Rows samples = new SelectedSamples(series, openBucket, this);
        return aggregation == null
                ? samples
                : new BucketRows(samples, series, this, aggregation, chronological && reverse);
    }

    /** Returns the largest heap size of the result of {@link #run}, if it has one column. */
    public long cursorBytes(SeriesValue series) {
        long cursor = SELECTION_BYTES + series.samples().cursorBytes(reverse);
        if (aggregation == null) {
            return cursor;
        }
        // A GapEstimate has a cursor of its own.
        return AGGREGATION_BYTES + cursor * (aggregation.aggregators().contains(Aggregator.TWA) ? 2 : 1);
    }

    /** Returns an upper bound of the rows if empty buckets are reported, and otherwise 0. */
    public long rowsWithEmptyBuckets(SeriesValue series, @Nullable Sample openBucket) {
        if (aggregation == null || !aggregation.reportsEmpty()) {
            return 0;
        }
        Rows oldest = series.between(0, to, false);
        if (!oldest.next()) {
            return 0;
        }
        long newest = Math.max(series.samples().lastTime(), openBucket == null ? 0 : openBucket.time());
        long span = Math.min(to, newest) - Math.max(from, oldest.time());
        return Math.clamp(span / aggregation.buckets().durationMillis(), 0, limit);
    }
}
