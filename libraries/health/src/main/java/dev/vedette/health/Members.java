package dev.vedette.health;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that the rules judge. Where a cluster has a map, only the servers in it are members, whatever the others report.
 *
 * @param view has only the members
 * @param groups all replication groups of the members
 * @param shards those that hold data
 * @param spares the servers in cluster mode that belong to no cluster
 * @param undecided the servers in cluster mode that no map lists, and whose own map is not known yet
 */
record Members(
        DeploymentView view,
        List<ShardMap> maps,
        List<FamilyGroup> groups,
        List<FamilyGroup> shards,
        List<NodeView> spares,
        List<NodeView> undecided) {

    static Members of(DeploymentView all) {
        List<ShardMap> maps = all.shardMaps();
        Set<String> mapped = ShardMap.idsOf(maps);
        List<NodeView> spares =
                all.spares().stream().filter(node -> !node.isShardOfNode()).toList();
        List<NodeView> undecided = all.nodes().stream()
                .filter(node -> !maps.isEmpty() && node.isResponsive() && node.isClusterNode() && !node.isShardOfNode())
                .filter(node -> !mapped.contains(node.id()) && node.probed().equals(Probed.NOTHING))
                .toList();
        Set<String> outside = new HashSet<>();
        Stream.concat(spares.stream(), undecided.stream()).forEach(node -> {
            outside.add(node.id());
            all.node(node.following().master())
                    .filter(master -> master.via() == NodeView.Via.MENTION && !mapped.contains(master.id()))
                    .ifPresent(master -> outside.add(master.id()));
        });
        // A sharded group stops a server as soon as its copy has moved.
        all.nodes().stream()
                .filter(node -> !maps.isEmpty() && node.isShardOfNode() && !mapped.contains(node.id()))
                .forEach(node -> outside.add(node.id()));
        DeploymentView view = all.without(outside);
        List<FamilyGroup> groups = FamilyGroup.of(view);
        Set<String> withSlots = maps.stream()
                .flatMap(map -> map.shards().stream())
                .filter(shard -> !shard.slots().isEmpty())
                .flatMap(shard -> shard.members().stream())
                .map(ShardMap.Member::id)
                .collect(Collectors.toSet());
        List<FamilyGroup> shards = groups.stream()
                .filter(group -> withSlots.isEmpty()
                        || !mapped.contains(group.master())
                        || group.servers().stream().map(NodeView::id).anyMatch(withSlots::contains))
                .toList();
        return new Members(view, maps, groups, shards, spares, undecided);
    }

    /** Returns whether the server belongs to a shard that holds data. */
    boolean holdsData(NodeView server) {
        return shards.stream().anyMatch(shard -> shard.has(server.id()));
    }
}
