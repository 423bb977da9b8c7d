package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.SortableNumbers;
import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Node;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.document.LatLonPoint;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.geo.GeoEncodingUtils;
import org.apache.lucene.geo.GeoUtils;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.Term;
import org.apache.lucene.queries.function.FunctionMatchQuery;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.DoubleValuesSource;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.Weight;
import org.jspecify.annotations.Nullable;

/** Translates one parsed query to a Lucene query. */
public final class QueryCompiler {

    /** The radius that Redis's GEO commands use. */
    private static final double EARTH_METERS = 6372797.560856;

    /** Keeps scores finite, as Lucene requires. */
    private static final double WEIGHT_MAX = 1e20;

    private final Searcher searcher;
    private final Scoring scoring;
    private final TermQueries terms;
    private final Map<String, DoubleValuesSource> distances = new LinkedHashMap<>();
    private int depth;

    public QueryCompiler(Searcher searcher, IndexDefinition definition, Scorer scorer, String language) {
        this.searcher = searcher;
        this.scoring = new Scoring(searcher, scorer);
        this.terms = new TermQueries(searcher, definition, scoring, language);
    }

    /**
     * Returns the query within the keys and the slots, which are null for all. For KNN it matches candidates, from which the caller
     * selects the K nearest.
     */
    public Query compile(Node root, boolean scored, @Nullable List<byte[]> keys, @Nullable BitSet slots)
            throws IOException {
        Node filter = root instanceof Node.Nearest nearest ? nearest.filter() : root;
        Query query = filter instanceof Node.All ? Clauses.ALL : clause(filter, scored && scoring.usesTerms() ? 1 : 0);
        query = Clauses.with(query, Occur.FILTER, Slots.filter(searcher, slots));
        if (keys != null) {
            query = withinKeys(query, keys);
        }
        if (root instanceof Node.Nearest nearest) {
            VectorMatcher vectors = new VectorMatcher(searcher, nearest.field(), nearest.vector());
            distances.put(nearest.distanceName(), vectors.distances(Float.POSITIVE_INFINITY));
            query = Clauses.with(query, Occur.FILTER, vectors.candidates(nearest, query));
        }
        return scored ? scoring.finish(query) : query;
    }

    public Query withinKeys(Query query, List<byte[]> keys) throws IOException {
        searcher.reserveDocuments(keys.size());
        Query listed = new TermInSetQuery(
                FieldNames.KEY, keys.stream().map(TermBytes::of).toList());
        return Clauses.with(query, Occur.FILTER, listed.rewrite(searcher));
    }

    /** Returns the distances of the compiled query, by their names. */
    public Map<String, DoubleValuesSource> distances() {
        return distances;
    }

    /** @param weight the product of the enclosing weights, or 0 if the score is not needed */
    private Query clause(Node node, float weight) throws IOException {
        return switch (node) {
            case Node.All _ -> Clauses.constant(Clauses.ALL, weight);
            case Node.None _ -> Clauses.NONE;
            case Node.And(List<Node> children) -> intersection(children, weight);
            case Node.Not _, Node.Optional _ -> intersection(List.of(node), weight);
            case Node.Or(List<Node> children) -> {
                descend();
                List<Query> alternatives = new ArrayList<>();
                for (Node child : children) {
                    alternatives.add(clause(child, weight));
                }
                depth--;
                yield scoring.union(alternatives);
            }
            case Node.Weighted(Node child, double factor) ->
                clause(child, (float) Math.min(WEIGHT_MAX, weight * factor));
            case Node.Text text -> terms.text(text, weight);
            case Node.Tags tags -> terms.tags(tags, weight);
            case Node.Near near -> {
                Query positions = new NearQueries(searcher, terms, near).build();
                yield Clauses.with(intersection(near.words(), weight), Occur.FILTER, positions);
            }
            case Node.Range range -> points(between(range));
            case Node.Radius circle -> points(within(circle));
            case Node.Missing(Attribute field) -> {
                searcher.reserve(Searcher.TERM_BYTES);
                Query missing = new TermQuery(new Term(FieldNames.MISSING, TermBytes.of(field.name())));
                yield Clauses.constant(searcher.interruptible(missing), 0);
            }
            case Node.VectorRange range -> Clauses.constant(within(range), 0);
            case Node.Nearest _ -> throw new SearchException("KNN must apply to the whole query");
        };
    }

    private Query intersection(List<Node> children, float weight) throws IOException {
        descend();
        List<Query> required = new ArrayList<>();
        List<Query> optional = new ArrayList<>();
        List<Query> excluded = new ArrayList<>();
        for (Node child : children) {
            switch (child) {
                case Node.Not not -> excluded.add(clause(not.child(), 0));
                case Node.Optional option -> optional.add(clause(option.child(), weight));
                default -> required.add(clause(child, weight));
            }
        }
        depth--;
        Query matching = Clauses.with(Clauses.all(required), Occur.MUST_NOT, Clauses.any(excluded));
        return Clauses.with(matching, Occur.SHOULD, Clauses.any(optional));
    }

    private void descend() {
        if (++depth > Limits.OPERATOR_NESTING_MAX) {
            throw new SearchException(
                    "The query exceeds the limit of " + Limits.OPERATOR_NESTING_MAX + " nested operators");
        }
    }

    /** Lucene collects a segment's matching points before it iterates over them. */
    private Query points(Query query) throws IOException {
        Weight weight = searcher.unscored(query);
        long most = 0;
        for (LeafReaderContext leaf : searcher.getLeafContexts()) {
            ScorerSupplier scorer = weight.scorerSupplier(leaf);
            most = Math.max(most, scorer == null ? 0 : scorer.cost());
        }
        searcher.reserveDocuments(most);
        return Clauses.constant(searcher.interruptible(query), 0);
    }

    private static Query between(Node.Range range) {
        long low = SortableNumbers.toLong(range.min()) + (range.minInclusive() ? 0 : 1);
        long high = SortableNumbers.toLong(range.max()) - (range.maxInclusive() ? 0 : 1);
        return low > high ? Clauses.NONE : LongPoint.newRangeQuery(FieldNames.indexed(range.field()), low, high);
    }

    /** The center is rounded like the indexed points, so that any radius includes a point at the center. */
    private static Query within(Node.Radius circle) {
        return LatLonPoint.newDistanceQuery(
                FieldNames.indexed(circle.field()),
                GeoEncodingUtils.decodeLatitude(GeoEncodingUtils.encodeLatitude(circle.latitude())),
                GeoEncodingUtils.decodeLongitude(GeoEncodingUtils.encodeLongitude(circle.longitude())),
                circle.meters() / EARTH_METERS * GeoUtils.EARTH_MEAN_RADIUS_METERS);
    }

    private Query within(Node.VectorRange range) {
        VectorMatcher vectors = new VectorMatcher(searcher, range.field(), range.vector());
        DoubleValuesSource inRange = vectors.distances((float) range.radius());
        if (range.distanceName() != null) {
            distances.put(range.distanceName(), inRange);
        }
        return new FunctionMatchQuery(inRange, _ -> true);
    }
}
