package dev.vedette.health.view;

import dev.vedette.client.topology.ShardMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A replication group: a master, its direct and chained replicas, and the sentinels that monitor it.
 *
 * @param name the master name that sentinels use, or the master's ID if there are no sentinels
 * @param master ID of the master
 * @param guarded whether sentinels monitor the group
 * @param servers the master first; includes former masters that have not rejoined
 * @param sentinels a sentinel may belong to several groups
 */
public record FamilyGroup(
        String name, String master, boolean guarded, List<NodeView> servers, List<NodeView> sentinels) {

    /** Returns all groups, monitored ones first. Every server belongs to at least one. */
    public static List<FamilyGroup> of(DeploymentView view) {
        Map<String, String> upstream = upstream(view);
        Map<String, List<NodeView>> byRoot = new TreeMap<>();
        view.nodes().stream()
                .filter(node -> !node.role().equals("sentinel"))
                .forEach(node -> byRoot.computeIfAbsent(root(node.id(), upstream), root -> new ArrayList<>())
                        .add(node));
        byRoot.forEach((root, servers) ->
                servers.sort(Comparator.comparing(node -> !node.id().equals(root))));

        List<FamilyGroup> groups = new ArrayList<>();
        for (DeploymentView.Family family : view.families()) {
            List<NodeView> sentinels = view.nodes().stream()
                    .filter(node -> node.role().equals("sentinel"))
                    .filter(node -> family.listed().contains(node.id())
                            || node.sentinelViews().stream()
                                    .anyMatch(sentinelView ->
                                            sentinelView.master().equals(family.name())))
                    .toList();
            groups.add(new FamilyGroup(
                    family.name(),
                    family.master(),
                    true,
                    List.copyOf(byRoot.getOrDefault(family.master(), List.of())),
                    sentinels));
        }
        view.families().forEach(family -> byRoot.remove(family.master()));
        byRoot.forEach(
                (root, servers) -> groups.add(new FamilyGroup(root, root, false, List.copyOf(servers), List.of())));
        return List.copyOf(groups);
    }

    /** Returns whether the node is one of the group's servers or sentinels. */
    public boolean has(String id) {
        return Stream.concat(servers.stream(), sentinels.stream())
                .anyMatch(node -> node.id().equals(id));
    }

    /** Returns whether each host runs {@code vedette node}. */
    public boolean isOfNodes() {
        return sentinels.stream()
                .anyMatch(sentinel -> !sentinel.info().text("node_run_id").isEmpty());
    }

    /** Returns the hosts of a group of nodes, and none for separate servers and sentinels. */
    public List<String> hosts() {
        return isOfNodes()
                ? sentinels.stream()
                        .map(sentinel -> NodeId.host(sentinel.id()))
                        .distinct()
                        .toList()
                : List.of();
    }

    /** Maps each server to its upstream server. A server's own report takes precedence over the sentinels' lists. */
    private static Map<String, String> upstream(DeploymentView view) {
        Map<String, String> upstream = new HashMap<>();
        for (DeploymentView.Family family : view.families()) {
            family.listed().forEach(id -> upstream.put(id, family.master()));
            // The sentinels' lists lag behind a failover by some seconds.
            view.failovers().stream()
                    .filter(failover -> failover.master().equals(family.name()))
                    .findFirst()
                    .filter(failover ->
                            family.listed().isEmpty() || failover.phase().isRunning())
                    .ifPresent(failover -> {
                        upstream.put(failover.oldMaster(), family.master());
                        upstream.put(failover.newMaster(), family.master());
                    });
        }
        for (ShardMap map : view.shardMaps()) {
            for (ShardMap.Shard shard : map.shards()) {
                shard.master()
                        .ifPresent(master -> shard.members().stream()
                                .filter(member -> !member.equals(master))
                                .forEach(member -> upstream.put(member.id(), master.id())));
            }
        }
        // A failed master of a shard is grouped with its successor, unless it reports otherwise.
        view.nodes().stream()
                .filter(node -> node.isReporting()
                        && node.isClusterNode()
                        && node.role().equals("master"))
                .forEach(node -> upstream.remove(node.id()));
        for (NodeView node : view.nodes()) {
            String next = node.replacedBy().isEmpty() ? node.following().master() : node.replacedBy();
            if (!next.isEmpty()) {
                upstream.put(node.id(), next);
            }
        }
        view.families().forEach(family -> upstream.remove(family.master()));
        return upstream;
    }

    /** Follows the upstream links to the root. For a replication cycle, returns the smallest ID in the cycle. */
    private static String root(String id, Map<String, String> upstream) {
        List<String> path = new ArrayList<>();
        for (String at = id; at != null; at = upstream.get(at)) {
            if (path.contains(at)) {
                return Collections.min(path.subList(path.indexOf(at), path.size()));
            }
            path.add(at);
        }
        return path.getLast();
    }
}
