package dev.vedette.timeseries;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.timeseries.command.Handlers;
import java.util.List;

/** Declares the TS commands. */
final class TimeSeriesCommands {

    private static final String POLICIES = "policy(BLOCK | FIRST | LAST | MIN | MAX | SUM)";
    private static final String ENCODING = "[ENCODING=encoding(COMPRESSED | UNCOMPRESSED)] ";

    private static final String OPTIONS = "[RETENTION=retention:integer] [CHUNK_SIZE=size:integer] [DUPLICATE_POLICY="
            + POLICIES + "] [IGNORE=ignore{max-time-diff:integer max-value-diff:double}] [LABELS=labels{label value}+]";

    private static final String FILTERS =
            "from to [LATEST] [FILTER_BY_TS=timestamp:integer+] [FILTER_BY_VALUE=range{min:double max:double}] ";

    private static final String AGGREGATION =
            "[COUNT=count:integer] [aggregation{[ALIGN=align] AGGREGATION=aggregators duration:integer"
                    + " [BUCKETTIMESTAMP=position] [EMPTY]}]";

    private static final String LABELS = "[labels(WITHLABELS | SELECTED_LABELS=label+)] ";
    private static final String RANGE = "key#0 " + FILTERS + AGGREGATION;
    private static final String RANGES =
            FILTERS + LABELS + AGGREGATION + " FILTER=condition+ [groupby{GROUPBY=label REDUCE=reducer}]";
    private static final String INCREMENT = "key#0 amount:double [TIMESTAMP=timestamp] " + ENCODING + OPTIONS;

    static final List<ModuleCommand> FAMILY = List.of(
            grows("ts.create", -2, "key#0 " + ENCODING + OPTIONS, "Creates a time series.")
                    .flags(CommandFlag.FAST)
                    .keys(KeySpec.at(1, KeySpec.INSERT)),
            grows("ts.alter", -2, "key#0 " + OPTIONS, "Changes the options or replaces the labels of a time series.")
                    .keys(KeySpec.at(1, KeySpec.UPDATE)),
            grows(
                            "ts.add",
                            -4,
                            "key#0 timestamp sample:double [ON_DUPLICATE=" + POLICIES + "] " + ENCODING + OPTIONS,
                            "Adds a sample, and creates the series if necessary.")
                    .keys(KeySpec.at(1, KeySpec.UPDATE)),
            grows("ts.madd", -4, "samples{key#0 timestamp sample:double}+", "Adds samples to existing series.")
                    .keys(KeySpec.range(1, -1, 3, KeySpec.UPDATE)),
            grows("ts.incrby", -3, INCREMENT, "Adds a sample that exceeds the newest one by an amount.")
                    .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE)),
            grows("ts.decrby", -3, INCREMENT, "Adds a sample that is below the newest one by an amount.")
                    .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE)),
            writes("ts.del", 4, "key#0 from to", "Deletes the samples between two timestamps.")
                    .since("1.6.0")
                    .keys(KeySpec.at(1, KeySpec.DELETE)),
            writes(
                            "ts.createrule",
                            -6,
                            "source#0 destination#1 AGGREGATION=aggregator duration:integer [alignment:integer]",
                            "Creates a compaction rule.")
                    .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE), KeySpec.at(2, KeySpec.UPDATE)),
            writes("ts.deleterule", 3, "source#0 destination#1", "Deletes a compaction rule.")
                    .flags(CommandFlag.FAST)
                    .keys(KeySpec.at(1, KeySpec.UPDATE), KeySpec.at(2, KeySpec.UPDATE)),
            reads("ts.get", -2, "key#0 [LATEST]", "Returns the newest sample.")
                    .flags(CommandFlag.FAST)
                    .keys(KeySpec.at(1, KeySpec.READ)),
            reads("ts.info", -2, "key#0 [DEBUG]", "Returns the options, rules and size of a time series.")
                    .flags(CommandFlag.FAST)
                    .keys(KeySpec.at(1, KeySpec.READ)),
            reads("ts.range", -4, RANGE, "Returns or aggregates the samples between two timestamps.")
                    .keys(KeySpec.at(1, KeySpec.READ)),
            reads("ts.revrange", -4, RANGE, "Like TS.RANGE, newest first.")
                    .since("1.4.0")
                    .keys(KeySpec.at(1, KeySpec.READ)),
            reads("ts.queryindex", -2, "condition+", "Returns the keys of the series whose labels match."),
            reads(
                    "ts.mget",
                    -3,
                    "[LATEST] " + LABELS + "FILTER=condition+",
                    "Returns the newest sample of each series whose labels match."),
            reads("ts.mrange", -5, RANGES, "Queries a range of each series whose labels match."),
            reads("ts.mrevrange", -5, RANGES, "Like TS.MRANGE, newest first.").since("1.4.0"),
            reads("_ts.shard", -3, "slots query+", "Internal: runs one shard's part of a label query."));

    private TimeSeriesCommands() {}

    private static ModuleCommand reads(String name, int arity, String syntax, String summary) {
        return declare(name, arity, syntax, summary).flags(CommandFlag.READONLY);
    }

    private static ModuleCommand writes(String name, int arity, String syntax, String summary) {
        return declare(name, arity, syntax, summary).flags(CommandFlag.WRITE);
    }

    private static ModuleCommand grows(String name, int arity, String syntax, String summary) {
        return writes(name, arity, syntax, summary).flags(CommandFlag.DENYOOM);
    }

    private static ModuleCommand declare(String name, int arity, String syntax, String summary) {
        return ModuleCommand.command(name, summary)
                .group("timeseries")
                .acl(AclCategory.TIMESERIES)
                .arity(arity)
                .syntax(syntax)
                .runs(call -> Handlers.run(call));
    }
}
