package dev.vedette.syntax;

import static java.util.HexFormat.fromHexDigit;
import static java.util.HexFormat.isHexDigit;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits a config line or an inline command into arguments, like Redis's sdssplitargs.
 *
 * <pre>
 *   word        ends at the next whitespace
 *   "a word"    supports \n \r \t \b \a, \xHH for any byte, and \ before any other literal character
 *   'a word'    supports only \'
 * </pre>
 *
 * <p>A quote may open inside an argument ({@code a"b c"} is one argument). A closing quote ends the argument, and a NUL
 * byte ends the line.
 */
public final class Words {

    private Words() {}

    /**
     * Splits a line into arguments.
     *
     * @return a mutable list, or null if a quote is unclosed or a closing quote is not followed by whitespace
     */
    public static @Nullable List<String> split(String line) {
        List<byte[]> words = split(ByteText.bytes(line));
        if (words == null) {
            return null;
        }
        List<String> texts = new ArrayList<>(words.size());
        words.forEach(word -> texts.add(ByteText.of(word)));
        return texts;
    }

    /** Like {@link #split(String)}, for a byte array. */
    public static @Nullable List<byte[]> split(byte[] line) {
        return split(line, 0, line.length);
    }

    /** Like {@link #split(String)}, for the bytes from {@code from} (inclusive) to {@code to} (exclusive). */
    public static @Nullable List<byte[]> split(byte[] line, int from, int to) {
        int end = from;
        while (end < to && line[end] != 0) {
            end++;
        }
        List<byte[]> words = new ArrayList<>();
        ByteArrayOutputStream word = new ByteArrayOutputStream();
        int at = from;
        while (true) {
            while (at < end && isBlank(line[at])) {
                at++;
            }
            if (at == end) {
                return words;
            }
            at = word(line, at, end, word);
            if (at < 0) {
                return null;
            }
            words.add(word.toByteArray());
            word.reset();
        }
    }

    /** Reads one argument. Returns the index after it, or -1 for unbalanced quotes. */
    private static int word(byte[] line, int from, int end, ByteArrayOutputStream word) {
        int at = from;
        while (at < end && !endsWord(line[at])) {
            if (line[at] == '"') {
                return doubleQuoted(line, at + 1, end, word);
            } else if (line[at] == '\'') {
                return singleQuoted(line, at + 1, end, word);
            }
            word.write(line[at++]);
        }
        return at;
    }

    private static int doubleQuoted(byte[] line, int from, int end, ByteArrayOutputStream word) {
        for (int at = from; at < end; at++) {
            byte b = line[at];
            if (b == '"') {
                return closed(line, at + 1, end);
            } else if (b != '\\' || at + 1 == end) {
                word.write(b);
            } else if (line[at + 1] == 'x' && at + 3 < end && isHexDigit(line[at + 2]) && isHexDigit(line[at + 3])) {
                word.write(fromHexDigit(line[at + 2]) * 16 + fromHexDigit(line[at + 3]));
                at += 3;
            } else {
                at++;
                word.write(
                        switch (line[at]) {
                            case 'n' -> '\n';
                            case 'r' -> '\r';
                            case 't' -> '\t';
                            case 'b' -> '\b';
                            case 'a' -> 7;
                            default -> line[at];
                        });
            }
        }
        return -1;
    }

    private static int singleQuoted(byte[] line, int from, int end, ByteArrayOutputStream word) {
        for (int at = from; at < end; at++) {
            if (line[at] == '\'') {
                return closed(line, at + 1, end);
            } else if (line[at] == '\\' && at + 1 < end && line[at + 1] == '\'') {
                at++;
            }
            word.write(line[at]);
        }
        return -1;
    }

    private static int closed(byte[] line, int after, int end) {
        return after == end || isBlank(line[after]) ? after : -1;
    }

    /** Matches the same bytes as C's isspace. */
    static boolean isBlank(byte b) {
        return b == ' ' || (b >= '\t' && b <= '\r');
    }

    /** Like {@link #isBlank}, but a vertical tab or form feed inside an argument does not end it. */
    private static boolean endsWord(byte b) {
        return b == ' ' || b == '\n' || b == '\r' || b == '\t';
    }
}
