package dev.vedette.timeseries.command;

import dev.vedette.store.extension.ModuleCall;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Doubles;
import dev.vedette.timeseries.series.DuplicatePolicy;
import dev.vedette.timeseries.series.Label;
import dev.vedette.timeseries.series.SeriesOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts between {@link SeriesOptions} and the arguments of TS.CREATE. */
final class SeriesArguments {

    private SeriesArguments() {}

    /** Returns the options that the directives specify. */
    static SeriesOptions defaults(ModuleCall call) {
        return new SeriesOptions(
                call.integerDirective("ts-retention-policy"),
                call.textDirective("ts-encoding").equals("compressed"),
                Integer.parseInt(call.textDirective("ts-chunk-size-bytes")),
                defaultPolicy(call),
                call.integerDirective("ts-ignore-max-time-diff"),
                call.doubleDirective("ts-ignore-max-val-diff"),
                List.of());
    }

    static DuplicatePolicy defaultPolicy(ModuleCall call) {
        return Objects.requireNonNull(DuplicatePolicy.named(call.textDirective("ts-duplicate-policy")));
    }

    /** Returns the options in which the given ones replace those of {@code base}. */
    static SeriesOptions parse(Options options, SeriesOptions base) {
        List<Label> labels = labels(options, base.labels());
        long retention = retention(options, base.retentionMillis());
        int chunkBytes = chunkBytes(options, base.chunkBytes());
        boolean compressed = isCompressed(options, base.compressed());
        DuplicatePolicy policy = policy(options, "duplicate_policy");
        int ignore = options.find("ignore");
        long ignoredMillis = ignore < 0 ? base.ignoredMillis() : options.integer(ignore + 1, "Couldn't parse IGNORE");
        double ignoredDifference =
                ignore < 0 ? base.ignoredDifference() : options.number(ignore + 2, "Couldn't parse IGNORE");
        if (ignore >= 0 && (ignoredMillis < 0 || ignoredDifference < 0)) {
            throw Refusal.of("IGNORE arguments cannot be negative");
        }
        return new SeriesOptions(
                retention,
                compressed,
                chunkBytes,
                policy == null ? base.policy() : policy,
                ignoredMillis,
                ignoredDifference,
                labels);
    }

    private static List<Label> labels(Options options, List<Label> otherwise) {
        int at = options.find("labels");
        if (at < 0) {
            return otherwise;
        }
        List<Label> labels = new ArrayList<>();
        for (int i = at + 1; i + 1 < options.args().count(); i += 2) {
            Label label = new Label(options.text(i), options.text(i + 1));
            // A filter could not name such a value.
            if (label.name().isEmpty()
                    || label.value().isEmpty()
                    || label.value().chars().anyMatch(c -> c == '(' || c == ')' || c == ',')) {
                throw Refusal.of("Couldn't parse LABELS");
            }
            labels.add(label);
        }
        return labels;
    }

    private static long retention(Options options, long otherwise) {
        int at = options.find("retention");
        long retention = at < 0 ? otherwise : options.integer(at + 1, "Couldn't parse RETENTION");
        if (retention < 0) {
            throw new Refusal("TSDB: Couldn't parse RETENTION");
        }
        return retention;
    }

    private static int chunkBytes(Options options, int otherwise) {
        int at = options.find("chunk_size");
        long bytes = at < 0 ? otherwise : options.integer(at + 1, "Couldn't parse CHUNK_SIZE");
        if (bytes < SeriesOptions.CHUNK_BYTES_MIN || bytes > SeriesOptions.CHUNK_BYTES_MAX || bytes % Long.BYTES != 0) {
            throw Refusal.of("CHUNK_SIZE value must be a multiple of 8 in the range [48 .. 1048576]");
        }
        return (int) bytes;
    }

    /** Older clients omit the keyword ENCODING. */
    private static boolean isCompressed(Options options, boolean otherwise) {
        int at = options.find("encoding");
        if (at < 0) {
            return !options.has("uncompressed") && (otherwise || options.has("compressed"));
        }
        return switch (ByteText.lower(options.text(at + 1))) {
            case "compressed" -> true;
            case "uncompressed" -> false;
            default -> throw Refusal.of("unknown ENCODING parameter");
        };
    }

    /** Returns the policy after the keyword, or null without that keyword. */
    static @Nullable DuplicatePolicy policy(Options options, String keyword) {
        int at = options.find(keyword);
        if (at < 0) {
            return null;
        }
        if (at + 1 == options.args().count()) {
            throw Refusal.of("Couldn't parse DUPLICATE_POLICY");
        }
        DuplicatePolicy policy = DuplicatePolicy.named(options.text(at + 1));
        if (policy == null) {
            throw Refusal.of("Unknown DUPLICATE_POLICY");
        }
        return policy;
    }

    /** Returns a TS.CREATE that does not depend on the directives of the server that runs it. */
    static byte[][] createCommand(String key, SeriesOptions options) {
        List<String> words = new ArrayList<>(List.of("TS.CREATE", key));
        words.addAll(List.of("RETENTION", Long.toString(options.retentionMillis()), "ENCODING", options.encoding()));
        words.addAll(List.of("CHUNK_SIZE", Integer.toString(options.chunkBytes())));
        words.addAll(List.of(
                "DUPLICATE_POLICY", Objects.requireNonNull(options.policy()).name()));
        words.addAll(
                List.of("IGNORE", Long.toString(options.ignoredMillis()), Doubles.text(options.ignoredDifference())));
        if (!options.labels().isEmpty()) {
            words.add("LABELS");
            options.labels().forEach(label -> words.addAll(List.of(label.name(), label.value())));
        }
        return ByteText.bytes(words);
    }
}
