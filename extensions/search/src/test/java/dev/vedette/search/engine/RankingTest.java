package dev.vedette.search.engine;

import static dev.vedette.search.engine.TestIndex.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RankingTest {

    private static Hits search(
            TestIndex index, String query, String scorer, HitRequest.@Nullable Order order, int count) {
        Deadline deadline = Deadline.afterMillis(0, () -> true);
        return index.search(new HitRequest(
                index.parse(query), "english", scorer, order, count, null, null, TestIndex.NOW, deadline));
    }

    private static double score(TestIndex index, String query, String scorer) {
        return search(index, query, scorer, null, 1).hits().getFirst().score();
    }

    private static Hits sorted(TestIndex index, String property, boolean ascending, int count) {
        return search(index, "*", "BM25STD", new HitRequest.Order(property, ascending), count);
    }

    @Test
    void scoresUseWeightsDocumentLengthsAndOnlyLiveDocuments() {
        try (TestIndex index = new TestIndex(TestIndex.define("SCORE_FIELD $.s", "t TEXT WEIGHT 2", "u TEXT"))) {
            index.put("a", "t", "sara", "u", "sara the fox", "s", 0.5);
            index.put("b", "u", "adam");
            index.put("c", "u", "sara has gone");
            index.remove("c");
            double bm25 = Math.log(2) * 3 * 2.2 / (3 + 1.2 * (0.25 + 0.75 * 3 / 2)) * 0.5;
            assertEquals(bm25, score(index, "sara", "BM25STD"), 1e-12);
            assertEquals(3 * bm25, score(index, "sara=>{$weight: 3}", "BM25"), 1e-12);
            assertEquals(2, score(index, "adam", "TFIDF"));
            assertEquals(0.5, score(index, "sara", "DOCSCORE"));
            assertEquals(3, score(index, "sara|fox", "DISMAX"));
            assertEquals(1, score(index, "*", "BM25STD"));
            SearchException error = assertThrows(SearchException.class, () -> score(index, "sara", "HAMMING"));
            assertTrue(error.reply().contains("HAMMING"), error.reply());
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
            assertEquals("b", sorted(index, "t", false, 1).hits().getFirst().sortValue());
            assertEquals("B", sorted(index, "g", true, 1).hits().getFirst().sortValue());
            assertEquals(List.of("a", "b"), keys(search(index, "*", "BM25STD", null, 2)));
        }
    }
}
