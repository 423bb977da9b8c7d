package dev.vedette.json;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.vedette.syntax.RegexSize;
import org.jspecify.annotations.Nullable;

/**
 * One regular expression test of a path, on RE2/J, which matches in linear time. The pattern may come from the
 * document, so the most recent one is cached. An invalid pattern matches nothing, as in Redis.
 */
final class Regex {

    static final int PATTERN_LENGTH_MAX = 1000;
    /** Bounds the matcher's recursion, and its time per character. */
    static final int PROGRAM_SIZE_MAX = 2500;

    /** The matcher's fixed cost per byte, in states. */
    private static final int STATES_MIN = 2;

    private static final long EXPANDED_SIZE_MAX = 100_000;
    private static final long COMPILE_STEPS_PER_CHARACTER = 50;
    /** Unicode classes and case folding expand to thousands of code points. */
    private static final long TABLE_STEPS_PER_CHARACTER = 2000;

    /** RE2/J's case folding does not terminate for these Cyrillic letter variants. */
    private static final char UNFOLDABLE_FIRST = 0x1c80;

    private static final char UNFOLDABLE_LAST = 0x1c88;

    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[msU]*i");

    private final boolean whole;
    private Packed source = Packed.NULL;
    private @Nullable Pattern compiled;
    private long activeStates;

    Regex(boolean whole) {
        this.whole = whole;
    }

    boolean test(Node subject, Node pattern, Budget budget) {
        if (pattern.textLength() > TextScanner.UNICODE_ESCAPE_BYTES * PATTERN_LENGTH_MAX + 2) {
            throw tooLarge();
        }
        budget.spendAccess(pattern);
        if (!source.sameText(pattern.flatten())) {
            compiled = compile(Strings.decode(pattern), budget);
            source = pattern.flatten();
        }
        if (compiled == null) {
            return false;
        }
        budget.spendMatching(subject.textLength() * activeStates);
        byte[] content = Strings.unquote(subject);
        return whole ? compiled.matches(content) : compiled.matcher(content).find();
    }

    private @Nullable Pattern compile(String pattern, Budget budget) {
        RegexSize size = pattern.length() > PATTERN_LENGTH_MAX ? null : RegexSize.of(pattern);
        if (size == null || size.expanded() > EXPANDED_SIZE_MAX) {
            throw tooLarge();
        }
        boolean folds = IGNORES_CASE.matcher(pattern).find();
        if (folds && mayBeUnfoldable(pattern)) {
            throw new Refusal(
                    "ERR a case-insensitive regular expression cannot contain \\x{...} or cover U+1C80 to U+1C88");
        }
        boolean usesTables = folds || pattern.contains("\\p") || pattern.contains("\\P");
        budget.spend(size.expanded()
                + pattern.length() * (usesTables ? TABLE_STEPS_PER_CHARACTER : COMPILE_STEPS_PER_CHARACTER));
        try {
            Pattern program = Pattern.compile(pattern);
            if (program.programSize() > PROGRAM_SIZE_MAX) {
                throw tooLarge();
            }
            activeStates = Math.min(program.programSize(), size.active() + STATES_MIN);
            return program;
        } catch (PatternSyntaxException invalid) {
            return null;
        }
    }

    private static boolean mayBeUnfoldable(String pattern) {
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            boolean endsRange = i >= 2 && pattern.charAt(i - 1) == '-' && pattern.charAt(i - 2) <= UNFOLDABLE_LAST;
            boolean isEscaped = i >= 1 && pattern.charAt(i - 1) == '\\';
            if (c >= UNFOLDABLE_FIRST && (c <= UNFOLDABLE_LAST || endsRange || isEscaped)) {
                return true;
            }
        }
        return pattern.contains("\\x{");
    }

    private static Refusal tooLarge() {
        return new Refusal(
                "ERR regular expression in JSON path is too large; shorten it or use fewer counted repetitions");
    }
}
