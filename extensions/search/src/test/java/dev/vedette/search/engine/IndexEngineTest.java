package dev.vedette.search.engine;

import static dev.vedette.search.engine.TestIndex.keys;
import static dev.vedette.search.engine.TestIndex.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.PausedIndexing;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Node;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.FreeMemory;
import dev.vedette.testkit.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class IndexEngineTest {

    private static String failure(CompletableFuture<IndexSnapshot> snapshot) {
        return assertInstanceOf(
                        SearchException.class,
                        assertThrows(CompletionException.class, snapshot::join).getCause())
                .reply();
    }

    @Test
    void aSnapshotReflectsExactlyTheCallsBeforeIt() {
        try (TestIndex index = new TestIndex("n NUMERIC")) {
            List<CompletableFuture<IndexSnapshot>> snapshots = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                index.put("k" + i, "n", i);
                index.put("k" + i, "n", -i);
                index.remove("k" + (i - 1));
                snapshots.add(index.engine.snapshot());
            }
            snapshots.getLast().join();
            CompletableFuture<IndexSnapshot> unchanged = index.engine.snapshot();
            assertTrue(unchanged.isDone());
            unchanged.join().close();
            unchanged.join().close();
            for (int i = 0; i < snapshots.size(); i++) {
                try (IndexSnapshot snapshot = snapshots.get(i).join()) {
                    assertEquals(List.of("k" + i), keys(snapshot.search(request(new Node.All(), null, null))));
                }
            }
            assertEquals("k29", index.matches("@n:[-29 -29]"));
        }
    }

    @Test
    void anInvalidOrExcludedDocumentRemovesTheOldOne() {
        try (TestIndex index = new TestIndex(TestIndex.define("FILTER @g!='out'", "n NUMERIC", "g TAG"))) {
            for (int i = 0; i < 12; i++) {
                index.put("k" + i, "n", 1, "g", "in");
                index.put("k" + i, "n", "text", "g", "in");
            }
            index.put("kept", "g", "in");
            index.put("excluded", "g", "in");
            index.put("excluded", "g", "out");
            assertEquals("kept", index.matches("*"));
            assertEquals(12, index.engine.failures());
            List<Map.Entry<String, String>> recent = index.engine.recentFailures();
            assertEquals(10, recent.size());
            assertEquals("k11", recent.getLast().getKey());
            assertTrue(recent.getLast().getValue().contains("`n`"), recent::toString);
        }
    }

    @Test
    void aFullQueueReportsBackpressureUntilItHasDrained() {
        try (TestIndex index = new TestIndex("t TEXT")) {
            try (PausedIndexing _ = new PausedIndexing(index.scheduler)) {
                index.put("a", "t", "word" + " ".repeat(6 << 20));
                assertTrue(index.engine.load().writesBackedUp());
                assertFalse(index.engine.load().buildBackedUp());
                assertTrue(index.budget.heapBytes() > 6 << 20);
                assertEquals(0, index.budget.bytes(Use.DOCUMENTS));
            }
            assertEquals("a", index.matches("word"));
            assertFalse(index.engine.load().writesBackedUp());
        }
    }

    @Test
    void removalsAreCreditedAtOnceAndAnIdleIndexMerges() {
        try (TestIndex index = new TestIndex("t TEXT NOSTEM")) {
            for (int i = 0; i < 400; i++) {
                index.put("k" + i, "t", "shared");
                if (i % 100 == 99) {
                    index.snapshot().close();
                }
            }
            long full = index.engine.memoryBytes();
            for (int i = 0; i < 400; i += 2) {
                index.remove("k" + i);
            }
            assertTrue(index.engine.memoryBytes() <= 0.6 * full, index.engine.memoryBytes() + " of " + full);
            Eventually.holds("one segment without deleted documents", () -> {
                try (IndexSnapshot snapshot = index.snapshot()) {
                    assertEquals(1, snapshot.sizes().terms());
                    assertEquals(200, snapshot.sizes().records());
                    assertEquals(200, snapshot.sizes().documentIds());
                    assertEquals(200, snapshot.sizes().positions());
                    assertTrue(snapshot.sizes().bytes().dictionaries() > 200);
                    assertEquals(0, snapshot.sizes().bytes().vectors());
                }
            });
        }
    }

    @Test
    void aFullServerStillFreesItsDeletedDocuments() {
        try (TestIndex index = new TestIndex("v VECTOR FLAT 6 TYPE FLOAT32 DIM 4096 DISTANCE_METRIC L2")) {
            for (int i = 0; i < 200; i++) {
                index.put("k" + i, "v", new float[4096]);
            }
            index.snapshot().close();
            index.budget.update(new FreeMemory(1 << 30, 0, 0, 1 << 30));
            for (int i = 0; i < 200; i += 5) {
                index.remove("k" + i);
            }
            Eventually.holds("the deleted documents are merged away", () -> {
                try (IndexSnapshot snapshot = index.snapshot()) {
                    assertEquals(160, snapshot.sizes().documentIds());
                }
            });
        }
    }

    @Test
    void closingEndsTheThreadsAndKeepsOpenSnapshots() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        TestIndex index = new TestIndex("t TEXT");
        index.put("a", "t", "word");
        try (IndexSnapshot open = index.snapshot()) {
            index.close();
            assertTrue(failure(index.engine.snapshot()).contains("dropped"));
            assertEquals(0, index.engine.memoryBytes());
            Eventually.equal(
                    "the threads have ended",
                    true,
                    () -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread ->
                                    thread.getName().startsWith("vedette-search") && !before.contains(thread)));
            assertEquals(1, open.liveDocuments(null));
            assertEquals(List.of("a"), keys(open.search(request(index.parse("word"), null, null))));
        }
    }

    @Test
    void anUnexpectedExceptionFailsTheIndexVisibly() {
        IndexDefinition valid = TestIndex.define("", "v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
        // Lucene rejects a second vector in one field, and the parser would have refused the duplicate attribute.
        List<Attribute> twice =
                List.of(valid.attributes().getFirst(), valid.attributes().getFirst());
        try (TestIndex index = new TestIndex(new IndexDefinition(
                "i", valid.keyType(), valid.prefixes(), null, "english", null, 1, null, Set.of(), Set.of(), twice))) {
            index.put("a", "v", new float[] {1});
            assertTrue(failure(index.engine.snapshot()).contains("has failed"));
            assertTrue(failure(index.engine.snapshot()).contains("has failed"));
            assertTrue(index.failure.isDone());
        }
    }
}
