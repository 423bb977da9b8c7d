package dev.vedette.tools.cli;

import dev.vedette.socket.Frame;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.ReplyText;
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
        return ReplyText.of(toReply(reply));
    }

    /** Keeps the server's spelling of numbers, which a decoded value would lose. */
    private static Reply toReply(Frame frame) {
        List<Reply> elements =
                frame.elements().stream().map(ReplyFormat::toReply).toList();
        return switch (frame.type()) {
            case '_' -> new Reply.Null(false);
            case '-' -> new Reply.Error(frame.text());
            case ':' -> new Reply.Simple("(integer) " + frame.text());
            case ',' -> new Reply.Simple("(double) " + frame.text());
            case '(' -> new Reply.BigNumber(frame.text());
            case '#' -> new Reply.Bool(frame.text().equals("t"));
            case '$' -> new Reply.Bulk(ByteText.bytes(frame.text()));
            case '*' -> new Reply.Array(elements);
            case '>' -> new Reply.Push(elements);
            case '~' -> new Reply.Set(elements);
            case '%' -> new Reply.Map(elements);
            default -> new Reply.Simple(frame.text());
        };
    }

    /** Returns a map's pairs, or another aggregate's single elements. */
    private static List<List<Frame>> items(Frame reply) {
        return reply.elements().stream()
                .gather(Gatherers.windowFixed(reply.type() == '%' ? 2 : 1))
                .toList();
    }
}
