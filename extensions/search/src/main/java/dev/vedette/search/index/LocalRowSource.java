package dev.vedette.search.index;

import dev.vedette.search.engine.HitRequest;
import dev.vedette.search.engine.Hits;
import dev.vedette.search.engine.IndexEngine;
import dev.vedette.search.engine.IndexSnapshot;
import dev.vedette.search.index.ContentLoader.Selection;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.Limits;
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
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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
    private final long nowMillis;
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
        nowMillis = host.nowMillis();
        this.estimate = estimate;
        snapshot = estimate == null ? engine.snapshot() : new CompletableFuture<>();
        contents = new ContentLoader(host, definition, nowMillis, deadline.memory(), onLoop);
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
            found = sortByContent(search(query, request, null, end == 0 ? 0 : Limits.RESULTS_MAX), request, sortBy);
        }
        int size = found.rows().size();
        List<Row> page = List.copyOf(found.rows().subList(Math.min(request.offset(), size), Math.min(end, size)));
        List<Load> loads = request.loads().stream()
                .filter(load -> !distances.contains(load.source()))
                .toList();
        contents.load(
                page, new Selection(request.loadsAll(), loads, request.query().dialect()), deadline);
        return new Rows(found.total(), page);
    }

    private boolean isSortedByIndex(String property) {
        Attribute attribute = definition.attribute(property);
        if (attribute == null) {
            throw new SearchException("Property `" + property + "` not loaded nor in schema");
        }
        return attribute.type() instanceof Attribute.Numeric || attribute.has(Attribute.Option.SORTABLE);
    }

    private Rows search(Node query, RowRequest request, HitRequest.@Nullable Order order, int count) {
        String language = Objects.requireNonNullElse(request.language(), definition.language());
        Hits hits = index().search(new HitRequest(
                query, language, request.scorer(), order, count, request.keys(), slots, nowMillis, deadline));
        return new Rows(
                hits.total(),
                hits.hits().stream()
                        .map(hit -> new Row(
                                hit.key(), hit.score(), hit.sortValue(), hit.distances(), new LinkedHashMap<>()))
                        .toList());
    }

    /** Sorts by an attribute whose values the index does not store. */
    private Rows sortByContent(Rows all, RowRequest request, String attribute) {
        if (all.total() > Limits.RESULTS_MAX && !all.rows().isEmpty()) {
            throw new SearchException("Cannot sort more than " + Limits.RESULTS_MAX + " results by `" + attribute
                    + "`; declare it SORTABLE");
        }
        List<Load> load = List.of(new Load(attribute, SORT_FIELD));
        contents.load(all.rows(), new Selection(false, load, FIRST_VALUE_DIALECT), deadline);
        return new Rows(
                all.total(),
                all.rows().stream()
                        .map(LocalRowSource::withSortValue)
                        .sorted(RowOrder.comparator(request))
                        .toList());
    }

    private static Row withSortValue(Row row) {
        byte[] value = row.fields().remove(SORT_FIELD);
        String text = value == null ? null : new String(value, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT);
        return new Row(row.key(), row.score(), text, row.distances(), row.fields());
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
        return index().tagValues(field, slots, nowMillis);
    }

    @Override
    public IndexStatus status() {
        if (estimate != null) {
            return estimate;
        }
        IndexSnapshot index = index();
        return new IndexStatus(
                index.liveDocuments(slots, nowMillis),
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
        return Waits.await(snapshot, deadline);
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
