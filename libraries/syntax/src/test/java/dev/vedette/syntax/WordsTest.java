package dev.vedette.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import org.junit.jupiter.api.Test;

class WordsTest {

    @Test
    void splitsAtBlanksAndReadsQuotes() {
        assertEquals(List.of("a", "b c", "d'e", ""), Words.split(" a \"b c\"\t'd\\'e' \"\""));
        assertEquals(List.of("\n\r\t\b\u0007\"\\A\u00ffq"), Words.split("\"\\n\\r\\t\\b\\a\\\"\\\\\\x41\\xfF\\q\""));
        assertEquals(List.of("ab c", "x\u000by"), Words.split("a\"b c\" x\u000by"));
        assertEquals(List.of("a"), Words.split("a\0 b"));
        assertEquals(List.of(), Words.split(" \t\r\n"));
    }

    @Test
    void refusesQuotesThatDoNotBalance() {
        for (String line : List.of("\"a", "'a", "\"a\"b", "'a'b", "a\"b", "\"a\\", "\"a\0\"")) {
            assertNull(Words.split(line), line);
        }
    }

    @Test
    void readsAPartOfABuffer() {
        List<byte[]> words = Words.split(ByteText.bytes("\"a b\" c"), 1, 4);
        assertEquals(
                List.of("a", "b"),
                words == null ? null : words.stream().map(ByteText::of).toList());
    }

    @Property(tries = 2000)
    void whatIsQuotedReadsBackByteForByte(@ForAll @CharRange(from = 0, to = 255) String word) {
        assertEquals(List.of("x", word, "y"), Words.split("x " + Quoting.quote(word) + " y"));
        assertEquals(List.of("x", word, "y"), Words.split("x " + Quoting.word(word) + " y"));
        assertEquals(Quoting.quote(word), Quoting.quote(ByteText.bytes(word)));
    }

    @Property(tries = 2000)
    void anyLineIsSplitOrRefused(@ForAll @CharRange(from = 0, to = 255) String line) {
        List<String> words = Words.split(line);
        if (words != null) {
            String again = String.join(" ", words.stream().map(Quoting::word).toList());
            assertEquals(words, Words.split(again));
        }
    }
}
