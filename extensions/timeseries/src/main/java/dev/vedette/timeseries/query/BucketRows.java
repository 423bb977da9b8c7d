package dev.vedette.timeseries.query;

import dev.vedette.timeseries.aggregate.Accumulator;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.series.SeriesValue;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates samples into one row per bucket, without buffering. In a reverse query, the accumulators receive negated timestamps, so that
 * these still increase.
 */
final class BucketRows implements Rows {

    private final Rows samples;
    private final SeriesValue series;
    private final RangeQuery query;
    private final Aggregation aggregation;
    private final Buckets buckets;
    private final Aggregator[] aggregators;
    private final boolean weighted;
    private final int sign;

    /** Whether {@code first} and {@code last} are exchanged. */
    private final boolean swapsEnds;

    /** Those of the last bucket that had samples. */
    private final Accumulator[] accumulators;

    private final boolean[] used;
    private final double[] values;
    private long time;

    /** Whether {@link #samples} is at a sample that has not been added yet. */
    private boolean pending;

    private boolean first = true;

    /** The inclusive bounds of the empty buckets that are still to be reported before the pending sample. */
    private long gapFrom;

    private long gapTo = -1;
    private @Nullable GapEstimate gapEstimate;
    private @Nullable Sample firstNumber;

    BucketRows(Rows samples, SeriesValue series, RangeQuery query, Aggregation aggregation, boolean swapsEnds) {
        this.samples = samples;
        this.series = series;
        this.query = query;
        this.aggregation = aggregation;
        buckets = aggregation.buckets();
        this.swapsEnds = swapsEnds;
        aggregators = aggregation.aggregators().stream()
                .map(each -> swapsEnds ? opposite(each) : each)
                .toArray(Aggregator[]::new);
        weighted = aggregation.aggregators().contains(Aggregator.TWA);
        sign = query.reverse() ? -1 : 1;
        accumulators =
                Arrays.stream(aggregators).map(Aggregator::newAccumulator).toArray(Accumulator[]::new);
        used = new boolean[aggregators.length];
        values = new double[aggregators.length];
        pending = samples.next();
        if (weighted) {
            planGap(query.reverse() ? query.to() : query.from());
        }
    }

    private static Aggregator opposite(Aggregator aggregator) {
        return aggregator == Aggregator.FIRST
                ? Aggregator.LAST
                : aggregator == Aggregator.LAST ? Aggregator.FIRST : aggregator;
    }

    @Override
    public boolean next() {
        while (gapFrom > gapTo) {
            if (!pending) {
                return false;
            }
            long start = buckets.start(samples.time());
            long last = buckets.last(start);
            boolean any = accumulate(start, last);
            boolean reported = any || aggregation.reportsEmpty();
            if (reported) {
                report(start, null);
            }
            if (query.reverse() ? start > 0 : last < Long.MAX_VALUE) {
                planGap(query.reverse() ? start - 1 : last + 1);
            }
            if (reported) {
                return true;
            }
        }
        nextOfGap();
        return true;
    }

    /** Consumes the samples of one bucket, and returns whether any aggregator has accepted one. */
    private boolean accumulate(long start, long last) {
        begin(start);
        boolean any = false;
        long lastNumber = samples.time();
        do {
            for (int i = 0; i < aggregators.length; i++) {
                if (aggregators[i].accepts(samples.value())) {
                    accumulators[i].add(sign * samples.time(), samples.value());
                    used[i] = true;
                    any = true;
                }
            }
            lastNumber = Double.isNaN(samples.value()) ? lastNumber : samples.time();
            pending = samples.next();
        } while (pending && samples.time() >= start && samples.time() <= last);
        if (weighted) {
            Sample after = pending ? new Sample(samples.time(), samples.value()) : beyond(lastNumber, query.reverse());
            for (int i = 0; after != null && !Double.isNaN(after.value()) && i < accumulators.length; i++) {
                accumulators[i].followedBy(sign * after.time(), after.value());
            }
        }
        return any;
    }

    private void begin(long start) {
        Sample before = first && weighted ? beyond(samples.time(), !query.reverse()) : null;
        first = false;
        for (int i = 0; i < aggregators.length; i++) {
            Accumulator next = aggregators[i].newAccumulator();
            next.begin(
                    query.reverse() ? -windowEnd(start) : windowStart(start),
                    query.reverse() ? -windowStart(start) : windowEnd(start));
            next.follow(accumulators[i]);
            if (before != null) {
                next.precededBy(sign * before.time(), before.value());
            }
            accumulators[i] = next;
            used[i] = false;
        }
    }

    /** Returns the nearest number on one side of a timestamp, whatever the query's bounds and filters. */
    private @Nullable Sample beyond(long at, boolean backwards) {
        return !backwards && at == Long.MAX_VALUE ? null : series.nearestNumber(backwards ? at - 1 : at + 1, backwards);
    }

    private long windowStart(long start) {
        return Math.max(start, query.from());
    }

    private long windowEnd(long start) {
        return Math.min(buckets.end(start), query.to());
    }

    /**
     * Plans the empty buckets from a timestamp up to the pending sample. Only {@code twa} also reports those at the ends of the range, and
     * only between two samples of the series.
     */
    private void planGap(long at) {
        if (!aggregation.reportsEmpty() || !(pending || weighted)) {
            return;
        }
        long from = query.reverse() ? query.from() : at;
        long to = query.reverse() ? at : query.to();
        if (pending && query.reverse()) {
            if (buckets.last(samples.time()) >= to) {
                return;
            }
            from = buckets.end(samples.time());
        } else if (pending) {
            to = buckets.start(samples.time()) - 1;
        }
        if (weighted && from <= to) {
            if (!estimateAt(windowStart(buckets.start(at))).isEnclosed()) {
                return;
            }
            if (firstNumber == null) {
                firstNumber = Objects.requireNonNull(series.nearestNumber(0, false));
            }
            to = Math.min(to, series.samples().lastTime());
            from = Math.max(from, firstNumber.time());
        }
        gapFrom = from;
        gapTo = to;
    }

    private GapEstimate estimateAt(long at) {
        if (gapEstimate == null) {
            gapEstimate = new GapEstimate(series, at, query.reverse());
        }
        gapEstimate.moveTo(at);
        return gapEstimate;
    }

    private void nextOfGap() {
        long start = buckets.start(query.reverse() ? gapTo : gapFrom);
        if (query.reverse()) {
            gapTo = start - 1;
        } else if (buckets.last(start) >= gapTo) {
            gapTo = -1;
        } else {
            gapFrom = buckets.end(start);
        }
        Arrays.fill(used, false);
        report(start, gapEstimate);
    }

    private void report(long start, @Nullable GapEstimate known) {
        time = Buckets.saturatedSum(start, aggregation.reportedOffset());
        for (int i = 0; i < aggregators.length; i++) {
            if (used[i]) {
                values[i] = accumulators[i].result();
            } else if (aggregators[i] == Aggregator.TWA) {
                GapEstimate estimate = known == null ? estimateAt(windowStart(start)) : known;
                values[i] = estimate.mean(windowStart(start), windowEnd(start));
            } else if (swapsEnds && aggregators[i] != opposite(aggregators[i])) {
                // An empty bucket repeats the last value of an older one, which is still to come.
                values[i] = aggregators[i] == Aggregator.FIRST && pending ? samples.value() : Double.NaN;
            } else {
                Accumulator empty = aggregators[i].newAccumulator();
                empty.follow(accumulators[i]);
                values[i] = empty.emptyResult();
            }
        }
    }

    @Override
    public long time() {
        return time;
    }

    @Override
    public double value(int column) {
        return values[column];
    }
}
