package dev.vedette.console.condition;

import dev.vedette.console.condition.Condition.Severity;
import dev.vedette.console.observe.ClusterView;
import dev.vedette.console.observe.NodeView;
import dev.vedette.console.observe.ShardMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks cluster mode: every slot is served, and every master considers the cluster up. */
final class ShardRules {
    private ShardRules() {}

    static List<Condition> of(ClusterView view) {
        List<Condition> found = new ArrayList<>();
        List<NodeView> masters = view.nodes().stream()
                .filter(node -> node.isReporting()
                        && node.isClusterNode()
                        && node.role().equals("master"))
                .toList();
        List<ShardMap> maps = view.shardMaps();
        Set<String> uncovered = new HashSet<>();
        for (ShardMap map : maps) {
            if (map.assignedSlots() < ShardMap.SLOTS) {
                List<String> ids = map.ids().toList();
                uncovered.addAll(ids);
                found.add(Condition.of(
                        Severity.ALERT, "slots-unassigned", ids, "slots", ShardMap.SLOTS - map.assignedSlots()));
            }
        }
        Set<String> mapped = maps.stream().flatMap(ShardMap::ids).collect(Collectors.toSet());
        add(
                found,
                Severity.ALERT,
                "cluster-down",
                masters.stream()
                        .filter(node -> node.probed().clusterState().equals("fail") && !uncovered.contains(node.id()))
                        .map(NodeView::id));
        add(
                found,
                Severity.UNKNOWN,
                "cluster-unknown",
                masters.stream()
                        .filter(node -> node.probed().clusterState().isEmpty() || maps.isEmpty())
                        .map(NodeView::id));
        // These nodes have just been discovered, and the first poll is still pending.
        add(
                found,
                Severity.UNKNOWN,
                "cluster-incomplete",
                mapped.stream().filter(id -> view.node(id).isEmpty()).sorted());
        add(
                found,
                Severity.INFO,
                "shard-unreplicated",
                maps.stream()
                        .flatMap(map -> map.shards().stream())
                        .filter(shard ->
                                shard.slotCount() > 0 && shard.members().size() == 1)
                        .map(shard -> shard.members().getFirst().id()));
        return found;
    }

    private static void add(List<Condition> found, Severity severity, String code, Stream<String> ids) {
        List<String> nodes = ids.toList();
        if (!nodes.isEmpty()) {
            found.add(Condition.of(severity, code, nodes));
        }
    }
}
