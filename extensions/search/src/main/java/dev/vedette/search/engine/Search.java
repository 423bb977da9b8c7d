package dev.vedette.search.engine;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.SortableNumbers;
import dev.vedette.search.engine.match.Evaluator;
import dev.vedette.search.engine.match.Matches;
import dev.vedette.search.engine.match.Progress;
import dev.vedette.search.engine.match.Scorer;
import dev.vedette.search.engine.match.Visibility;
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
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Runs one request on one reader. */
final class Search {

    private final IndexDefinition definition;
    private final IndexReader reader;
    private final HitRequest request;
    private final Progress progress;
    private final Visibility visibility;
    private final Evaluator evaluator;

    Search(IndexDefinition definition, IndexReader reader, HitRequest request) throws IOException {
        if (!Stemmer.supports(request.language())) {
            throw new SearchException("Language " + request.language() + " is not supported");
        }
        this.definition = definition;
        this.reader = reader;
        this.request = request;
        this.progress = new Progress(request.deadline());
        this.visibility = new Visibility(reader, request.slots(), request.nowMillis(), progress);
        this.evaluator =
                new Evaluator(reader, visibility, progress, Scorer.named(request.scorer()), request.language());
    }

    Hits run() throws IOException {
        HitRequest.Order order = request.order();
        if (request.query() instanceof Node.All && request.count() == 0 && request.keys() == null && order == null) {
            return new Hits(visibility.count(), List.of());
        }
        Matches matches = evaluator.evaluate(request.query(), request.keys());
        if (!(request.query() instanceof Node.Nearest nearest)) {
            return new Hits(matches.size(), sort(matches, order));
        }
        Ranking ranking = new Ranking(reader, matches, progress);
        Ranking.Values distances =
                ranking.distances(Objects.requireNonNull(evaluator.distances().get(nearest.distanceName())));
        List<Ranking.Entry> best = ranking.first(nearest.k(), distances, true);
        if (order == null || order.ascending() && order.property().equals(nearest.distanceName())) {
            List<Ranking.Entry> first = best.subList(0, Math.min(best.size(), request.count()));
            return new Hits(best.size(), hits(matches, first, order == null ? null : SortableNumbers::decode));
        }
        Matches.Builder selected = new Matches.Builder();
        best.stream()
                .mapToInt(Ranking.Entry::index)
                .sorted()
                .forEach(i -> selected.add(matches.doc(i), matches.value(i)));
        return new Hits(best.size(), sort(selected.build(), order));
    }

    long scan(List<Attribute> columns, Consumer<List<Match>> batches) throws IOException {
        Matches matches = evaluator.evaluate(request.query(), request.keys());
        Ranking ranking = new Ranking(reader, matches, progress);
        IntStream selected = IntStream.range(0, matches.size());
        if (request.query() instanceof Node.Nearest nearest) {
            Matches distances = Objects.requireNonNull(evaluator.distances().get(nearest.distanceName()));
            List<Ranking.Entry> best = ranking.first(nearest.k(), ranking.distances(distances), true);
            selected = best.stream().mapToInt(Ranking.Entry::index).sorted();
        }
        Ranking.Values keys = ranking.field(FieldNames.KEY);
        List<Ranking.Values> readers = new ArrayList<>();
        for (Attribute column : columns) {
            readers.add(ranking.field(FieldNames.sorted(column)));
        }
        int[] indexes = selected.toArray();
        List<Match> batch = new ArrayList<>();
        for (int index : indexes) {
            progress.step();
            List<@Nullable Object> values = new ArrayList<>();
            for (int i = 0; i < columns.size(); i++) {
                BytesRef value = readers.get(i).at(index);
                boolean numeric = columns.get(i).type() instanceof Attribute.Numeric;
                values.add(value == null ? null : numeric ? SortableNumbers.decode(value) : value.utf8ToString());
            }
            byte[] key = BytesRef.deepCopyOf(Objects.requireNonNull(keys.at(index))).bytes;
            batch.add(new Match(key, matches.value(index), distancesOf(matches.doc(index)), values));
            if (batch.size() == 1024 || index == indexes[indexes.length - 1]) {
                batches.accept(batch);
                batch = new ArrayList<>();
            }
        }
        return indexes.length;
    }

    private List<Hits.Hit> sort(Matches matches, HitRequest.@Nullable Order order) throws IOException {
        Ranking ranking = new Ranking(reader, matches, progress);
        if (order == null) {
            return hits(matches, ranking.first(request.count(), ranking.scores(), false), null);
        }
        Matches distances = evaluator.distances().get(order.property());
        if (distances != null) {
            return hits(
                    matches,
                    ranking.first(request.count(), ranking.distances(distances), order.ascending()),
                    SortableNumbers::decode);
        }
        Attribute attribute = definition.attribute(order.property());
        if (attribute == null) {
            throw new SearchException("Property `" + order.property() + "` not loaded nor in schema");
        }
        boolean numeric = attribute.type() instanceof Attribute.Numeric;
        if (!numeric && !attribute.has(Attribute.Option.SORTABLE)) {
            throw new SearchException("Property `" + order.property() + "` is not SORTABLE");
        }
        List<Ranking.Entry> first =
                ranking.first(request.count(), ranking.field(FieldNames.sorted(attribute)), order.ascending());
        return hits(matches, first, numeric ? SortableNumbers::decode : BytesRef::utf8ToString);
    }

    /** @param decoder null if the hits have no sort value */
    private List<Hits.Hit> hits(
            Matches matches, List<Ranking.Entry> entries, @Nullable Function<BytesRef, Object> decoder) {
        List<Hits.Hit> hits = new ArrayList<>(entries.size());
        for (Ranking.Entry entry : entries) {
            progress.step();
            Object sortValue = decoder == null || entry.value() == null ? null : decoder.apply(entry.value());
            hits.add(new Hits.Hit(
                    entry.key().bytes,
                    matches.value(entry.index()) + 0.0,
                    sortValue,
                    distancesOf(matches.doc(entry.index()))));
        }
        return hits;
    }

    private Map<String, Double> distancesOf(int doc) {
        if (evaluator.distances().isEmpty()) {
            return Map.of();
        }
        Map<String, Double> found = new LinkedHashMap<>();
        evaluator.distances().forEach((name, distances) -> {
            int at = distances.indexOf(doc);
            if (at >= 0) {
                found.put(name, distances.value(at));
            }
        });
        return found;
    }
}
