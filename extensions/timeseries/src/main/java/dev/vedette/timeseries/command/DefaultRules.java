package dev.vedette.timeseries.command;

import dev.vedette.store.extension.ModuleCall;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.series.Label;
import dev.vedette.timeseries.series.SeriesOptions;
import dev.vedette.timeseries.series.SeriesValue;
import dev.vedette.wire.resp.HashSlot;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Gives a series that a write has created the destinations and rules of {@code ts-compaction-policy}. */
final class DefaultRules {

    private DefaultRules() {}

    /** Propagates each step, because a replica may have another policy. */
    static void apply(ModuleCall call, SeriesValue source) {
        for (String rule : call.textDirective("ts-compaction-policy").split(";", -1)) {
            if (!rule.isEmpty()) {
                // The directive has validated the form aggregator:duration:retention[:alignment].
                String[] parts = rule.split(":", -1);
                Buckets buckets = new Buckets(millis(parts[1]), parts.length > 3 ? millis(parts[3]) : 0);
                create(call, source, Objects.requireNonNull(Aggregator.named(parts[0])), buckets, millis(parts[2]));
            }
        }
    }

    private static long millis(String text) {
        long unit = switch (text.charAt(text.length() - 1)) {
            case 'm' -> 1;
            case 's' -> 1000;
            case 'M' -> 60_000;
            case 'h' -> 3_600_000;
            case 'd' -> 86_400_000;
            default -> 0; // Only zero needs no unit.
        };
        return unit == 0 ? 0 : unit * Long.parseLong(text, 0, text.length() - 1, 10);
    }

    private static void create(
            ModuleCall call, SeriesValue source, Aggregator aggregator, Buckets buckets, long retentionMillis) {
        String duration = Long.toString(buckets.durationMillis());
        String key = source.key() + "_" + aggregator.upperCase() + "_" + duration
                + (buckets.alignment() == 0 ? "" : "_" + buckets.alignment());
        byte[] name = ByteText.bytes(key);
        if (call.shards() != null && HashSlot.of(name) != HashSlot.of(ByteText.bytes(source.key()))) {
            return;
        }
        List<Label> labels = new ArrayList<>(source.options().labels());
        labels.addAll(List.of(new Label("aggregation", aggregator.upperCase()), new Label("time_bucket", duration)));
        SeriesOptions defaults = SeriesArguments.defaults(call);
        SeriesOptions options = new SeriesOptions(
                retentionMillis, defaults.compressed(), defaults.chunkBytes(), defaults.policy(), 0, 0, labels);
        SeriesValue destination = new SeriesValue(options);
        if (call.otherKeys().putIfAbsent(name, destination)) {
            SeriesKeys.links(call).link(source, destination, aggregator, buckets);
            call.otherKeys().modified(name, null);
            call.propagate(SeriesArguments.createCommand(key, options));
            call.propagate(ByteText.bytes(List.of(
                    "TS.CREATERULE",
                    source.key(),
                    key,
                    "AGGREGATION",
                    aggregator.word(),
                    duration,
                    Long.toString(buckets.alignment()))));
        }
    }
}
