package dev.vedette.syntax;

import java.util.List;

/** Quotes byte strings so that {@link Words} parses them back unchanged. Used by CONFIG REWRITE and MONITOR. */
public final class Quoting {

    private static final String HEX = "0123456789abcdef";

    private Quoting() {}

    /** Returns the text in double quotes, escaping all but printable ASCII, like Redis's sdscatrepr. */
    public static String quote(String word) {
        StringBuilder quoted = new StringBuilder(word.length() + 2);
        quoted.append('"');
        for (int i = 0; i < word.length(); i++) {
            append(quoted, word.charAt(i));
        }
        return quoted.append('"').toString();
    }

    /** Like {@link #quote(String)}, for a byte array. */
    public static String quote(byte[] word) {
        return quote(ByteText.of(word));
    }

    /** Appends a range of the array in the format of {@link #quote(String)}, without the surrounding quotes. */
    public static void escape(StringBuilder to, byte[] array, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            append(to, (char) (array[i] & 0xff));
        }
    }

    private static void append(StringBuilder quoted, char c) {
        switch (c) {
            case '\\', '"' -> quoted.append('\\').append(c);
            case '\n' -> quoted.append("\\n");
            case '\r' -> quoted.append("\\r");
            case '\t' -> quoted.append("\\t");
            case '\b' -> quoted.append("\\b");
            case 7 -> quoted.append("\\a");
            default -> {
                if (c >= ' ' && c < 0x7f) {
                    quoted.append(c);
                } else {
                    quoted.append("\\x").append(HEX.charAt((c >> 4) & 15)).append(HEX.charAt(c & 15));
                }
            }
        }
    }

    /**
     * Formats the text as one config-file argument, and quotes it only if it would not parse back unchanged. (Redis
     * leaves some such values unquoted and then cannot read its own file.)
     */
    public static String word(String text) {
        return List.of(text).equals(Words.split(text)) ? text : quote(text);
    }
}
