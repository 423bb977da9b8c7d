package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HexFormat;

/** Converts between strings and their canonical JSON text, which escapes only quotes, backslashes and control characters. */
final class Strings {

    private static final String ESCAPED = "\"\\\b\f\n\r\t";
    static final String ESCAPES = "\"\\bfnrt";

    private Strings() {}

    static Packed quote(String text) {
        TextBuffer out = new TextBuffer(text.length() + 2L);
        write(text.toCharArray(), 0, text.length(), out);
        return out.toPacked();
    }

    /** Appends a string with its quotes. Refuses an unpaired surrogate, which UTF-8 cannot represent. */
    static void write(char[] chars, int from, int to, TextBuffer out) {
        out.add('"');
        int at = from;
        while (at < to) {
            out.ensure(to - at);
            byte[] bytes = out.bytes;
            int shift = out.length - at;
            for (; at < to; at++) {
                char c = chars[at];
                if (c < ' ' || c >= 0x80 || c == '"' || c == '\\') {
                    break;
                }
                bytes[at + shift] = (byte) c;
            }
            out.length = at + shift;
            if (at < to) {
                int codePoint = Character.codePointAt(chars, at, to);
                writeSpecial(codePoint, out);
                at += Character.charCount(codePoint);
            }
        }
        out.add('"');
    }

    private static void writeSpecial(int codePoint, TextBuffer out) {
        if (codePoint < 0x80) {
            int escape = ESCAPED.indexOf(codePoint);
            out.add('\\');
            if (escape >= 0) {
                out.add(ESCAPES.charAt(escape));
            } else {
                Packed.ascii("u" + HexFormat.of().toHexDigits((char) codePoint)).writeTo(out);
            }
            return;
        }
        if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
            throw Refusal.unsupported("ERR JSON string contains an unpaired surrogate");
        }
        int continuations = codePoint < 0x800 ? 1 : codePoint < 0x10000 ? 2 : 3;
        out.add((char) ((0xff80 >> continuations) | (codePoint >> (6 * continuations))));
        for (int i = continuations - 1; i >= 0; i--) {
            out.add((char) (0x80 | ((codePoint >> (6 * i)) & 0x3f)));
        }
    }

    /** Returns a string's content as UTF-8. */
    static byte[] unquote(Node string) {
        if (string instanceof LongString pages) {
            TextBuffer whole = new TextBuffer(pages.contentBytes());
            writeContent(pages, whole);
            return whole.bytes;
        }
        Packed text = string.flatten();
        byte[] content = new byte[text.length() - 2];
        int length = 0;
        int at = text.from + 1;
        while (at < text.to - 1) {
            byte b = text.bytes[at++];
            if (b == '\\' && text.bytes[at] == 'u') {
                b = (byte)
                        (16 * HexFormat.fromHexDigit(text.bytes[at + 3]) + HexFormat.fromHexDigit(text.bytes[at + 4]));
                at += 5;
            } else if (b == '\\') {
                b = (byte) ESCAPED.charAt(ESCAPES.indexOf(text.bytes[at++]));
            }
            content[length++] = b;
        }
        return length == content.length ? content : Arrays.copyOf(content, length);
    }

    /** Returns a string's content. */
    static String decode(Node string) {
        return new String(unquote(string), UTF_8);
    }

    static int pieceCount(Node string) {
        return string instanceof LongString pages ? pages.pages().chunks : 1;
    }

    /** Returns a part of a string that is short enough for the heap, as a string of its own. */
    static Packed piece(Node string, int number) {
        return string instanceof LongString pages ? pages.page(number) : string.flatten();
    }

    /** Appends a string's content as UTF-8. */
    static void writeContent(Node string, TextSink out) {
        for (int i = 0; i < pieceCount(string); i++) {
            byte[] content = unquote(piece(string, i));
            out.add(content, 0, content.length);
        }
    }

    /** Returns the length of a string's content as UTF-8. */
    static long contentBytes(Node string) {
        if (string instanceof LongString pages) {
            return pages.contentBytes();
        }
        Packed text = string.flatten();
        int count = 0;
        for (int at = text.from + 1; at < text.to - 1; count++) {
            at += text.bytes[at] != '\\' ? 1 : text.bytes[at + 1] == 'u' ? TextScanner.UNICODE_ESCAPE_BYTES : 2;
        }
        return count;
    }

    static long codePoints(Node string) {
        long count = 0;
        for (int i = 0; i < pieceCount(string); i++) {
            String content = decode(piece(string, i));
            count += content.codePointCount(0, content.length());
        }
        return count;
    }

    /** Compares by code point, one piece at a time. */
    static int compare(Node a, Node b) {
        byte[] other = {};
        int otherAt = 0;
        int otherNumber = 0;
        for (int i = 0; i < pieceCount(a); i++) {
            for (byte next : unquote(piece(a, i))) {
                while (otherAt == other.length) {
                    if (otherNumber == pieceCount(b)) {
                        return 1;
                    }
                    other = unquote(piece(b, otherNumber++));
                    otherAt = 0;
                }
                int order = Byte.compareUnsigned(next, other[otherAt++]);
                if (order != 0) {
                    return order;
                }
            }
        }
        return Long.compare(contentBytes(a), contentBytes(b));
    }
}
