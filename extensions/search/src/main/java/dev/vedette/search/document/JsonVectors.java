package dev.vedette.search.document;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.ElementType;
import dev.vedette.syntax.Doubles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads vectors from the matches of a JSON path. A match is an array of numbers or an array of such arrays. Matches that are
 * numbers, as those of {@code $.v[*]}, form one vector.
 */
final class JsonVectors {

    private final Attribute.Vector type;
    private final List<float[]> vectors = new ArrayList<>();
    private float[] elements = new float[0];
    private int count;

    private JsonVectors(Attribute.Vector type) {
        this.type = type;
    }

    static List<float[]> parse(Attribute.Vector type, List<byte[]> matches) throws IOException {
        JsonVectors reader = new JsonVectors(type);
        for (byte[] match : matches) {
            try (JsonParser parser = JsonValues.open(match)) {
                reader.match(parser);
            }
        }
        if (reader.count > 0) {
            reader.finishVector();
        }
        return reader.vectors;
    }

    private void match(JsonParser parser) throws IOException {
        JsonToken token = parser.nextToken();
        if (token == JsonToken.VALUE_NULL) {
            return;
        }
        if (token.isNumeric()) {
            add(parser);
            return;
        }
        if (token != JsonToken.START_ARRAY || count > 0) {
            throw JsonValues.unexpected("an array of numbers", parser);
        }
        if (parser.nextToken() != JsonToken.START_ARRAY) {
            restOfArray(parser);
            return;
        }
        for (token = parser.currentToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            if (token == JsonToken.START_ARRAY) {
                parser.nextToken();
                restOfArray(parser);
            } else if (token != JsonToken.VALUE_NULL) {
                throw JsonValues.unexpected("an array of numbers", parser);
            }
        }
    }

    private void restOfArray(JsonParser parser) throws IOException {
        while (parser.currentToken() != JsonToken.END_ARRAY) {
            add(parser);
            parser.nextToken();
        }
        finishVector();
    }

    private void add(JsonParser parser) throws IOException {
        float element = round(JsonValues.number(parser), type.elementType());
        if (count == 0) {
            elements = new float[type.dimensions()];
        }
        if (count < elements.length) {
            elements[count] = element;
        }
        count++;
    }

    private void finishVector() {
        if (count != type.dimensions()) {
            throw new InvalidValueException("the vector has " + count + " elements, but DIM is " + type.dimensions());
        }
        vectors.add(Scalars.requireFinite(elements));
        count = 0;
    }

    /** Rounds to the element type, so that a query's blob of the same numbers has distance 0. */
    private static float round(double value, ElementType elementType) {
        return switch (elementType) {
            case FLOAT32, FLOAT64 -> (float) value;
            case FLOAT16 -> Float.float16ToFloat(Float.floatToFloat16((float) value));
            case BFLOAT16 -> {
                int bits = Float.floatToIntBits((float) value);
                int halfToEven = 0x7fff + ((bits >>> 16) & 1);
                yield Float.intBitsToFloat((bits + halfToEven) & 0xffff0000);
            }
            case INT8 -> integer(value, Byte.MIN_VALUE, Byte.MAX_VALUE);
            case UINT8 -> integer(value, 0, 255);
        };
    }

    private static float integer(double value, int min, int max) {
        if (value != Math.rint(value) || value < min || value > max) {
            throw new InvalidValueException(Doubles.text(value) + " is not an integer from " + min + " to " + max);
        }
        return (float) value;
    }
}
