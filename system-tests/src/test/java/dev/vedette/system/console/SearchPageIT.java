package dev.vedette.system.console;

import static dev.vedette.system.console.ConsoleClient.column;
import static dev.vedette.system.console.ConsoleClient.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.Browser;
import dev.vedette.console.ConsoleOptions;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The Search page and its API, with an index of 25 books and one key that cannot be indexed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SearchPageIT {

    private static final String MARKUP = "<img/src=x/onerror=alert(1)>";

    private final VedetteDeployment redis = VedetteDeployment.start();
    private final String node = redis.master().address();
    private final ConsoleOptions options = new ConsoleOptions().withNodes(List.of(node));
    private final ConsoleClient console = ConsoleClient.start(options);

    @BeforeAll
    void fill() {
        send("FT.CREATE books PREFIX 1 book: SCHEMA title TEXT published AS year NUMERIC SORTABLE");
        send("FT.ALIASADD library books");
        for (int i = 1; i <= 25; i++) {
            send("HSET book:" + i + " title volume published " + (2000 + i));
        }
        send("HSET book:1 note " + MARKUP + "x".repeat(600));
        send("HSET book:bad published soon");
        send("FT.SEARCH books *"); // Waits until the index is complete.
    }

    @AfterAll
    void stop() {
        console.close();
        redis.close();
    }

    private void send(String line) {
        TestClient.text(redis.master().port(), line.split(" "));
    }

    private JsonObject query(int status, String query, int offset, boolean keysOnly) throws Exception {
        return console.expect(
                status, "search/query", node, "index", "books", "query", query, "offset", offset, "keysOnly", keysOnly);
    }

    @Test
    void listsIndexesWithTheirSchemaAndFailures() throws Exception {
        JsonObject books =
                rows(console.expect(200, "search/indexes", node), "indexes").getFirst();

        assertEquals(25, books.getLong("documents"));
        assertTrue(books.getLong("memory") > 0, books::encode);
        assertFalse(books.getBoolean("indexing"));
        assertEquals(JsonArray.of("book:"), books.getJsonArray("prefixes"));
        assertEquals(JsonArray.of("library"), books.getJsonArray("aliases"));
        assertEquals(List.of("title", "year"), column(books, "attributes", "name"));
        assertEquals(List.of("title", "published"), column(books, "attributes", "source"));
        assertEquals(1, books.getLong("failures"));
        assertEquals(List.of("book:bad"), column(books, "failedKeys", "key"));
    }

    @Test
    void resultsArePagedAndBounded() throws Exception {
        Set<String> keys = new HashSet<>(column(query(200, "volume", 0, false), "rows", "key"));
        assertEquals(20, keys.size());
        keys.addAll(column(query(200, "volume", 20, true), "rows", "key"));
        assertEquals(25, keys.size());

        JsonObject first = query(200, "@year:[2001 2001]", 0, false);
        assertEquals(1, first.getLong("total"));
        assertTrue(first.encode().contains(MARKUP + "x".repeat(500 - MARKUP.length()) + "…"), first::encode);
        assertTrue(query(409, "(volume", 0, false).getString("error").contains("Syntax error"));
        query(400, "*", -1, false);
    }

    /** The text's match lies beyond the 500 bytes that a field shows. The nearest to document 1 is 3, and then 2. */
    private void createArticles(String name, String keyType, String elementType) {
        String path = keyType.equals("JSON") ? "$." : "";
        send(
                "FT.CREATE %s ON %s PREFIX 1 %s: SCHEMA %sbody AS body TEXT %sv AS the-vector VECTOR FLAT 6 TYPE %s DIM 3 DISTANCE_METRIC L2"
                        .formatted(name, keyType, name, path, path, elementType));
        String body = "Read the terms. ".repeat(40) + "Refunds take a week.";
        int number = 0;
        for (char first : "AZC".toCharArray()) {
            String key = name + ":" + ++number;
            if (path.isEmpty()) {
                TestClient.text(redis.master().port(), "HSET", key, "v", first + "BC", "body", body);
            } else {
                JsonObject document = JsonObject.of("v", List.of((int) first, 66, 67), "body", body);
                TestClient.text(redis.master().port(), "JSON.SET", key, "$", document.encode());
            }
        }
    }

    private JsonObject similar(int status, String index, String key, String attribute) throws Exception {
        return console.expect(status, "search/query", node, "index", index, "similar", key, "attribute", attribute);
    }

    @ParameterizedTest
    @CsvSource({"HASH,INT8", "JSON,FLOAT32", "JSON,FLOAT64", "JSON,FLOAT16", "JSON,BFLOAT16", "JSON,INT8", "JSON,UINT8"
    })
    void aHitHasItsMatchItsVectorAndNeighbours(String keyType, String elementType) throws Exception {
        String index = "help" + keyType + elementType;
        createArticles(index, keyType, elementType);
        JsonObject hit = rows(console.expect(200, "search/query", node, "index", index, "query", "refund"), "rows")
                .getFirst();
        assertEquals("Refunds", hit.getJsonArray("matches").getJsonArray(0).getString(2));
        assertTrue(hit.encode().contains(keyType.equals("JSON") ? "[65,66,67]" : "[\"v\",\"ABC\"]"), hit::encode);

        JsonObject nearest = similar(200, index, index + ":1", "the-vector");
        assertEquals(List.of(index + ":1", index + ":3", index + ":2"), column(nearest, "rows", "key"));
        assertEquals(List.of("0", "4", "625"), column(nearest, "rows", "distance"));
        similar(404, index, "missing", "the-vector");
        similar(404, index, index + ":1", "body");
        send("FT.DROPINDEX " + index);
    }

    /** Stores one JSON document and one hash, each with a vector of 768 dimensions before its other fields. Returns the document. */
    private String createLongVectors() {
        String vector = "VECTOR FLAT 6 TYPE FLOAT32 DIM 768 DISTANCE_METRIC L2";
        send("FT.CREATE crates ON JSON PREFIX 1 crate: SCHEMA $.v AS v " + vector);
        send("FT.CREATE boxes PREFIX 1 box: SCHEMA embedding AS v " + vector);
        String document =
                "{\"v\":[" + "0.125,".repeat(767) + "1],\"size\":[40,30,20],\"code\":\"[1,2,3,4,5,6,7,8,9]\"}";
        send("JSON.SET crate:1 $ " + document);
        send("HSET box:1 embedding " + "\1\2\3?".repeat(768) + " __distance far");
        return document;
    }

    private void dropLongVectors() {
        send("FT.DROPINDEX crates DD");
        send("FT.DROPINDEX boxes DD");
    }

    private JsonArray fields(Object... parameters) throws Exception {
        return rows(console.expect(200, "search/query", node, parameters), "rows")
                .getFirst()
                .getJsonArray("fields");
    }

    @Test
    void theRouteReturnsStoredValues() throws Exception {
        String document = createLongVectors();
        assertEquals(
                JsonArray.of(JsonArray.of("$", document.substring(0, 500) + "…")),
                fields("index", "crates", "query", "*"));
        assertEquals(
                JsonArray.of(JsonArray.of("$", document)),
                fields("index", "crates", "query", "*", "documentBytes", 10_000));
        assertEquals(
                JsonArray.of(
                        JsonArray.of("embedding", "\\x01\\x02\\x03?".repeat(125) + "…"),
                        JsonArray.of("__distance", "far")),
                fields("index", "boxes", "query", "*"));
        console.expect(400, "search/query", node, "index", "crates", "query", "*", "documentBytes", 1 << 20);
        dropLongVectors();
    }

    @Test
    void anIndexThatCannotHighlightStillHasResults() throws Exception {
        send("FT.CREATE plain PREFIX 1 book: NOHL SCHEMA title TEXT");
        assertEquals(
                25,
                console.expect(200, "search/query", node, "index", "plain", "query", "volume")
                        .getLong("total"));
        send("FT.DROPINDEX plain");
    }

    @Test
    void aViewerSeesNeitherIndexesNorResults() throws Exception {
        try (ConsoleClient viewer = ConsoleClient.start(options.withReadOnly(true))) {
            viewer.expect(403, "search/indexes", node);
            viewer.expect(403, "search/query", node, "index", "books", "query", "*");
        }
    }

    @Test
    void aNodeWithoutSearchIsNoError() throws Exception {
        try (VedetteDeployment plain =
                        VedetteDeployment.start(new VedetteOptions().addServerConfig("rename-command FT._LIST \"\""));
                ConsoleClient other = ConsoleClient.start(
                        new ConsoleOptions().withNodes(List.of(plain.master().address())))) {
            assertFalse(other.expect(200, "search/indexes", plain.master().address())
                    .getBoolean("supported"));
        }
    }

    @Test
    void thePageShowsAnIndexAndRunsQueries(@TempDir Path profile) {
        try (Browser browser = Browser.start(profile)) {
            browser.open(console.url() + "#search");
            browser.awaitText("#indexes", "Ready");
            browser.awaitText("#attributes", "year published NUMERIC SORTABLE");
            browser.awaitText("#failed-keys", "book:bad");
            browser.type("#query", "volume", Keys.ENTER);
            browser.awaitText("#result-range", "1 to 20 of 25");
            browser.click("#next-page");
            browser.awaitText("#result-range", "21 to 25 of 25");
            browser.type("#query", " (", Keys.ENTER);
            browser.awaitText("#search-query [role=alert]", "Syntax error");
            browser.go("search/" + node + "?query=@year:[2001 2003]");
            browser.awaitText("#results", MARKUP);
            browser.screenshots("search");
            Accessibility.check(browser);
            browser.resize(390);
            browser.assertFits();
            browser.click("#failed-keys a");
            browser.awaitText("#elements", "soon");

            // The page lists the indexes only when it opens.
            createArticles("help", "JSON", "FLOAT32");
            createLongVectors();
            browser.go("search/" + node + "?index=boxes&query=*");
            browser.awaitText("#results", "embedding […]");
            browser.go("search/" + node + "?index=crates&query=*");
            browser.awaitText(
                    "#results", "[0.125,0.125,0.125,…],\"size\":[40,30,20],\"code\":\"[1,2,3,4,5,6,7,8,9]\"}");
            browser.assertFits();
            browser.screenshots("search-vectors");
            dropLongVectors();

            browser.go("search/" + node + "?index=help&query=refund");
            browser.awaitText("#results mark", "Refunds");
            browser.assertFits();
            browser.screenshots("search-matches");
            Accessibility.check(browser);
            // At a phone's width, the navigation bar can cover the button, and the driver does not scroll then.
            browser.resize(1280);
            browser.click("#results button");
            browser.awaitText("#search-query", "nearest to help:1");
            browser.awaitText("#results", "625");
            browser.screenshots("search-similar");
            browser.noComplaints("409 (Conflict)");
        }
    }
}
