package dev.vedette.search.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.search.SearchServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The values that searches and aggregations read from the index and from the keys. */
class LoadingTest {

    private final SearchServer server = new SearchServer();

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void sortValuesAndContentStayPairedAcrossBatches() {
        server.run("FT.CREATE idx SCHEMA n NUMERIC g TAG SORTABLE t TAG");
        for (int n = 0; n < 3000; n++) {
            server.call(
                    "HSET", n, "n", n, "copy", n, "g", n % 2 == 0 ? "Even" : "Odd", "t", (n < 2000 ? "a" : "B") + n);
        }
        assertEquals(
                "2 g even c 1500 g odd c 1500",
                server.run("FT.AGGREGATE idx * LOAD 2 n copy FILTER @n==@copy GROUPBY 1 @g REDUCE COUNT 0 AS c"));
        assertEquals(
                "3000 2001 k 2001 2002 k 2002", server.run("FT.SEARCH idx * SORTBY t LIMIT 1 2 RETURN 3 __key AS k"));
    }

    @Test
    void unsortedRowsFollowTheRelevanceOfWordsButNotOfTags() {
        server.run("FT.CREATE idx SCHEMA t TEXT g TAG");
        server.run("HSET a t red,green,blue g x");
        server.run("HSET b t red g x");
        assertEquals("2 __key b __key a", server.run("FT.AGGREGATE idx red LOAD 1 __key"));
        assertEquals("2 __key b", server.run("FT.AGGREGATE idx red LOAD 1 __key LIMIT 0 1"));
        assertEquals(
                "1 f b l b a",
                server.run(
                        "FT.AGGREGATE idx red GROUPBY 0 REDUCE FIRST_VALUE 1 @__key AS f REDUCE TOLIST 1 @__key AS l"));
        assertEquals("2 __key a __key b", server.run("FT.AGGREGATE idx @g:{x} LOAD 1 __key"));
    }

    @Test
    void binaryAndLongTextsStayDistinct() {
        server.run("FT.CREATE idx SCHEMA t TEXT SORTABLE UNF");
        String groups = "FT.AGGREGATE idx * GROUPBY 1 @t LIMIT 0 0";
        server.call("HSET", "a", "t", "x ".repeat(20_000) + "a");
        server.call("HSET", "b", "t", "x ".repeat(20_000) + "b");
        assertEquals("2", server.run(groups));
        server.call("HSET", "a", "t", new byte[] {-1});
        server.call("HSET", "b", "t", new byte[] {-2});
        assertEquals("2", server.run(groups));
    }

    @Test
    void dialect3ComputesWithTheFirstValueAndReturnsAll() {
        server.run("FT.CREATE idx ON JSON SCHEMA $n[*] AS n NUMERIC");
        server.run("JSON.SET a $ {\"n\":[10,1]}");
        server.run("JSON.SET b $ {\"n\":[9,20]}");
        assertEquals("2 n [9,20] n [10,1]", server.run("FT.AGGREGATE idx * SORTBY 1 @n DIALECT 3"));
        assertEquals(
                "1 n [10,1] m 20", server.run("FT.AGGREGATE idx * LOAD 1 n FILTER @n>9 APPLY @n*2 AS m DIALECT 3"));
        assertEquals("2 n [10,1] n [9,20]", server.run("FT.AGGREGATE idx * GROUPBY 1 @n DIALECT 3"));
        assertEquals("2 a $ [{\"n\":[10,1]}]", server.run("FT.SEARCH idx * LIMIT 0 1 DIALECT 3"));
        assertEquals("2 b n 9 $ {\"n\":[9,20]}", server.run("FT.SEARCH idx * SORTBY n LIMIT 0 1"));
    }
}
