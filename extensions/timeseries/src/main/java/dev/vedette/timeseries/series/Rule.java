package dev.vedette.timeseries.series;

import dev.vedette.timeseries.aggregate.Accumulator;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.Sample;
import org.jspecify.annotations.Nullable;

/** A compaction rule of a source series, with the state of its open bucket. */
public final class Rule {

    static final long NO_BUCKET = -1;

    final Aggregator aggregator;
    final Buckets buckets;
    String destination;

    /** The start of the open bucket, or {@link #NO_BUCKET}. */
    long openStart = NO_BUCKET;

    boolean hasSample;
    Accumulator accumulator;

    public Rule(String destination, Aggregator aggregator, Buckets buckets) {
        this.destination = destination;
        this.aggregator = aggregator;
        this.buckets = buckets;
        accumulator = aggregator.newAccumulator();
    }

    public String destination() {
        return destination;
    }

    public Aggregator aggregator() {
        return aggregator;
    }

    public Buckets buckets() {
        return buckets;
    }

    Rule copy() {
        Rule copy = new Rule(destination, aggregator, buckets);
        copy.openStart = openStart;
        copy.hasSample = hasSample;
        copy.accumulator = accumulator.clone();
        return copy;
    }

    /** Returns the result of the open bucket so far, or null if it has no sample. */
    @Nullable
    Sample result() {
        return hasSample ? new Sample(openStart, accumulator.result()) : null;
    }

    /** Adds the source's newest sample. Returns the result of the bucket that this closes, or null. */
    @Nullable
    Sample add(long time, double value) {
        Sample closed = null;
        if (buckets.start(time) > openStart) {
            if (!Double.isNaN(value)) {
                accumulator.followedBy(time, value);
            }
            closed = result();
            Accumulator previous = accumulator;
            open(time);
            accumulator.follow(previous);
        }
        accumulate(time, value);
        return closed;
    }

    private void open(long time) {
        openStart = buckets.start(time);
        hasSample = false;
        accumulator = aggregator.newAccumulator();
        accumulator.begin(openStart, buckets.end(time));
    }

    private void accumulate(long time, double value) {
        if (aggregator.accepts(value)) {
            accumulator.add(time, value);
            hasSample = true;
        }
    }

    /** Recomputes the open bucket, as that of the source's newest sample. */
    void reopen(SeriesValue source) {
        load(source, source.samples().lastTime());
        if (source.samples().isEmpty()) {
            openStart = NO_BUCKET;
        }
    }

    /** Returns the result of the closed bucket that contains a timestamp, or null if it has no sample. */
    @Nullable
    Sample recompute(SeriesValue source, long time) {
        Rule closed = new Rule(destination, aggregator, buckets);
        closed.load(source, time);
        Sample after = aggregator == Aggregator.TWA ? source.nearestNumber(buckets.end(time), false) : null;
        if (after != null) {
            closed.accumulator.followedBy(after.time(), after.value());
        }
        return closed.result();
    }

    private void load(SeriesValue source, long time) {
        open(time);
        Sample before = aggregator == Aggregator.TWA ? source.nearestNumber(openStart - 1, true) : null;
        if (before != null) {
            accumulator.precededBy(before.time(), before.value());
        }
        for (Rows rows = source.between(openStart, buckets.last(time), false); rows.next(); ) {
            accumulate(rows.time(), rows.value());
        }
    }
}
