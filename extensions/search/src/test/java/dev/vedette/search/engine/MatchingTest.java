package dev.vedette.search.engine;

import static dev.vedette.search.engine.TestIndex.keys;
import static dev.vedette.search.engine.TestIndex.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.Pattern;
import dev.vedette.wire.resp.HashSlot;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.lucene.search.IndexSearcher;
import org.junit.jupiter.api.Test;

class MatchingTest {

    @Test
    void wordsMatchTheirStemsUnlessTheAttributeHasNostem() {
        try (TestIndex index = new TestIndex("t TEXT", "n TEXT NOSTEM")) {
            index.put("a", "t", "Running worlds", "n", "located");
            index.put("b", "t", "world, located", "n", "run");
            assertEquals("a b", index.matches("@t:worlds"));
            assertEquals("a b", index.matches("@t:world"));
            assertEquals("a b", index.matches("run"));
            assertEquals("a", index.matches("runs"));
            assertEquals("b", index.matches("location"));
            assertEquals("a", index.matches("world -@t:located"));
            assertEquals("a b", index.matches("world ~nothing"));
        }
    }

    @Test
    void aPhraseSkipsStopWordsAndStaysInOneValue() {
        try (TestIndex index = new TestIndex("t TEXT", "u TEXT")) {
            index.put("a", "t", "red the fox");
            index.put("b", "t", "fox x fox red big fox");
            index.put("c", "t", List.of("big red", "fox hole"));
            index.put("d", "t", "red", "u", "x fox");
            index.put("e", "u", List.of("red", "fox red"));
            assertEquals("a", index.matches("\"red fox\""));
            assertEquals("c", index.matches("\"fox hole\""));
            assertEquals("", index.matches("\"fox fox\""));
            assertEquals("a b e", index.matches("(red fox)=>{$slop: 0}"));
            assertEquals("a b", index.matches("(red fox)=>{$slop: 1; $inorder: true}"));
            assertEquals("a b", index.matches("(red fox)=>{$slop: 100000; $inorder: true}"));
        }
    }

    @Test
    void patternsMatchWordsButNotStems() {
        try (TestIndex index = new TestIndex("t TEXT", "g TAG")) {
            index.put("a", "t", "happy", "g", "New York");
            index.put("b", "t", "snappy cafés", "g", List.of("newark", "york"));
            assertEquals("a", index.matches("hap*"));
            assertEquals("", index.matches("happi*"));
            assertEquals("", index.matches("*ppi"));
            assertEquals("a b", index.matches("*ppy"));
            assertEquals("b", index.matches("*nap*"));
            assertEquals("b", index.matches("w'c*f?s'"));
            assertEquals("b", index.matches("%cafes%"));
            assertEquals("", index.matches("%ahppy%"));
            assertEquals("a", index.matches("%%hapyy%%"));
            assertEquals("a b", index.matches("%%%hapyy%%%"));
            assertEquals("a b", index.matches("@g:{new*}"));
            assertEquals("b", index.matches("@g:{york}"));
        }
    }

    @Test
    void patternsAndClausesMayHaveThousandsOfTerms() {
        try (TestIndex index = new TestIndex("t TEXT NOSTEM", "g TAG")) {
            List<String> words =
                    IntStream.range(0, 12_000).mapToObj(i -> "ab" + i + "z").toList();
            index.put("a", "t", String.join(" ", words) + " x end", "g", words);
            index.put("b", "t", "abzz end", "g", "abzz");
            index.put("c", "t", "other end", "g", "other");
            for (String pattern : List.of("ab*", "*z", "*b*", "w'a?*z'")) {
                assertEquals("a b", index.matches(pattern));
                assertEquals("a b", index.matches("@g:{" + pattern + "}"));
                assertEquals("c", index.matches("-" + pattern));
            }
            assertEquals("a b", index.matches("%%%ab11z%%%"));
            assertEquals("b", index.matches("(ab* end)=>{$slop: 0}"));
            assertEquals("a b", index.matches("(ab* end)=>{$slop: 1; $inorder: true}"));
            List<String> many = words.subList(0, 3000);
            assertEquals("a", index.matches(String.join(" ", many)));
            assertEquals("a", index.matches(String.join("|", many)));
            assertEquals("a", index.matches('"' + String.join(" ", many) + '"'));
            assertEquals("a c", index.matches("@g:{" + String.join("|", many) + "|other}"));
            assertEquals(1024, IndexSearcher.getMaxClauseCount());
        }
    }

    @Test
    void patternsNearEachOtherMayHaveManyTermsAndOccurrences() {
        try (TestIndex index = new TestIndex("t TEXT NOSTEM")) {
            for (int doc = 0; doc < 60; doc++) {
                StringBuilder text = new StringBuilder("ab ".repeat(8000));
                for (int i = 0; i < 1000; i++) {
                    text.append("ab").append(doc * 1000 + i).append(' ');
                }
                index.put("k" + doc, "t", text + (doc % 29 == 0 ? "end" : "x end"));
            }
            HitRequest request = request(index.parse("((ab*|y) ab* end)=>{$slop: 0; $inorder: true}"), null, null);
            request.deadline().memory().take(Runtime.getRuntime().maxMemory() / 4 - 18_000_000);
            assertEquals(List.of("k0", "k29", "k58"), keys(index.search(request)));
        }
    }

