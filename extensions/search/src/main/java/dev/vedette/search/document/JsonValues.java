package dev.vedette.search.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts the matches of a JSON path to an attribute's type. Each match is a scalar or an array of scalars, and nulls are
 * skipped. Invalid input throws {@link InvalidValueException}.
 */
final class JsonValues {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private JsonValues() {}

    @FunctionalInterface
    private interface ScalarReader<T> {
        T read(JsonParser parser) throws IOException;
    }

    /** Returns null if the matches contain no value. */
    static Document.@Nullable Values parse(Attribute attribute, List<byte[]> matches) {
        try {
            return switch (attribute.type()) {
                case Attribute.Text _ -> {
                    List<String> texts = scalars(matches, JsonValues::string);
                    yield texts.isEmpty() ? null : new Document.Texts(texts);
                }
                case Attribute.Tag(char separator) -> {
                    List<String> values = scalars(matches, JsonValues::tag);
                    yield values.isEmpty() ? null : Scalars.tags(attribute, separator, values);
                }
                case Attribute.Numeric _ -> {
                    List<Double> numbers = scalars(matches, JsonValues::number);
                    yield numbers.isEmpty() ? null : new Document.Numbers(numbers);
                }
                case Attribute.Geo _ -> {
                    List<Document.Point> points = scalars(matches, parser -> Scalars.point(string(parser)));
                    yield points.isEmpty() ? null : new Document.Points(points);
                }
                case Attribute.Vector type -> {
                    List<float[]> vectors = JsonVectors.parse(type, matches);
                    yield vectors.isEmpty() ? null : new Document.Vectors(vectors);
                }
            };
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns a match as Redis loads it: a string unquoted, a boolean as 1 or 0, null as null, and the rest as JSON text. */
    static byte @Nullable [] plain(byte[] match) {
        return switch (match[0]) {
            case 'n' -> null;
            case 't' -> new byte[] {'1'};
            case 'f' -> new byte[] {'0'};
            case '"' -> unquote(match);
            default -> match;
        };
    }

    static JsonParser open(byte[] json) throws IOException {
        return FACTORY.createParser(json);
    }

    static double number(JsonParser parser) throws IOException {
        if (!parser.currentToken().isNumeric()) {
            throw unexpected("a number", parser);
        }
        return parser.getDoubleValue() + 0.0;
    }

    static InvalidValueException unexpected(String expected, JsonParser parser) throws IOException {
        String found = switch (parser.currentToken()) {
            case START_OBJECT -> "an object";
            case START_ARRAY -> "a nested array";
            case VALUE_STRING -> "the string " + Scalars.quote(parser.getText());
            default -> parser.getText();
        };
        return new InvalidValueException("expected " + expected + ", but found " + found);
    }

    private static byte[] unquote(byte[] match) {
        try (JsonParser parser = open(match)) {
            parser.nextToken();
            return parser.getText().getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static <T> List<T> scalars(List<byte[]> matches, ScalarReader<T> reader) throws IOException {
        List<T> values = new ArrayList<>();
        for (byte[] match : matches) {
            try (JsonParser parser = open(match)) {
                JsonToken token = parser.nextToken();
                if (token == JsonToken.START_ARRAY) {
                    token = parser.nextToken();
                }
                for (; token != null && token != JsonToken.END_ARRAY; token = parser.nextToken()) {
                    if (token != JsonToken.VALUE_NULL) {
                        values.add(reader.read(parser));
                    }
                }
            }
        }
        return values;
    }

    private static String string(JsonParser parser) throws IOException {
        if (parser.currentToken() != JsonToken.VALUE_STRING) {
            throw unexpected("a string", parser);
        }
        return parser.getText();
    }

    private static String tag(JsonParser parser) throws IOException {
        if (!parser.currentToken().isScalarValue()) {
            throw unexpected("a string, a boolean or a number", parser);
        }
        return parser.getText();
    }

    private static InvalidValueException unreadable(IOException e) {
        return new InvalidValueException("the JSON value cannot be read: " + e.getMessage());
    }
}
