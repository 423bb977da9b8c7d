package dev.vedette.console.history;

import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.info.InfoFields;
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
 * A time series of all servers' metrics at a fixed resolution. Each row holds the maximum within its interval, so short
 * peaks stay visible and adding a sample twice has no effect.
 */
final class Trend {

    /** Limits the memory of all trends to about 60 MB. */
    static final int SERVERS_MAX = 200;

    /** The columns from {@code hits} on are cumulative counters, so their maximum is their last value, as of {@code reportedAt}. -1 means unknown. */
    static final List<String> COLUMNS = List.of(
            "ops",
            "memory",
            "lag",
            "clients",
            "keys",
            "offset",
            "hits",
            "misses",
            "evictions",
            "inputBytes",
            "outputBytes",
            "cpuMillis",
            "calls",
            "commandMicros",
            "reportedAt");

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

    /** Adds the current metrics. Returns the previous row if this sample starts a new interval. */
    Optional<JsonObject> sample(DeploymentView view) {
        long nowMillis = view.nowMillis();
        rows.headMap(nowMillis - spanMillis - stepMillis).clear();
        for (NodeView node : view.nodes()) {
            if (node.isReporting() && !node.role().equals("sentinel")) {
                add(nowMillis, node.id(), metrics(node));
            }
        }
        long before = openMillis;
        openMillis = nowMillis - nowMillis % stepMillis;
        return before == openMillis
                ? Optional.empty()
                : Optional.ofNullable(rows.get(before)).map(row -> json(before, row));
    }

    private static long[] metrics(NodeView node) {
        InfoFields info = node.info();
        // INFO is slow, and on an idle server the console's own calls would dominate the mean.
        List<Map<String, String>> commands = info.sections().getOrDefault("Commandstats", Map.of()).entrySet().stream()
                .filter(field -> !field.getKey().equals("cmdstat_info"))
                .map(field -> InfoFields.parts(field.getValue()))
                .toList();
        return new long[] {
            node.opsPerSecond(),
            node.memoryBytes(),
            node.following().lagBytes(),
            node.clients(),
            node.keys(),
            node.offset(),
            info.number("keyspace_hits", -1),
            info.number("keyspace_misses", -1),
            info.number("evicted_keys", -1),
            info.number("total_net_input_bytes", -1),
            info.number("total_net_output_bytes", -1),
            cpuMillis(info),
            sum(commands, "calls"),
            sum(commands, "usec"),
            node.seenMillis()
        };
    }

    private static long cpuMillis(InfoFields info) {
        try {
            return Math.round(1000
                    * (Double.parseDouble(info.text("used_cpu_sys")) + Double.parseDouble(info.text("used_cpu_user"))));
        } catch (NumberFormatException absent) {
            return -1;
        }
    }

    private static long sum(List<Map<String, String>> commands, String field) {
        return commands.isEmpty()
                ? -1
                : commands.stream()
                        .mapToLong(command -> InfoFields.whole(command.getOrDefault(field, ""), 0))
                        .sum();
    }

    /** Merges a stored row of this trend or a finer one; throws if the row is malformed. */
    void restore(JsonObject row) {
        JsonObject nodes = row.getJsonObject("nodes");
        for (String id : nodes.fieldNames()) {
            add(
                    row.getLong("at"),
                    id.intern(),
                    IntStream.range(0, COLUMNS.size())
                            // Rows from older versions have fewer columns.
                            .mapToLong(i -> i < nodes.getJsonArray(id).size()
                                    ? nodes.getJsonArray(id).getLong(i)
                                    : -1)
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

    /**
     * Returns up to {@code rowsMax} rows starting at {@code fromMillis}. The row of the current interval may still
     * change.
     */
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
