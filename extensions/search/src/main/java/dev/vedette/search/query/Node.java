package dev.vedette.search.query;

import dev.vedette.search.schema.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A parsed query whose parameters are substituted and whose attributes exist and have the right type. Words are unescaped
 * and in lower case, and stop words are removed. A list of {@code fields} holds the TEXT attributes to search.
 */
public sealed interface Node {

    /** Returns this node with the function applied to the operands of its Boolean operator or its weight. */
    default Node mapOperands(UnaryOperator<Node> function) {
        return switch (this) {
            case And and -> new And(map(and.children(), function));
            case Or or -> new Or(map(or.children(), function));
            case Not not -> new Not(function.apply(not.child()));
            case Optional optional -> new Optional(function.apply(optional.child()));
            case Weighted weighted -> new Weighted(function.apply(weighted.child()), weighted.weight());
            default -> this;
        };
    }

    private static List<Node> map(List<Node> nodes, UnaryOperator<Node> function) {
        List<Node> mapped = new ArrayList<>(nodes);
        mapped.replaceAll(function);
        return mapped;
    }

    record All() implements Node {}

    record None() implements Node {}

    record And(List<Node> children) implements Node {}

    record Or(List<Node> children) implements Node {}

    record Not(Node child) implements Node {}

    /** Matches every document, and adds the child's score to those that it matches. */
    record Optional(Node child) implements Node {}

    record Weighted(Node child, double weight) implements Node {}

    /** A word or a pattern in any of the fields. */
    record Text(List<Attribute> fields, Pattern pattern, boolean stemmed, boolean phonetic) implements Node {}

    /**
     * Words near each other in one field. An exact phrase has a slop of 0, is in order and is not stemmed.
     *
     * @param words each is a {@link Text}, or an {@link Or} of them
     * @param slop the number of other words that may lie between them, or -1 for any number
     */
    record Near(List<Node> words, int slop, boolean inOrder) implements Node {}

    /** Any of the tags, which are in lower case unless the attribute is CASESENSITIVE. */
    record Tags(Attribute field, List<Pattern> patterns) implements Node {}

    record Range(Attribute field, double min, boolean minInclusive, double max, boolean maxInclusive) implements Node {}

    record Radius(Attribute field, double longitude, double latitude, double meters) implements Node {}

    record Missing(Attribute field) implements Node {}

    /** @param distanceName the property that receives the distance, if any */
    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    record VectorRange(
            Attribute field,
            float[] vector,
            double radius,
            @Nullable String distanceName) implements Node {}

    /**
     * The nearest documents among those that match the filter. Occurs only at the root.
     *
     * @param efRuntime 0 for the attribute's default
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    record Nearest(Node filter, Attribute field, float[] vector, int k, int efRuntime, String distanceName)
            implements Node {}
}
