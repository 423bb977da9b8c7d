package dev.vedette.search.query;

import static dev.vedette.search.query.Trees.INDEX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class QueryParserTest {

    @Test
    void theDialectsDifferInPrecedence() {
        differs("x y | \"z\" w", "and(or(and(x y) =z) w)", "or(and(x y) and(=z w))");
        differs("x* y | z", "and(=PREFIX<x> or(y z))", "or(and(=PREFIX<x> y) z)");
        differs("-x y", "not(and(x y))", "and(not(x) y)");
        differs("-x | y", "not(or(x y))", "or(not(x) y)");
        differs("~x y", "optional(and(x y))", "and(optional(x) y)");
        differs("@t:x y", "and(t:x t:y)", "and(t:x y)");
        differs("@t:x|y", "or(t:x t:y)", "or(t:x y)");
        both("x -y -z ~w ~v", "and(x not(y) not(z) optional(w) optional(v))");
        both("@t:x @u:y", "and(t:x u:y)");
        both("@t:x | @u:y", "or(t:x u:y)");
        both("(-@t:x) (y|z)", "and(not(t:x) or(y z))");
    }

    @Test
    void words() {
        both("Hello, WÖRLD!", "and(hello wörld)");
        both("x\\-y x_y", "and(x-y x_y)");
        both("x-y", "and(x not(y))");
        both("don't won't", "and(don t won t)");
        both("-5 3.14", "and(-5 3.14)");
        both("x* *y *z*", "and(=PREFIX<x> =SUFFIX<y> =INFIX<z>)");
        both("%x% %%%Y%%% w'X?\\*'", "and(=FUZZY_1<x> =FUZZY_3<y> =WILDCARD<x?\\*>)");
        both("@t|u:\"x of Y\"", "ordered0(=x =y)");
        both("@hidden:x", "none");
        both("ismissing (x)", "and(ismissing x)");
        both("*", "all");
        parses("@t:'x y' ''", "and(ordered0(t:=x t:=y) t:=)");
        parses("$word $word* %$k% w'$word'", "and(a-b =PREFIX<a-b> =FUZZY_1<3> =WILDCARD<a-b>)");
    }

    @Test
    void stopWordsAreRemoved() {
        both("the x (-the) (of|y)", "and(x y)");
        both("the", "none");
        both("", "none");
        both("~@t:(to | be)", "optional(none)");
        both("the*", "=PREFIX<the>");
        parses("(@t:(the))=>[KNN 1 @v $vec]", "knn(1 [1.0, 2.0] 0 __v_score none)");
    }

    @Test
    void tags() {
        both("@tag:{ New  York | to be | x\\ \\|y }", "tag{new york,to be,x |y}");
        both("@tag:{3D3586fe-0416-4572-8ce1|-1.5|docs/x.pdf}", "tag{3d3586fe-0416-4572-8ce1,-1.5,docs/x.pdf}");
        both("@tag:{x* | *y | *z* | w'x?'}", "tag{PREFIX<x>,SUFFIX<y>,INFIX<z>,WILDCARD<x?>}");
        both("@tag:{\"x@y|\\\"\" | \"\"}", "tag{x@y|\",}");
        both("@\\$\\.code:{Ab}", "$.code{Ab}");
        parses("@tag:{$word|$word*}", "tag{a-b,PREFIX<a-b>}");
        assertEquals("tag{x}", Trees.parse("@tag:{x}}}", 1));
        fails("@tag:{x}}}", 2, "Syntax error at offset 8 near }");
        fails(
                "@tag:{é@y}",
                2,
                "Syntax error at offset 8 near @y: in a tag, write \\@ for @, or put the tag in double quotes");
        fails("@tag:{x*y}", 2, "in a tag, write \\* for *");
        fails("@tag:{}", 2, "Syntax error at offset 6 near }");
        fails("@\\$\\.code:{''}", 2, "Use `INDEXEMPTY`");
    }

    @Test
    void ranges() {
        both("@n:[(1 +inf] @n:[-inf (-2.5E3] @n:[5]", "and(n(1 inf] n[-inf -2500) n[5 5])");
        both("@g:[-122.5 37 2 KM]", "radius[-122.5, 37.0, 2000.0]");
        both("ismissing(@tag)", "missing(tag)");
        parses("@n:[-$k ($k] @n:[$open inf]", "and(n[-3 3) n(3 inf])");
        parses("@n==1 @n<2 @n <= 3 @n>-4 @n>=$k", "and(n[1 1] n[-inf 2) n[-inf 3] n(-4 inf] n[3 inf])");
        parses("@n!=1", "not(n[1 1])");
        fails("@n:[x 1]", 2, "Syntax error at offset 4 near x: expected a number");
        fails("@n:[nan 1]", 2, "expected a number");
        fails("@n:[(1]", 2, "Syntax error");
        fails("@g:[1 91 1 m]", 2, "Invalid GeoFilter lat/lon");
        fails("@g:[1 2 -1 m]", 2, "Invalid GeoFilter radius");
        fails("@g:[1 2 1 yd]", 2, "Invalid GeoFilter unit");
        fails("@g:[WITHIN $k]", 2, "GEOSHAPE queries (WITHIN) are not supported");
        fails("ismissing(@n)", 2, "INDEXMISSING");
    }

    @Test
    void vectors() {
        parses("*=>[KNN 2 @v $vec]", "knn(2 [1.0, 2.0] 0 __v_score all)");
        parses("(*)=>[ knn $k @v $vec EF_RUNTIME $k as d ]", "knn(3 [1.0, 2.0] 3 d all)");
        parses("x -y=>[KNN 0 @v $vec]=>{$EF_RUNTIME: 7; $YIELD_DISTANCE_AS: d}", "knn(0 [1.0, 2.0] 7 d and(x not(y)))");
        parses(
                "(@v:[VECTOR_RANGE $k $vec]=>{$YIELD_DISTANCE_AS: d; $EPSILON: 0.01} x)",
                "and(within(3.0 [1.0, 2.0] d) x)");
        Node both = QueryParser.parse(
                Trees.query("~@v:[VECTOR_RANGE 1 $vec]=>{$yield_distance_as: r}=>[KNN 1 @v $vec]", 2), INDEX);
        assertEquals(List.of("r", "__v_score"), List.copyOf(Distances.names(both)));
        fails("*=>[KNN 2 @v $vec]", 1, "vector queries need DIALECT 2");
        fails("*=>[KNN 2 @v $k]", 2, "query vector blob size (1) does not match index's expected size (8)");
        fails("*=>[KNN 2 @v $nan]", 2, "element 1 of the query vector is NaN");
        fails("*=>[KNN 2 @v $other]", 2, "No such parameter `other`");
        fails("*=>[KNN 2 @v $vec AS n]", 2, "Property `n` already exists in schema");
        fails("*=>[KNN 2 @v $vec SHARD_K_RATIO 1]", 2, "Invalid attribute shard_k_ratio");
        fails("(*=>[KNN 2 @v $vec])", 2, "Syntax error at offset 2");
    }

    @Test
    void queryAttributesAndOptions() {
        both("(x (y|z) @n:[1])=>{ $weight: 0.5; $slop: 1; $inorder: true; }", "and(n[1 1] ordered1(x or(y z)))^0.5");
        fails("x=>{$weight: -1}", 2, "Invalid value (-1) for `weight`");
        fails("x=>{$phonetic: true}", 2, "field does not support phonetics");
        fails("x=>{$yield_distance_as: d}", 2, "Invalid attribute yield_distance_as");
        QueryText options = new QueryText("the x | @u:y", 2, Map.of(), true, true, List.of("t", "other"), 2, false);
        assertEquals("or(near2(t:=the t:=x) none)", Trees.show(QueryParser.parse(options, INDEX)));
    }

    @Test
    void onlyDialect2RefusesUnknownFields() {
        for (String clause : List.of("@zz:x", "@zz:{x}", "@zz:[1 2]", "@zz:[1 2 3 m]")) {
            assertEquals("none", Trees.parse(clause, 1));
            fails(clause, 2, "Unknown field at offset 1 near zz");
        }
        assertEquals("none", Trees.parse("@t:{x}", 1));
        fails("@t:{x}", 2, "Expected a TAG field at offset 1 near t");
    }

    @Test
    void syntaxErrors() {
        fails("(x yz", 2, "Syntax error at offset 3 near yz");
        fails("x)", 1, "Syntax error at offset 1 near )");
        fails("\"x", 2, "the quote is not closed");
        for (String text : List.of("x |", "()", "x * y", "@t:", "@t:*", "@t:(@n:[0 1])", "%x", "x:y", "x\\", "x=>y")) {
            fails(text, 2, "Syntax error at offset");
        }
        fails("(*)", 1, "Syntax error");
        fails("$word", 1, "parameters need DIALECT 2");
        fails("x", 5, "DIALECT 5 is not supported");
    }

    @Test
    void limits() {
        for (int dialect = 1; dialect <= 2; dialect++) {
            assertEquals(
                    "x",
                    Trees.parse(
                            "(".repeat(Limits.QUERY_NESTING_MAX) + "x" + ")".repeat(Limits.QUERY_NESTING_MAX),
                            dialect));
            for (String opener : List.of("(", "-", "~", "(x|")) {
                fails(opener.repeat(100_000) + "x", dialect, "nesting limit of 256");
            }
            assertTrue(Trees.parse("x ".repeat(Limits.CLAUSES_MAX), dialect).startsWith("and(x x"));
            fails("x ".repeat(Limits.CLAUSES_MAX + 1), dialect, "limit of 16384 terms");
        }
        fails("@t:".repeat(100_000) + "x", 1, "nesting limit of 256");
        fails("@tag:{" + "x|".repeat(Limits.CLAUSES_MAX) + "x}", 2, "limit of 16384 terms");
        fails("é".repeat(Limits.QUERY_BYTES_MAX / 2 + 1), 2, "limit of 1048576 bytes");
        fails("$large $large", 2, "The parameters that the query uses exceed");
        fails("*=>[KNN 1000001 @v $vec]", 2, "an integer from 0 to 1000000");
    }

    @Test
    @Timeout(20)
    void longQueriesTakeLinearTime() {
        for (String part : List.of("the ", "the|", "the' ", "(the)", "@t:(the)", ". ")) {
            both(part.repeat(400_000 / part.length()) + "x", "x");
        }
        both("@" + "t|".repeat(200_000) + "t:x", "t:x");
        fails("@n:[" + "1".repeat(1_000_000) + "x]", 2, "expected a number");
    }

    @Test
    void addedClausesApplyBeforeKnn() {
        assertEquals("and(or(x y) n[1 1])", restricted("x|y", 2));
        assertEquals("and(not(x) n[1 1])", restricted("-x", 1));
        assertEquals("n[1 1]", restricted("*", 1));
        assertEquals("none", restricted("the", 1));
        assertEquals("knn(1 [1.0, 2.0] 0 d n[1 1])", restricted("(*)=>[KNN 1 @v $vec AS d]", 2));
        assertEquals("knn(1 [1.0, 2.0] 0 d and(=knn n[1 1]))", restricted("\"=>[KNN\" =>[KNN 1 @v $vec AS d]", 2));
    }

    private static String restricted(String text, int dialect) {
        return Trees.parse(QueryParser.restrict(Trees.query(text, dialect), INDEX, "@n:[1 1]"), dialect);
    }

    private static void parses(String text, String tree) {
        assertEquals(tree, Trees.parse(text, 2));
    }

    private static void both(String text, String tree) {
        differs(text, tree, tree);
    }

    private static void differs(String text, String inDialect1, String inDialect2) {
        assertEquals(inDialect1, Trees.parse(text, 1));
        parses(text, inDialect2);
    }

    private static void fails(String text, int dialect, String error) {
        String reply = assertThrows(SearchException.class, () -> Trees.parse(text, dialect))
                .reply();
        assertTrue(reply.contains(error), reply);
    }
}
