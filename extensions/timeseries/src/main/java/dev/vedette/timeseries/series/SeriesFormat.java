package dev.vedette.timeseries.series;

import dev.vedette.keyspace.Value;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.samples.StoredChunks;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The RDB form of a series, as in Redis's time series module. */
public final class SeriesFormat {

    /** The version of Redis 8.6, which added NaN. */
    public static final int NEWEST_VERSION = 9;

    /** The version of Redis Stack 7.4, which added IGNORE. */
    private static final int USUAL_VERSION = 8;

    /** Earlier versions have no chunks, and stay opaque. */
    private static final int OLDEST_VERSION = 2;

    private static final int POLICY_VERSION = 3;
    private static final int ALIGNMENT_VERSION = 6;

    private static final int PLAIN_FLAG = 1;
    private static final int COMPRESSED_FLAG = 2;

    private static final List<Aggregator> AGGREGATORS = List.of(Aggregator.values());
    private static final List<DuplicatePolicy> POLICIES = List.of(DuplicatePolicy.values());

    private SeriesFormat() {}

    /** Returns the older version unless a rule needs the newer one. */
    public static int version(SeriesValue series) {
        boolean needsNewest = series.rules.stream()
                .anyMatch(rule ->
                        rule.aggregator.accepts(Double.NaN) || (!rule.hasSample && rule.openStart != Rule.NO_BUCKET));
        return needsNewest ? NEWEST_VERSION : USUAL_VERSION;
    }

    public static void write(SeriesValue series, ModuleWriter out) throws IOException {
        SeriesOptions options = series.options();
        out.string(ByteText.bytes(series.key));
        out.unsigned(options.retentionMillis());
        out.unsigned(options.chunkBytes());
        out.unsigned(options.compressed() ? COMPRESSED_FLAG : PLAIN_FLAG);
        out.unsigned(series.samples().lastTime());
        out.doubleValue(series.samples().lastValue());
        out.unsigned(series.samples().count());
        out.unsigned(options.policy() == null ? 0 : POLICIES.indexOf(options.policy()) + 1);
        out.unsigned(series.source == null ? 0 : 1);
        if (series.source != null) {
            out.string(ByteText.bytes(series.source));
        }
        out.unsigned(options.ignoredMillis());
        out.doubleValue(options.ignoredDifference());
        out.unsigned(options.labels().size());
        for (Label label : options.labels()) {
            out.string(ByteText.bytes(label.name()));
            out.string(ByteText.bytes(label.value()));
        }
        writeRules(series, out);
        StoredChunks.write(series.samples(), out);
    }

    private static void writeRules(SeriesValue series, ModuleWriter out) throws IOException {
        boolean newest = version(series) == NEWEST_VERSION;
        out.unsigned(series.rules.size());
        for (Rule rule : series.rules) {
            out.string(ByteText.bytes(rule.destination));
            out.unsigned(rule.buckets.durationMillis());
            out.unsigned(rule.buckets.alignment());
            out.unsigned(AGGREGATORS.indexOf(rule.aggregator) + 1);
            out.unsigned(rule.openStart);
            if (newest) {
                out.unsigned(rule.hasSample ? 1 : 0);
            }
            rule.accumulator.write(out);
        }
    }

    /** Returns null for a series that must stay opaque. */
    public static @Nullable SeriesValue read(ModuleReader in, Consumer<Value> attach) throws IOException {
        if (in.version() < OLDEST_VERSION || in.version() > NEWEST_VERSION) {
            return null;
        }
        String key = text(in);
        long retention = notNegative(in, "the retention");
        int chunkBytes = Math.clamp(
                notNegative(in, "the chunk size"), SeriesOptions.CHUNK_BYTES_MIN, SeriesOptions.CHUNK_BYTES_MAX);
        boolean compressed = (in.unsigned() & PLAIN_FLAG) == 0;
        // Redis's TS.INCRBY accepts a negative timestamp, which then counts as the newest.
        if (in.unsigned() < 0) {
            return null;
        }
        in.commit();
        // The chunks repeat the newest value and the number of samples.
        in.doubleValue();
        in.unsigned();
        long policyNumber = in.version() >= POLICY_VERSION ? in.unsigned() : 0;
        DuplicatePolicy policy = policyNumber == 0 ? null : numbered(in, POLICIES, policyNumber, "duplicate policy");
        String source = in.unsigned() == 0 ? null : text(in);
        long ignoredMillis = in.version() >= USUAL_VERSION ? notNegative(in, "the ignored interval") : 0;
        double ignoredDifference = in.version() >= USUAL_VERSION ? in.doubleValue() : 0;
        List<Label> labels = new ArrayList<>();
        for (long left = in.unsigned(); left != 0; left--) {
            labels.add(new Label(text(in), text(in)));
        }
        SeriesValue series = new SeriesValue(new SeriesOptions(
                retention, compressed, chunkBytes & -Long.BYTES, policy, ignoredMillis, ignoredDifference, labels));
        series.key = key;
        series.source = source;
        for (long left = in.unsigned(); left != 0; left--) {
            series.rules.add(readRule(in));
        }
        attach.accept(series);
        StoredChunks.read(in, series.samples());
        return series;
    }

    private static Rule readRule(ModuleReader in) throws IOException {
        String destination = text(in);
        long duration = in.unsigned();
        long alignment = in.version() >= ALIGNMENT_VERSION ? notNegative(in, "an alignment") : 0;
        Rule rule = new Rule(
                destination, numbered(in, AGGREGATORS, in.unsigned(), "aggregator"), new Buckets(duration, alignment));
        rule.openStart = in.unsigned();
        if (duration <= 0 || rule.openStart < Rule.NO_BUCKET) {
            throw in.corrupt("a rule has an invalid bucket");
        }
        boolean hasSample = in.version() < NEWEST_VERSION || in.unsigned() != 0;
        rule.hasSample = hasSample && rule.openStart != Rule.NO_BUCKET;
        rule.accumulator.read(in);
        return rule;
    }

    private static String text(ModuleReader in) throws IOException {
        return ByteText.of(in.string());
    }

    private static long notNegative(ModuleReader in, String subject) throws IOException {
        long number = in.unsigned();
        if (number < 0) {
            throw in.corrupt(subject + " is negative");
        }
        return number;
    }

    private static <T> T numbered(ModuleReader in, List<T> choices, long number, String subject) throws IOException {
        if (number < 1 || number > choices.size()) {
            throw in.corrupt("unknown " + subject + " " + number);
        }
        return choices.get((int) number - 1);
    }
}
