package dev.vedette.search.document;

import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute;
import dev.vedette.syntax.Doubles;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The value syntax that hashes and JSON documents share. Invalid input throws {@link InvalidValueException}. */
final class Scalars {

    /** Just below Lucene's limit for a term. */
    private static final int TAG_BYTES_MAX = 32_000;

    /** The bound of Web Mercator, as in GEOADD. */
    private static final double LATITUDE_MAX = 85.05112878;

    private Scalars() {}

    /** Splits each value into tags, and removes duplicates. {@code values} must not be empty. */
    static Document.Tags tags(Attribute attribute, char separator, List<String> values) {
        Set<String> tags = new LinkedHashSet<>();
        for (String value : values) {
            if (separator == 0) {
                addTag(attribute, value, tags);
                continue;
            }
            for (int start = 0; start <= value.length(); ) {
                int found = value.indexOf(separator, start);
                int end = found < 0 ? value.length() : found;
                addTag(attribute, value.substring(start, end).trim(), tags);
                start = end + 1;
            }
        }
        return new Document.Tags(List.copyOf(tags), values.getFirst());
    }

    private static void addTag(Attribute attribute, String text, Set<String> tags) {
        if (text.isEmpty() && !attribute.has(Attribute.Option.INDEXEMPTY)) {
            return;
        }
        String tag = attribute.has(Attribute.Option.CASESENSITIVE) ? text : text.toLowerCase(Locale.ROOT);
        if (tag.length() > TAG_BYTES_MAX / 3 && tag.getBytes(StandardCharsets.UTF_8).length > TAG_BYTES_MAX) {
            throw new InvalidValueException("a tag is longer than " + TAG_BYTES_MAX + " bytes");
        }
        tags.add(tag);
    }

    /** Parses {@code longitude,latitude}. As in Redis, a space may replace the comma. */
    static Document.Point point(String text) {
        String trimmed = text.trim();
        int comma = trimmed.indexOf(',');
        int split = comma >= 0 ? comma : trimmed.indexOf(' ');
        double longitude =
                split < 0 ? Double.NaN : number(trimmed.substring(0, split).trim());
        double latitude =
                split < 0 ? Double.NaN : number(trimmed.substring(split + 1).trim());
        if (Double.isNaN(longitude) || Double.isNaN(latitude)) {
            throw new InvalidValueException(quote(text) + " is not of the form longitude,latitude");
        }
        if (Math.abs(longitude) > 180 || Math.abs(latitude) > LATITUDE_MAX) {
            throw new InvalidValueException(quote(text) + " is out of range: the limits are 180 for longitude and "
                    + LATITUDE_MAX + " for latitude");
        }
        return new Document.Point(longitude, latitude);
    }

    /** Returns NaN if the text is not a number. Negative zero becomes zero, because Lucene orders the two. */
    static double number(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return Doubles.parse(bytes, 0, bytes.length) + 0.0;
    }

    static float[] requireFinite(float[] vector) {
        for (int i = 0; i < vector.length; i++) {
            if (!Float.isFinite(vector[i])) {
                throw new InvalidValueException("element " + i + " of the vector is NaN, infinite or too large");
            }
        }
        return vector;
    }

    static String quote(String text) {
        return "'" + SearchException.excerpt(text) + "'";
    }
}
