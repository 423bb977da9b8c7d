package dev.vedette.search.engine;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.match.QueryCompiler;
import dev.vedette.search.engine.match.Scorer;
import dev.vedette.search.engine.match.Searcher;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Node;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.text.Stemmer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.DoubleValuesSource;
import org.apache.lucene.search.FieldDoc;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortField;
import org.apache.lucene.search.TopDocs;
import org.apache.lucene.search.TopFieldCollectorManager;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;

/** Runs one request on one reader. */
final class Search {

    /** A hit's objects in Lucene's queue and in the result, without the bytes of its key and its sort value. */
    private static final int HIT_BYTES = 256;

    /** Lucene allocates the whole page at once, so a larger one is first reduced to the number of matches. */
    private static final int UNCOUNTED_PAGE_MAX = 1024;

    private static final int BATCH_MATCHES = 1024;
    private static final int BATCH_BYTES = 1 << 17;

    // The positions of a hit's sort fields. Keys are unique, so the later fields only carry values.
    private static final int SORT_VALUE = 0;
    private static final int KEY = 1;
    private static final int SCORE = 2;
    private static final int DISTANCES = 3;

    private final IndexDefinition definition;
    private final Searcher searcher;
    private final HitRequest request;
    private final Scorer scorer;
    private final QueryCompiler compiler;
    private final Query query;
    private final Map<String, DoubleValuesSource> distances;

    Search(IndexDefinition definition, Searcher searcher, HitRequest request, boolean scored) throws IOException {
        if (!Stemmer.supports(request.language())) {
            throw new SearchException("Language " + request.language() + " is not supported");
        }
        this.definition = definition;
        this.searcher = searcher;
        this.request = request;
        scorer = Scorer.named(request.scorer());
        compiler = new QueryCompiler(searcher, definition, scorer, request.language());
        query = compiler.compile(request.query(), scored, request.keys(), request.slots());
        distances = compiler.distances();
    }

    Hits run() throws IOException {
        HitRequest.Order order = request.order();
        if (request.query() instanceof Node.Nearest nearest && (order == null || order.equals(byDistance(nearest)))) {
            List<Match> best = nearest(nearest);
            return new Hits(best.size(), best.stream().limit(request.count()).toList());
        }
        return first(matches(), request.count(), order == null ? SortField.FIELD_SCORE : sortField(order));
    }

    long scan(List<Attribute> columns, Consumer<List<Match>> batches) throws IOException {
        Weight weight = searcher.createWeight(matches(), ScoreMode.COMPLETE, 1);
        long total = 0;
        for (LeafReaderContext leaf : searcher.getLeafContexts()) {
            var scores = weight.scorer(leaf);
            if (scores == null) {
                continue;
            }
            DocIdSetIterator docs = scores.iterator();
            Bits live = leaf.reader().getLiveDocs();
            MatchReader reader = new MatchReader(leaf, columns, distances);
            int doc = docs.nextDoc();
            while (doc != NO_MORE_DOCS) {
                searcher.progress().check();
                List<Match> batch = new ArrayList<>();
                long bytesMax = reader.bytesRead() + BATCH_BYTES;
                while (doc != NO_MORE_DOCS && batch.size() < BATCH_MATCHES && reader.bytesRead() < bytesMax) {
                    if (live == null || live.get(doc)) {
                        batch.add(reader.read(doc, scorer.reported(scores.score())));
                    }
                    doc = docs.nextDoc();
                }
                total += batch.size();
                batches.accept(batch);
            }
        }
        return total;
    }

    private Query matches() throws IOException {
        return request.query() instanceof Node.Nearest nearest
                ? compiler.withinKeys(
                        query, nearest(nearest).stream().map(Match::key).toList())
                : query;
    }

    private List<Match> nearest(Node.Nearest nearest) throws IOException {
        return first(query, nearest.k(), sortField(byDistance(nearest))).hits().stream()
                .filter(hit -> hit.distances().containsKey(nearest.distanceName()))
                .toList();
    }

    private static HitRequest.Order byDistance(Node.Nearest nearest) {
        return new HitRequest.Order(nearest.distanceName(), true);
    }

    private Hits first(Query matches, int count, SortField order) throws IOException {
        int size = count;
        if (count == 0 || count > UNCOUNTED_PAGE_MAX) {
            int total = searcher.count(matches);
            size = Math.min(count, total);
            if (size == 0) {
                return new Hits(total, List.of());
            }
        }
        searcher.reserve((long) size * HIT_BYTES * (1 + distances.size()));
        SortField byKey = new BytesOrder(searcher).sortField(FieldNames.KEY, true);
        List<SortField> fields = new ArrayList<>(List.of(order, byKey, SortField.FIELD_SCORE));
        distances.values().forEach(distance -> fields.add(distance.getSortField(false, Double.NaN)));
        Sort sort = new Sort(fields.toArray(SortField[]::new));
        TopDocs top = searcher.search(matches, new TopFieldCollectorManager(sort, size, Integer.MAX_VALUE));
        return new Hits(
                top.totalHits.value(),
                Stream.of(top.scoreDocs).map(doc -> hit((FieldDoc) doc)).toList());
    }

    private SortField sortField(HitRequest.Order order) {
        DoubleValuesSource distance = distances.get(order.property());
        if (distance != null) {
            return distance.getSortField(!order.ascending(), order.ascending() ? Double.NaN : Double.NEGATIVE_INFINITY);
        }
        return new BytesOrder(searcher).sortField(FieldNames.sorted(sortAttribute(order)), order.ascending());
    }

    private Attribute sortAttribute(HitRequest.Order order) {
        return Objects.requireNonNull(definition.attribute(order.property()));
    }

    private Match hit(FieldDoc doc) {
        searcher.progress().step();
        Map<String, Double> found = distances.isEmpty() ? Map.of() : new LinkedHashMap<>();
        int field = DISTANCES;
        for (String name : distances.keySet()) {
            if (doc.fields[field++] instanceof Double distance && !distance.isNaN()) {
                found.put(name, distance);
            }
        }
        HitRequest.Order order = request.order();
        Object sortValue = null;
        if (order != null) {
            sortValue = doc.fields[SORT_VALUE] instanceof BytesRef bytes
                    ? MatchReader.decode(sortAttribute(order), bytes)
                    : found.get(order.property());
        }
        byte[] key = BytesRef.deepCopyOf((BytesRef) doc.fields[KEY]).bytes;
        return new Match(key, scorer.reported((Float) doc.fields[SCORE]), sortValue, found, List.of());
    }
}
