package dev.vedette.console.client;

import dev.vedette.syntax.ByteText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts between bytes and editable text without loss.
 *
 * <p>Printable UTF-8 is unchanged. Every other byte becomes {@code \xHH}, including the bytes of invisible characters,
 * which could make two keys look identical. There is no other escape sequence. A backslash is escaped only before
 * {@code xHH}, so JSON and Windows paths look normal.
 */
public final class Escapes {

    private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");
    private static final Pattern BYTE_IN_JSON = Pattern.compile("\\\\\\\\|\\\\x([89a-fA-F]\\p{XDigit})");
    private static final HexFormat HEX = HexFormat.of().withPrefix("\\x");

    private Escapes() {}

    /** Escapes bytes (one per char) as a single line. */
    public static String line(String bytes) {
        return escape(bytes, false);
    }

    /**
     * Like {@link #line}, but keeps line feeds and tabs. Carriage returns are escaped, because a textarea would drop
     * them.
     */
    public static String text(String bytes) {
        return escape(bytes, true);
    }

    /** The inverse of {@link #line} and {@link #text}. */
    public static String bytes(String text) {
        return ESCAPE.matcher(ByteText.encode(text))
                .replaceAll(
                        match -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(match.group(1)))));
    }

    /** Like {@link #line}, but truncates to {@code bytesMax} bytes and adds an ellipsis. For display only. */
    public static String abbreviated(String bytes, int bytesMax) {
        return bytes.length() <= bytesMax ? line(bytes) : line(bytes.substring(0, bytesMax)) + "…";
    }

    /** Shows compact JSON text, with JSON's own escapes for invisible characters. The result is equivalent JSON. */
    public static String json(String bytes) {
        StringBuilder out = new StringBuilder(bytes.length());
        ByteText.decode(bytes).codePoints().forEach(point -> {
            if (isVisible(point)) {
                out.appendCodePoint(point);
            } else {
                for (char unit : Character.toChars(point)) {
                    out.append("\\u").append(HEX.toHexDigits(unit));
                }
            }
        });
        return out.toString();
    }

    /** Encodes JSON text without changing valid JSON. The bytes of a non-ASCII character may also be written as {@code \xHH}. */
    public static String jsonBytes(String text) {
        return BYTE_IN_JSON
                .matcher(ByteText.encode(text))
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null
                                ? match.group()
                                : Character.toString(HexFormat.fromHexDigits(match.group(1)))));
    }

    private static String escape(String bytes, boolean multiline) {
        StringBuilder out = new StringBuilder(bytes.length());
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(ByteText.bytes(ESCAPE.matcher(bytes).replaceAll("\\\\x5cx$1")));
        CharBuffer valid = CharBuffer.allocate(in.remaining());
        while (in.hasRemaining()) {
            boolean stuck = !decoder.decode(in, valid.clear(), true).isUnderflow();
            valid.flip().codePoints().forEach(point -> {
                if (isVisible(point) || (multiline && (point == '\n' || point == '\t'))) {
                    out.appendCodePoint(point);
                } else {
                    HEX.formatHex(out, Character.toString(point).getBytes(StandardCharsets.UTF_8));
                }
            });
            if (stuck) {
                HEX.formatHex(out, new byte[] {in.get()});
            }
        }
        return out.toString();
    }

    private static boolean isVisible(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.UNASSIGNED,
                    Character.PRIVATE_USE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}
