package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Estimates whether the targets of slot moves stay below {@code maxmemory}, assuming that a shard's keys have equal sizes.
 * Shards are identified by the node id of their master.
 */
final class MemoryEstimate {

    private final ServerConnections nodes;
    private final boolean evictionAllowed;
    private final PrintWriter out;
    private final Map<String, Long> addedBytes = new HashMap<>();

    /** The shards that receive data from a node that has evicted keys. A target's own evictions may be due to an earlier move. */
    private final Set<String> caches = new HashSet<>();

    private final Set<Endpoint> warned = new HashSet<>();

    MemoryEstimate(ServerConnections nodes, boolean evictionAllowed, PrintWriter out) {
        this.nodes = nodes;
        this.evictionAllowed = evictionAllowed;
        this.out = out;
    }

    /** Adds a planned move of this many keys to a shard. */
    void add(String shard, Endpoint source, long keys) throws ToolException {
        InfoFields info = inspect(source);
        noteSource(shard, info);
        long dataBytes =
                countedBytes(info) - info.number("used_memory_startup", 0) - info.number("mem_replication_backlog", 0);
        double share = (double) keys / ServerConnections.keysByDatabase(info).getOrDefault("db0", 1L);
        addedBytes.merge(shard, (long) (share * Math.max(0, dataBytes)), Long::sum);
    }

    /**
     * Refuses if the node would evict keys to hold the shard's data, unless the shard {@link #mayEvict}. Warns of any other
     * shortage.
     *
     * @param node the shard's master, or the node that will replace it
     * @param strict whether to refuse a node with {@code noeviction} too, which loses no key but aborts the migration
     */
    void check(String shard, Endpoint master, Endpoint node, boolean strict) throws ToolException {
        InfoFields current = inspect(master);
        if (!node.equals(master)) {
            noteSource(shard, current);
        }
        InfoFields future = node.equals(master) ? current : nodes.info(node);
        if (future.text("maxmemory").isEmpty() && warned.add(node)) {
            out.println("Warning: " + node + " refuses INFO, so its memory and its evictions are not checked.");
        }
        long added = addedBytes.getOrDefault(shard, 0L);
        long needed = countedBytes(current) + added;
        long limit = future.number("maxmemory", 0);
        if (limit == 0 || needed <= limit || (added == 0 && limit == current.number("maxmemory", 0))) {
            return;
        }
        boolean evicts = !future.text("maxmemory_policy").equals("noeviction");
        String shortage = node + " would need about " + needed + " bytes, and its maxmemory is " + limit
                + (evicts ? ", so it would evict keys" : "");
        if (evicts ? !mayEvict(shard) : strict) {
            throw ToolException.refused(shortage + "; raise maxmemory, delete keys or keep more shards"
                    + (evicts ? ", or pass --allow-eviction" : ""));
        }
        if (warned.add(node)) {
            out.println("Warning: " + shortage + ".");
        }
    }

    /** Returns whether evictions are expected on a shard that has been checked. A full cache evicts with or without a move. */
    boolean mayEvict(String shard) {
        return evictionAllowed || caches.contains(shard);
    }

    /** Returns no fields if INFO is refused, because moving slots does not require that permission. */
    private InfoFields inspect(Endpoint node) throws ToolException {
        return InfoFields.parse(String.valueOf(nodes.send(node, "INFO").text()));
    }

    private void noteSource(String shard, InfoFields source) {
        if (source.number("evicted_keys", 0) > 0) {
            caches.add(shard);
        }
    }

    private static long countedBytes(InfoFields info) {
        return info.number("used_memory", 0) - info.number("mem_not_counted_for_evict", 0);
    }
}
