package dev.vedette.search.admin;

import dev.vedette.search.index.SearchUsage;
import dev.vedette.search.index.SearchUsage.Index;
import dev.vedette.search.schema.Attribute;
import dev.vedette.syntax.NumberText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The sections of {@code INFO search}, with Redis 8's names. Fields that Vedette does not measure are omitted. */
public final class ServerInfo {

    private static final double BYTES_PER_MB = 1 << 20;
    private static final int MB_DIGITS = 17;

    private final List<Index> indexes;
    private final Map<String, Map<String, Object>> sections = new LinkedHashMap<>();

    private ServerInfo(List<Index> indexes) {
        this.indexes = indexes;
    }

    /** @param version as in MODULE LIST */
    public static Map<String, Map<String, Object>> sections(int version, SearchUsage usage) {
        ServerInfo info = new ServerInfo(usage.indexes());
        info.section("version").put("version", version / 10_000 + "." + version / 100 % 100 + "." + version % 100);
        info.addIndexes();
        info.addAttributes();
        info.addMemory();
        info.addCursors(usage.cursors());
        info.addQueries(usage);
        info.addErrors();
        return info.sections;
    }

    private Map<String, Object> section(String name) {
        return sections.computeIfAbsent(name, _ -> new LinkedHashMap<>());
    }

    private long sum(ToLongFunction<Index> value) {
        return indexes.stream().mapToLong(value).sum();
    }

    private long count(Predicate<Index> condition) {
        return indexes.stream().filter(condition).count();
    }

    private void addIndexes() {
        Map<String, Object> fields = section("indexes");
        fields.put("number_of_indexes", indexes.size());
        fields.put("number_of_active_indexes", count(index -> index.indexing() || index.activeQueries() > 0));
        fields.put("number_of_active_indexes_running_queries", count(index -> index.activeQueries() > 0));
        fields.put("number_of_active_indexes_indexing", count(Index::indexing));
        fields.put("total_num_docs_in_indexes", sum(Index::documents));
    }

    private void addAttributes() {
        Map<String, Object> fields = section("fields_statistics");
        addAttributes(fields, "Text", Attribute.Text.class);
        addAttributes(fields, "Numeric", Attribute.Numeric.class);
        addAttributes(fields, "Tag", Attribute.Tag.class);
        addAttributes(fields, "Geo", Attribute.Geo.class);
        addAttributes(fields, "Vector", Attribute.Vector.class);
    }

    /** As in Redis, a type without attributes has no field, and a count of 0 is omitted. */
    private void addAttributes(Map<String, Object> fields, String label, Class<? extends Attribute.Type> type) {
        List<Attribute> attributes = indexes.stream()
                .flatMap(index -> index.attributes().stream())
                .filter(attribute -> type.isInstance(attribute.type()))
                .toList();
        if (!attributes.isEmpty()) {
            fields.put(
                    "fields_" + label.toLowerCase(Locale.ROOT),
                    label + "=" + attributes.size()
                            + part("Sortable", attributes, each -> each.has(Attribute.Option.SORTABLE))
                            + part("NoIndex", attributes, each -> each.has(Attribute.Option.NOINDEX))
                            + part("CaseSensitive", attributes, each -> each.has(Attribute.Option.CASESENSITIVE))
                            + part(
                                    "Flat",
                                    attributes,
                                    each -> each.type() instanceof Attribute.Vector && !each.hasGraph())
                            + part("HNSW", attributes, Attribute::hasGraph));
        }
    }

    private static String part(String label, List<Attribute> attributes, Predicate<Attribute> condition) {
        long count = attributes.stream().filter(condition).count();
        return count == 0 ? "" : "," + label + "=" + count;
    }

    private void addMemory() {
        LongSummaryStatistics bytes =
                indexes.stream().mapToLong(Index::memoryBytes).summaryStatistics();
        addSize("used_memory_indexes", bytes.getSum());
        addSize("smallest_memory_index", indexes.isEmpty() ? 0 : bytes.getMin());
        addSize("largest_memory_index", indexes.isEmpty() ? 0 : bytes.getMax());
        section("vector_index").put("used_memory_vector_index", sum(Index::vectorBytes));
    }

    private void addSize(String name, long bytes) {
        section("memory").put(name, bytes);
        section("memory").put(name + "_human", NumberText.of(bytes / BYTES_PER_MB, MB_DIGITS));
    }

    /** A cursor holds finished rows, so it is always idle. Shards open none for each other. */
    private void addCursors(int cursors) {
        Map<String, Object> fields = section("cursors");
        fields.put("global_idle_user", cursors);
        fields.put("global_idle_internal", 0);
        fields.put("global_total_user", cursors);
        fields.put("global_total_internal", 0);
    }

    private void addQueries(SearchUsage usage) {
        Map<String, Object> fields = section("queries");
        fields.put("total_queries_processed", usage.queries());
        fields.put("total_query_commands", usage.queries() + usage.cursorReads());
        fields.put("total_query_execution_time_ms", usage.queryMillis());
        fields.put("total_active_queries", sum(Index::activeQueries));
    }

    private void addErrors() {
        Map<String, Object> fields = section("warnings_and_errors");
        fields.put("errors_indexing_failures", sum(Index::failures));
        fields.put(
                "errors_for_index_with_max_failures",
                indexes.stream().mapToLong(Index::failures).max().orElse(0));
        fields.put("OOM_indexing_failures_indexes_count", count(Index::outOfMemory));
    }
}
