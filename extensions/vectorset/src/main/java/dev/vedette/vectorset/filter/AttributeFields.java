package dev.vedette.vectorset.filter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads some top-level fields of a JSON object as operands. Thread-safe. */
record AttributeFields(Map<String, Integer> indexes) {

    private static final JsonFactory JSON = new JsonFactory();

    /** Returns the values by index, or null if one is missing or contains an object. Text after the last needed field is not checked. */
    Object @Nullable [] read(byte[] json) {
        Object[] values = new Object[indexes.size()];
        if (values.length == 0) {
            return values;
        }
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            for (int missing = values.length; missing > 0; ) {
                if (parser.nextToken() != JsonToken.FIELD_NAME) {
                    return null;
                }
                Integer index = indexes.get(parser.currentName());
                parser.nextToken();
                if (index == null || values[index] != null) {
                    parser.skipChildren();
                    continue;
                }
                Object value = operand(parser);
                if (value == null) {
                    return null;
                }
                values[index] = value;
                missing--;
            }
            return values;
        } catch (IOException notJson) {
            return null;
        }
    }

    private static @Nullable Object operand(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_STRING -> parser.getText();
            case VALUE_TRUE -> Operator.TRUE;
            case VALUE_FALSE -> Operator.FALSE;
            case VALUE_NULL -> Operator.NULL;
            case START_ARRAY -> list(parser);
            default -> null;
        };
    }

    private static @Nullable List<Object> list(JsonParser parser) throws IOException {
        List<Object> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            Object element = operand(parser);
            if (element == null) {
                return null;
            }
            list.add(element);
        }
        return list;
    }
}
