package dev.vedette.search.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.SearchServer;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The text query "red" ranks c before b. The vector query ranks a, b and c, at the squared distances 0, 1 and 9. */
class HybridTest {

    private final SearchServer server = new SearchServer();

    @BeforeEach
    void fill() {
        server.run("FT.CREATE idx SCHEMA t TEXT g TAG v AS the.v VECTOR FLAT 6 TYPE INT8 DIM 1 DISTANCE_METRIC L2");
        server.call("HSET", "a", "t", "blue", "g", "x", "v", "A");
        server.call("HSET", "b", "t", "red shoes laces", "g", "y", "v", "B");
        server.call("HSET", "c", "t", "red", "g", "y", "v", "D");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Returns the total and the rows, or an error. */
    private String hybrid(String search, String rest) {
        return server.run("FT.HYBRID idx SEARCH " + search + " VSIM @the.v $q " + rest + " PARAMS 2 q A")
                .replaceAll("^total_results (\\d+) results (.*) warnings  execution_time [\\d.]+$", "$1 $2");
    }

    @Test
    void ranksAreFused() {
        assertEquals(
                "3 __key c __score 0.75 __key b __score 0.666666666667 __key a __score 0.5",
                hybrid("red", "COMBINE RRF 2 CONSTANT 1"));
        assertEquals("3 __key b __score 0.0322580645161", hybrid("red", "KNN 4 K 2 EF_RUNTIME 5 LIMIT 0 1"));
        assertEquals("2 s 1 __key a s 1 __key c", hybrid("red", "COMBINE RRF 6 WINDOW 1 CONSTANT 0 YIELD_SCORE_AS s"));
    }

    @Test
    void scoresAreWeighted() {
        assertEquals(
                "3 vs 1 s 4 __key a ts 1 vs 0.5 s 3 __key b ts 1 vs 0.1 s 1.4 __key c",
                hybrid(
                        "red SCORER DOCSCORE YIELD_SCORE_AS ts",
                        "YIELD_SCORE_AS vs COMBINE LINEAR 4 ALPHA 1 BETA 4 YIELD_SCORE_AS s"));
    }

    @Test
    void tagsDoNotScore() {
        assertEquals("3 __key a __score 1", hybrid("@g:{x}", "COMBINE LINEAR 4 ALPHA 1 BETA 1 LIMIT 0 1"));
    }

    @Test
    void theFirstFilterRestrictsTheVectorsAndTheSecondIsAStep() {
        assertEquals("2 __key a __key b", hybrid("none", "RANGE 2 RADIUS 1 FILTER * LOAD 1 @__key"));
        assertEquals("1 __key b", hybrid("none", "RANGE 2 RADIUS 1 FILTER @g:{y} LOAD 1 @__key"));
        assertEquals("2 g x g y", hybrid("blue", "KNN 2 K 1 FILTER 3 @g:{y} POLICY ADHOC LOAD 1 @g"));
        assertEquals("1 g x", hybrid("blue", "FILTER @g:{y} FILTER @g=='x' LOAD 1 @g"));
        assertEquals("2 g x n 1 g y n 2", hybrid("red", "GROUPBY 1 @g REDUCE COUNT 0 AS n SORTBY 1 @n"));
    }

    @Test
    void theDefaultsAreAWindowOfTwentyAndTenRows() {
        for (int i = 0; i < 30; i++) {
            server.run("HSET k" + i + " t green g z");
        }
        assertEquals("20" + " g z".repeat(10), hybrid("green", "FILTER @g:{none} LOAD 1 @g"));
    }

    @Test
    void invalidClausesAreRefused() {
        Map.of(
                        "KNN 2 RADIUS 1", "Unknown argument `RADIUS` in KNN",
                        "RANGE 0", "Missing required argument RADIUS",
                        "COMBINE FUNCTION 0", "use RRF or LINEAR",
                        "COMBINE RRF 2 WINDOW 0", "outside acceptable bounds",
                        "FILTER red)|(blue", "Syntax error",
                        "YIELD_SCORE_AS s COMBINE RRF 0 YIELD_SCORE_AS s", "more than once",
                        "WITHCURSOR", "not supported")
                .forEach((clause, error) -> assertTrue(hybrid("red", clause).contains(error), clause));
        assertEquals("No such parameter `q`", server.run("FT.HYBRID idx SEARCH red VSIM @the.v $q"));
        assertTrue(server.run("FT.HYBRID idx SEARCH red VSIM @t A").contains("Expected a VECTOR field"));
    }

    @Test
    void aUserNeedsAccessToTheKeys() {
        server.run("ACL SETUSER reader on nopass +@search ~other:*");
        assertEquals("OK", server.run("AUTH reader any"));
        assertTrue(hybrid("red", "NOSORT").startsWith("NOPERM User does not have"));
    }
}
