package dev.vedette.console.client;

import dev.vedette.wire.syntax.ByteText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Bytes as text that can be read, edited and sent back without loss.
 *
 * <p>Printable UTF-8 stays as it is. Every other byte becomes {@code \xHH}, including those of invisible characters, with
 * which one key could pass for another. That is the only escape. A backslash is escaped only in front of {@code xHH}, so
 * JSON and Windows paths look as they always do.
 */
public final class Escapes {

    private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");
    private static final HexFormat HEX = HexFormat.of().withPrefix("\\x");

    private Escapes() {}

    /** Bytes (one in each char) as a single line. */
    public static String line(String bytes) {
        return escape(bytes, false);
    }

    /** As {@link #line}, but line feeds and tabs stay. Carriage returns do not: a textarea would drop them. */
    public static String text(String bytes) {
        return escape(bytes, true);
    }

    /** The inverse of {@link #line} and {@link #text}. */
    public static String bytes(String text) {
        return ESCAPE.matcher(ByteText.encode(text))
                .replaceAll(
                        match -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(match.group(1)))));
    }

    /** As {@link #line}, with an ellipsis in place of what follows the first {@code bytesMax}. For display only. */
    public static String abbreviated(String bytes, int bytesMax) {
        return bytes.length() <= bytesMax ? line(bytes) : line(bytes.substring(0, bytesMax)) + "…";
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
