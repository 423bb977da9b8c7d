package dev.vedette.search.engine.fields;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.commands.Args;
import dev.vedette.search.document.RawDocument;
import dev.vedette.search.document.TestContent;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.document.Field;
import org.apache.lucene.index.MultiReader;
import org.junit.jupiter.api.Test;

class FieldsVersionTest {

    @Test
    void aChangeOfTheIndexedFieldsNeedsANewVersion() throws IOException {
        String create = "FT.CREATE i SCHEMA t TEXT WEIGHT 2 PHONETIC dm:en SORTABLE g TAG n NUMERIC p GEO"
                + " m TAG INDEXMISSING v VECTOR HNSW 6 TYPE INT8 DIM 2 DISTANCE_METRIC COSINE";
        IndexDefinition definition = DefinitionParser.create(Args.of(create.split(" ")), _ -> null);
        Map<String, String> hash = Map.of(
                "t", "The Dogs' running\nice-cream a\\-b x_1 dogs", "g", "A, b c", "n", "-1.5", "p", "2,48", "v", "ab");
        RawDocument raw = requireNonNull(
                RawDocument.copy(definition, "k".getBytes(UTF_8), new TestContent(-1, null, hash, Map.of()), 0));
        List<String> parts = new ArrayList<>();
        for (Field field :
                DocumentFields.of(definition, requireNonNull(raw.parse()), new VectorFields(new MultiReader()))) {
            parts.add(field.name() + " " + field.fieldType() + " " + field.binaryValue() + " " + field.numericValue());
            TokenStream tokens = field.tokenStreamValue();
            if (tokens != null) {
                tokens.reset();
                while (tokens.incrementToken()) {
                    parts.add(field.name() + " " + tokens.reflectAsString(false));
                }
            }
        }
        parts.sort(null);
        assertEquals(
                "1 a894a8c6",
                FieldNames.VERSION + " " + Integer.toHexString(parts.hashCode()),
                "Cached indexes have other fields; increase FieldNames.VERSION, then update this test");
    }
}
