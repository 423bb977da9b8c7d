package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.SortableNumbers;
import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Evaluates one query. Each clause of a conjunction examines only the documents that the earlier clauses have matched. */
public final class Evaluator {

    private final IndexReader reader;
    private final Visibility visibility;
    private final Progress progress;
    private final Scoring scoring;
    private final Postings postings;
    private final Dictionary dictionary;
    private final TextMatcher texts;
    private final Map<String, Matches> distances = new LinkedHashMap<>();

    public Evaluator(IndexReader reader, Visibility visibility, Progress progress, Scorer scorer, String language) {
        this.reader = reader;
        this.visibility = visibility;
        this.progress = progress;
        this.scoring = new Scoring(reader, scorer);
        this.postings = new Postings(reader, progress);
        this.dictionary = new Dictionary(reader, visibility, progress);
        this.texts = new TextMatcher(reader, postings, dictionary, scoring, language);
    }

    /**
     * Returns the visible matches with their scores. For KNN these are the candidates, from which the caller selects the K nearest.
     *
     * @param keys if not null, only these keys match
     */
    public Matches evaluate(Node query, @Nullable List<byte[]> keys) throws IOException {
        Matches scope = Matches.all(reader.maxDoc());
        if (keys != null) {
            Union union = new Union();
            for (byte[] key : keys) {
                union.add(postings.read(FieldNames.KEY, TermBytes.of(key), scope, 0));
            }
            scope = union.result();
        }
        if (!(query instanceof Node.Nearest nearest)) {
            return scoring.finish(visibility.filter(match(query, scope)));
        }
        Matches filter = match(nearest.filter(), scope);
        if (filter.size() < reader.maxDoc()) {
            filter = visibility.filter(filter);
        }
        Matches candidates = new VectorMatcher(reader, progress, nearest.field(), nearest.vector())
                .candidates(nearest, filter, visibility);
        distances.put(nearest.distanceName(), candidates);
        return scoring.finish(candidates.withValue(0).and(filter));
    }

    /** Returns the distances that {@link #evaluate} has computed, by their names in the query. */
    public Map<String, Matches> distances() {
        return Collections.unmodifiableMap(distances);
    }

    /** Returns the part of {@code within} that the node matches, with only this node's scores. */
    private Matches match(Node node, Matches within) throws IOException {
        progress.check();
        return switch (node) {
            case Node.All _ -> within.withValue(1);
            case Node.None _ -> Matches.NONE;
            case Node.And(List<Node> children) -> matchAll(children, within);
            case Node.Or(List<Node> children) -> {
                Union union = scoring.newUnion();
                for (Node child : children) {
                    union.add(match(child, within));
                }
                yield union.result();
            }
            case Node.Not(Node child) -> within.without(match(child, within));
            case Node.Optional(Node child) -> {
                Union union = new Union();
                union.add(within.withValue(0));
                union.add(match(child, within));
                yield union.result();
            }
            case Node.Weighted(Node child, double weight) ->
                match(child, within).times(weight);
            case Node.Text text -> texts.match(text, within);
            case Node.Near near ->
                new NearMatcher(texts, postings, progress).filter(near, matchAll(near.words(), within));
            case Node.Tags tags -> matchTags(tags, within);
            case Node.Range range -> matchRange(range, within);
            case Node.Radius circle ->
                matchPoints(
                        circle.field(), Points.circle(circle.longitude(), circle.latitude(), circle.meters()), within);
            case Node.Missing(Attribute field) ->
                postings.read(FieldNames.MISSING, TermBytes.of(field.name()), within, 0);
            case Node.VectorRange range -> {
                Matches near = new VectorMatcher(reader, progress, range.field(), range.vector())
                        .range(within, range.radius());
                if (range.distanceName() != null) {
                    distances.put(range.distanceName(), near);
                }
                yield near.withValue(0);
            }
            case Node.Nearest _ -> throw new SearchException("KNN must apply to the whole query");
        };
    }

    private Matches matchAll(List<Node> children, Matches within) throws IOException {
        Matches matches = null;
        for (Node child : children.stream()
                .sorted(Comparator.comparingInt(Evaluator::stage))
                .toList()) {
            matches = matches == null
                    ? match(child, within)
                    : match(child, matches).and(matches);
        }
        return matches == null ? within.withValue(0) : matches;
    }

    /** Clauses whose cost grows with the number of candidates come last. */
    private static int stage(Node node) {
        return switch (node) {
            case Node.Weighted weighted -> stage(weighted.child());
            case Node.Near _, Node.And _, Node.Or _ -> 1;
            case Node.Not _ -> 2;
            case Node.VectorRange _ -> 3;
            case Node.Optional _, Node.All _ -> 4;
            default -> 0;
        };
    }

    private Matches matchTags(Node.Tags tags, Matches within) throws IOException {
        Union union = new Union();
        for (Pattern pattern : tags.patterns()) {
            for (BytesRef term : dictionary.expand(List.of(tags.field()), pattern)) {
                union.add(postings.read(FieldNames.indexed(tags.field()), term, within, 0));
            }
        }
        return union.result();
    }

    private Matches matchRange(Node.Range range, Matches within) throws IOException {
        long low = SortableNumbers.toLong(range.min()) + (range.minInclusive() ? 0 : 1);
        long high = SortableNumbers.toLong(range.max()) - (range.maxInclusive() ? 0 : 1);
        return matchPoints(range.field(), Points.between(low, high), within);
    }

    private Matches matchPoints(Attribute field, Points.Region region, Matches within) throws IOException {
        if (within.size() == 0) {
            return Matches.NONE;
        }
        BitSet found = new BitSet();
        Points.find(reader, FieldNames.indexed(field), region, progress, found::set);
        if (within.size() < reader.maxDoc()) {
            return within.withValue(0).filter(found::get);
        }
        Matches.Builder matches = new Matches.Builder();
        found.stream().forEach(doc -> matches.add(doc, 0));
        return matches.build();
    }
}
