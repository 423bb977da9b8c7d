package dev.vedette.timeseries.command;

import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.series.Label;
import java.util.List;
import java.util.function.Supplier;

/** A series that a label query has selected, on this server or on another shard. */
record Match(String key, List<Label> labels, Supplier<Rows> rows) {}
