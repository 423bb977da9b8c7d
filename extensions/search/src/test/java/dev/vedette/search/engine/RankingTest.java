package dev.vedette.search.engine;

import static dev.vedette.search.engine.TestIndex.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.SearchServer;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RankingTest {

    private static Hits search(
            TestIndex index, String query, String scorer, HitRequest.@Nullable Order order, int count) {
        Deadline deadline = Deadline.afterMillis(0, () -> true);
        return index.search(new HitRequest(index.parse(query), "english", scorer, order, count, null, null, deadline));
    }

    private static double score(TestIndex index, String query, String scorer) {
        return search(index, query, scorer, null, 1).hits().getFirst().score();
    }

    private static Hits sorted(TestIndex index, String property, boolean ascending, int count) {
        return search(index, "*", "BM25STD", new HitRequest.Order(property, ascending), count);
    }

    @Test
    void scoresUseWeightsAndDocumentLengths() {
        try (TestIndex index = new TestIndex(TestIndex.define("SCORE_FIELD $.s", "t TEXT WEIGHT 2", "u TEXT"))) {
            index.put("a", "t", "sara", "u", "sara the fox", "s", 0.5);
            index.put("b", "u", "adam");
            double bm25 = Math.log(2) * 3 * 2.2 / (3 + 1.2 * (0.25 + 0.75 * 4 / 2.5)) * 0.5;
            assertEquals(bm25, score(index, "sara", "BM25STD"), 1e-6);
            assertEquals(3 * bm25, score(index, "sara=>{$weight: 3}", "BM25"), 1e-6);
            assertEquals(bm25, score(index, "@u:sara", "BM25STD"), 1e-6);
            assertEquals(Math.tanh(bm25 / 4), score(index, "sara", "BM25STD.TANH"), 1e-6);
            assertEquals(2 * 3 / 4.0 * 0.5, score(index, "sara", "TFIDF.DOCNORM"));
            assertTrue(Double.isFinite(score(index, "(sara=>{$weight: 1e300})=>{$weight: 1e300}", "BM25")));
            assertEquals(2, score(index, "adam", "TFIDF"));
            assertEquals(0.5, score(index, "sara", "DOCSCORE"));
            assertEquals(3, score(index, "sara|fox", "DISMAX"));
            assertEquals(1, score(index, "*", "BM25STD"));
            SearchException error = assertThrows(SearchException.class, () -> score(index, "sara", "HAMMING"));
            assertTrue(error.reply().contains("HAMMING"), error.reply());
        }
    }

    @Test
    void tagsCountTowardsTheScore() {
        try (TestIndex index = new TestIndex("g TAG")) {
            index.put("a", "g", "plain");
            index.put("b", "g", "sale");
            index.put("c", "g", List.of("sale", "new"));
            for (String query :
                    List.of("~@g:{new}", "~@g:{ne*}", "@g:{sale|new}", "@g:{plain}|@g:{new}=>{$weight:2}")) {
                for (String scorer : List.of("BM25STD", "TFIDF")) {
                    assertEquals(List.of("c"), keys(search(index, query, scorer, null, 1)), query);
                }
            }
        }
    }

    @Test
    void totalsAreExactAndOnlyThePageNeedsMemory() {
        try (TestIndex index = new TestIndex("t TEXT")) {
            for (int i = 0; i < 5300; i++) {
                index.put("k" + i % 5000, "t", "common w" + i);
            }
            Deadline deadline = Deadline.afterMillis(0, () -> true);
            assertThrows(SearchException.class, () -> {
                while (true) {
                    deadline.memory().take(50_000);
                }
            });
            deadline.memory().giveBack(50_000);
            long taken = deadline.memory().takenBytes();
            Function<Integer, Hits> page = count -> index.search(
                    new HitRequest(index.parse("common w*"), "english", "BM25STD", null, count, null, null, deadline));
            assertEquals(5000, page.apply(0).total());
            assertEquals(5000, page.apply(3).total());
            assertEquals(List.of("k0", "k1", "k10"), keys(page.apply(3)));
            SearchException error = assertThrows(SearchException.class, () -> page.apply(5000));
            assertTrue(error.reply().startsWith("OOM"), error.reply());
            assertEquals(taken, deadline.memory().takenBytes());
        }
    }

    @Test
    void sortableTextOfHashesSortsInLowerCase() {
        try (SearchServer server = new SearchServer()) {
            server.run("FT.CREATE i SCHEMA t TEXT SORTABLE");
            server.run("HSET x t B");
            server.run("HSET y t a");
            assertEquals("2 y $a x $b", server.run("FT.SEARCH i * NOCONTENT WITHSORTKEYS SORTBY t"));
        }
    }

    @Test
    void missingValuesComeLastAndKeysBreakTiesAcrossSegments() {
        try (TestIndex index = new TestIndex("n NUMERIC", "t TEXT SORTABLE", "g TAG SORTABLE UNF")) {
            index.put("é", "n", 2, "t", "B", "g", "B");
            index.put("a");
            index.snapshot().close();
            index.put("c", "n", -1, "t", "a", "g", "a");
            index.put("b", "n", 2);
            assertEquals(List.of("c", "b", "é", "a"), keys(sorted(index, "n", true, 9)));
            assertEquals(List.of("b", "é", "c", "a"), keys(sorted(index, "n", false, 9)));
            assertEquals(List.of("b"), keys(sorted(index, "n", false, 1)));
            assertEquals(4, sorted(index, "n", false, 0).total());
            assertEquals(-1.0, sorted(index, "n", true, 1).hits().getFirst().sortValue());
            assertNull(sorted(index, "n", true, 9).hits().getLast().sortValue());
            assertEquals("a", sorted(index, "t", false, 1).hits().getFirst().sortValue());
            assertEquals("B", sorted(index, "g", true, 1).hits().getFirst().sortValue());
            assertEquals(List.of("a", "b"), keys(search(index, "*", "BM25STD", null, 2)));
        }
    }
}
