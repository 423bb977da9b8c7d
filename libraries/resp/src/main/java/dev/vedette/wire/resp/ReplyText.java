package dev.vedette.wire.resp;

import dev.vedette.syntax.Quoting;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Formats a reply as redis-cli 7.0 does on a terminal: strings are quoted and escaped, numbers and errors are labelled,
 * and aggregates are numbered and indented.
 */
@ApiStatus.Internal
public final class ReplyText {

    private ReplyText() {}

    /** Returns the text without a trailing newline. */
    public static String of(Reply reply) {
        StringBuilder out = new StringBuilder();
        append(out, reply, "");
        return out.toString();
    }

    private static void append(StringBuilder out, Reply reply, String indent) {
        switch (reply) {
            case Reply.Error error -> out.append("(error) ").append(error.value());
            case Reply.Simple simple -> out.append(simple.value());
            case Reply.Int whole -> out.append("(integer) ").append(whole.value());
            case Reply.Double real -> out.append("(double) ").append(RespEncoder.doubleText(real.value()));
            // redis-cli 7.0 cannot display big numbers; show the digits.
            case Reply.BigNumber big -> out.append("(big number) ").append(big.value());
            case Reply.Bool bool -> out.append(bool.value() ? "(true)" : "(false)");
            case Reply.Null nothing -> out.append("(nil)");
            case Reply.Bulk bulk -> out.append(Quoting.quote(bulk.bytes()));
            case Reply.Verbatim text -> out.append(text.value());
            case Reply.Array array -> aggregate(out, reply, ')', "(empty array)", indent);
            case Reply.Push push -> aggregate(out, reply, ')', "(empty push)", indent);
            case Reply.Set set -> aggregate(out, reply, '~', "(empty set)", indent);
            case Reply.Map map -> aggregate(out, reply, '#', "(empty hash)", indent);
        }
    }

    private static void aggregate(StringBuilder out, Reply many, char mark, String empty, String indent) {
        List<Reply> items = many.elements();
        int perItem = many instanceof Reply.Map ? 2 : 1;
        int count = items.size() / perItem;
        if (count == 0) {
            out.append(empty);
            return;
        }
        int width = String.valueOf(count).length();
        String deeper = indent + " ".repeat(width + 2);
        for (int i = 0; i < count; i++) {
            // The parent has already written the indent of the first line.
            String number = String.valueOf(i + 1);
            out.append(i == 0 ? "" : "\n" + indent)
                    .append(" ".repeat(width - number.length()))
                    .append(number)
                    .append(mark)
                    .append(' ');
            append(out, items.get(i * perItem), deeper);
            if (perItem == 2) {
                Reply value = items.get(i * 2 + 1);
                out.append(" => ");
                if (hasSeveralLines(value)) {
                    out.append('\n').append(deeper);
                }
                append(out, value, deeper);
            }
        }
    }

    private static boolean hasSeveralLines(Reply reply) {
        List<Reply> items = reply.elements();
        return !items.isEmpty()
                && (items.size() > (reply instanceof Reply.Map ? 2 : 1) || hasSeveralLines(items.getLast()));
    }
}
