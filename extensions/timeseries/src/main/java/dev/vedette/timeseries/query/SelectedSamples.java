package dev.vedette.timeseries.query;

import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.samples.SampleRows;
import dev.vedette.timeseries.series.SeriesValue;
import java.util.NavigableSet;
import org.jspecify.annotations.Nullable;

/** The samples that pass a query's bounds and filters, including a rule's open bucket. */
final class SelectedSamples extends SampleRows {

    private final RangeQuery query;
    private final Rows stored;
    private @Nullable Sample openBucket;
    private boolean storedEnded;

    SelectedSamples(SeriesValue series, @Nullable Sample open, RangeQuery query) {
        this.query = query;
        NavigableSet<Long> times = query.times();
        long from = times == null ? query.from() : Math.max(query.from(), times.first());
        long to = times == null ? query.to() : Math.min(query.to(), times.last());
        stored = series.between(from, to, query.reverse());
        boolean isNewest = open != null
                && (series.samples().isEmpty() || open.time() > series.samples().lastTime());
        openBucket = open != null && isNewest && open.time() >= from && open.time() <= to ? open : null;
    }

    @Override
    public boolean next() {
        NavigableSet<Long> times = query.times();
        RangeQuery.ValueRange values = query.values();
        while (advance()) {
            if ((times == null || times.contains(time))
                    && (values == null || (value >= values.min() && value <= values.max()))) {
                return true;
            }
        }
        return false;
    }

    private boolean advance() {
        Sample open = openBucket;
        if (!storedEnded && (open == null || !query.reverse())) {
            if (stored.next()) {
                time = stored.time();
                value = stored.value();
                return true;
            }
            storedEnded = true;
        }
        if (open == null) {
            return false;
        }
        time = open.time();
        value = open.value();
        openBucket = null;
        return true;
    }
}
