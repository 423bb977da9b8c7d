package dev.vedette.timeseries.query;

import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.aggregate.Buckets;
import java.util.List;

/**
 * The AGGREGATION clause of a query. Each aggregator gives one column.
 *
 * @param reportsEmpty whether buckets without a sample give a row
 * @param reportedOffset the distance of a row's timestamp from the start of its bucket
 */
public record Aggregation(List<Aggregator> aggregators, Buckets buckets, boolean reportsEmpty, long reportedOffset) {}
