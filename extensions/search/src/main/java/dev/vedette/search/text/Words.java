package dev.vedette.search.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Splits a text at spaces, tabs, line breaks and ASCII punctuation except the underscore. A backslash makes the next character part of
 * the word, unless that is a line break. As in Redis, other ASCII control characters are dropped and do not end a word.
 */
public final class Words {

    /**
     * @param text unescaped and in lower case; never empty
     * @param start the index of the word's first char in the source
     * @param end the index after its last char
     */
    public record Word(String text, int start, int end) {}

    private Words() {}

    /** Returns all words in order, including stop words. */
    public static List<Word> split(String text) {
        List<Word> words = new ArrayList<>();
        forEach(text, words::add);
        return words;
    }

    /** Like {@link #split}, without holding all words in memory. */
    public static void forEach(String text, Consumer<Word> consumer) {
        StringBuilder word = new StringBuilder();
        int start = 0;
        int end = 0;
        int at = 0;
        while (at <= text.length()) {
            int from = at++;
            char c = from < text.length() ? text.charAt(from) : ' ';
            if (c == '\\' && at < text.length() && !isLineBreak(text.charAt(at))) {
                c = text.charAt(at++);
            } else if (isSeparator(c) || isLineBreak(c)) {
                if (!word.isEmpty()) {
                    consumer.accept(new Word(word.toString().toLowerCase(Locale.ROOT), start, end));
                    word.setLength(0);
                }
                continue;
            }
            if (c == '\t' || c >= ' ' && c != 0x7f) {
                start = word.isEmpty() ? from : start;
                word.append(c);
                end = at;
            }
        }
    }

    public static boolean isLineBreak(char c) {
        return c >= '\n' && c <= '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
    }

    /** Returns true if this character ends a word unless it is escaped. */
    public static boolean isSeparator(char c) {
        return c == '\t' || c >= ' ' && c < 0x7f && c != '_' && !Character.isLetterOrDigit(c);
    }
}
