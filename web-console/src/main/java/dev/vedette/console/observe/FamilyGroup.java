package dev.vedette.console.observe;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A master with all servers that follow it, directly or through a chain, and the sentinels that guard it.
 *
 * @param name the name that sentinels guard it by; the master's id if none does
 * @param master id of the master
 * @param guarded whether sentinels guard it
 * @param servers the master first; includes former masters that have not rejoined
 * @param sentinels a sentinel may be in several families
 */
public record FamilyGroup(
        String name, String master, boolean guarded, List<NodeView> servers, List<NodeView> sentinels) {

    /** All families, by name. Each server is in at least one. */
    public static List<FamilyGroup> of(ClusterView view) {
        Map<String, String> upstream = upstream(view);
        Map<String, List<NodeView>> byRoot = new TreeMap<>();
        view.nodes().stream()
                .filter(node -> !node.role().equals("sentinel"))
                .forEach(node -> byRoot.computeIfAbsent(root(node.id(), upstream), root -> new ArrayList<>())
                        .add(node));
        byRoot.forEach((root, servers) ->
                servers.sort(Comparator.comparing(node -> !node.id().equals(root))));

        List<FamilyGroup> groups = new ArrayList<>();
        for (ClusterView.Family family : view.families()) {
            List<NodeView> sentinels = view.nodes().stream()
                    .filter(node -> node.role().equals("sentinel"))
                    .filter(node -> family.listed().contains(node.id())
                            || node.beliefs().stream()
                                    .anyMatch(belief -> belief.master().equals(family.name())))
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

    /** Whether a node is one of its servers or sentinels. */
    public boolean has(String id) {
        return Stream.concat(servers.stream(), sentinels.stream())
                .anyMatch(node -> node.id().equals(id));
    }

    /** For each server the next one towards its family's master. What a server says outranks what sentinels list. */
    private static Map<String, String> upstream(ClusterView view) {
        Map<String, String> upstream = new HashMap<>();
        for (ClusterView.Family family : view.families()) {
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
        for (NodeView node : view.nodes()) {
            String next = node.replacedBy().isEmpty() ? node.following().master() : node.replacedBy();
            if (!next.isEmpty()) {
                upstream.put(node.id(), next);
            }
        }
        view.families().forEach(family -> upstream.remove(family.master()));
        return upstream;
    }

    /** Replicas that follow each other in a loop get its least id as their root. */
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
