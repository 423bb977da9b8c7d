package dev.vedette.search.query;

import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute;
import java.util.HashSet;
import java.util.Set;

/** Parses KNN and VECTOR_RANGE. */
final class VectorClauses {

    private static final String DISTANCE_NAME = "yield_distance_as";
    private static final String ERROR = "Error parsing vector similarity query: ";

    private final QueryScanner in;
    private final Fields fields;
    private final Set<String> distanceNames = new HashSet<>();

    VectorClauses(QueryScanner in, Fields fields) {
        this.in = in;
        this.fields = fields;
    }

    /** Reads from after {@code =>[}, including any query attributes. */
    Node nearest(Node filter) {
        if (in.isDialect1()) {
            throw in.syntaxError(in.position(), "vector queries need DIALECT 2");
        }
        if (!in.takeKeyword("KNN")) {
            throw in.syntaxError();
        }
        int k = ClauseAttributes.integer("K", in.value(), 0, Limits.RESULTS_MAX);
        Attribute field = fields.require(fields.read(), Attribute.Vector.class);
        float[] vector = vector(field);
        ClauseAttributes attributes = new ClauseAttributes();
        while (in.skipSpace() != ']') {
            String name = in.takeKeyword("AS") ? DISTANCE_NAME : in.word();
            attributes.put(name, in.value());
        }
        in.expect(']');
        if (in.takeArrow('{')) {
            attributes.read(in);
        }
        int efRuntime = attributes.integer("ef_runtime", 1, Limits.RESULTS_MAX, 0);
        String name = attributes.text(DISTANCE_NAME);
        checkHints(attributes);
        attributes.requireNoOthers();
        return new Node.Nearest(
                filter, field, vector, k, efRuntime, claim(name == null ? "__" + field.name() + "_score" : name));
    }

    /** These options select among Redis's execution strategies, and do not change the meaning of a query. */
    private static void checkHints(ClauseAttributes attributes) {
        attributes.integer("batch_size", 1, Integer.MAX_VALUE, 0);
        attributes.number("epsilon", 0);
        String policy = attributes.text("hybrid_policy");
        if (policy != null && !policy.equalsIgnoreCase("BATCHES") && !policy.equalsIgnoreCase("ADHOC_BF")) {
            throw ClauseAttributes.invalid("hybrid_policy", policy, "BATCHES or ADHOC_BF");
        }
    }

    /** Reads from after {@code [VECTOR_RANGE}. */
    Node range(Fields.Name name) {
        in.countClause();
        String text = in.value();
        double radius = RangeClauses.parse(text);
        if (Double.isNaN(radius) || radius < 0) {
            throw ClauseAttributes.invalid("radius", text, "a number that is not negative");
        }
        Attribute field = fields.require(name, Attribute.Vector.class);
        float[] vector = vector(field);
        in.expect(']');
        return new Node.VectorRange(field, vector, radius, null);
    }

    /** Applies and removes the query attributes of a vector range. */
    Node apply(ClauseAttributes attributes, Node.VectorRange range) {
        attributes.number("epsilon", 0);
        String name = attributes.text(DISTANCE_NAME);
        return name == null ? range : new Node.VectorRange(range.field(), range.vector(), range.radius(), claim(name));
    }

    private String claim(String name) {
        if (fields.exists(name)) {
            throw new SearchException("Property `" + name + "` already exists in schema");
        }
        if (!distanceNames.add(name)) {
            throw new SearchException("Property `" + SearchException.excerpt(name) + "` specified more than once");
        }
        return name;
    }

    private float[] vector(Attribute field) {
        Attribute.Vector type = (Attribute.Vector) field.type();
        byte[] blob = in.parameter();
        int expected = type.dimensions() * type.elementType().bytes();
        if (blob.length != expected) {
            throw new SearchException(ERROR + "query vector blob size (" + blob.length
                    + ") does not match index's expected size (" + expected + ").");
        }
        float[] vector = type.elementType().decode(blob);
        for (int i = 0; i < vector.length; i++) {
            if (!Float.isFinite(vector[i])) {
                throw new SearchException(ERROR + "element " + i + " of the query vector is NaN or infinite");
            }
        }
        return vector;
    }
}
