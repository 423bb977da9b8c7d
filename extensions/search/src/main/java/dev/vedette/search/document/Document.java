package dev.vedette.search.document;

import java.util.List;
import java.util.Map;

/**
 * The valid, typed values of one key, ready for indexing.
 *
 * @param digest see {@link RawDocument#digest}
 * @param language the language for stemming, in lower case
 * @param values by attribute name; a missing or null attribute has no entry
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record Document(byte[] key, byte[] digest, double score, String language, Map<String, Values> values) {

    /** The values of one attribute. Only a JSON document can have several texts, numbers, points or vectors. */
    public sealed interface Values {}

    /** Texts as they are stored. */
    public record Texts(List<String> texts) implements Values {}

    /**
     * @param tags split and trimmed, and in lower case unless the attribute is CASESENSITIVE
     * @param original the first value before splitting, for sorting
     */
    public record Tags(List<String> tags, String original) implements Values {}

    public record Numbers(List<Double> numbers) implements Values {}

    public record Points(List<Point> points) implements Values {}

    /** Each vector has the attribute's dimensions, and finite elements. */
    public record Vectors(List<float[]> vectors) implements Values {}

    public record Point(double longitude, double latitude) {}
}
