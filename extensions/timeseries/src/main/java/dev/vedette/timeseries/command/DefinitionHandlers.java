package dev.vedette.timeseries.command;

import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.series.RuleLinks;
import dev.vedette.timeseries.series.SeriesOptions;
import dev.vedette.timeseries.series.SeriesValue;
import java.util.List;

/** The commands that create series and change their options and rules. */
final class DefinitionHandlers {

    private DefinitionHandlers() {}

    static void create(ModuleCall call) {
        SeriesOptions options = SeriesArguments.parse(new Options(call.args(), 2), SeriesArguments.defaults(call));
        if (call.lookupForWrite(1) != null) {
            throw Refusal.of("key already exists");
        }
        store(call, options);
        call.modified(1, NotifyClass.MODULE, "ts.create");
        call.out().ok();
    }

    /** Stores a new series under the first argument, and propagates that. */
    static SeriesValue store(ModuleCall call, SeriesOptions options) {
        SeriesValue series = new SeriesValue(options);
        call.put(1, series);
        call.propagate(SeriesArguments.createCommand(series.key(), options));
        return series;
    }

    static void alter(ModuleCall call) {
        SeriesValue series = SeriesKeys.write(call, 1);
        SeriesOptions given = SeriesArguments.parse(new Options(call.args(), 2), series.options());
        SeriesOptions options = new SeriesOptions(
                given.retentionMillis(),
                series.options().compressed(),
                given.chunkBytes(),
                given.policy(),
                given.ignoredMillis(),
                given.ignoredDifference(),
                given.labels());
        call.otherKeys().changeTerms(call.args().bytes(1), () -> series.setOptions(options));
        call.modified(1, NotifyClass.MODULE, "ts.alter");
        call.out().ok();
    }

    static void createRule(ModuleCall call) {
        Options options = new Options(call.args(), 3);
        if (call.argc() > 7 || !call.args().is(3, "aggregation")) {
            throw Refusal.arity(call.args());
        }
        List<Aggregator> aggregators = RangeArguments.aggregators(options, 3);
        Buckets buckets = new Buckets(
                RangeArguments.duration(options, 3),
                call.argc() == 7 ? options.timestamp(6, "Couldn't parse alignTimestamp") : 0);
        refuseIf(aggregators.size() > 1, "CREATERULE requires exactly one aggregation type");
        refuseIf(call.args().same(1, 2), "the source key and destination key should be different");
        RuleLinks links = SeriesKeys.links(call);
        SeriesValue source = SeriesKeys.write(call, 1);
        refuseIf(links.sourceOf(source) != null, "the source key already has a source rule");
        SeriesValue destination = SeriesKeys.write(call, 2);
        refuseIf(!links.activeRules(destination).isEmpty(), "the destination key already has a dst rule");
        refuseIf(links.sourceOf(destination) != null, "the destination key already has a src rule");
        links.link(source, destination, aggregators.getFirst(), buckets);
        ruleChanged(call);
    }

    static void deleteRule(ModuleCall call) {
        refuseIf(
                !SeriesKeys.links(call)
                        .unlink(SeriesKeys.write(call, 1), call.args().latin(2)),
                "compaction rule does not exist");
        ruleChanged(call);
    }

    private static void ruleChanged(ModuleCall call) {
        call.modified(1, NotifyClass.MODULE, call.commandName() + ":src");
        call.modified(2, NotifyClass.MODULE, call.commandName() + ":dest");
        call.out().ok();
    }

    private static void refuseIf(boolean condition, String text) {
        if (condition) {
            throw Refusal.of(text);
        }
    }
}
