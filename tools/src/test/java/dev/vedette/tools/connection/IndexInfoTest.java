package dev.vedette.tools.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The replies are scripted, not recorded from Redis. */
class IndexInfoTest {

    private static final String VECTOR =
            "identifier $.v attribute v type VECTOR algorithm HNSW data_type FLOAT32 dim 4 distance_metric COSINE M 16 ef_construction 200";

    private static Reply array(Object... elements) {
        return new Reply.Array(Stream.of(elements)
                .map(element -> element instanceof Reply reply ? reply : new Reply.Simple(element.toString()))
                .toList());
    }

    private static Reply words(String text) {
        return array((Object[]) text.split(" ", -1));
    }

    private static String command(Object... info) {
        return String.join(" ", new IndexInfo("i", array(info)).createCommand());
    }

    private static String withAttribute(String attribute) {
        return command("index_definition", words("key_type HASH"), "attributes", array(words(attribute)));
    }

    @Test
    void aHashIndexKeepsItsOptions() {
        assertEquals(
                "FT.CREATE i ON HASH PREFIX 2 a: b: FILTER @n>1 LANGUAGE german SCORE 0.5 NOFREQS STOPWORDS 0 SCHEMA"
                        + " title TEXT WEIGHT 2 NOSTEM INDEXMISSING SORTABLE UNF tags AS t TAG SEPARATOR ; CASESENSITIVE n NUMERIC SORTABLE NOINDEX",
                command(
                        "index_name", "i",
                        "index_options", array("NOFREQS"),
                        "index_definition",
                                array(
                                        "key_type",
                                        "HASH",
                                        "prefixes",
                                        words("a: b:"),
                                        "filter",
                                        "@n>1",
                                        "default_language",
                                        "german",
                                        "language_field",
                                        "__language",
                                        "default_score",
                                        "0.5",
                                        "indexes_all",
                                        "false"),
                        "attributes",
                                array(
                                        words(
                                                "identifier title attribute title type TEXT WEIGHT 2 SORTABLE UNF NOSTEM INDEXMISSING"),
                                        words("identifier tags attribute t type TAG SEPARATOR ; CASESENSITIVE"),
                                        words("identifier n attribute n type NUMERIC SORTABLE NOINDEX")),
                        "num_docs", new Reply.Int(3),
                        "stopwords_list", array()));
    }

    @Test
    void aJsonIndexKeepsItsVectorOptionsAndHasNoSeparator() {
        assertEquals(
                "FT.CREATE i ON JSON SCHEMA $.t AS t TAG $.v AS v VECTOR HNSW 10 TYPE FLOAT32 DIM 4 DISTANCE_METRIC COSINE M 16 EF_CONSTRUCTION 200",
                command(
                        "index_definition", words("key_type JSON"),
                        "attributes", array(words("identifier $.t attribute t type TAG SEPARATOR "), words(VECTOR))));
    }

    @Test
    void anUnknownOrMissingOptionIsNamed() {
        assertTrue(refusal(VECTOR + " compression LVQ8").contains("COMPRESSION"));
        assertTrue(refusal("identifier v attribute v type VECTOR").contains("omits the vector options of \"v\""));
    }

    private static String refusal(String attribute) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> withAttribute(attribute))
                .getMessage());
    }

    @Test
    void aDamagedAttributeGivesACommandOrAReason() {
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            List<String> tokens = new ArrayList<>(List.of(VECTOR.split(" ", -1)));
            for (int left = 1 + random.nextInt(3); left > 0; left--) {
                tokens.remove(random.nextInt(tokens.size()));
            }
            String result;
            try {
                result = withAttribute(String.join(" ", tokens));
            } catch (IllegalArgumentException refused) {
                result = String.valueOf(refused.getMessage());
            }
            assertTrue(result.matches("FT\\.(CREATE i ON HASH SCHEMA|INFO) .*"), "seed " + seed + ": " + result);
        }
    }
}
