package dev.vedette.search.aggregate;

import dev.vedette.commands.Args;
import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Distances;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.syntax.ByteText;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * One FT.HYBRID: combines the best matches of a text query and of a vector query, and passes them through the steps of an
 * aggregation. It is parsed on the event loop, and runs on the query's thread.
 */
final class Hybrid {

    private final Aggregation aggregation;
    private final VectorClause vectors;
    private @Nullable String textAlias;
    private @Nullable String combinedAlias;
    private boolean linear;
    private int window = 20;
    private double constant = 60;
    private double alpha = 0.3;
    private double beta = 0.7;

    /** @throws SearchException if an argument is invalid */
    Hybrid(Args args, int defaultDialect) {
        ArgumentReader in = new ArgumentReader(args, 2);
        AggregationParser steps = new AggregationParser(in, Math.max(defaultDialect, 2), true);
        expect(in, "SEARCH");
        String text = in.text("SEARCH");
        textAlias = alias(in, null);
        if (in.peekIs(0, "scorer")) {
            steps.readClause();
        }
        textAlias = alias(in, textAlias);
        expect(in, "VSIM");
        vectors = new VectorClause(in);
        while (in.hasNext()) {
            if (in.accept("combine")) {
                readCombine(in);
            } else if (in.peekIs(0, "withcursor") || in.peekIs(0, "explainscore")) {
                throw new SearchException(in.quoteNext() + " is not supported in FT.HYBRID");
            } else if (!in.accept("nosort")) { // allows any order
                steps.readClause();
            }
        }
        aggregation = steps.finishHybrid(text, combinedAlias != null);
    }

    private static void expect(ArgumentReader in, String keyword) {
        if (!in.accept(keyword)) {
            throw ArgumentReader.badArguments("FT.HYBRID", "Expected " + keyword + ", but found " + in.quoteNext());
        }
    }

    private void readCombine(ArgumentReader in) {
        linear = in.accept("linear");
        if (!linear && !in.accept("rrf")) {
            throw ArgumentReader.badArguments("COMBINE", in.quoteNext() + " is not supported; use RRF or LINEAR");
        }
        String method = linear ? "LINEAR" : "RRF";
        for (ArgumentReader list = in.counted(method); list.hasNext(); ) {
            String option = list.text(method).toUpperCase(Locale.ROOT);
            switch (method + " " + option) {
                case "RRF CONSTANT" -> constant = list.decimal(option);
                case "LINEAR ALPHA" -> alpha = list.decimal(option);
                case "LINEAR BETA" -> beta = list.decimal(option);
                case "RRF WINDOW", "LINEAR WINDOW" -> window = list.integer(option, 1, Limits.RESULTS_MAX);
                case "RRF YIELD_SCORE_AS", "LINEAR YIELD_SCORE_AS" -> combinedAlias = list.text(option);
                default -> throw unknown(option, method);
            }
        }
        combinedAlias = alias(in, combinedAlias);
    }

    /** Reads an optional YIELD_SCORE_AS, unless the clause has an alias already. */
    static @Nullable String alias(ArgumentReader in, @Nullable String known) {
        return known == null && in.accept("yield_score_as") ? in.text("YIELD_SCORE_AS") : known;
    }

    static SearchException unknown(String option, String clause) {
        return new SearchException("Unknown argument " + ArgumentReader.quote(option) + " in " + clause);
    }

    static Node parseWithoutVectors(QueryText text, IndexDefinition index) {
        Node query = QueryParser.parse(text, index);
        if (!Distances.names(query).isEmpty()) {
            throw new SearchException("Vector expressions are not allowed in FT.HYBRID SEARCH or FILTER; use VSIM");
        }
        return query;
    }

    long timeoutMillis() {
        return aggregation.timeoutMillis();
    }

    Result run(RowSource source) {
        IndexDefinition index = source.definition();
        parseWithoutVectors(aggregation.query(), index);
        Set<String> aliases = new LinkedHashSet<>();
        for (String alias : Arrays.asList(textAlias, vectors.alias(), combinedAlias)) {
            if (alias != null && !aliases.add(alias)) {
                throw new SearchException("Property " + ArgumentReader.quote(alias) + " specified more than once");
            }
        }
        Inputs inputs = new Inputs(aggregation, index, aliases);
        RowRequest text = inputs.request(aggregation.query().withoutTagScores(), null);
        RowRequest nearest = inputs.request(vectors.query(text.query(), index), VectorClause.DISTANCE);
        Map<String, Rows.Row> byKey = new HashMap<>();
        combine(byKey, source.fetch(text.page(0, window)), Rows.Row::score, alpha, textAlias);
        combine(byKey, source.fetch(nearest.page(0, window)), row -> vectors.score(row, index), beta, vectors.alias());
        Pipeline pipeline = new Pipeline(inputs.steps(), source.deadline());
        byKey.values().forEach(row -> pipeline.add(inputs.convert(row, List.of(), null)));
        return pipeline.finish(byKey.size());
    }

    /** Adds one ranking's share to each document's score. The aliased scores take the place of a row's distances. */
    private void combine(
            Map<String, Rows.Row> byKey,
            Rows ranking,
            ToDoubleFunction<Rows.Row> scores,
            double weight,
            @Nullable String alias) {
        int rank = 0;
        for (Rows.Row row : ranking.rows()) {
            rank++;
            double score = scores.applyAsDouble(row);
            Rows.Row known = byKey.get(ByteText.of(row.key()));
            double sum = (known == null ? 0 : known.score()) + (linear ? weight * score : 1 / (constant + rank));
            Map<String, Double> aliased = known == null ? new HashMap<>() : known.distances();
            if (alias != null) {
                aliased.put(alias, score);
            }
            if (combinedAlias != null) {
                aliased.put(combinedAlias, sum);
            }
            byKey.put(ByteText.of(row.key()), new Rows.Row(row.key(), sum, null, aliased, row.fields()));
        }
    }
}
