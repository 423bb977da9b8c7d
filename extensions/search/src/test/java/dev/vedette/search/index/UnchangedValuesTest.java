package dev.vedette.search.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.search.SearchServer;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Only a change of an indexed value replaces a document. */
class UnchangedValuesTest {

    private final SearchServer store = new SearchServer("enable-debug-command yes");

    @BeforeEach
    void createIndexes() {
        store.run("DEBUG SET-ACTIVE-EXPIRE 0");
        store.run("FT.CREATE h PREFIX 1 h: SCHEMA t TAG u TAG");
        store.run("FT.CREATE j ON JSON PREFIX 1 j: SCHEMA $.n AS n NUMERIC");
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void writesThatKeepTheIndexedValuesAddNoDocument() {
        for (int i = 0; i < 100; i++) {
            store.run("HSET h:" + i + " t a");
            store.run("JSON.SET j:" + i + " $ {\"n\":1}");
        }
        for (String write : List.of(
                "HSET h:1 t a",
                "EXPIRE h:1 100",
                "PERSIST h:1",
                "HEXPIRE h:1 100 FIELDS 1 t",
                "HINCRBY h:1 hits 1",
                "JSON.SET j:1 $ {\"other\":2,\"n\":1}",
                "EXPIRE j:1 100")) {
            assertFalse(store.call((Object[]) write.split(" ")).isError(), write);
            assertEquals("100", info("h", "max_doc_id"), write);
            assertEquals("100", info("j", "max_doc_id"), write);
        }
    }

    @Test
    void aValueThatReturnsOrMovesToAnotherFieldIsIndexed() {
        store.run("HSET h:1 t a");
        for (String write : List.of("HSET h:1 t a", "HSET h:1 t b", "DEL h:1")) {
            store.run(write);
            store.server.advance(0);
            store.run("HSET h:1 t a");
            assertEquals("1 h:1", store.run("FT.SEARCH h @t:{a} NOCONTENT"), write);
        }
        store.run("HSET other u a");
        store.run("RENAME other h:1");
        assertEquals("1 h:1", store.run("FT.SEARCH h @u:{a} NOCONTENT"));
    }

    @Test
    void theLatestTtlDecidesWhetherAKeyMatchesAndCounts() {
        for (String name : List.of("shortened", "renewed", "persisted")) {
            store.run("HSET h:" + name + " t " + name);
            store.run("PEXPIRE h:" + name + " 200");
        }
        assertEquals("3", info("h", "num_docs"));
        store.run("PEXPIRE h:shortened 100");
        store.run("PEXPIRE h:renewed 300");
        store.run("PERSIST h:persisted");
        store.server.advance(99);
        assertEquals("3", info("h", "num_docs"));
        store.server.advance(1);
        assertEquals("persisted renewed", store.run("FT.TAGVALS h t"));
        store.server.advance(100);
        assertEquals("2", info("h", "num_docs"));
        store.server.advance(100);
        assertEquals("1 h:persisted", store.run("FT.SEARCH h -@t:{none} NOCONTENT"));
    }

    private String info(String index, String field) {
        store.run("FT.SEARCH " + index + " *");
        List<String> words = List.of(store.run("FT.INFO " + index).split(" "));
        return words.get(words.indexOf(field) + 1);
    }
}
