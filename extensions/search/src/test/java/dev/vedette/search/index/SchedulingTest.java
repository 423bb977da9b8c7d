package dev.vedette.search.index;

import static dev.vedette.search.SearchServer.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.search.PausedIndexing;
import dev.vedette.search.SearchServer;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.StoreServer;
import dev.vedette.store.connection.LocalClient;
import dev.vedette.store.state.disk.LoadState;
import dev.vedette.store.state.session.Session;
import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An index that is behind delays only its own writers and queries. */
class SchedulingTest {

    private final SearchServer store = new SearchServer();

    @AfterEach
    void close() {
        store.close();
    }

    private PausedIndexing pause() {
        return new PausedIndexing(store.catalog().scheduler());
    }

    private void write(String prefix, int keys) {
        for (int i = 0; i < keys; i++) {
            store.call("HSET", prefix + i, "n", i);
        }
    }

    @Test
    void aFullQueueHoldsOnlyItsOwnWritersAndQueries() {
        store.run("FT.CREATE slow PREFIX 1 s: SCHEMA t TEXT");
        store.run("FT.CREATE other PREFIX 1 o: SCHEMA t TEXT");
        assertEquals("0", store.run("FT.SEARCH other *"));
        MemoryClient writer = store.server.client();
        List<MemoryClient> readers = new ArrayList<>();
        try (PausedIndexing _ = pause()) {
            store.call("HSET", "s:1", "t", "word" + " ".repeat(6 << 20));
            for (int i = 0; i < 50; i++) {
                readers.add(store.server.client());
                assertNull(readers.getLast().command("FT.SEARCH", "slow", "word", "NOCONTENT"));
            }
            assertNull(writer.command("HSET", "s:2", "t", "x"));
            assertEquals("0", store.run("FT.SEARCH other *"));
            assertEquals("1", text(store.client.command("HSET", "o:1", "t", "x")));
        }
        assertEquals("1", text(writer.awaitNext()));
        readers.forEach(reader -> assertEquals("1 s:1", text(reader.awaitNext())));
    }

    @Test
    void aBuildHoldsNoWritersAndCountsAllDocuments() {
        write("d:", 2000);
        store.run("SET d:string 1");
        try (PausedIndexing _ = pause()) {
            store.run("FT.CREATE i PREFIX 1 d: SCHEMA v VECTOR HNSW 6 TYPE FLOAT32 DIM 768 DISTANCE_METRIC L2");
            assertEquals("2000", store.info("i", "num_docs"));
            assertEquals("1", text(store.client.command("HSET", "d:new", "n", "1")));
            assertEquals("2001", store.info("i", "num_docs"));
            store.run("FT.ALTER i SCHEMA ADD n NUMERIC");
            assertEquals("2001", store.info("i", "num_docs"));
            assertEquals("1", store.info("i", "indexing"));
            assertTrue(Double.parseDouble(store.info("i", "percent_indexed")) < 1);
            assertTrue(store.catalog().isBuilding());
        }
        store.server.await(() -> !store.catalog().isBuilding());
        assertEquals("2001", store.info("i", "num_docs"));
        assertEquals("0", store.info("i", "indexing"));
    }

    @Test
    void theQueriesOfATransactionShareOneTimeLimit() {
        write("d:", 1000);
        store.run("FT.CREATE current SCHEMA n NUMERIC");
        assertEquals("1000", store.run("FT.SEARCH current * LIMIT 0 0"));
        try (PausedIndexing _ = pause()) {
            store.run("FT.CREATE i SCHEMA v VECTOR HNSW 6 TYPE FLOAT32 DIM 768 DISTANCE_METRIC L2");
            store.run("MULTI");
            for (int i = 0; i < 100; i++) {
                store.run("FT.SEARCH i *");
            }
            store.run("FT.SEARCH current * LIMIT 0 0");
            long start = System.nanoTime();
            var replies = store.call("EXEC").elements();
            assertTrue(System.nanoTime() - start < TimeUnit.SECONDS.toNanos(10));
            assertEquals(
                    100,
                    replies.stream()
                            .filter(reply -> text(reply).startsWith("TRYAGAIN"))
                            .count());
            assertEquals("1000", text(replies.getLast()), "a search that need not wait still runs");
        }
    }

    @Test
    void aTransactionMayAlternateWritesAndSearches() {
        store.run("FT.CREATE i SCHEMA n NUMERIC");
        // Loads the classes for refreshes and merges.
        for (int i = 0; i < 30; i++) {
            write("d" + i + ":", 10);
            store.run("FT.SEARCH i *");
        }
        store.run("MULTI");
        for (int i = 0; i < 600; i++) {
            store.run("HSET new:" + i + " n 1");
            store.run("FT.SEARCH i * LIMIT 0 0");
        }
        assertEquals("900", text(store.call("EXEC").elements().getLast()));
    }

    @Test
    void graphsLeaveAThreadForSmallIndexes() {
        CompletableFuture<Boolean> graphsBuilt = new CompletableFuture<>();
        try {
            for (int i = 0; i < 20; i++) {
                store.catalog().scheduler().indexGraph(graphsBuilt::join);
            }
            store.run("FT.CREATE i SCHEMA v VECTOR HNSW 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2");
            write("d:", 10);
            assertEquals("10", store.run("FT.SEARCH i * LIMIT 0 0"));
        } finally {
            graphsBuilt.complete(true);
        }
    }

