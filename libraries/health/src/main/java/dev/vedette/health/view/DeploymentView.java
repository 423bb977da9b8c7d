package dev.vedette.health.view;

import dev.vedette.client.topology.ShardMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the whole deployment.
 *
 * @param nowMillis the console's clock
 * @param reach the console's own connectivity
 * @param families the replication groups that sentinels monitor, sorted by name
 * @param nodes all nodes, sorted by ID
 * @param failovers newest first
 * @param events oldest first; only the most recent are kept
 */
public record DeploymentView(
        long nowMillis,
        Reach reach,
        List<Family> families,
        List<NodeView> nodes,
        List<FailoverRecord> failovers,
        List<SeenEvent> events) {

    /** The console's own connectivity. An unreachable node indicates a node failure only in the state {@link #CONNECTED}. */
    public enum Reach {
        /** The console has had contact with other hosts for long enough to identify unreachable nodes. */
        CONNECTED,
        /**
         * The console has just started or recovered from a network partition, and may not have reached every node yet.
         */
        SETTLING,
        /** Reports from all other hosts have stopped, and the fallback polls are still pending. */
        PROBING,
        /** All nodes on other hosts are unreachable, so the console itself is probably partitioned. */
        PARTITIONED,
        /** No node has replied since the console started. */
        NEVER_CONNECTED
    }

    /**
     * A replication group that sentinels monitor.
     *
     * @param name the master name that sentinels use
     * @param master ID of the current master, according to the latest known configuration
     * @param members the latest reply of a sentinel; null if there is none or the latest query failed
     * @param listed IDs of the group's servers and sentinels; empty until a sentinel has listed them
     */
    public record Family(
            String name, String master, @Nullable MemberList members, Set<String> listed) {}

    public Optional<NodeView> node(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /**
     * Returns the nodes in the order in which their cluster maps are trusted. A node that has not joined since its start may have been
     * removed meanwhile, and a partitioned node has an old epoch. Among equals, the
     * node that already supplies the map comes first, so that the map never moves back in time.
     */
    public List<NodeView> bestInformedFirst() {
        return nodes.stream()
                .sorted(Comparator.comparing((NodeView node) -> node.info().number("cluster_joined", 1) == 0)
                        .thenComparing(node -> !node.isResponsive())
                        .thenComparingLong(node -> -node.probed().clusterEpoch())
                        .thenComparing(node -> node.probed().shards() == null))
                .toList();
    }

    /** Returns the view without these nodes. */
    public DeploymentView without(Set<String> ids) {
        return new DeploymentView(
                nowMillis,
                reach,
                families,
                nodes.stream().filter(node -> !ids.contains(node.id())).toList(),
                failovers,
                events);
    }

    /**
     * Returns the servers in cluster mode that belong to none of the {@link #shardMaps}: new ones, and those of removed shards. A server
     * whose own map does not list its ID is not among them, because the ID is then a second address of a member.
     */
    public List<NodeView> spares() {
        Set<String> mapped = ShardMap.idsOf(shardMaps());
        return nodes.stream()
                .filter(node -> !mapped.isEmpty() && !mapped.contains(node.id()))
                .filter(node -> Stream.ofNullable(node.probed().shards())
                        .anyMatch(own -> own.isLoneAndEmpty() || own.ids().anyMatch(node.id()::equals)))
                .toList();
    }

    /** Returns one map for each deployment in cluster mode. Beside a cluster, an empty lone node is a spare and has none. */
    public List<ShardMap> shardMaps() {
        List<ShardMap> maps = new ArrayList<>();
        Set<String> covered = new HashSet<>();
        for (NodeView node : bestInformedFirst()) {
            ShardMap map = node.probed().shards();
            if (map != null
                    && (node.isReporting() || !map.isLoneAndEmpty())
                    && !maps.contains(map)
                    && map.members().noneMatch(member -> covered.contains(member.clusterId()))) {
                maps.add(map);
                // A node that was just removed and reset must not hide the cluster, whose maps may still list it.
                if (!map.isLoneAndEmpty()) {
                    map.members().forEach(member -> covered.add(member.clusterId()));
                }
            }
        }
        if (!maps.stream().allMatch(ShardMap::isLoneAndEmpty)) {
            maps.removeIf(ShardMap::isLoneAndEmpty);
        }
        return maps;
    }
}
