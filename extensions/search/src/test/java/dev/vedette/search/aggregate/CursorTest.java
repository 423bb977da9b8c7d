package dev.vedette.search.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.search.SearchServer;
import dev.vedette.search.aggregate.Aggregation.CursorOptions;
import dev.vedette.search.index.Catalog;
import dev.vedette.search.limits.Limits;
import dev.vedette.store.extension.ReplyWriter;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CursorTest {

    private final SearchServer search = new SearchServer();

    @BeforeEach
    void createIndex() {
        assertEquals("OK", search.run("FT.CREATE idx PREFIX 1 doc: SCHEMA n NUMERIC"));
        for (int n = 1; n <= 5; n++) {
            search.run("HSET doc:" + n + " n " + n);
        }
    }

    @AfterEach
    void close() {
        search.close();
    }

    private Catalog catalog() {
        return (Catalog) search.server.store.dataset.extensions.state("search");
    }

    private Cursors cursors() {
        return catalog().cursors();
    }

    /** Opens a cursor whose first page has two rows, and returns its ID. */
    private String open(String index, String options) {
        String reply = search.run("FT.AGGREGATE " + index + " * SORTBY 1 @n WITHCURSOR COUNT 2" + options);
        assertTrue(reply.matches("5 n 1 n 2 [1-9]\\d*"), reply);
        return reply.substring(reply.lastIndexOf(' ') + 1);
    }

    @Test
    void pagesShowTheDocumentsAsTheyWereAtTheStart() {
        String id = open("idx", "");
        assertTrue(cursors().memoryBytes() > 0);
        search.run("DEL doc:3 doc:4");
        assertEquals("5 n 3 n 4 " + id, search.run("FT.CURSOR READ idx " + id));
        assertEquals("5 n 5 " + id, search.run("FT.CURSOR READ idx " + id + " COUNT 1"));
        assertEquals("5 0", search.run("FT.CURSOR READ idx " + id));
        assertEquals("Cursor not found, id: " + id, search.run("FT.CURSOR READ idx " + id));
        assertEquals(0, cursors().memoryBytes());
    }

    @Test
    void aReadMustNameTheIndexOrTheAliasOfTheCursor() {
        search.run("FT.CREATE other SCHEMA n NUMERIC");
        search.run("FT.ALIASADD alias idx");
        String id = open("alias", "");
        assertEquals("Cursor not found, id: " + id, search.run("FT.CURSOR READ other " + id));
        assertEquals("Cursor does not exist", search.run("FT.CURSOR DEL other " + id));
        assertEquals("5 n 3 n 4 " + id, search.run("FT.CURSOR READ alias " + id));
        assertEquals("OK", search.run("FT.CURSOR DEL idx " + id));
        assertEquals(0, cursors().count("idx"));
    }

    @Test
    void aliasesAreRefusedBeforeTheyFillTheHeap() {
        search.server.store.memory.headroom.setBounds(new MemoryBounds(32 << 20, 1 << 30));
        String name = "a".repeat(100_000);
        String reply = "OK";
        for (int i = 0; i < 500 && reply.equals("OK"); i++) {
            reply = search.run("FT.ALIASADD " + i + name + " idx");
        }
        assertTrue(reply.startsWith("OOM not enough memory for another alias"), reply);
        assertEquals("OK", search.run("FT.ALIASUPDATE 0" + name + " idx"));
        assertEquals("OK", search.run("FT.DROPINDEX idx"));
        assertTrue(catalog().heapBytes() < 4 << 20);
    }

    @Test
    void aReadNeedsPermissionForTheIndex() {
        String id = open("idx", "");
        search.run("ACL SETUSER guest on >secret +@all ~other:*");
        assertEquals("OK", search.run("AUTH guest secret"));
        assertTrue(search.run("FT.CURSOR READ idx " + id).startsWith("NOPERM"));
        assertTrue(search.run("FT.CURSOR DEL idx " + id).startsWith("NOPERM"));
    }

    @Test
    void anIdleCursorExpiresAndAReadRestartsItsIdleTime() {
        String id = open("idx", " MAXIDLE 5000");
        search.server.advance(4000);
        assertEquals("5 n 3 n 4 " + id, search.run("FT.CURSOR READ idx " + id));
        search.server.advance(4000);
        assertEquals(1, cursors().count("idx"));
        search.server.advance(2500);
        assertEquals(0, cursors().memoryBytes());
        assertEquals("Cursor not found, id: " + id, search.run("FT.CURSOR READ idx " + id));
    }

    @Test
    void anIndexHasALimitedNumberOfCursorsWhichAreDroppedWithIt() {
        for (int i = 0; i < Limits.CURSORS_PER_INDEX_MAX; i++) {
            open("idx", "");
        }
        String refusal = search.run("FT.AGGREGATE idx * WITHCURSOR COUNT 2");
        assertTrue(refusal.startsWith("Too many cursors allocated for index idx; the limit is 128"), refusal);
        assertEquals("5 n 1 0", search.run("FT.AGGREGATE idx * SORTBY 1 @n MAX 1 WITHCURSOR"));
        assertEquals("OK", search.run("FT.DROPINDEX idx"));
        assertEquals(0, cursors().memoryBytes());
    }

    @Test
    void cursorsHoldAtMostAQuarterOfTheHeap() {
        Catalog catalog = catalog();
        long tenth = Runtime.getRuntime().maxMemory() / 10;
        List<String> errors = new ArrayList<>();
        ReplyWriter out = (ReplyWriter) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ReplyWriter.class}, (_, method, arguments) -> {
                    if (method.getName().equals("error")) {
                        errors.add(arguments[0].toString());
                    }
                    return 2; // the protocol version
                });
        for (int i = 0; i < 3; i++) {
            Result large = new Result(1, List.of(List.of()), tenth);
            CursorOptions options = new CursorOptions(1, 1000);
            cursors().start(new Cursor(Objects.requireNonNull(catalog.find("idx")), "idx", large, options), out);
        }
        assertEquals(2 * tenth, cursors().memoryBytes());
        assertTrue(search.server.store.memory.usage.usedBytes() > 2 * tenth);
        assertEquals(0, search.server.store.memory.usage.excessBytes(tenth), "cursors evict no keys");
        assertEquals(1, errors.size());
        assertTrue(errors.getFirst().startsWith("OOM"), errors::toString);
    }
}
