package dev.vedette.search.admin;

import dev.vedette.search.engine.IndexSizes;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.DefinitionWriter;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.text.StopWords;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The reply of FT.INFO. It has Redis's names and order, and omits the statistics that are not measured here.
 *
 * @param indexCursors the open cursors of this index in this server
 * @param allCursors the open cursors of all indexes in this server
 */
record InfoReport(
        IndexDefinition definition, IndexStatus status, List<String> aliases, long indexCursors, long allCursors) {

    private static final double BYTES_PER_MB = 1 << 20;

    /** Redis's order. */
    private static final List<Attribute.Option> FLAGS = List.of(
            Attribute.Option.CASESENSITIVE,
            Attribute.Option.SORTABLE,
            Attribute.Option.UNF,
            Attribute.Option.NOSTEM,
            Attribute.Option.NOINDEX,
            Attribute.Option.WITHSUFFIXTRIE,
            Attribute.Option.INDEXEMPTY,
            Attribute.Option.INDEXMISSING);

    void writeTo(ReplyWriter out) {
        Map<String, Object> info = new LinkedHashMap<>();
        info.put("index_name", definition.name());
        info.put("index_options", options());
        info.put("index_definition", rule());
        info.put(
                "attributes",
                definition.attributes().stream()
                        .map(each -> attribute(each, out.protocol()))
                        .toList());
        info.put("num_docs", status.documents());
        putSizes(info);
        info.put("hash_indexing_failures", status.failures());
        info.put("indexing", status.indexing() ? 1 : 0);
        info.put("percent_indexed", status.indexedFraction());
        info.put("cursor_stats", cursors());
        if (!definition.stopWords().equals(StopWords.ENGLISH)) {
            info.put("stopwords_list", definition.stopWords().stream().sorted().toList());
        }
        info.put("Index Errors", errors());
        info.put(
                "recent_indexing_failures",
                status.recentFailures().stream()
                        .map(failure -> List.of(ByteText.bytes(failure.key()), failure.reason()))
                        .toList());
        info.put("aliases", aliases);
        info.put("memory_bytes", status.memoryBytes());
        info.put("create_command", List.of(DefinitionWriter.command(definition)));
        write(info, out);
    }

    private void putSizes(Map<String, Object> info) {
        IndexSizes sizes = status.sizes();
        IndexSizes.Bytes bytes = sizes.bytes();
        info.put("max_doc_id", sizes.documentIds());
        info.put("num_terms", sizes.terms());
        info.put("num_records", sizes.records());
        info.put("inverted_sz_mb", bytes.postings() / BYTES_PER_MB);
        info.put("vector_index_sz_mb", bytes.vectors() / BYTES_PER_MB);
        info.put("offset_vectors_sz_mb", bytes.positions() / BYTES_PER_MB);
        info.put("doc_table_size_mb", bytes.documents() / BYTES_PER_MB);
        info.put("key_table_size_mb", bytes.dictionaries() / BYTES_PER_MB);
        info.put("total_index_memory_sz_mb", status.memoryBytes() / BYTES_PER_MB);
        info.put("records_per_doc_avg", average(sizes.records(), sizes.documentIds()));
        info.put("bytes_per_record_avg", average(bytes.postings(), sizes.records()));
        info.put("offsets_per_term_avg", average(sizes.positions(), sizes.records()));
        info.put("offset_bits_per_record_avg", average(Byte.SIZE * bytes.positions(), sizes.positions()));
    }

    private static double average(long total, long count) {
        return count == 0 ? 0 : (double) total / count;
    }

    private List<IndexDefinition.Option> options() {
        return definition.options().stream()
                .filter(option -> option != IndexDefinition.Option.SKIPINITIALSCAN)
                .sorted()
                .toList();
    }

    private Map<String, Object> rule() {
        Map<String, Object> rule = new LinkedHashMap<>();
        rule.put("key_type", definition.keyType());
        rule.put("prefixes", definition.prefixes());
        putIfSet(rule, "filter", definition.filter());
        rule.put("default_language", definition.language());
        putIfSet(rule, "language_field", definition.languageField());
        rule.put("default_score", definition.defaultScore());
        putIfSet(rule, "score_field", definition.scoreField());
        return rule;
    }

    /** In RESP2 the flags follow the pairs in one array. In RESP3 they are the value of {@code flags}. */
    private Object attribute(Attribute attribute, int protocol) {
        Map<String, Object> pairs = new LinkedHashMap<>();
        pairs.put("identifier", attribute.identifier());
        pairs.put("attribute", attribute.name());
        putType(pairs, attribute.type());
        List<Attribute.Option> flags = FLAGS.stream()
                .filter(flag ->
                        flag == Attribute.Option.UNF ? definition.sortsUnchanged(attribute) : attribute.has(flag))
                .toList();
        if (protocol == 3) {
            pairs.put("flags", flags);
            return pairs;
        }
        List<Object> flat = new ArrayList<>();
        pairs.forEach((name, value) -> flat.addAll(List.of(name, value)));
        flat.addAll(flags);
        return flat;
    }

    private static void putType(Map<String, Object> pairs, Attribute.Type type) {
        switch (type) {
            case Attribute.Text(double weight) -> {
                pairs.put("type", "TEXT");
                pairs.put("WEIGHT", weight);
            }
            case Attribute.Tag(char separator) -> {
                pairs.put("type", "TAG");
                pairs.put("SEPARATOR", separator == 0 ? "" : String.valueOf(separator));
            }
            case Attribute.Numeric _ -> pairs.put("type", "NUMERIC");
            case Attribute.Geo _ -> pairs.put("type", "GEO");
            case Attribute.Vector vector -> {
                pairs.put("type", "VECTOR");
                pairs.put("algorithm", vector.algorithm());
                pairs.put("data_type", vector.elementType());
                pairs.put("dim", vector.dimensions());
                pairs.put("distance_metric", vector.metric());
                if (vector.algorithm() == Attribute.Algorithm.HNSW) {
                    pairs.put("M", vector.m());
                    pairs.put("ef_construction", vector.efConstruction());
                    pairs.put("ef_runtime", vector.efRuntime());
                }
            }
        }
    }

    private Map<String, Object> cursors() {
        Map<String, Object> cursors = new LinkedHashMap<>();
        // A cursor holds computed rows, so it is idle whenever another command runs.
        cursors.put("global_idle", allCursors);
        cursors.put("global_total", allCursors);
        cursors.put("index_capacity", Limits.CURSORS_PER_INDEX_MAX);
        cursors.put("index_total", indexCursors);
        return cursors;
    }

    private Map<String, Object> errors() {
        List<IndexStatus.Failure> recent = status.recentFailures();
        Map<String, Object> errors = new LinkedHashMap<>();
        errors.put("indexing failures", status.failures());
        errors.put(
                "last indexing error",
                recent.isEmpty() ? "N/A" : recent.getLast().reason());
        errors.put(
                "last indexing error key",
                ByteText.bytes(recent.isEmpty() ? "N/A" : recent.getLast().key()));
        return errors;
    }

    private static void putIfSet(Map<String, Object> pairs, String name, @Nullable String value) {
        if (value != null) {
            pairs.put(name, value);
        }
    }

    static void write(Object value, ReplyWriter out) {
        switch (value) {
            case Map<?, ?> pairs -> {
                out.map(pairs.size());
                pairs.forEach((name, element) -> {
                    write(name, out);
                    write(element, out);
                });
            }
            case List<?> list -> {
                out.array(list.size());
                list.forEach(element -> write(element, out));
            }
            case byte[] bytes -> out.bulk(bytes);
            case Double number -> out.dbl(number);
            case Number number -> out.integer(number.longValue());
            default -> out.bulk(value.toString());
        }
    }
}
