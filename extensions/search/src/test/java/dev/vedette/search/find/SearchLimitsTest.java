package dev.vedette.search.find;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.search.SearchServer;
import dev.vedette.search.limits.Limits;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a query at a limit is executed, and that one beyond it gets an error that names the limit. */
class SearchLimitsTest {

    private final SearchServer server = new SearchServer();

    @BeforeEach
    void createIndex() {
        assertEquals("OK", server.run("FT.CREATE idx SCHEMA t TEXT tag TAG"));
        server.run("HSET doc t w0 tag w0");
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void length() {
        assertEquals("1 doc", search("w0" + " ".repeat(Limits.QUERY_BYTES_MAX - 2)));
        assertEquals(
                "The query exceeds the limit of 1048576 bytes", search("w0" + " ".repeat(Limits.QUERY_BYTES_MAX - 1)));
    }

    @Test
    void nesting() {
        int pairs = Limits.QUERY_NESTING_MAX / 2;
        int levels = Limits.OPERATOR_NESTING_MAX / 2;
        String deepest = "(w0 | w0 ~w0 ".repeat(levels) + "w0" + ")".repeat(levels);
        assertEquals("1 doc", search(deepest));
        assertEquals("1 doc", search("-".repeat(Limits.QUERY_NESTING_MAX) + "w0"));
        assertEquals("1 doc", search("~".repeat(Limits.QUERY_NESTING_MAX) + "w0"));
        assertEquals("1 doc", search("(w0 -w1 ~".repeat(pairs) + "w0" + ")".repeat(pairs)));
        assertEquals("The query exceeds the limit of 260 nested operators", search("~" + deepest));
    }

    @Test
    void aChainOfParenthesizedUnionsIsOneOperator() {
        int levels = Limits.QUERY_NESTING_MAX;
        String chain = "(".repeat(levels) + "w0" + " | @tag:{x})".repeat(levels);
        assertEquals("1 doc", search(chain));
        assertEquals("1 doc", search("(x | ".repeat(levels) + "w0" + ")".repeat(levels)));
        assertEquals("The query exceeds the nesting limit of 256 levels", search("~" + chain));
    }

    @Test
    void clauses() {
        String most = words(Limits.CLAUSES_MAX, "|");
        assertEquals("1 doc", search(most));
        assertEquals("1 doc", search("@tag:{" + most + "}"));
        assertEquals("The query exceeds the limit of 16384 terms, tags and ranges", search(most + "|x"));
    }

    @Test
    void expansions() {
        server.call("HSET", "doc", "t", words(12_000, " "));
        assertEquals("1 doc", search("w*"));
        server.run("HSET other t wx");
        assertEquals("2 other doc", search("w*"));
    }

    @Test
    void options() {
        assertEquals("1 doc ", server.run("FT.SEARCH idx * RETURN 1024 " + words(1024, " ")));
        assertEquals(
                "RETURN exceeds the limit of 1024 fields",
                server.run("FT.SEARCH idx * RETURN 1025 " + words(1025, " ")));
        assertEquals(
                "Bad arguments for HIGHLIGHT: a tag or separator exceeds the limit of 256 characters",
                server.run("FT.SEARCH idx * HIGHLIGHT TAGS < " + ">".repeat(257)));
    }

    private String search(String query) {
        return SearchServer.text(server.call("FT.SEARCH", "idx", query, "NOCONTENT", "DIALECT", 2, "TIMEOUT", 0));
    }

    private static String words(int count, String separator) {
        return IntStream.range(0, count).mapToObj(i -> "w" + i).collect(Collectors.joining(separator));
    }
}
