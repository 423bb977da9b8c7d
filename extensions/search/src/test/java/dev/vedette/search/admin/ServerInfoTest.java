package dev.vedette.search.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.SearchServer;
import dev.vedette.search.index.Catalog;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The search sections of INFO. */
class ServerInfoTest {

    private final SearchServer server = new SearchServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private List<String> values(String... names) {
        Map<String, String> fields = server.run("INFO search")
                .lines()
                .filter(line -> line.contains(":"))
                .map(line -> line.split(":", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return Stream.of(names)
                .map(name -> fields.getOrDefault("search_" + name, "absent"))
                .toList();
    }

    @Test
    void sectionsAreSelectedAsInRedis() {
        for (String sections : List.of("search", "SEARCH", "modules", "everything", "search_indexes", "all search")) {
            assertTrue(
                    server.run("INFO " + sections).contains("# search_indexes\r\nsearch_number_of_indexes:0\r\n"),
                    sections);
        }
        for (String command : List.of("INFO", "INFO all", "INFO default", "INFO search_cursors", "INFO search_other")) {
            assertFalse(server.run(command).contains("search_number_of_indexes"), command);
        }
        assertTrue(server.run("INFO modules").startsWith("# Modules\r\nmodule:name="));
        assertEquals("# search_version\r\nsearch_version:8.8.0\r\n", server.run("INFO search_version"));
        assertNull(server.server.store.dataset.extensions.existingState(Catalog.EXTENSION));
    }

    @Test
    void fieldsFollowTheIndexesAndQueries() {
        server.run("FT.CREATE a PREFIX 1 a: SCHEMA t TEXT SORTABLE u TEXT n NUMERIC");
        server.run(
                "FT.CREATE b PREFIX 1 b: SCHEMA g TAG CASESENSITIVE v VECTOR FLAT 6 TYPE INT8 DIM 3 DISTANCE_METRIC L2");
        server.run("FT.SEARCH a *"); // Waits for the build, which would count the invalid document again.
        List.of("a:1 t x", "a:2 t y", "a:3 t z", "a:4 n invalid", "b:1 v abc")
                .forEach(hash -> server.run("HSET " + hash));
        server.run("FT.SEARCH b *");
        server.run("FT.SEARCH b (");
        String cursor = SearchServer.text(server.call("FT.AGGREGATE", "a", "*", "WITHCURSOR", "COUNT", 1)
                .elements()
                .getLast());
        server.run("FT.CURSOR READ a " + cursor);
        long first = Long.parseLong(server.info("a", "memory_bytes"));
        long second = Long.parseLong(server.info("b", "memory_bytes"));

        assertEquals(
                List.of("2", "4", "1"),
                values("number_of_indexes", "total_num_docs_in_indexes", "errors_indexing_failures"));
        assertEquals(
                List.of("Text=2,Sortable=1", "Numeric=1", "Tag=1,CaseSensitive=1", "absent", "Vector=1,Flat=1"),
                values("fields_text", "fields_numeric", "fields_tag", "fields_geo", "fields_vector"));
        assertEquals(
                List.of("" + (first + second), "" + Math.min(first, second), "" + Math.max(first, second)),
                values("used_memory_indexes", "smallest_memory_index", "largest_memory_index"));
        assertTrue(Long.parseLong(values("used_memory_vector_index").getFirst()) > 0);
        assertEquals(
                List.of("3", "4", "0", "1"),
                values("total_queries_processed", "total_query_commands", "total_active_queries", "global_total_user"));

        server.run("FLUSHALL");
        assertEquals(List.of("0", "0", "0"), values("number_of_indexes", "smallest_memory_index", "global_total_user"));
    }

    @Test
    void aBuildCountsAsActive() {
        server.run("HSET a t x");
        server.run("MULTI");
        server.run("FT.CREATE idx SCHEMA t TEXT");
        server.run("INFO search_indexes");
        String info = server.run("EXEC");
        assertTrue(info.contains("active_indexes:1\r\n") && info.contains("indexes_indexing:1\r\n"), info);
    }
}
