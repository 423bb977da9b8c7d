package dev.vedette.health;

import dev.vedette.health.view.NodeView;
import dev.vedette.messages.Message;
import java.util.List;
import java.util.Locale;

/** Formats lists, durations and sizes for the texts of conditions. */
final class TextFormats {

    /** A list names at most this many nodes and gives a count for the rest. */
    private static final int NAMED_MAX = 3;

    private TextFormats() {}

    static Message listed(List<String> ids) {
        if (ids.size() < 2) {
            return Message.verbatim(String.join("", ids));
        }
        return ids.size() <= NAMED_MAX
                ? Message.of(
                        "text.list", "first", String.join(", ", ids.subList(0, ids.size() - 1)), "last", ids.getLast())
                : Message.of(
                        "text.long-list",
                        "first",
                        String.join(", ", ids.subList(0, NAMED_MAX)),
                        "count",
                        ids.size() - NAMED_MAX);
    }

    static List<String> ids(List<NodeView> nodes) {
        return nodes.stream().map(NodeView::id).toList();
    }

    /** Returns a failed poll's cause as a sentence, or an empty message. */
    static Message lastError(String problem) {
        return problem.isEmpty() ? Message.NONE : Message.of("text.last-error", "error", problem);
    }

    /** Rounds as the page does, which shows the same duration beside this text. */
    static String seconds(long millis) {
        return String.format(Locale.ROOT, millis < 10_000 ? "%.2f" : "%.1f", millis / 1000.0);
    }

    static String bytes(long bytes) {
        String[] units = {"B", "KiB", "MiB", "GiB", "TiB"};
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < units.length - 1) {
            value /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", value, units[unit]);
    }
}
