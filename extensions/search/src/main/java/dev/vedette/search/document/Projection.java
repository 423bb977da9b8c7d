package dev.vedette.search.document;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.syntax.ByteText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the fields that RETURN and LOAD name. Thread: the event loop. */
public final class Projection {

    /** From this dialect on, a JSON path returns all of its matches. */
    public static final int ALL_MATCHES_DIALECT = 3;

    private Projection() {}

    /**
     * Returns a hash field unchanged. For JSON, returns the first match: a string unquoted, a boolean as 1 or 0, and any other
     * value as JSON text. From dialect 3 on, returns a JSON array of all matches instead.
     *
     * @param source an attribute's name, a hash field, or a JSON path that starts with {@code $}
     * @return null if the value is missing, has expired or is a JSON null
     * @throws SearchException if the JSON path is invalid or exceeds a limit
     */
    public static byte @Nullable [] load(
            IndexDefinition definition, KeyContent content, String source, int dialect, long nowMillis) {
        String identifier = identifier(definition, source);
        if (identifier == null) {
            return null;
        }
        JsonDocument json = content.json();
        if (json == null) {
            return content.field(identifier.getBytes(StandardCharsets.UTF_8), nowMillis);
        }
        List<byte[]> matches;
        try {
            matches = json.select(identifier);
        } catch (IllegalArgumentException e) {
            throw new SearchException(
                    "Could not load " + Scalars.quote(source) + ": " + ByteText.decode(String.valueOf(e.getMessage())));
        }
        if (matches.isEmpty()) {
            return null;
        }
        return dialect >= ALL_MATCHES_DIALECT ? array(matches) : JsonValues.plain(matches.getFirst());
    }

    /** Returns a whole document as the value of {@code $}. */
    public static byte[] whole(JsonDocument json, int dialect) {
        try {
            List<byte[]> root = json.select("$");
            return dialect >= ALL_MATCHES_DIALECT ? array(root) : root.getFirst();
        } catch (IllegalArgumentException tooLarge) {
            throw new SearchException("Cannot return a document: " + tooLarge.getMessage());
        }
    }

    /** Returns the scalar that an array of all matches starts with, or else the array's text. Returns null for a JSON null. */
    public static @Nullable String first(byte[] matches) {
        try (JsonParser parser = JsonValues.open(matches)) {
            JsonToken token = parser.nextToken();
            while (token == JsonToken.START_ARRAY) {
                token = parser.nextToken();
            }
            return switch (token) {
                case VALUE_NULL -> null;
                case VALUE_TRUE -> "1";
                case VALUE_FALSE -> "0";
                default -> token.isScalarValue() ? ByteText.encode(parser.getText()) : ByteText.of(matches);
            };
        } catch (IOException e) {
            throw new SearchException("Could not load a JSON value: " + e.getMessage());
        }
    }

    /** Returns the hash field or JSON path that a source refers to, or null if it refers to none. */
    static @Nullable String identifier(IndexDefinition definition, String source) {
        Attribute attribute = definition.attribute(source);
        if (attribute != null) {
            return attribute.identifier();
        }
        return definition.keyType() == IndexDefinition.KeyType.HASH || source.startsWith("$") ? source : null;
    }

    private static byte[] array(List<byte[]> matches) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] match : matches) {
            out.write(out.size() == 0 ? '[' : ',');
            out.writeBytes(match);
        }
        out.write(']');
        return out.toByteArray();
    }
}
