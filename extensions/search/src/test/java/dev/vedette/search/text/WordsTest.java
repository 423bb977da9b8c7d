package dev.vedette.search.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.text.Words.Word;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WordsTest {

    private static List<String> texts(String text) {
        return Words.split(text).stream().map(Word::text).toList();
    }

    @Test
    void punctuationExceptTheUnderscoreSplits() {
        assertEquals(List.of("a", "b_c", "1", "5", "été", "日本語"), texts(" A,b_C\t1.5 (ÉTÉ)-日本語!"));
        assertEquals(List.of(), texts(" .,; \\"));
    }

    @Test
    void aBackslashEscapesAndALineBreakSplits() {
        assertEquals(List.of("a-b", "c d", "e\\", "f", "g"), texts("a\\-b c\\ d e\\\\ f\r\ng"));
        assertEquals(List.of(new Word("-a", 1, 4), new Word("bc", 6, 9)), Words.split(" \\-A \nb\1c\n"));
        assertEquals(List.of("a", "b", "c", "d", "e"), texts("a\\\nb\fc\rd\u2028e"));
    }

    @Test
    void aWordsOffsetsSelectExactlyThatWord() {
        long seed = Long.getLong("vedette.sim.seed", 1);
        Random random = new Random(seed);
        for (int round = 0; round < 5000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(12), 0, 9).forEach(i -> text.append("aÉ_ -\\\n\t1".charAt(i)));
            int end = 0;
            for (Word word : Words.split(text.toString())) {
                assertTrue(word.start() >= end, "seed " + seed);
                assertEquals(List.of(word.text()), texts(text.substring(word.start(), word.end())), "seed " + seed);
                end = word.end();
            }
        }
    }

    @Test
    void everyListedLanguageHasAStemmer() {
        assertEquals(33, StopWords.ENGLISH.size());
        assertEquals("locat", Stemmer.stem("location", "english"));
        assertEquals("haus", Stemmer.stem("häuser", "german"));
        assertEquals("its", new Stemmer("english").indexedStem("its"));
        assertFalse(Stemmer.supports("chinese"));
        for (String language : Languages.NAMES) {
            assertFalse(Stemmer.stem("nationales", language).isEmpty(), language);
        }
    }
}