    @Test
    void waitingQueriesTimeOut() {
        try (PausedIndexing _ = pause()) {
            store.run("FT.CREATE i SKIPINITIALSCAN SCHEMA n NUMERIC");
            assertNull(store.client.command("FT.SEARCH", "i", "*", "TIMEOUT", "1"));
            Eventually.holds("the query has ended", () -> {
                store.server.advance(50);
                assertFalse(store.client.session().isBlocked());
            });
            assertTrue(text(store.client.awaitNext()).startsWith("Timeout"));
        }
    }

    @Test
    void ddDeletesInSlicesWithoutWaitingForIndexing() {
        write("d:", 100_000);
        store.run("HSET d:invalid n text");
        try (PausedIndexing _ = pause()) {
            store.run("FT.CREATE i PREFIX 1 d: FILTER @n!=7 SCHEMA n NUMERIC");
            store.server.takeChanges();
            assertNull(store.client.command("FT.DROPINDEX", "i", "DD"));
            String slice = ByteText.of(store.server.takeChanges());
            assertTrue(slice.contains("DEL") && !slice.contains("DROPINDEX"));
            assertEquals("OK", text(store.client.awaitNext()));
        }
        assertEquals("2", store.run("DBSIZE"));
        assertEquals("2", store.run("EXISTS d:7 d:invalid"));
        assertEquals("", store.run("FT._LIST"));
    }

    @Test
    void ddDoesNotFollowAnAliasToAnotherIndex() {
        write("d:", 100_000);
        store.run("HSET e:1 n 1");
        try (PausedIndexing _ = pause()) {
            store.run("FT.CREATE old PREFIX 1 d: SCHEMA n NUMERIC");
            store.run("FT.CREATE new PREFIX 1 e: SCHEMA n NUMERIC");
            store.run("FT.ALIASADD live old");
            assertNull(store.client.command("FT.DROPINDEX", "live", "DD"));
            store.catalog().setAlias("live", "new");
            assertTrue(text(store.client.awaitNext()).startsWith("ERR The index or its alias"));
        }
        assertEquals("1", store.run("EXISTS e:1"));
        assertEquals("new old", store.run("FT._LIST"));
    }

    @Test
    void ddFromTheConsoleRunsAllItsSlices() {
        write("d:", 100_000);
        store.run("FT.CREATE i SCHEMA n NUMERIC");
        StoreServer server = store.server.store;
        var reply = LocalClient.run(
                server.dataset.gate,
                server.instance.clock,
                server.clients.registry,
                server.dispatcher,
                Session::trust,
                List.of(Args.of("FT.DROPINDEX", "i", "DD")));
        store.server.await(reply::isComplete);
        assertEquals("+OK\r\n", String.valueOf(reply.result()));
        assertEquals("0", store.run("DBSIZE"));
    }

    @Test
    void aBuildIncludesTheChangesThatDidNotFitInTheQueue() {
        MemoryBudget.Share otherQueues = store.catalog().budget().share(MemoryBudget.Use.QUEUES);
        otherQueues.set(128 << 20);
        LoadState load = store.server.store.dataset.persistence.load;
        store.run("FT.CREATE i SCHEMA n NUMERIC");
        load.announce(0);
        store.server.advance(0);
        load.end();
        write("d:", 1);
        store.catalog().host().reportChanges();
        store.server.advance(100);
        store.server.advance(100);
        assertTrue(store.catalog().isBuilding());

        otherQueues.set(0);
        store.server.advance(100);
        store.server.await(() -> !store.catalog().isBuilding());
        assertEquals("1", store.info("i", "num_docs"));
    }

    @Test
    void evictionStopsInTimeWhileIndexingIsBehind() {
        store.run("FT.CREATE i SCHEMA v VECTOR FLAT 6 TYPE INT8 DIM 1024 DISTANCE_METRIC L2");
        for (int i = 0; i < 1000; i++) {
            store.call("HSET", i, "v", new byte[1024]);
        }
        assertEquals("1000", store.run("FT.SEARCH i * LIMIT 0 0"));
        try (PausedIndexing _ = pause()) {
            store.catalog().budget().add(MemoryBudget.Use.QUEUES, 128 << 20);
            long limit = store.server.store.memory.usage.usedBytes() - 1_000_000;
            store.run("CONFIG SET maxmemory-eviction-tenacity 100 maxmemory-policy allkeys-random maxmemory " + limit);
            assertEquals(800, Double.parseDouble(store.run("DBSIZE")), 50);
        }
    }

    @Test
    void ddKeepsTheKeysThatTheIndexHasSkipped() {
        store.run("HSET old n 1");
        store.run("FT.CREATE i SKIPINITIALSCAN SCHEMA n NUMERIC");
        store.run("HSET indexed n 1");
        assertEquals("1", store.info("i", "num_docs"));
        try (PausedIndexing _ = pause()) {
            store.run("HSET queued n 1");
            assertEquals("OK", store.run("FT.DROPINDEX i DD"));
        }
        assertEquals("old", store.run("KEYS *"));
    }

    @Test
    void indexesWithOverlappingPrefixesShareAFewThreads() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        write("", 300);
        for (int i = 0; i < 120; i++) {
            store.run("FT.CREATE i" + i + " PREFIX 2 " + i + " 29 SCHEMA n NUMERIC");
        }
        store.server.await(() -> !store.catalog().isBuilding());
        long threads = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("vedette-search-index") && !before.contains(thread))
                .count();
        assertTrue(threads < 40, threads + " threads");
        for (int i = 0; i < 120; i += 1 + i / 4) {
            Set<Object> covered = new HashSet<>(store.call("KEYS", i + "*").elements());
            covered.addAll(store.call("KEYS", "29*").elements());
            assertEquals(String.valueOf(covered.size()), store.info("i" + i, "num_docs"));
        }
    }
}
