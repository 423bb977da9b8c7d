package dev.vedette.search.document;

import dev.vedette.search.schema.Attribute;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Converts a hash field to its attribute's type. Invalid input throws {@link InvalidValueException}. */
final class HashValues {

    private HashValues() {}

    static Document.Values parse(Attribute attribute, byte[] value) {
        return switch (attribute.type()) {
            case Attribute.Text _ -> new Document.Texts(List.of(text(value)));
            case Attribute.Tag(char separator) -> Scalars.tags(attribute, separator, List.of(text(value)));
            case Attribute.Numeric _ -> new Document.Numbers(List.of(number(text(value))));
            case Attribute.Geo _ -> new Document.Points(List.of(Scalars.point(text(value))));
            case Attribute.Vector vector -> new Document.Vectors(List.of(vector(vector, value)));
        };
    }

    static String text(byte[] value) {
        return new String(value, StandardCharsets.UTF_8);
    }

    private static double number(String text) {
        double number = Scalars.number(text);
        if (Double.isNaN(number)) {
            throw new InvalidValueException(Scalars.quote(text) + " is not a number");
        }
        return number;
    }

    private static float[] vector(Attribute.Vector type, byte[] blob) {
        int expected = type.dimensions() * type.elementType().bytes();
        if (blob.length != expected) {
            throw new InvalidValueException("the vector has " + blob.length + " bytes, but " + type.dimensions()
                    + " elements of " + type.elementType() + " need " + expected);
        }
        return Scalars.requireFinite(type.elementType().decode(blob));
    }
}
