package dev.vedette.timeseries.command;

import dev.vedette.commands.Args;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.query.LabelFilter;
import dev.vedette.timeseries.query.RangeQuery;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.series.Label;
import dev.vedette.timeseries.series.SeriesValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of TS.QUERYINDEX, TS.MGET, TS.MRANGE or TS.MREVRANGE.
 *
 * @param range null unless the command reads a range
 * @param selectedLabels empty without SELECTED_LABELS
 */
record LabelQuery(
        boolean keysOnly,
        LabelFilter filter,
        @Nullable RangeQuery range,
        boolean latest,
        boolean withLabels,
        List<String> selectedLabels,
        @Nullable Grouping grouping) {

    private static final int SELECTED_LABELS_MAX = 50;

    private static final Set<String> AFTER_SELECTED_LABELS = Set.of(
            "withlabels",
            "aggregation",
            "align",
            "limit",
            "groupby",
            "reduce",
            "filter",
            "filter_by_value",
            "filter_by_ts",
            "count");

    record Grouping(String label, Aggregator reducer) {}

    static LabelQuery parse(Args args) {
        if (args.is(0, "ts.queryindex")) {
            return new LabelQuery(true, filter(args, 1, args.count()), null, false, false, List.of(), null);
        }
        boolean newestOnly = args.is(0, "ts.mget");
        if (!newestOnly && args.count() < 3) {
            throw Refusal.arity(args);
        }
        Options options = new Options(args, newestOnly ? 1 : 3);
        RangeQuery range = newestOnly ? null : RangeArguments.parse(options, args.is(0, "ts.mrevrange"));
        int filter = options.find("filter");
        if (filter < 0) {
            throw newestOnly ? Refusal.arity(args) : Refusal.of("missing FILTER argument");
        }
        List<String> selected = selectedLabels(options);
        int groupBy = newestOnly ? -1 : options.find("groupby");
        if (groupBy >= 0 && groupBy < filter) {
            throw Refusal.of("GROUPBY should always come after filter");
        }
        int filterEnd = groupBy < 0 ? args.count() : groupBy;
        if (!newestOnly && filter + 1 == filterEnd) {
            throw Refusal.of("missing labels for filter argument");
        }
        LabelFilter conditions = filter(args, filter + 1, filterEnd);
        Grouping grouping = range == null || groupBy < 0 ? null : grouping(args, groupBy, range);
        return new LabelQuery(
                false, conditions, range, options.has("latest"), options.has("withlabels"), selected, grouping);
    }

    private static LabelFilter filter(Args args, int from, int to) {
        List<LabelFilter.Condition> conditions = new ArrayList<>();
        for (int i = from; i < to; i++) {
            LabelFilter.Condition condition = LabelFilter.Condition.parse(args.latin(i));
            if (condition == null) {
                throw Refusal.of("failed parsing labels");
            }
            conditions.add(condition);
        }
        if (conditions.stream().noneMatch(LabelFilter.Condition::isIndexed)) {
            throw Refusal.of("please provide at least one matcher");
        }
        return new LabelFilter(conditions);
    }

    private static List<String> selectedLabels(Options options) {
        int at = options.find("selected_labels");
        if (at < 0) {
            return List.of();
        }
        if (options.has("withlabels")) {
            throw Refusal.of("cannot accept WITHLABELS and SELECT_LABELS together");
        }
        List<String> names = options.args().latinFrom(at + 1).stream()
                .takeWhile(name -> !AFTER_SELECTED_LABELS.contains(ByteText.lower(name)))
                .toList();
        if (names.isEmpty() || names.size() > SELECTED_LABELS_MAX) {
            throw Refusal.of(
                    names.isEmpty()
                            ? "SELECT_LABELS should have at least 1 parameter"
                            : "reached max size for SELECT_LABELS");
        }
        return names;
    }

    private static Grouping grouping(Args args, int at, RangeQuery range) {
        if (at + 4 != args.count() || !args.is(at + 2, "reduce")) {
            throw Refusal.arity(args);
        }
        Aggregator reducer = Aggregator.named(args.latin(at + 3));
        if (reducer == null || reducer == Aggregator.FIRST || reducer == Aggregator.LAST || reducer == Aggregator.TWA) {
            throw Refusal.of("Invalid reducer type");
        }
        if (range.columns() > 1) {
            throw Refusal.of("GROUPBY is not allowed when multiple aggregators are specified");
        }
        return new Grouping(args.latin(at + 1), reducer);
    }

    int columns() {
        return range == null ? 1 : range.columns();
    }

    /** Returns the number of rows that the reply can need from one series. */
    long limit() {
        return keysOnly ? 0 : range == null ? 1 : range.limit();
    }

    /** Returns whether the reply can depend on this label of a match. */
    boolean needs(Label label) {
        return withLabels
                || selectedLabels.stream().anyMatch(label.name()::equalsIgnoreCase)
                || (grouping != null && grouping.label().equals(label.name()));
    }

    /** Returns the rows of one series. */
    Rows rows(SeriesValue series, @Nullable Sample openBucket) {
        if (range == null) {
            return PackedRows.newest(series, openBucket);
        }
        return range.run(series, openBucket, grouping != null);
    }
}
