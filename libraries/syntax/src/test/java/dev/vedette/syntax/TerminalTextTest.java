package dev.vedette.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TerminalTextTest {

    @Test
    void controlSequencesBecomeVisible() {
        assertEquals("\\x1b]0;title\\a", TerminalText.escape("\033]0;title\007"));
        assertEquals("ok\\rfake\\b", TerminalText.escape("ok\rfake\b"));
        assertEquals("\\u009b2J \\u007f \\u202e", TerminalText.escape("\2332J \177 " + (char) 0x202e));
        assertEquals("a\\r\\nb\\tc", TerminalText.escapeLine("a\r\nb\tc"));
    }

    @Test
    void ordinaryTextStays() {
        String text = "caf\u00e9 \u20ac \ud83d\ude00 \\x1b\ta\r\nb\n";
        assertEquals(text, TerminalText.escape(text));
    }

    @Test
    void noControlCharacterSurvivesInALine() {
        StringBuilder all = new StringBuilder();
        IntStream.range(0, 0x3000).forEach(all::appendCodePoint);
        assertTrue(TerminalText.escapeLine(all.toString()).chars().noneMatch(Character::isISOControl));
    }
}
