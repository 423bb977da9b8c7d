package dev.vedette.metrics;

import dev.vedette.file.Resources;
import dev.vedette.info.InfoFields;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Locale;

/** Exports the INFO fields that map directly to one metric, as listed in {@code info.txt}. */
final class PlainFields {

    private record Row(Samples.Type type, String metric, String field, String help) {}

    private static final List<Row> TABLE = read();

    private PlainFields() {}

    /** Adds each listed field that the node reports and that {@link #value} can parse. */
    static void add(InfoFields info, Labels node, Samples into) {
        for (Row row : TABLE) {
            String text = info.text(row.field);
            if (!text.isEmpty()) {
                into.add(row.type, row.metric, row.help, node, value(text));
            }
        }
    }

    /** Parses a number. Returns 1 for "ok", 0 for "err" or "fail", and NaN for any other text. */
    static double value(String text) {
        return switch (text) {
            case "ok" -> 1;
            case "err", "fail" -> 0;
            default -> {
                try {
                    yield Double.parseDouble(text);
                } catch (NumberFormatException notOne) {
                    yield Double.NaN;
                }
            }
        };
    }

    private static List<Row> read() {
        return Resources.lines(PlainFields.class, "info.txt").stream()
                .filter(line -> !line.isEmpty())
                .map(line -> line.split(" +"))
                .map(words -> new Row(
                        Samples.Type.valueOf(words[0].toUpperCase(Locale.ROOT)),
                        words[1],
                        words[2],
                        "INFO field " + words[2] + "."))
                .toList();
    }
}
