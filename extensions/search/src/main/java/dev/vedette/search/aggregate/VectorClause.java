package dev.vedette.search.aggregate;

import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.syntax.ByteText;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The VSIM clause of FT.HYBRID. It becomes the text of an ordinary vector query, which any shard can run. */
final class VectorClause {

    /** The name of the distance, and of the parameter that holds the vector. */
    static final String DISTANCE = "__hybrid_vector";

    private final String field;
    private final String vector;
    private int k = 10;
    private String efRuntime = "";
    private double radius = -1;
    private @Nullable String filter;
    private @Nullable String alias;

    /** Reads the arguments after VSIM. A second FILTER is a step. */
    VectorClause(ArgumentReader in) {
        field = ByteText.decode(in.property("VSIM"));
        vector = in.byteText("VSIM");
        if (in.accept("knn")) {
            readOptions(in.counted("KNN"), "KNN");
        } else if (in.accept("range")) {
            readOptions(in.counted("RANGE"), "RANGE");
            if (radius < 0) {
                throw new SearchException("Missing required argument RADIUS");
            }
        }
        alias = Hybrid.alias(in, alias);
        if (in.accept("filter")) {
            boolean counted = in.peekIs(0, "1") || in.peekIs(0, "3") || in.peekIs(0, "5");
            ArgumentReader list = counted ? in.counted("FILTER") : in;
            filter = list.text("FILTER");
            if (counted) {
                readOptions(list, "FILTER");
            }
        }
        alias = Hybrid.alias(in, alias);
    }

    private void readOptions(ArgumentReader list, String clause) {
        while (list.hasNext()) {
            String option = list.text(clause).toUpperCase(Locale.ROOT);
            switch (clause + " " + option) {
                case "KNN K" -> k = list.integer(option, 1, Limits.RESULTS_MAX);
                case "KNN EF_RUNTIME" -> efRuntime = " EF_RUNTIME " + list.integer(option, 1, Limits.RESULTS_MAX);
                case "RANGE RADIUS" -> radius = list.decimal(option);
                case "KNN YIELD_SCORE_AS", "RANGE YIELD_SCORE_AS" -> alias = list.text(option);
                // These only tune Redis.
                case "KNN SHARD_K_RATIO", "RANGE EPSILON", "FILTER BATCH_SIZE" -> list.decimal(option);
                case "FILTER POLICY" -> list.text(option);
                default -> throw Hybrid.unknown(option, clause);
            }
        }
    }

    @Nullable
    String alias() {
        return alias;
    }

    /** Returns the vector query, with the parameters and the options of the text query. */
    QueryText query(QueryText search, IndexDefinition index) {
        // Redis 8.4 also takes the vector itself.
        boolean named = vector.startsWith("$") && ByteText.isPrintable(vector);
        byte[] blob = named ? search.parameters().get(vector.substring(1)) : ByteText.bytes(vector);
        if (blob == null) {
            throw new SearchException("No such parameter " + ArgumentReader.quote(vector.substring(1)));
        }
        boolean all = filter == null || Hybrid.parseWithoutVectors(search.withText(filter), index) instanceof Node.All;
        String name = "@" + field.replaceAll("[\\p{Punct}\\s&&[^_]]", "\\\\$0");
        String text = radius < 0
                ? "=>[KNN " + k + " " + name + " $" + DISTANCE + efRuntime + "]"
                : " " + name + ":[VECTOR_RANGE " + radius + " $" + DISTANCE + "]";
        String start = !all ? "(" + filter + ")" : radius < 0 ? "*" : "";
        return search.withParameter(DISTANCE, blob).withText(start + text + "=>{$YIELD_DISTANCE_AS: " + DISTANCE + "}");
    }

    /** Converts the distance of a match to a score, which for unit vectors is between 0 and 1. */
    double score(Rows.Row match, IndexDefinition index) {
        double distance = Objects.requireNonNull(match.distances().get(DISTANCE));
        Attribute attribute = Objects.requireNonNull(index.attribute(field));
        boolean euclidean = ((Attribute.Vector) attribute.type()).metric() == Attribute.Metric.L2;
        return euclidean ? 1 / (1 + distance) : 1 - distance / 2;
    }
}
