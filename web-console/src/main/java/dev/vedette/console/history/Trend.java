package dev.vedette.console.history;

import dev.vedette.console.observe.ClusterView;
import dev.vedette.console.observe.NodeView;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The figures of all servers over a span of time, in rows of a fixed step. A row holds the highest value of its step, so
 * that a short peak is still visible a day later, and adding the same figures twice changes nothing.
 */
final class Trend {

    /** Bounds the memory of all trends to some 30 MB. */
    static final int SERVERS_MAX = 200;

    static final List<String> COLUMNS = List.of("ops", "memory", "lag", "clients", "keys", "offset");

    private final long spanMillis;
    private final long stepMillis;
    private final NavigableMap<Long, Map<String, long[]>> rows = new TreeMap<>();
    private long openMillis = -1;

    Trend(Duration span, Duration step) {
        this.spanMillis = span.toMillis();
        this.stepMillis = step.toMillis();
    }

    long spanMillis() {
        return spanMillis;
    }

    /** Adds the present figures; returns the row that this completes, if any. */
    Optional<JsonObject> sample(ClusterView view) {
        long nowMillis = view.nowMillis();
        rows.headMap(nowMillis - spanMillis - stepMillis).clear();
        for (NodeView node : view.nodes()) {
            if (!node.silent()
                    && node.via() != NodeView.Via.MENTION
                    && !node.role().equals("sentinel")) {
                add(nowMillis, node.id(), new long[] {
                    node.opsPerSecond(),
                    node.memoryBytes(),
                    node.following().lagBytes(),
                    node.clients(),
                    node.keys(),
                    node.offset()
                });
            }
        }
        long before = openMillis;
        openMillis = nowMillis - nowMillis % stepMillis;
        return before == openMillis
                ? Optional.empty()
                : Optional.ofNullable(rows.get(before)).map(row -> json(before, row));
    }

    /** Adds a row of this trend or of a finer one; throws if it is malformed. */
    void restore(JsonObject row) {
        JsonObject nodes = row.getJsonObject("nodes");
        for (String id : nodes.fieldNames()) {
            add(
                    row.getLong("at"),
                    id.intern(),
                    IntStream.range(0, COLUMNS.size())
                            .mapToLong(nodes.getJsonArray(id)::getLong)
                            .toArray());
        }
    }

    private void add(long atMillis, String id, long[] figures) {
        Map<String, long[]> row = rows.computeIfAbsent(atMillis - atMillis % stepMillis, start -> new HashMap<>());
        long[] highest = row.get(id);
        if (highest != null) {
            Arrays.setAll(highest, i -> Math.max(highest[i], figures[i]));
        } else if (row.size() < SERVERS_MAX) {
            row.put(id, figures);
        }
    }

    /** Up to {@code rowsMax} rows from a moment on. The latest row of all may still change. */
    JsonObject from(long fromMillis, int rowsMax) {
        Map<Long, Map<String, long[]>> wanted = rows.tailMap(fromMillis);
        return new JsonObject()
                .put("step", stepMillis)
                .put("columns", new JsonArray(COLUMNS))
                .put("more", wanted.size() > rowsMax)
                .put(
                        "rows",
                        new JsonArray(wanted.entrySet().stream()
                                .limit(rowsMax)
                                .map(row -> json(row.getKey(), row.getValue()))
                                .toList()));
    }

    private static JsonObject json(long atMillis, Map<String, long[]> row) {
        JsonObject nodes = new JsonObject();
        row.forEach((id, figures) ->
                nodes.put(id, new JsonArray(Arrays.stream(figures).boxed().toList())));
        return new JsonObject().put("at", atMillis).put("nodes", nodes);
    }
}
