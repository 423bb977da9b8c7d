package dev.vedette.tools.cli;

import dev.vedette.socket.Frame;
import dev.vedette.syntax.Quoting;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Renders replies as redis-cli does, without the final line break. All text has one byte per char. */
final class ReplyFormat {

    private ReplyFormat() {}

    /** Returns the format for scripts: bare values, one per line. */
    static String raw(Frame reply) {
        return switch (reply.type()) {
            case '-' -> reply.text() + "\n";
            case '#' -> typed(reply);
            case '*', '~', '>', '%' ->
                items(reply).stream()
                        .map(item -> item.stream().map(ReplyFormat::raw).collect(Collectors.joining(" ")))
                        .collect(Collectors.joining("\n"));
            default -> reply.text();
        };
    }

    /** Returns the format for terminals: types, quoted strings and numbered elements. */
    static String typed(Frame reply) {
        if (reply.isPush()
                && reply.textAt(0).equals("invalidate")
                && reply.elements().getLast().type() == '*') {
            return reply.elements().getLast().elements().stream()
                    .map(key -> "'" + key.text() + "'")
                    .collect(Collectors.joining(", ", "-> invalidate: ", ""));
        }
        return typed(reply, "\n");
    }

    /** @param lineBreak includes the indentation of the enclosing aggregates */
    private static String typed(Frame reply, String lineBreak) {
        return switch (reply.type()) {
            case '_' -> "(nil)";
            case '-' -> "(error) " + reply.text();
            case ':' -> "(integer) " + reply.text();
            case ',' -> "(double) " + reply.text();
            case '(' -> "(big number) " + reply.text();
            case '#' -> reply.text().equals("t") ? "(true)" : "(false)";
            case '$' -> Quoting.quote(reply.text());
            case '*' -> numbered(reply, ") ", "(empty array)", lineBreak);
            case '>' -> numbered(reply, ") ", "(empty push)", lineBreak);
            case '~' -> numbered(reply, "~ ", "(empty set)", lineBreak);
            case '%' -> numbered(reply, "# ", "(empty hash)", lineBreak);
            default -> reply.text();
        };
    }

    private static String numbered(Frame aggregate, String mark, String empty, String lineBreak) {
        List<List<Frame>> items = items(aggregate);
        int width = (items.size() + mark).length();
        String inner = lineBreak + " ".repeat(width);
        List<String> lines = new ArrayList<>();
        for (List<Frame> item : items) {
            String label = (lines.size() + 1) + mark;
            String value = item.size() == 1
                    ? ""
                    : " => " + (hasSeveralItems(item.getLast()) ? inner : "") + typed(item.getLast(), inner);
            lines.add(" ".repeat(width - label.length()) + label + typed(item.getFirst(), inner) + value);
        }
        return items.isEmpty() ? empty : String.join(lineBreak, lines);
    }

    private static boolean hasSeveralItems(Frame reply) {
        int count = items(reply).size();
        return count > 1 || (count == 1 && hasSeveralItems(reply.elements().getLast()));
    }

    /** Returns a map's pairs, or another aggregate's single elements. */
    private static List<List<Frame>> items(Frame reply) {
        return reply.elements().stream()
                .gather(Gatherers.windowFixed(reply.type() == '%' ? 2 : 1))
                .toList();
    }
}
