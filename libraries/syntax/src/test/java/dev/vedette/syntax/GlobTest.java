package dev.vedette.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class GlobTest {

    private static boolean matches(String pattern, String text) {
        return Glob.matches(pattern, text, false);
    }

    @Test
    void matchesAsRedisDoes() {
        assertTrue(matches("h?llo*", "hello world"));
        assertTrue(matches("*b*d", "abcbd"));
        assertTrue(matches("[^a-c]\\*[x\\]]", "d*]"));
        assertFalse(matches("[^a-c]", "b"));
        assertTrue(matches("a\\", "a\\"));
        assertTrue(matches("[ab", "b"));
        assertTrue(matches("[a-]", "b") == matches("[]-a]", "b"));
    }

    @Test
    void keepsRedissOddities() {
        assertFalse(matches("*", ""), "no star matches an empty text");
        assertTrue(matches("", ""));
        assertTrue(matches("[r-\u00ff]", "q"), "bytes are signed");
        assertFalse(matches("[r-\u00ff]", "z"));
        assertTrue(Glob.matches("[D-D]Ir", "diR", true));
        assertFalse(Glob.matches("[Z-e]ir", "dir", true), "a range is put in order before case is folded");
    }

    @Test
    void aPatternMadeToBurnTimeDoesNot() {
        String text = "a".repeat(50_000);
        assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
            assertFalse(matches("a*".repeat(2_000) + "b", text));
            assertFalse(matches("*?".repeat(2_000) + "[b]", text));
            assertTrue(matches("*a".repeat(1_000), text));
            // Redis gives up on a pattern with more stars.
            assertFalse(matches("*a".repeat(1_001), text));
        });
    }

    @Property(tries = 5000)
    void starsTakeWhateverHelps(@ForAll("patterns") String pattern, @ForAll("texts") String text) {
        assertEquals(text.isEmpty() ? pattern.isEmpty() : tryAll(pattern, text), matches(pattern, text));
    }

    /** The reference implementation, by exhaustive backtracking: a star matches any number of bytes. */
    private static boolean tryAll(String pattern, String text) {
        if (pattern.isEmpty()) {
            return text.isEmpty();
        }
        if (pattern.charAt(0) == '*') {
            return tryAll(pattern.substring(1), text) || (!text.isEmpty() && tryAll(pattern, text.substring(1)));
        }
        boolean same = !text.isEmpty() && (pattern.charAt(0) == '?' || pattern.charAt(0) == text.charAt(0));
        return same && tryAll(pattern.substring(1), text.substring(1));
    }

    @Provide
    Arbitrary<String> patterns() {
        return Arbitraries.strings().withChars("ab*?").ofMaxLength(8);
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.strings().withChars("ab").ofMaxLength(10);
    }
}
