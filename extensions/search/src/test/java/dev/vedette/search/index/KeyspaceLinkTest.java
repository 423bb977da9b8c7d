package dev.vedette.search.index;

import static dev.vedette.search.SearchServer.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.SearchServer;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.store.MemoryClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A search sees the keys as they were at one point in time, which is after every earlier write. */
class KeyspaceLinkTest {

    private final SearchServer store = new SearchServer("enable-debug-command yes");

    @BeforeEach
    void createIndex() {
        assertEquals("OK", store.run("FT.CREATE i PREFIX 1 d: SCHEMA t TAG n NUMERIC"));
        assertEquals("0", store.run("FT.SEARCH i *"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void writesDuringAQueryChangeNeitherItsHitsNorTheirContent() {
        store.run("HSET d:1 t old n 1");
        store.run("HSET d:2 t old n 2");
        MemoryClient reader = store.server.client();
        assertNull(reader.command("FT.SEARCH", "i", "@t:{old}", "SORTBY", "n"));
        store.run("HSET d:1 t new");
        store.run("DEL d:2");
        store.run("HSET d:3 t old n 3");
        assertEquals("2 d:1 t old n 1 d:2 t old n 2", text(reader.awaitNext()));
        assertEquals("1 d:3 t old n 3", store.run("FT.SEARCH i @t:{old}"));
    }

    @Test
    void aFlushDuringAQueryFailsIt() {
        store.run("HSET d:1 t a");
        MemoryClient reader = store.server.client();
        assertNull(reader.command("FT.SEARCH", "i", "*"));
        store.run("FLUSHALL");
        assertTrue(reader.awaitNext().isError());
        assertEquals("", store.run("FT._LIST"));
    }

    @Test
    void aTransactionSeesItsOwnWritesAndItsNewIndex() {
        store.run("HSET e:1 t a");
        store.run("MULTI");
        store.run("HSET d:1 t a");
        store.run("FT.SEARCH i @t:{a} NOCONTENT");
        store.run("FT.CREATE j PREFIX 1 e: SCHEMA t TAG");
        store.run("FT.SEARCH j @t:{a}");
        assertEquals("1 1 d:1 OK 1 e:1 t a", store.run("EXEC"));
    }

    @Test
    void expiredKeysAndFieldsDoNotMatchBeforeTheirDeletion() {
        store.run("DEBUG SET-ACTIVE-EXPIRE 0");
        store.run("HSET d:1 t a n 1");
        store.run("HSET d:2 t a n 2");
        store.run("PEXPIRE d:1 100");
        store.run("HPEXPIRE d:2 200 FIELDS 1 t");
        assertEquals("2", store.run("FT.SEARCH i @t:{a} LIMIT 0 0"));
        store.server.advance(101);
        assertEquals("1 d:2 t a n 2", store.run("FT.SEARCH i @t:{a}"));
        store.server.advance(100);
        assertEquals("0", store.run("FT.SEARCH i @t:{a}"));
        assertEquals("1 d:2 n 2", store.run("FT.SEARCH i *"));
    }

    @Test
    void aHashExpiresWithItsLastField() {
        store.run("DEBUG SET-ACTIVE-EXPIRE 0");
        store.run("HSET d:1 t a other b");
        store.run("HPEXPIRE d:1 100 FIELDS 1 t");
        store.run("HPEXPIRE d:1 200 FIELDS 1 other");
        store.server.advance(101);
        assertEquals("1 d:1 other b", store.run("FT.SEARCH i *"));
        store.server.advance(100);
        assertEquals("0", store.run("FT.SEARCH i *"));
    }

    @Test
    void changesThatCannotWaitAreNotAllCopiedButAllIndexed() {
        store.run("FT.CREATE big PREFIX 1 b: SCHEMA text TEXT NOINDEX n NUMERIC");
        assertEquals("0", store.run("FT.SEARCH big *"));
        String script = "local text = string.rep('x', 200000)"
                + " for i = 1, 800 do redis.call('HSET', 'b:' .. i, 'text', text, 'n', i) end return 1";
        assertEquals("1", text(store.call("EVAL", script, 0)));
        store.server.advance(0);
        assertTrue(store.server.store.dataset.extensions.memoryBytes() < 100 << 20);
        assertTrue(store.catalog().budget().bytes(Use.QUEUES) < 100 << 20);
        store.run("DEL b:800");
        assertEquals("799", store.run("FT.SEARCH big * LIMIT 0 0"));
        assertEquals("1 b:799", text(store.call("FT.SEARCH", "big", "@n:[799 inf]", "NOCONTENT")));
    }

    @Test
    void aUserWithoutDatabase0CannotUseAnIndex() {
        store.run("HSET d:1 t a");
        assertEquals("OK", store.run("ACL SETUSER other on nopass ~* +@all db=3"));
        store.run("AUTH other any");
        assertEquals("OK", store.run("SELECT 3"));
        assertTrue(store.run("FT.SEARCH i *").startsWith("NOPERM"));
        assertTrue(store.run("FT.DROPINDEX i DD").startsWith("NOPERM"));
    }

    @Test
    void swappingDatabase0RebuildsTheIndex() {
        store.run("HSET d:1 t a");
        store.run("SELECT 1");
        store.run("HSET d:2 t a");
        store.run("SWAPDB 0 1");
        assertEquals("1 d:2", store.run("FT.SEARCH i @t:{a} NOCONTENT"));
    }

    @Test
    void aUserNeedsAccessToEveryPrefix() {
        store.run("HSET d:1 t a");
        store.run("ACL SETUSER narrow on nopass ~d:1* +@all");
        store.run("ACL SETUSER reader on nopass %R~d:* +@all");
        store.run("AUTH narrow any");
        for (String command : new String[] {"FT.SEARCH i *", "FT.AGGREGATE i *", "FT.TAGVALS i t", "FT.INFO i"}) {
            assertTrue(store.run(command).startsWith("NOPERM"), command);
        }
        store.run("AUTH reader any");
        assertEquals("1 d:1 t a", store.run("FT.SEARCH i *"));
        assertTrue(store.run("FT.DROPINDEX i DD").startsWith("NOPERM"));
    }

    @Test
    void evictionKeepsTheIndexEqualToTheKeysAndWithinMaxmemory() {
        store.run("CONFIG SET maxmemory 6mb maxmemory-policy allkeys-random");
        for (int i = 0; i < 12_000; i++) {
            assertEquals("3", text(store.call("HSET", "d:" + i, "t", "tag" + i, "n", i, "other", "x".repeat(500))));
        }
        String found = store.run("FT.SEARCH i * LIMIT 0 0");
        long keys = store.server.store.dataset.keyspace.size();
        assertEquals(Long.toString(keys), found);
        assertTrue(keys > 1000 && keys < 12_000, found);
    }
}
