package dev.vedette.timeseries.command;

import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.query.Aggregation;
import dev.vedette.timeseries.query.RangeQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Parses the bounds and options of a range query. */
final class RangeArguments {

    private static final int AGGREGATORS_MAX = 16;

    private RangeArguments() {}

    static long from(Options options, int at) {
        return options.args().is(at, "-") ? 0 : options.timestamp(at, "wrong fromTimestamp");
    }

    static long to(Options options, int at) {
        return options.args().is(at, "+") ? Long.MAX_VALUE : options.timestamp(at, "wrong toTimestamp");
    }

    /** The two bounds precede the options. */
    static RangeQuery parse(Options options, boolean reverse) {
        long from = from(options, options.first() - 2);
        long to = to(options, options.first() - 1);
        long limit = limit(options);
        Aggregation aggregation = aggregation(options);
        RangeQuery.ValueRange values = values(options);
        return new RangeQuery(from, to, reverse, times(options), values, aggregation, limit);
    }

    private static long limit(Options options) {
        int at = options.find("count");
        if (at + 1 == options.args().count()) {
            throw Refusal.of("COUNT argument is missing");
        }
        long limit = at < 0 ? Long.MAX_VALUE : options.integer(at + 1, "Couldn't parse COUNT");
        if (limit < 1) {
            throw Refusal.of("Invalid COUNT value");
        }
        return limit;
    }

    private static @Nullable Aggregation aggregation(Options options) {
        int at = options.find("aggregation");
        if (at < 0) {
            if (options.has("align")) {
                throw Refusal.of("ALIGN parameter can only be used with AGGREGATION");
            }
            return null;
        }
        List<Aggregator> aggregators = aggregators(options, at);
        long duration = duration(options, at);
        int empty = options.find("empty");
        if (empty >= 0 && empty != at + 3 && empty != at + 5) {
            throw Refusal.of("EMPTY flag should be the 3rd or 5th flag after AGGREGATION flag");
        }
        long offset = reportedOffset(options, at, duration);
        return new Aggregation(aggregators, new Buckets(duration, alignment(options)), empty >= 0, offset);
    }

    /** @param at the position of AGGREGATION */
    static List<Aggregator> aggregators(Options options, int at) {
        options.integer(at + 2, "Couldn't parse AGGREGATION");
        String list = options.text(at + 1);
        List<Aggregator> aggregators = new ArrayList<>();
        for (String name : list.split(",", AGGREGATORS_MAX + 1)) {
            if (aggregators.size() == AGGREGATORS_MAX) {
                throw Refusal.of("Too many aggregation types");
            }
            Aggregator aggregator = Aggregator.named(name);
            if (aggregator == null) {
                throw Refusal.of(
                        name.isEmpty() && !list.isEmpty()
                                ? "Empty aggregation type in list"
                                : "Unknown aggregation type");
            }
            aggregators.add(aggregator);
        }
        return aggregators;
    }

    /** @param at the position of AGGREGATION */
    static long duration(Options options, int at) {
        long duration = options.integer(at + 2, "Couldn't parse AGGREGATION");
        if (duration <= 0) {
            throw Refusal.of("bucketDuration must be greater than zero");
        }
        return duration;
    }

    private static long reportedOffset(Options options, int aggregation, long duration) {
        int at = options.find("buckettimestamp");
        if (at >= 0 && at != aggregation + 3 && at != aggregation + 4) {
            throw Refusal.of("BUCKETTIMESTAMP flag should be the 3rd or 4th flag after AGGREGATION flag");
        }
        return switch (at < 0 ? "-" : ByteText.lower(options.text(at + 1))) {
            case "-", "start" -> 0;
            case "~", "mid" -> duration / 2;
            case "+", "end" -> duration;
            default -> throw Refusal.of("unknown BUCKETTIMESTAMP parameter");
        };
    }

    private static long alignment(Options options) {
        int at = options.find("align");
        if (at < 0) {
            return 0;
        }
        return switch (ByteText.lower(options.text(at + 1))) {
            case "-", "start" ->
                options.timestamp(
                        options.first() - 2, "start alignment can only be used with explicit start timestamp");
            case "+", "end" ->
                options.timestamp(options.first() - 1, "end alignment can only be used with explicit end timestamp");
            default -> options.timestamp(at + 1, "unknown ALIGN parameter");
        };
    }

    private static RangeQuery.@Nullable ValueRange values(Options options) {
        int at = options.find("filter_by_value");
        if (at < 0) {
            return null;
        }
        if (at + 2 >= options.args().count()) {
            throw Refusal.of("FILTER_BY_VALUE one or more arguments are missing");
        }
        return new RangeQuery.ValueRange(
                options.number(at + 1, "Couldn't parse MIN"), options.number(at + 2, "Couldn't parse MAX"));
    }

    private static @Nullable NavigableSet<Long> times(Options options) {
        int at = options.find("filter_by_ts");
        if (at < 0) {
            return null;
        }
        NavigableSet<Long> times = new TreeSet<>();
        for (int i = at + 1; options.isTimestamp(i); i++) {
            times.add(options.args().integer(i));
        }
        if (times.isEmpty()) {
            throw Refusal.of("FILTER_BY_TS one or more arguments are missing");
        }
        return times;
    }
}
