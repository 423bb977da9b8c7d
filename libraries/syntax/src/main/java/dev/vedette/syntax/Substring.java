package dev.vedette.syntax;

/** Finds one string in others, in linear time (Knuth-Morris-Pratt). {@link String#contains} can take quadratic time. */
public final class Substring {

    /** Up to this length, the worst case of {@link String#contains} is as fast. */
    private static final int SHORT_LENGTH_MAX = 32;

    private Substring() {}

    public static boolean contains(String text, String part) {
        return part.length() <= SHORT_LENGTH_MAX ? text.contains(part) : count(text, part) > 0;
    }

    /** Counts the occurrences of a part that is not empty, including overlapping ones. */
    public static int count(String text, String part) {
        if (part.length() > text.length()) {
            return 0;
        }
        int[] borders = new int[part.length() + 1];
        for (int i = 1; i < part.length(); i++) {
            borders[i + 1] = extend(part, borders, borders[i], part.charAt(i));
        }
        int count = 0;
        int matched = 0;
        for (int i = 0; i < text.length(); i++) {
            matched = extend(part, borders, matched, text.charAt(i));
            if (matched == part.length()) {
                count++;
                matched = borders[matched];
            }
        }
        return count;
    }

    private static int extend(String part, int[] borders, int matched, char next) {
        int length = matched;
        while (length > 0 && part.charAt(length) != next) {
            length = borders[length];
        }
        return part.charAt(length) == next ? length + 1 : 0;
    }
}
