package dev.vedette.timeseries.command;

import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.query.RangeQuery;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.samples.Samples;
import dev.vedette.timeseries.series.DuplicatePolicy;
import dev.vedette.timeseries.series.Rule;
import dev.vedette.timeseries.series.RuleLinks;
import dev.vedette.timeseries.series.SeriesOptions;
import dev.vedette.timeseries.series.SeriesValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that read one series. */
final class ReadHandlers {

    private static final int INFO_FIELDS = 14;
    private static final long EMPTY_ROWS_MAX = 10_000_000;

    private ReadHandlers() {}

    static void get(ModuleCall call) {
        SeriesValue series = withOneOption(call);
        if (call.argc() == 3 && !call.args().is(2, "latest")) {
            throw Refusal.of("wrong 3rd argument");
        }
        SeriesReplies.firstRow(call.out(), PackedRows.newest(series, openBucket(call, series, call.argc() == 3)));
    }

    static void range(ModuleCall call, boolean reverse) {
        SeriesValue series = SeriesKeys.read(call, 1);
        Options options = new Options(call.args(), 4);
        RangeQuery query = RangeArguments.parse(options, reverse);
        Sample open = openBucket(call, series, options.has("latest"));
        checkBuckets(query.rowsWithEmptyBuckets(series, open));
        SeriesReplies.rows(call.out(), query.run(series, open, false), query.columns(), query.limit());
    }

    /** Two distant samples would otherwise block the server until the reply had filled its memory. */
    static void checkBuckets(long rows) {
        if (rows > EMPTY_ROWS_MAX) {
            throw Refusal.of("EMPTY would return more than " + EMPTY_ROWS_MAX
                    + " buckets; use longer buckets, a shorter range or COUNT");
        }
    }

    static @Nullable Sample openBucket(ModuleCall call, SeriesValue series, boolean wanted) {
        return wanted ? SeriesKeys.links(call).openBucket(series) : null;
    }

    private static SeriesValue withOneOption(ModuleCall call) {
        if (call.argc() > 3) {
            throw Refusal.arity(call.args());
        }
        return SeriesKeys.read(call, 1);
    }

    static void info(ModuleCall call) {
        SeriesValue series = withOneOption(call);
        boolean debug = call.argc() == 3 && call.args().is(2, "debug");
        RuleLinks links = SeriesKeys.links(call);
        String source = links.sourceOf(series);
        List<Rule> rules = links.activeRules(series);
        SeriesOptions options = series.options();
        Samples samples = series.samples();
        Rows oldest = series.between(0, Long.MAX_VALUE, false);
        ReplyWriter out = call.out();
        out.map(INFO_FIELDS + (debug ? 2 : 0));
        field(out, "totalSamples").integer(samples.count() - samples.countBefore(series.retainedFrom()));
        field(out, "memoryUsage").integer(series.memoryBytes());
        field(out, "firstTimestamp").integer(oldest.next() ? oldest.time() : 0);
        field(out, "lastTimestamp").integer(samples.lastTime());
        field(out, "retentionTime").integer(options.retentionMillis());
        field(out, "chunkCount").integer(Math.max(1, samples.chunkCount()));
        field(out, "chunkSize").integer(options.chunkBytes());
        field(out, "chunkType").simple(options.encoding());
        DuplicatePolicy policy = options.policy();
        if (policy == null) {
            field(out, "duplicatePolicy").nil();
        } else {
            field(out, "duplicatePolicy").simple(ByteText.lower(policy.name()));
        }
        SeriesReplies.labels(field(out, "labels"), options.labels());
        SeriesReplies.text(field(out, "sourceKey"), source);
        rules(field(out, "rules"), rules);
        field(out, "ignoreMaxTimeDiff").integer(options.ignoredMillis());
        field(out, "ignoreMaxValDiff").dbl(options.ignoredDifference());
        if (debug) {
            SeriesReplies.text(field(out, "keySelfName"), series.key());
            chunks(
                    field(out, "Chunks"),
                    samples.isEmpty()
                            ? List.of(new Samples.ChunkInfo(-1, -1, 0, options.chunkBytes()))
                            : samples.describeChunks());
        }
    }

    private static ReplyWriter field(ReplyWriter out, String name) {
        out.simple(name);
        return out;
    }

    private static void rules(ReplyWriter out, List<Rule> rules) {
        SeriesReplies.entries(out, rules.size());
        for (Rule rule : rules) {
            SeriesReplies.entry(out, rule.destination(), 3);
            out.integer(rule.buckets().durationMillis());
            out.simple(rule.aggregator().upperCase());
            out.integer(rule.buckets().alignment());
        }
    }

    private static void chunks(ReplyWriter out, List<Samples.ChunkInfo> chunks) {
        out.array(chunks.size());
        for (Samples.ChunkInfo chunk : chunks) {
            out.map(5);
            field(out, "startTimestamp").integer(chunk.firstTime());
            field(out, "endTimestamp").integer(chunk.lastTime());
            field(out, "samples").integer(chunk.count());
            field(out, "size").integer(chunk.capacityBytes());
            field(out, "bytesPerSample").dbl(chunk.count() == 0 ? 0 : (float) chunk.capacityBytes() / chunk.count());
        }
    }
}
