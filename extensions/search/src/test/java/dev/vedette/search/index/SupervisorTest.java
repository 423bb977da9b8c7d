package dev.vedette.search.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.search.SearchServer;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.testkit.Eventually;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An index that does not fit or has failed reports that, leaves the store working, and recovers. */
class SupervisorTest {

    private static final String CREATE = "FT.CREATE i SCHEMA v VECTOR FLAT 6 TYPE INT8 DIM 4096 DISTANCE_METRIC L2";
    private static final String COUNT = "FT.SEARCH i * LIMIT 0 0";

    private final SearchServer store = new SearchServer();

    @AfterEach
    void close() {
        store.close();
    }

    /** Each vector takes four times as much memory in the index as in its key. */
    private void write(int keys) {
        Random random = new Random(1);
        for (int i = 0; i < keys; i++) {
            byte[] vector = new byte[4096];
            random.nextBytes(vector);
            store.call("HSET", "d:" + i, "v", vector);
        }
    }

    private void awaitFailedIndexes(int count) {
        Eventually.holds("INFO reports " + count + " failed indexes", () -> {
            store.server.advance(100);
            assertTrue(store.run("INFO memory").contains("search_failed_indexes:" + count));
        });
    }

    @Test
    void anIndexThatExceedsMaxmemoryIsBuiltOnceItFits() {
        write(1000);
        store.run("CONFIG SET maxmemory 10mb");
        store.run(CREATE);
        awaitFailedIndexes(1);
        assertTrue(store.run(COUNT).startsWith("OOM Index i does not fit"));
        assertTrue(store.info("i", "Index Errors").contains("does not fit"));
        assertEquals("1", store.run("HSET d:new other 1"));
        assertEquals("1001", store.info("i", "num_docs"));
        for (int i = 0; i < 100; i++) {
            store.server.advance(100);
            assertFalse(store.catalog().isBuilding());
        }

        store.run("CONFIG SET maxmemory 100mb");
        awaitFailedIndexes(0);
        assertEquals("1001", store.run(COUNT));
    }

    @Test
    void aFullServerKeepsItsIndexAcrossALoad() {
        write(500);
        store.run(CREATE);
        store.server.await(() -> !store.catalog().isBuilding());
        store.run("CONFIG SET maxmemory " + store.server.store.memory.usage.usedBytes() * 4 / 5);
        store.server.store.dataset.extensions.loaded(store.catalog().definitions());
        store.server.await(() -> !store.catalog().isBuilding());
        assertEquals("500", store.run(COUNT));
    }

    @Test
    void segmentsCountOffHeapAndADropReturnsAllMemory() {
        store.run(CREATE);
        write(500);
        assertEquals("500", store.run(COUNT));
        Catalog catalog = store.catalog();
        assertTrue(catalog.budget().bytes(Use.OFF_HEAP) > 4 << 20);
        assertTrue(catalog.heapBytes() < 4 << 20);
        store.run("FT.DROPINDEX i");
        store.server.await(() -> catalog.heapBytes() == 0 && catalog.offHeapBytes() == 0);
        assertEquals(0, catalog.memoryBytes());
    }

    @Test
    void aLastingShortageDiscardsTheIndexUntilItEnds() {
        store.run(CREATE);
        write(10);
        assertEquals("10", store.run(COUNT));
        MemoryBudget.Share others = store.catalog().budget().share(Use.OFF_HEAP);
        others.set(2 * MemoryBounds.ofProcess().machineBytes());
        assertTrue(store.server.store.memory.headroom.temporaryLeftBytes() < 0);
        awaitFailedIndexes(1);
        assertTrue(store.run(COUNT).startsWith("OOM Index i does not fit"));
        assertEquals("1", store.run("DEL d:0"));

        others.set(0);
        awaitFailedIndexes(0);
        assertEquals("9", store.run(COUNT));
    }

    @Test
    void aFailedWriterIsReplaced() {
        store.run(CREATE);
        IndexDefinition valid = Objects.requireNonNull(store.catalog().find("i"));
        // Lucene rejects a second vector in one field.
        List<Attribute> twice = Collections.nCopies(2, valid.attributes().getFirst());
        store.catalog()
                .put(new IndexDefinition(
                        "i",
                        valid.keyType(),
                        valid.prefixes(),
                        null,
                        "english",
                        null,
                        1,
                        null,
                        Set.of(),
                        Set.of(),
                        twice));
        write(1);
        assertTrue(store.run(COUNT).startsWith("TRYAGAIN Index i has failed"));
        assertEquals(1, store.catalog().failedParts());

        store.run("HSET d:1 other 1");
        store.run("DEL d:0");
        awaitFailedIndexes(0);
        assertEquals("1", store.run(COUNT));
    }
}
