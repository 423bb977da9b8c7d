package dev.vedette.array;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.RegexSize;
import dev.vedette.syntax.Substring;
import java.util.function.Predicate;

/** Runs a POSIX extended regular expression on RE2/J, which matches in linear time. Texts have one byte per char. */
final class PosixRegex {

    private static final int LENGTH_MAX = 2048;
    private static final long EXPANDED_SIZE_MAX = 100_000;
    /** Bounds the matcher's recursion, and its time per character. */
    private static final int PROGRAM_SIZE_MAX = 5000;

    private static final String INVALID = "invalid regular expression: ";

    private PosixRegex() {}

    /** @throws IllegalArgumentException with a message for the client */
    static Predicate<String> compile(String expression, boolean ignoresCase) {
        if (expression.isEmpty()) {
            throw new IllegalArgumentException("regular expression is empty");
        } else if (expression.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("regular expression is too long, maximum is " + LENGTH_MAX + " bytes");
        }
        if (expression.chars().noneMatch(each -> "\\.[]{}()*+?^$".indexOf(each) >= 0)) {
            return anyWord(expression, ignoresCase);
        }
        String translated = translate(expression);
        try {
            Pattern pattern = RegexSize.of(translated).expanded() > EXPANDED_SIZE_MAX
                    ? null
                    : Pattern.compile(translated, Pattern.DOTALL | (ignoresCase ? Pattern.CASE_INSENSITIVE : 0));
            if (pattern == null || pattern.programSize() > PROGRAM_SIZE_MAX) {
                throw new IllegalArgumentException(INVALID + "too many repetitions");
            }
            return text -> pattern.matcher(text).find();
        } catch (PatternSyntaxException invalid) {
            throw new IllegalArgumentException(INVALID + invalid.getDescription(), invalid);
        }
    }

    /** Searches for alternatives without any other operator, for which RE2/J is many times slower. */
    private static Predicate<String> anyWord(String expression, boolean ignoresCase) {
        String[] words = (ignoresCase ? ByteText.lower(expression) : expression).split("\\|", -1);
        return text -> {
            String folded = ignoresCase ? ByteText.lower(text) : text;
            for (String word : words) {
                if (Substring.contains(folded, word)) {
                    return true;
                }
            }
            return false;
        };
    }

    private static String translate(String expression) {
        StringBuilder result = new StringBuilder();
        for (int at = 0; at < expression.length(); ) {
            int end = switch (expression.charAt(at)) {
                case '[' -> endOfBrackets(expression, at);
                case '\\' -> Math.min(at + 2, expression.length());
                default -> at + 1;
            };
            String token = expression.substring(at, end);
            if (token.length() == 2 && token.charAt(0) == '\\') {
                result.append(escape(token.charAt(1), expression.startsWith("{", end)));
            } else if (token.equals("{") && expression.startsWith(",", end)) {
                result.append("{0");
            } else {
                // A backslash is an ordinary character between brackets.
                result.append(token.charAt(0) == '[' ? token.replace("\\", "\\\\") : token);
            }
            at = end;
        }
        return result.toString();
    }

    /** Allows no escape for characters above 255, because RE2/J's case folding does not end for some of them. */
    private static String escape(char escaped, boolean beforeBrace) {
        if (escaped >= '0' && escaped <= '9') {
            throw new IllegalArgumentException("regular expression backreferences are not supported");
        } else if (escaped == 'x' && beforeBrace) {
            throw new IllegalArgumentException(INVALID + "write a byte as \\xHH");
        } else if (escaped == '<' || escaped == '>') {
            return "\\b";
        }
        boolean isLiteral =
                escaped > Byte.MAX_VALUE || (Character.isLetter(escaped) && "abBdDfnrsStwWxQE".indexOf(escaped) < 0);
        return (isLiteral ? "" : "\\") + escaped;
    }

    private static int endOfBrackets(String expression, int start) {
        int at = expression.startsWith("[^", start) ? start + 2 : start + 1;
        do {
            int endOfClass = expression.startsWith("[:", at) ? expression.indexOf(":]", at + 2) : -1;
            at = endOfClass < 0 ? at + 1 : endOfClass + 2;
        } while (at < expression.length() && expression.charAt(at) != ']');
        return Math.min(at + 1, expression.length());
    }
}
