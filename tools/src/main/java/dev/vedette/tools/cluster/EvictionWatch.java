package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts the keys that the targets of slot moves evict, from the first observation of each node. */
final class EvictionWatch {

    private final ServerConnections nodes;
    private final Map<Endpoint, Long> counters = new HashMap<>();
    private final Map<Endpoint, Long> evicted = new LinkedHashMap<>();
    private boolean unexpected;

    EvictionWatch(ServerConnections nodes) {
        this.nodes = nodes;
    }

    /** Reads the node's counter, unless it refuses INFO. */
    void observe(Endpoint node, boolean mayEvict) throws ToolException {
        String stats = String.valueOf(nodes.send(node, "INFO", "stats").text());
        long now = InfoFields.parse(stats).number("evicted_keys", -1);
        Long before = now < 0 ? null : counters.put(node, now);
        if (before == null) {
            return;
        }
        // A restart or CONFIG RESETSTAT resets the counter.
        long keys = now < before ? now : now - before;
        if (keys > 0) {
            evicted.merge(node, keys, Long::sum);
            unexpected |= !mayEvict;
        }
    }

    /** Returns whether a node has evicted keys although it may not. */
    boolean hasUnexpected() {
        return unexpected;
    }

    /** Returns a line with its separator for each node that has evicted keys. */
    String report() {
        return evicted.entrySet().stream()
                .map(node -> "Warning: " + node.getKey() + " evicted " + Table.count(node.getValue(), "key")
                        + " during the moves." + System.lineSeparator())
                .collect(Collectors.joining());
    }
}
