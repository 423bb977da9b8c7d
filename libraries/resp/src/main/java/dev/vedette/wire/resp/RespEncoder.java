package dev.vedette.wire.resp;

import dev.vedette.syntax.NumberText;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Encodes commands and replies as RESP. */
public final class RespEncoder {

    private static final int DOUBLE_DIGITS = 17;

    private RespEncoder() {}

    /** Encodes a command with UTF-8 arguments. */
    public static Buffer command(String... arguments) {
        return command(List.of(arguments));
    }

    /** Encodes a command with UTF-8 arguments. */
    public static Buffer command(List<String> arguments) {
        Buffer out = Buffer.buffer(16 + 16 * arguments.size());
        head(out, '*', arguments.size());
        for (String argument : arguments) {
            bulk(out, argument.getBytes(StandardCharsets.UTF_8));
        }
        return out;
    }

    /** Encodes a command with binary arguments. */
    public static Buffer command(byte[]... arguments) {
        Buffer out = Buffer.buffer(16 + 16 * arguments.length);
        head(out, '*', arguments.length);
        for (byte[] argument : arguments) {
            bulk(out, argument);
        }
        return out;
    }

    /** Encodes a command with binary arguments into a byte array. */
    public static byte[] commandBytes(byte[]... arguments) {
        return command(arguments).getBytes();
    }

    /** Encodes a reply. For RESP2, types that exist only in RESP3 are converted as Redis converts them. */
    public static Buffer reply(Reply reply, boolean resp3) {
        Buffer out = Buffer.buffer();
        append(out, reply, resp3);
        return out;
    }

    /** Like {@link #reply}, but appends to a buffer. */
    public static void append(Buffer out, Reply reply, boolean resp3) {
        switch (reply) {
            case Reply.Simple(String value) -> line(out, '+', value);
            case Reply.Error(String value) -> line(out, '-', value);
            case Reply.Int(long value) -> head(out, ':', value);
            case Reply.Bulk(byte[] bytes) -> bulk(out, bytes);
            case Reply.Null(boolean ofArray) -> out.appendString(resp3 ? "_\r\n" : ofArray ? "*-1\r\n" : "$-1\r\n");
            case Reply.Array(List<Reply> values) -> aggregate(out, '*', values, resp3);
            case Reply.Set(List<Reply> values) -> aggregate(out, resp3 ? '~' : '*', values, resp3);
            case Reply.Push(List<Reply> values) -> aggregate(out, resp3 ? '>' : '*', values, resp3);
            case Reply.Map(List<Reply> keysAndValues) -> {
                if (resp3) {
                    head(out, '%', keysAndValues.size() / 2);
                    keysAndValues.forEach(part -> append(out, part, true));
                } else {
                    aggregate(out, '*', keysAndValues, false);
                }
            }
            case Reply.Double(double value) -> lineOrBulk(out, ',', doubleText(value), resp3);
            case Reply.BigNumber(String value) -> lineOrBulk(out, '(', value, resp3);
            case Reply.Bool(boolean value) ->
                out.appendString(resp3 ? value ? "#t\r\n" : "#f\r\n" : value ? ":1\r\n" : ":0\r\n");
            case Reply.Verbatim(String format, String value) -> {
                byte[] text = (resp3 ? format + ":" + value : value).getBytes(StandardCharsets.UTF_8);
                head(out, resp3 ? '=' : '$', text.length);
                out.appendBytes(text).appendString("\r\n");
            }
        }
    }

    /** Formats a double as Redis 7.0 does: {@code %.17g}, or inf, -inf or nan. */
    public static String doubleText(double value) {
        return Double.isNaN(value) ? "nan" : NumberText.of(value, DOUBLE_DIGITS);
    }

    private static void aggregate(Buffer out, char sign, List<Reply> values, boolean resp3) {
        head(out, sign, values.size());
        for (Reply value : values) {
            append(out, value, resp3);
        }
    }

    private static void lineOrBulk(Buffer out, char sign, String text, boolean resp3) {
        if (resp3) {
            line(out, sign, text);
        } else {
            bulk(out, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void head(Buffer out, char sign, long number) {
        out.appendByte((byte) sign).appendString(Long.toString(number)).appendString("\r\n");
    }

    /** Appends a one-line value. Like Redis, replaces CR and LF with spaces. */
    private static void line(Buffer out, char sign, String text) {
        out.appendByte((byte) sign)
                .appendString(text.replace('\r', ' ').replace('\n', ' '))
                .appendString("\r\n");
    }

    private static void bulk(Buffer out, byte[] bytes) {
        head(out, '$', bytes.length);
        out.appendBytes(bytes).appendString("\r\n");
    }
}
