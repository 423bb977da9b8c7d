package dev.vedette.search.admin;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.schema.IndexDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures a query's reads of the index. Thread: the query's own. */
final class TimedSource implements RowSource {

    private static final double NANOS_PER_MILLI = 1e6;

    private record Read(String query, long nanos, long matches, long rows) {}

    private final RowSource source;
    private final long startNanos = System.nanoTime();
    private final List<Read> reads = new ArrayList<>();
    private long visitorNanos;

    TimedSource(RowSource source) {
        this.source = source;
    }

    @Override
    public Rows fetch(RowRequest request) {
        long before = System.nanoTime();
        Rows found = source.fetch(request);
        int rows = found.rows().size();
        reads.add(new Read(request.query().text(), System.nanoTime() - before, found.total(), rows));
        return found;
    }

    @Override
    public long scan(RowRequest request, List<RowRequest.Load> columns, Visitor visitor) {
        long before = System.nanoTime() - visitorNanos;
        long matches = source.scan(request, columns, (row, values) -> {
            long visited = System.nanoTime();
            visitor.visit(row, values);
            visitorNanos += System.nanoTime() - visited;
        });
        reads.add(new Read(request.query().text(), System.nanoTime() - visitorNanos - before, matches, matches));
        return matches;
    }

    /** Returns the profile in Redis's layout. Only FT.HYBRID has two reads: for the text, and then for the vector. */
    Map<String, Object> report(long receivedNanos) {
        long endNanos = System.nanoTime();
        long pipelineNanos =
                endNanos - startNanos - reads.stream().mapToLong(Read::nanos).sum();
        List<Object> parts = new ArrayList<>();
        for (Read read : reads) {
            Map<String, Object> iterator = stage("QUERY", read.nanos(), read.matches());
            iterator.put("Term", read.query());
            Map<String, Object> part = new LinkedHashMap<>();
            part.put("Total profile time", (endNanos - receivedNanos) / NANOS_PER_MILLI);
            part.put("Workers queue time", (startNanos - receivedNanos) / NANOS_PER_MILLI);
            part.put("Iterators profile", iterator);
            part.put("Result processors profile", List.of(stage("Pipeline", pipelineNanos, read.rows())));
            parts.add(part);
        }
        Object shard =
                parts.size() == 1 ? parts.getFirst() : pairs("SEARCH", parts.getFirst(), "VSIM", parts.getLast());
        return pairs("Shards", List.of(shard), "Coordinator", Map.of());
    }

    private static Map<String, Object> stage(String type, long nanos, long count) {
        return pairs("Type", type, "Time", nanos / NANOS_PER_MILLI, "Counter", count);
    }

    /** Keeps the order, because clients read by position. */
    private static Map<String, Object> pairs(Object... namesAndValues) {
        Map<String, Object> pairs = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            pairs.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return pairs;
    }

    @Override
    public IndexDefinition definition() {
        return source.definition();
    }

    @Override
    public Deadline deadline() {
        return source.deadline();
    }

    @Override
    public List<String> tagValues(String attribute) {
        return source.tagValues(attribute);
    }

    @Override
    public IndexStatus status() {
        return source.status();
    }
}
