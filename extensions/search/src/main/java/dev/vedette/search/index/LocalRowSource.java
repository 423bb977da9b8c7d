package dev.vedette.search.index;

import dev.vedette.search.engine.HitRequest;
import dev.vedette.search.engine.Hits;
import dev.vedette.search.engine.IndexEngine;
import dev.vedette.search.engine.IndexSnapshot;
import dev.vedette.search.engine.Match;
import dev.vedette.search.index.ContentLoader.Selection;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Distances;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.search.rows.RowOrder;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowRequest.Load;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.rows.Rows.Row;
import dev.vedette.search.rows.TopRows;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An index and its keys in this server, both as they are when this is created. It is created and closed on the event loop, and
 * used on the query's thread in between.
 */
final class LocalRowSource implements RowSource, AutoCloseable {

    private static final String SORT_FIELD = "sort";

    /** Later dialects load a JSON path as an array of all matches. */
    private static final int FIRST_VALUE_DIALECT = 2;

    private final IndexDefinition definition;
    private final IndexEngine engine;
    private final @Nullable BitSet slots;
    private final Deadline deadline;
    private final @Nullable IndexStatus estimate;
    private final CompletableFuture<IndexSnapshot> snapshot;
    private final ContentLoader contents;

    /**
     * @param estimate if not null, the source has only this status, and no snapshot
     * @param onLoop whether the query's thread is the event loop
     */
    LocalRowSource(
            ExtensionHost host,
            LiveIndex index,
            @Nullable BitSet slots,
            Deadline deadline,
            @Nullable IndexStatus estimate,
            boolean onLoop) {
        this.slots = slots;
        this.deadline = deadline;
        definition = index.definition();
        engine = index.engine();
        this.estimate = estimate;
        snapshot = estimate == null ? engine.snapshot() : new CompletableFuture<>();
        contents = new ContentLoader(host, definition, host.nowMillis(), deadline, onLoop);
    }

    @Override
    public IndexDefinition definition() {
        return definition;
    }

    @Override
    public Deadline deadline() {
        return deadline;
    }

    @Override
    public Rows fetch(RowRequest request) {
        Node query = QueryParser.parse(request.query(), definition);
        Set<String> distances = Distances.names(query);
        String sortBy = request.sortBy();
        int end = (int) Math.min(Integer.MAX_VALUE, (long) request.offset() + request.count());
        Rows found;
        if (sortBy == null) {
            found = search(query, request, null, end);
        } else if (distances.contains(sortBy) || isSortedByIndex(sortBy)) {
            found = search(query, request, new HitRequest.Order(sortBy, request.ascending()), end);
        } else {
            found = end == 0 ? search(query, request, null, 0) : sortByContent(request, sortBy, end);
        }
        int size = found.rows().size();
        List<Row> page = List.copyOf(found.rows().subList(Math.min(request.offset(), size), Math.min(end, size)));
        List<Load> loads = request.loads().stream()
                .filter(load -> !distances.contains(load.source()))
                .toList();
        memory().take(page.stream().mapToLong(Row::bytes).sum());
        contents.load(
                page, new Selection(request.loadsAll(), loads, request.query().dialect()));
        return new Rows(found.total(), page);
    }

    private boolean isSortedByIndex(String property) {
        Attribute attribute = definition.attribute(property);
        if (attribute == null) {
            throw new SearchException("Property `" + property + "` not loaded nor in schema");
        }
        return attribute.type() instanceof Attribute.Numeric || attribute.has(Attribute.Option.SORTABLE);
    }

    private HitRequest hitRequest(Node query, RowRequest request, HitRequest.@Nullable Order order, int count) {
        String language = Objects.requireNonNullElse(request.language(), definition.language());
        return new HitRequest(query, language, request.scorer(), order, count, request.keys(), slots, deadline);
    }

    private Rows search(Node query, RowRequest request, HitRequest.@Nullable Order order, int count) {
        Hits hits = index().search(hitRequest(query, request, order, count));
        return new Rows(hits.total(), rows(hits.hits()));
    }

    private static List<Row> rows(List<Match> matches) {
        return matches.stream()
                .map(hit -> new Row(hit.key(), hit.score(), hit.sortValue(), hit.distances(), new LinkedHashMap<>()))
                .toList();
    }

    /** Sorts by an attribute whose values the index does not store. */
    private Rows sortByContent(RowRequest request, String attribute, int count) {
        TopRows<Row> first = new TopRows<>(count, RowOrder.comparator(request), Row::bytes, memory());
        Selection selection = new Selection(false, List.of(new Load(attribute, SORT_FIELD)), FIRST_VALUE_DIALECT);
        long total = scan(request, selection, List.of(), (row, _) -> {
            byte[] value = row.fields().get(SORT_FIELD);
            String text = value == null ? null : new String(value, StandardCharsets.UTF_8);
            first.add(new Row(row.key(), row.score(), text, row.distances(), new LinkedHashMap<>()));
        });
        return new Rows(total, first.drain());
    }

    @Override
    public long scan(RowRequest request, List<Load> columns, Visitor visitor) {
        int dialect = request.query().dialect();
        return scan(request, new Selection(request.loadsAll(), request.loads(), dialect), columns, visitor);
    }

    private long scan(RowRequest request, Selection selection, List<Load> columns, Visitor visitor) {
        List<Attribute> attributes = columns.stream()
                .map(column -> Objects.requireNonNull(definition.attributeOrField(column.source())))
                .toList();
        List<Load> others = new ArrayList<>(selection.loads());
        others.removeAll(columns);
        Selection rest = new Selection(selection.all(), others, selection.dialect());
        HitRequest all = hitRequest(QueryParser.parse(request.query(), definition), request, null, 0);
        return index().scan(all, attributes, batch -> {
            boolean lossy = batch.stream().anyMatch(LocalRowSource::hasLossyValue);
            Iterator<Match> matches = batch.iterator();
            contents.stream(rows(batch), lossy ? selection : rest, row -> {
                visitor.visit(row, lossy ? List.of() : matches.next().values());
            });
        });
    }

    /** The index replaces the bytes of a text that are not UTF-8. */
    private static boolean hasLossyValue(Match match) {
        for (Object value : match.values()) {
            if (value instanceof String text && text.contains("\uFFFD")) {
                return true;
            }
        }
        return false;
    }

    /** Completes once a query would not have to wait for the index. */
    CompletableFuture<?> ready() {
        return estimate == null ? snapshot : CompletableFuture.completedFuture(estimate);
    }

    @Override
    public List<String> tagValues(String attribute) {
        Attribute field = definition.attribute(attribute);
        if (field == null || !(field.type() instanceof Attribute.Tag)) {
            throw new SearchException(field == null ? "No such field" : "Not a tag field");
        }
        return index().tagValues(field, slots);
    }

    @Override
    public IndexStatus status() {
        if (estimate != null) {
            return estimate;
        }
        IndexSnapshot index = index();
        return new IndexStatus(
                index.liveDocuments(slots),
                index.sizes(),
                engine.memoryBytes(),
                false,
                1,
                engine.failures(),
                engine.recentFailures().stream()
                        .map(failure -> new IndexStatus.Failure(failure.getKey(), failure.getValue()))
                        .toList());
    }

    private IndexSnapshot index() {
        return deadline.await(snapshot);
    }

    /** The part of {@link #close} that any thread may do. Idempotent. */
    void closeIndex() {
        snapshot.thenAccept(IndexSnapshot::close);
    }

    @Override
    public void close() {
        contents.close();
        memory().close();
        closeIndex();
    }
}
