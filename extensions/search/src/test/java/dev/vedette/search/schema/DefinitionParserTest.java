package dev.vedette.search.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class DefinitionParserTest {

    private static final String VECTOR = "SCHEMA v VECTOR ";

    private static @Nullable String pathError(String path) {
        return path.endsWith("[") ? "unexpected end" : null;
    }

    private static IndexDefinition create(String arguments) {
        return DefinitionParser.create(
                Args.of(("FT.CREATE i " + arguments).split(" ")), DefinitionParserTest::pathError);
    }

    private static IndexDefinition alter(IndexDefinition old, String arguments, boolean skipExisting) {
        Args args = Args.of(("FT.ALTER i " + arguments).split(" "));
        return DefinitionParser.alter(old, args, skipExisting, DefinitionParserTest::pathError);
    }

    private static String written(IndexDefinition definition) {
        return Arrays.stream(DefinitionWriter.command(definition))
                .map(argument -> new String(argument, UTF_8))
                .collect(Collectors.joining(" "));
    }

    private static void assertRefused(String start, Executable command) {
        String reply = assertThrows(SearchException.class, command, start).reply();
        assertTrue(reply.startsWith(start), reply);
    }

    private static void assertRefused(String start, String arguments) {
        assertRefused(start, () -> create(arguments));
    }

    @Test
    void acceptsOptionsInAnyOrderAndCase() {
        assertEquals(
                "FT.CREATE i ON JSON PREFIX 2 a: b: FILTER @n>1 LANGUAGE german LANGUAGE_FIELD $.l SCORE 0.5 SCORE_FIELD $.s"
                        + " NOOFFSETS NOFREQS STOPWORDS 2 a z SCHEMA $.t AS t TEXT WEIGHT 2.5 SORTABLE UNF NOSTEM INDEXEMPTY"
                        + " $.g TAG SEPARATOR | CASESENSITIVE INDEXMISSING $.n AS n NUMERIC SORTABLE NOINDEX $.p GEO",
                written(create(
                        "nofreqs stopwords 2 Z a score_field $.s score .5 language_field $.l language German filter @n>1"
                                + " prefix 2 a: b: skipinitialscan nooffsets on json schema $.t as t text indexempty sortable unf"
                                + " weight 2.5 nostem $.g tag indexmissing casesensitive separator | $.n as n numeric noindex sortable"
                                + " $.p geo")));
    }

    @Test
    void fillsInVectorDefaultsAndSkipsTuningHints() {
        assertEquals(
                "FT.CREATE i ON HASH PREFIX 1  SCHEMA v VECTOR HNSW 12 TYPE FLOAT16 DIM 3 DISTANCE_METRIC IP M 16"
                        + " EF_CONSTRUCTION 200 EF_RUNTIME 10 INDEXMISSING",
                written(
                        create(
                                VECTOR
                                        + "hnsw 12 initial_cap 5 dim 3 epsilon 0.01 distance_metric ip block_size 9 type float16 indexmissing")));
    }

    @Test
    void readsAKeywordAsAnIdentifierIfANameAndATypeFollow() {
        IndexDefinition definition = create("SCHEMA t TEXT weight AS w NUMERIC SORTABLE as AS tag TAG");
        assertEquals(
                List.of("t", "w", "tag"),
                definition.attributes().stream().map(Attribute::name).toList());
        assertRefused("Field `sortable` cannot be named `as`", "SCHEMA sortable AS as TAG");
    }

    @Test
    void usesTheErrorsOfRedis() {
        assertRefused("No schema found", "ON HASH");
        assertRefused("Fields arguments are missing", "SCHEMA");
        assertRefused("Unknown argument `FAST`", "FAST SCHEMA a TAG");
        assertRefused("Invalid rule type", "ON SET SCHEMA a TAG");
        assertRefused("Invalid score", "SCORE 2 SCHEMA a TAG");
        assertRefused("Invalid expression", "FILTER @a> SCHEMA a TAG");
        assertRefused("Bad arguments for PREFIX: Expected an argument", "PREFIX 2000000000 SCHEMA a TAG");
        assertRefused("Field `b` does not have a type", "SCHEMA a TAG b");
        assertRefused("Invalid field type for field `a`", "SCHEMA a DATE");
        assertRefused("Duplicate field in schema - a", "SCHEMA a TAG b AS a TEXT");
        assertRefused("Bad arguments for weight: Could not convert", "SCHEMA a TEXT WEIGHT heavy");
        assertRefused("Tag separator must be a single character. Got `ab`", "SCHEMA a TAG SEPARATOR ab");
        assertRefused("Field `a` cannot be defined with both", "SCHEMA a TAG NOINDEX INDEXMISSING");
        assertRefused("Invalid JSONPath '$[' in attribute 'a' in index 'i'", "ON JSON SCHEMA $[ AS a TAG");
        assertRefused("Bad number of arguments for vector similarity index", VECTOR + "FLAT 1 DIM");
        assertRefused("Expected 6 parameters but got 2", VECTOR + "FLAT 6 DIM 2");
        assertRefused("Bad arguments for algorithm FLAT: `M`", VECTOR + "FLAT 2 M 2");
        assertRefused(
                "Missing mandatory parameter: cannot create HNSW index without specifying DIM",
                VECTOR + "HNSW 4 TYPE INT8 DISTANCE_METRIC L2");
    }

    @Test
    void refusesMissingFeaturesByName() {
        assertRefused("TEMPORARY is not supported", "TEMPORARY 10 SCHEMA a TAG");
        assertRefused("PAYLOAD_FIELD is not supported", "PAYLOAD_FIELD p SCHEMA a TAG");
        assertRefused("Invalid language: `klingon`", "LANGUAGE klingon SCHEMA a TAG");
        assertRefused("Matcher Format", "SCHEMA a TEXT PHONETIC dm:xx");
        assertRefused("The type GEOSHAPE", "SCHEMA a GEOSHAPE FLAT");
        assertRefused("The vector algorithm SVS-VAMANA", VECTOR + "SVS-VAMANA 2 DIM 2");
    }

    @Test
    void appliesTheLimitsToTheAlteredDefinitionToo() {
        IndexDefinition widest = create(IntStream.range(0, Limits.ATTRIBUTES_MAX)
                .mapToObj(i -> "f" + i + " TAG")
                .collect(Collectors.joining(" ", "SCHEMA ", "")));
        assertRefused("Schema is limited to 1024 fields", () -> alter(widest, "SCHEMA ADD more TAG", false));
        String half = "x".repeat(DefinitionParser.DEFINITION_BYTES_MAX / 2);
        IndexDefinition large = create("SCHEMA " + half + " TAG");
        assertRefused("An index definition is limited", () -> alter(large, "SCHEMA ADD y" + half + " TAG", false));
        assertRefused("Bad arguments for vector similarity FLAT index `DIM`", VECTOR + "FLAT 2 DIM 32769");
    }

    @Test
    void alterAppendsAttributes() {
        IndexDefinition old = create("SKIPINITIALSCAN SCHEMA a TAG");
        IndexDefinition altered = alter(old, "SKIPINITIALSCAN SCHEMA ADD b GEO", false);
        assertEquals("FT.CREATE i ON HASH PREFIX 1  SCHEMA a TAG b GEO", written(altered));
        assertFalse(altered.options().contains(IndexDefinition.Option.SKIPINITIALSCAN));
        assertEquals(written(altered), written(alter(altered, "SCHEMA ADD b GEO", true)));
        assertRefused("Duplicate field in schema - b", () -> alter(altered, "SCHEMA ADD b GEO", false));
        assertRefused("ALTER must be followed by SCHEMA", () -> alter(old, "ADD b GEO", false));
        assertRefused("Unknown action passed to ALTER SCHEMA", () -> alter(old, "SCHEMA DROP a", false));
        assertRefused("No fields provided", () -> alter(old, "SCHEMA ADD", false));
    }
}
