package dev.vedette.search.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.search.SearchServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SORTBY 2 @name ASC LIMIT 0 2 LOAD 1 @name           | 4 name apple name Banana
            SORTBY 2 @name ASC LOAD 1 @name LIMIT 1 2           | 4 name Banana name cherry
            LIMIT 0 2 LOAD 1 @name SORTBY 2 @name DESC          | 4 name Date name cherry
            LOAD 1 @name SORTBY 2 @name ASC LIMIT 0 2           | 4 name Banana name Date
            SORTBY 1 @name MAX 2                                | 4 name apple name banana
            SORTBY 2 @name DESC MAX 1 LOAD *                    | 4 name Date price 3 kind K3 note N3
            LOAD * SORTBY 2 @name DESC MAX 1                    | 4 name cherry price 2 kind K2 note N2
            LOAD * SORTBY 2 @alias DESC MAX 1                   | 4 alias k3 name Date price 3 kind K3 note N3
            SORTBY 2 @alias DESC MAX 1 LOAD 1 @alias            | 4 alias K3
            SORTBY 2 @name DESC MAX 1 LOAD 3 note AS name       | 4 name N3
            SORTBY 2 @name DESC MAX 1 LOAD 1 name LOAD 1 name   | 4 name Date
            SORTBY 2 @price DESC MAX 1 LOAD 3 __key note price  | 4 price 3 __key p:3 note N3
            FILTER @name=='date' LOAD 1 @name                   | 1 name Date
            APPLY @name AS a LOAD 1 @name APPLY @name AS b LIMIT 1 1 | 4 name Banana a banana b Banana
            APPLY 7 AS name LOAD 1 @name LIMIT 0 1              | 4 name 7
            SORTBY 1 @name MAX 2 LOAD 1 @name GROUPBY 1 @name   | 2 name apple name Banana
            FILTER @note=='N1' LOAD 1 note                      | 1 note N1
            FILTER @note=='N1' LOAD *                           | 1 name Banana price 1 kind K1 note N1
            LOAD 1 @name SORTBY 2 @price ASC MAX 2 LIMIT 2 2    | 4 name cherry price 2 name Date price 3
            LIMIT 1 3 SORTBY 2 @price ASC MAX 1 LOAD 1 @name    | 4 price 1 name Banana
            """)
    void loadAffectsOnlyTheStepsAfterIt(String steps, String expected) {
        server.run("FT.CREATE idx SCHEMA name TEXT SORTABLE price NUMERIC SORTABLE kind AS alias TAG SORTABLE");
        String[] names = {"apple", "Banana", "cherry", "Date"};
        for (int i = 0; i < names.length; i++) {
            server.call("HSET", "p:" + i, "name", names[i], "price", i, "kind", "K" + i, "note", "N" + i);
        }
        assertEquals(expected, server.run("FT.AGGREGATE idx * " + steps));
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