    @Test
    void shortWordsAreStemmedAndOptionalStopWordsMatchEverything() {
        try (TestIndex index = new TestIndex("t TEXT")) {
            index.put("a", "t", "fried\\nrice");
            index.put("b", "t", "figs");
            assertEquals("a", index.matches("fry rice"));
            assertEquals("a b", index.matches("~@t:(to | be)"));
            assertEquals("b", index.matches("fig ~the"));
        }
    }

    @Test
    void wordsMatchBySoundInPhoneticAttributes() {
        try (TestIndex index = new TestIndex("p TEXT PHONETIC dm:en", "t TEXT")) {
            index.put("a", "p", "Jon Smith 123");
            index.put("b", "p", "John Smyth 456");
            index.put("c", "t", "John");
            assertEquals("a b", index.matches("jon"));
            assertEquals("a b", index.matches("@p:(jon smith)=>{$phonetic: true; $slop: 0}"));
            assertEquals("a", index.matches("@p:jon=>{$phonetic: false}"));
            assertEquals("a", index.matches("\"jon\""));
            assertEquals("a", index.matches("123"));
            assertEquals("", index.matches("*0"), "patterns do not match the code SM0");
        }
    }

    @Test
    void wordsAndKeysMayExceedLucenesLimit() {
        String text = "x".repeat(40_000);
        try (TestIndex index = new TestIndex("t TEXT SORTABLE")) {
            index.put("a", "t", text + "end");
            index.put(text, "t", "old");
            index.put(text, "t", text);
            assertEquals("a", index.matches(text + "end"));
            assertEquals("a " + text, index.matches("xx*"));
            assertEquals("a", index.matches("*end"));
            assertEquals("", index.matches("old"));
        }
    }

    @Test
    void rangesAreExact() {
        try (TestIndex index = new TestIndex("n NUMERIC")) {
            index.put("a", "n", -0.0);
            index.put("b", "n", Math.nextUp(1.0));
            index.put("c", "n", List.of(1, -5));
            assertEquals("a", index.matches("@n:[0 0]"));
            assertEquals("c", index.matches("@n:[-inf (0]"));
            assertEquals("b", index.matches("@n:[(1 +inf]"));
            assertEquals("c", index.matches("@n:[(0 1]"));
            assertEquals("", index.matches("@n:[1 0]"));
            index.put("d");
            assertEquals("a b d", index.matches("@n!=1"));
        }
    }

    @Test
    void aRadiusUsesRedisEarthAndCrossesTheAntimeridianAndThePole() {
        try (TestIndex index = new TestIndex("p GEO")) {
            index.put("catania", "p", "15.087269,37.502669");
            index.put("east", "p", "179.9,0");
            index.put("north", "p", "-170,85");
            assertEquals("catania", index.matches("@p:[13.361389 38.115556 166275 m]"));
            assertEquals("", index.matches("@p:[13.361389 38.115556 166274 m]"));
            assertEquals("east", index.matches("@p:[-179.9 0 23 km]"));
            assertEquals("north", index.matches("@p:[10 85 1200 km]"));
        }
    }

    @Test
    void missingEmptyAndUnindexedValuesDiffer() {
        try (TestIndex index =
                new TestIndex("t TEXT INDEXEMPTY INDEXMISSING", "g TAG INDEXEMPTY", "h TEXT SORTABLE NOINDEX")) {
            index.put("a", "t", "", "g", "", "h", "hidden");
            index.put("b", "g", "x");
            assertEquals("a", index.matches("@t:''"));
            assertEquals("a", index.matches("@g:{''}"));
            assertEquals("b", index.matches("ismissing(@t)"));
            assertEquals("", index.matches("%x%"));
            Node hidden =
                    new Node.Text(List.of(index.field("h")), new Pattern(Pattern.Kind.EXACT, "hidden"), true, false);
            assertEquals(0, index.search(hidden).total());
        }
    }

    @Test
    void foreignKeysNeitherMatchNorCount() {
        try (TestIndex index = new TestIndex("g TAG")) {
            index.put("b", "g", "own");
            index.put("c", "g", "foreign");
            BitSet slots = new BitSet();
            slots.set(0, HashSlot.COUNT);
            slots.clear(HashSlot.of("c".getBytes(UTF_8)));
            assertEquals("b c", index.matches("-@g:{none}"));
            try (IndexSnapshot snapshot = index.snapshot()) {
                assertEquals(List.of("b"), keys(snapshot.search(request(new Node.All(), null, slots))));
                assertEquals(1, snapshot.liveDocuments(slots));
                assertEquals(2, snapshot.liveDocuments(null));
                assertEquals(List.of("own"), snapshot.tagValues(index.field("g"), slots));
            }
        }
    }

    @Test
    void keysRestrictASearchAndAPassedDeadlineFailsIt() {
        try (TestIndex index = new TestIndex("t TEXT")) {
            index.put("a", "t", "word");
            index.put("b", "t", "word");
            Node query = index.parse("word");
            List<byte[]> only = List.of("b".getBytes(UTF_8), "b".getBytes(UTF_8), "z".getBytes(UTF_8));
            Deadline open = Deadline.afterMillis(0, () -> true);
            assertEquals(
                    List.of("b"),
                    keys(index.search(new HitRequest(query, "english", "BM25STD", null, 9, only, null, open))));
            HitRequest late = new HitRequest(
                    query, "english", "BM25STD", null, 9, null, null, new Deadline(System.nanoTime(), () -> true));
            assertEquals(
                    Deadline.exceeded().reply(),
                    assertThrows(SearchException.class, () -> index.search(late))
                            .reply());
        }
    }
}
