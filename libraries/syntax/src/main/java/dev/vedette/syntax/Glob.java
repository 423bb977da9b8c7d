package dev.vedette.syntax;

/**
 * Matches Redis glob patterns against bytes: {@code *}, {@code ?}, {@code [a-c]}, {@code [^x]} and {@code \} escapes.
 * The results equal those of Redis's stringmatchlen, including its quirks: only the empty pattern matches an empty
 * text, a range may end with the bracket ({@code [a-]}), ranges compare signed bytes, and a pattern with more than
 * 1,000 separate stars matches nothing.
 *
 * <p>On a mismatch, the matcher backtracks only to the most recent star. It uses no recursion and takes O(pattern
 * length * text length) time, even for a malicious pattern.
 */
public final class Glob {

    private static final int STARS_MAX = 1000;

    private Glob() {}

    /** Returns true if the pattern matches the whole text. */
    public static boolean matches(String pattern, String text, boolean ignoreCase) {
        return matches(ByteText.bytes(pattern), ByteText.bytes(text), ignoreCase);
    }

    /** Returns true if the pattern matches the whole text. */
    public static boolean matches(byte[] pattern, byte[] text, boolean ignoreCase) {
        return matches(pattern, text, 0, text.length, ignoreCase);
    }

    /** Returns true if the pattern matches the whole given range of {@code text}. */
    public static boolean matches(byte[] pattern, byte[] text, int from, int length, boolean ignoreCase) {
        if (length == 0) {
            return pattern.length == 0;
        }
        int end = from + length;
        int p = 0;
        int t = from;
        int afterStar = -1;
        int stars = 0;
        int starEnd = 0; // text index after the bytes matched by the most recent star
        while (t < end) {
            if (p < pattern.length && pattern[p] == '*') {
                p = afterStars(pattern, p);
                if (p == pattern.length) {
                    return true;
                }
                if (++stars > STARS_MAX) {
                    return false;
                }
                afterStar = p;
                starEnd = t;
                continue;
            }
            int next = p < pattern.length ? afterElement(pattern, p, text[t], ignoreCase) : -1;
            if (next >= 0) {
                p = next;
                t++;
            } else if (afterStar >= 0) {
                p = afterStar;
                t = ++starEnd;
            } else {
                return false;
            }
        }
        return afterStars(pattern, p) == pattern.length;
    }

    private static int afterStars(byte[] pattern, int from) {
        int p = from;
        while (p < pattern.length && pattern[p] == '*') {
            p++;
        }
        return p;
    }

    /** Matches the pattern element at {@code p} against one byte. Returns the index after the element, or -1. */
    private static int afterElement(byte[] pattern, int p, byte b, boolean ignoreCase) {
        byte c = pattern[p];
        if (c == '?') {
            return p + 1;
        }
        if (c == '[') {
            return afterClass(pattern, p + 1, b, ignoreCase);
        }
        int literal = c == '\\' && p + 1 < pattern.length ? p + 1 : p;
        return fold(pattern[literal], ignoreCase) == fold(b, ignoreCase) ? literal + 1 : -1;
    }

    /**
     * Like {@link #afterElement}, for a character class whose body starts at {@code from}. An unclosed class extends to
     * the end of the pattern.
     */
    private static int afterClass(byte[] pattern, int from, byte b, boolean ignoreCase) {
        int p = from;
        boolean inverted = p < pattern.length && pattern[p] == '^';
        if (inverted) {
            p++;
        }
        boolean found = false;
        while (p < pattern.length && pattern[p] != ']') {
            if (pattern[p] == '\\' && p + 1 < pattern.length) {
                found |= pattern[p + 1] == b;
                p += 2;
            } else if (p + 2 < pattern.length && pattern[p + 1] == '-') {
                found |= inRange(pattern[p], pattern[p + 2], b, ignoreCase);
                p += 3;
            } else {
                found |= fold(pattern[p], ignoreCase) == fold(b, ignoreCase);
                p++;
            }
        }
        return found == inverted ? -1 : Math.min(p + 1, pattern.length);
    }

    private static boolean inRange(byte one, byte other, byte b, boolean ignoreCase) {
        // Order the bounds before folding case, as Redis does. A case-insensitive [Z-a] therefore matches nothing.
        byte low = fold(one < other ? one : other, ignoreCase);
        byte high = fold(one < other ? other : one, ignoreCase);
        byte folded = fold(b, ignoreCase);
        return folded >= low && folded <= high;
    }

    private static byte fold(byte b, boolean ignoreCase) {
        return ignoreCase && b >= 'A' && b <= 'Z' ? (byte) (b + 32) : b;
    }
}
