package dev.vedette.search.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.KeyContent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RawDocumentTest {

    private static final long NOW = 1000;
    private static final String FLOATS = "VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2";
    private static final String BYTES = "VECTOR FLAT 6 TYPE INT8 DIM 2 DISTANCE_METRIC L2";

    private static KeyContent hash(Map<String, String> fields) {
        return new TestContent(-1, null, fields, Map.of());
    }

    /** Returns a document in which every path has these matches. Apostrophes stand for quotes. */
    private static KeyContent json(String... matches) {
        List<byte[]> texts = Arrays.stream(matches)
                .map(text -> text.replace('\'', '"').getBytes(UTF_8))
                .toList();
        return new TestContent(-1, _ -> texts, Map.of(), Map.of());
    }

    private static IndexDefinition index(String arguments) {
        return DefinitionParser.create(Args.of(("FT.CREATE i " + arguments).split(" ")), _ -> null);
    }

    private static RawDocument copy(String arguments, KeyContent content) {
        return requireNonNull(RawDocument.copy(index(arguments), "doc:1".getBytes(UTF_8), content, NOW));
    }

    private static Document.@Nullable Values hashValue(String type, String value) {
        return requireNonNull(copy("SCHEMA f " + type, hash(Map.of("f", value))).parse())
                .values()
                .get("f");
    }

    private static Document.@Nullable Values jsonValue(String type, String... matches) {
        return requireNonNull(
                        copy("ON JSON SCHEMA $.x AS f " + type, json(matches)).parse())
                .values()
                .get("f");
    }

    private static Object[] vectors(Document.@Nullable Values values) {
        return ((Document.Vectors) requireNonNull(values)).vectors().toArray();
    }

    private static void assertInvalid(String cause, Runnable parse) {
        String reason = assertThrows(SearchException.class, parse::run).reply();
        assertTrue(reason.contains("attribute `f`") && reason.contains(cause), reason);
    }

    @Test
    void convertsHashFields() {
        assertEquals(new Document.Tags(List.of("a b", "c"), " A b,,c , C"), hashValue("TAG", " A b,,c , C"));
        assertEquals(
                new Document.Tags(List.of("A", ""), "A;"), hashValue("TAG SEPARATOR ; CASESENSITIVE INDEXEMPTY", "A;"));
        assertEquals(new Document.Tags(List.of(), ""), hashValue("TAG", ""));
        assertEquals(new Document.Numbers(List.of(0.0)), hashValue("NUMERIC", "-0"));
        assertEquals(new Document.Points(List.of(new Document.Point(-1.5, 2))), hashValue("GEO", "-1.5, 2"));
        assertEquals(hashValue("GEO", "1,2"), hashValue("GEO", "1 2"));
        assertArrayEquals(new float[][] {{97, 98}}, vectors(hashValue(BYTES, "ab")));
    }

    @Test
    void convertsJsonMatches() {
        assertEquals(
                new Document.Texts(List.of("a\n", "b", "c")), jsonValue("TEXT", "['a\\n',null,'b']", "null", "'c'"));
        assertEquals(new Document.Tags(List.of("a,b", "true", "1.5"), "A,b"), jsonValue("TAG", "['A,b',true,1.5]"));
        assertEquals(new Document.Tags(List.of("a", "b"), "a| b"), jsonValue("TAG SEPARATOR |", "'a| b'"));
        assertEquals(new Document.Numbers(List.of(1.0, 2.5)), jsonValue("NUMERIC", "1", "2.5"));
        for (String type : List.of("TEXT", "TAG", "NUMERIC", "GEO", FLOATS)) {
            assertNull(jsonValue(type));
            assertNull(jsonValue(type, "null"));
        }
        assertNull(jsonValue("TAG", "[]"));
    }

    @Test
    void readsJsonVectorsInEveryShape() {
        float[][] two = {{1, 2}, {3, 4}};
        assertArrayEquals(two, vectors(jsonValue(FLOATS, "[1,2]", "null", "[3,4.0]")));
        assertArrayEquals(two, vectors(jsonValue(FLOATS, "[[1,2],null,[3,4]]")));
        assertArrayEquals(new float[][] {{1, 2}}, vectors(jsonValue(FLOATS, "1", "2")));
        assertArrayEquals(
                new float[][] {{1, 205f / 2048}}, vectors(jsonValue(FLOATS.replace("FLOAT32", "BFLOAT16"), "[1,0.1]")));
    }

    @Test
    void anInvalidValueFailsTheDocument() {
        assertInvalid("'abc' is not a number", () -> hashValue("NUMERIC", "abc"));
        assertInvalid("'' is not a number", () -> hashValue("NUMERIC", ""));
        assertInvalid("longitude,latitude", () -> hashValue("GEO", "12"));
        assertInvalid("out of range", () -> hashValue("GEO", "0,86"));
        assertInvalid("has 3 bytes", () -> hashValue(FLOATS, "abc"));
        assertInvalid("longer than", () -> hashValue("TAG", "x".repeat(32_001)));
        assertInvalid("found the string '1'", () -> jsonValue("NUMERIC", "'1'"));
        assertInvalid("found 1", () -> jsonValue("TEXT", "['a',1]"));
        assertInvalid("found an object", () -> jsonValue("TAG", "{}"));
        assertInvalid("found a nested array", () -> jsonValue("TAG", "[['a']]"));
        assertInvalid("has 3 elements", () -> jsonValue(FLOATS, "[1,2,3]"));
        assertInvalid("has 0 elements", () -> jsonValue(FLOATS, "[]"));
        assertInvalid("found null", () -> jsonValue(FLOATS, "[1,null]"));
        assertInvalid("too large", () -> jsonValue(FLOATS, "[1,1e39]"));
        assertInvalid("not an integer from -128 to 127", () -> jsonValue(BYTES, "[1,128]"));
    }

    @Test
    void aFailingPathIsReportedOnlyByParse() {
        JsonDocument failing = _ -> {
            throw new IllegalArgumentException("too many matches");
        };
        RawDocument raw = copy("ON JSON SCHEMA $..x AS f TAG", new TestContent(-1, failing, Map.of(), Map.of()));
        assertInvalid("too many matches", raw::parse);
    }

    @Test
    void skipsTheOtherKeyType() {
        assertNull(RawDocument.copy(index("SCHEMA f TAG"), new byte[1], json("1"), NOW));
        assertNull(RawDocument.copy(index("ON JSON SCHEMA f TAG"), new byte[1], hash(Map.of()), NOW));
    }

    @Test
    void filtersByAttributesFieldsAndTheKey() {
        String index = "FILTER @n>9&&@kind=='a'&&startswith(@__key,'doc:') SCHEMA age AS n NUMERIC p GEO";
        assertNotNull(copy(index, hash(Map.of("age", "10", "kind", "a"))).parse());
        assertNull(copy(index, hash(Map.of("age", "9", "kind", "a", "p", "invalid")))
                .parse());
        assertNull(copy(index, hash(Map.of("age", "10"))).parse());
        assertNotNull(
                copy("ON JSON FILTER @f=='a' SCHEMA $.x AS f TAG", json("'a'")).parse());
    }

    @Test
    void anInvalidScoreOrLanguageSelectsTheDefault() {
        String index = "SCORE 0.5 SCORE_FIELD s LANGUAGE_FIELD l SCHEMA f TEXT";
        Document own = requireNonNull(
                copy(index, hash(Map.of("s", "0.25", "l", "German"))).parse());
        assertEquals(List.of(0.25, "german"), List.of(own.score(), own.language()));
        Document invalid = requireNonNull(
                copy(index, hash(Map.of("s", "high", "l", "klingon"))).parse());
        assertEquals(List.of(0.5, "english"), List.of(invalid.score(), invalid.language()));
    }

    @Test
    void reportsTheNextExpiryOfACopiedField() {
        Map<String, String> fields = Map.of("expired", "x", "late", "x", "s", "1", "other", "x");
        Map<String, Long> expiries = Map.of("expired", 5L, "late", 4000L, "s", 3000L, "other", 2000L);
        RawDocument raw =
                copy("SCORE_FIELD s SCHEMA expired TAG late TAG", new TestContent(-1, null, fields, expiries));
        assertEquals(3000, raw.nextExpiryMillis());
        assertEquals(
                List.of("late"),
                List.copyOf(requireNonNull(raw.parse()).values().keySet()));
        assertEquals(-1, copy("SCHEMA late TAG", hash(fields)).nextExpiryMillis());
    }

    @Test
    void loadsFieldsAsRedisReturnsThem() {
        String json = "ON JSON SCHEMA $.x AS f TAG";
        assertEquals("v", load("SCHEMA x AS f TAG", hash(Map.of("x", "v")), "f", 2));
        assertEquals("v", load("SCHEMA x AS f TAG", hash(Map.of("y", "v")), "y", 2));
        assertEquals("a\"b", load(json, json("'a\\'b'", "'c'"), "f", 2));
        assertEquals("[1,true]", load(json, json("[1,true]"), "$.y", 2));
        assertEquals("1", load(json, json("true"), "f", 2));
        assertEquals("[1,true]", load(json, json("1", "true"), "f", 3));
        assertNull(load(json, json("null"), "f", 2));
        assertNull(load(json, json(), "f", 2));
        assertNull(load(json, json("1"), "unknown", 2));
    }

    private static @Nullable String load(String index, KeyContent content, String source, int dialect) {
        byte[] value = Projection.load(index(index), content, source, dialect, NOW);
        return value == null ? null : new String(value, UTF_8);
    }
}
