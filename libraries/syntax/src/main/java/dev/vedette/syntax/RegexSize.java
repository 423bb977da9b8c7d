package dev.vedette.syntax;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Estimates the cost of a regular expression from its text. RE2/J expands counted repetitions without a limit, and does not
 * report the work of a match.
 *
 * @param expanded the number of atoms and operators, with the repetitions written out
 * @param active the number of those that the matcher can have to test on one character
 */
public record RegexSize(long expanded, long active) {

    private static final RegexSize NONE = new RegexSize(0, 0);
    private static final RegexSize ONE = new RegexSize(1, 1);

    private static final String NAMED_CLASS = "\\\\(?:[pP]\\{[^}]*+}|[pP].|[dDsSwW])";
    private static final String CHARACTER = "(?:\\\\x\\{[^}]*+}|\\\\x..|\\\\[0-7]{1,3}|\\\\.|.)";
    private static final String CLASS_ITEM =
            "(?>\\[:\\^?\\w++:]|" + NAMED_CLASS + "|" + CHARACTER + "(?:-(?!])" + CHARACTER + ")?)";
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "(?<empty>\\(\\?[imsU-]*+\\)|\\\\Q\\\\E)",
                    "(?<quoted>\\\\Q.*?(?:\\\\E|\\z))",
                    "(?<literal>[\\p{L}\\p{N} _]+)(?![*+?{])",
                    "\\{(?:\\d++,)?(?<count>\\d{1,4}),?}",
                    "\\[\\^?+" + CLASS_ITEM + "(?:(?!])" + CLASS_ITEM + ")*+]?",
                    NAMED_CLASS,
                    CHARACTER),
            Pattern.DOTALL);

    public static RegexSize of(String pattern) {
        Deque<RegexSize> outerGroups = new ArrayDeque<>();
        // The current group consists of these two. A repetition applies to the second.
        RegexSize earlier = NONE;
        RegexSize last = NONE;
        for (Matcher token = TOKEN.matcher(pattern); token.find(); ) {
            String text = token.group();
            if (token.group("count") != null) {
                last = last.times(Math.max(1, Integer.parseInt(token.group("count"))));
            } else if ("*+?".contains(text)) {
                last = last.plus(ONE);
            } else if (token.group("empty") == null) {
                earlier = earlier.plus(last);
                if (text.equals("(")) {
                    outerGroups.push(earlier);
                    earlier = NONE;
                    last = ONE;
                } else if (text.equals(")") && !outerGroups.isEmpty()) {
                    last = earlier.plus(ONE);
                    earlier = outerGroups.pop();
                } else if (token.group("literal") != null) {
                    last = ofLiteral(text);
                } else {
                    last = ONE.times(token.group("quoted") == null ? 1 : text.length());
                }
            }
        }
        return outerGroups.stream().reduce(earlier.plus(last), RegexSize::plus);
    }

    /** Each partial match of a literal starts at an occurrence of its first character. */
    private static RegexSize ofLiteral(String text) {
        return new RegexSize(
                text.length(),
                1
                        + IntStream.range(0, text.length())
                                .filter(i -> text.regionMatches(true, i, text, 0, 1))
                                .count());
    }

    private RegexSize plus(RegexSize other) {
        return new RegexSize(expanded + other.expanded, active + other.active);
    }

    private RegexSize times(int count) {
        return new RegexSize(
                Math.min(Integer.MAX_VALUE, expanded * count), Math.min(Integer.MAX_VALUE, active * count));
    }
}
