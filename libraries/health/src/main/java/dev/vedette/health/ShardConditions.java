package dev.vedette.health;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.ClusterVoters;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.topology.SlotSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks cluster mode: every slot is served, and every master considers the cluster up. */
final class ShardConditions {
    private ShardConditions() {}

    static List<Condition> of(Members members) {
        DeploymentView view = members.view();
        List<Condition> found = new ArrayList<>();
        List<NodeView> masters = view.nodes().stream()
                .filter(node -> node.isReporting()
                        && node.isClusterNode()
                        && node.role().equals("master")
                        && node.replacedBy().isEmpty()
                        && members.holdsData(node))
                .toList();
        List<ShardMap> maps = members.maps();
        Set<String> uncovered = new HashSet<>();
        for (ShardMap map : maps) {
            if (map.assignedSlots() < SlotSet.SLOTS) {
                List<String> ids = map.ids().toList();
                uncovered.addAll(ids);
                found.add(Condition.of(
                        Severity.ALERT, "slots-unassigned", ids, "slots", SlotSet.SLOTS - map.assignedSlots()));
            }
        }
        Set<String> mapped = ShardMap.idsOf(maps);

        add(
                found,
                Severity.ALERT,
                "shard-failed",
                maps.stream()
                        .flatMap(map -> map.shards().stream())
                        .filter(shard -> !shard.slots().isEmpty())
                        .flatMap(shard -> shard.master().stream())
                        .filter(master -> master.health().startsWith("fail"))
                        .map(ShardMap.Member::id));
        List<NodeView> failing = masters.stream()
                .filter(node -> node.probed().clusterState().equals("fail") && !uncovered.contains(node.id()))
                .toList();
        down(found, failing.stream().filter(node -> !serves(node)).toList(), view);
        if (!failing.isEmpty() && found.isEmpty()) {
            // They serve their own slots, but know of a failed shard that no report has shown yet.
            found.add(Condition.of(Severity.UNKNOWN, "cluster-impaired", TextFormats.ids(failing)));
        }
        view.nodes().stream()
                .filter(node ->
                        node.isResponsive() && maps.contains(node.probed().shards()))
                .forEach(node -> voters(found, node, view));
        spares(found, members.spares());
        nodes(found, view.nodes().stream().filter(NodeView::isResponsive).toList());
        add(
                found,
                Severity.UNKNOWN,
                "cluster-unknown",
                Stream.concat(
                                masters.stream()
                                        .filter(node ->
                                                node.probed().clusterState().isEmpty() || maps.isEmpty()),
                                members.undecided().stream())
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
                                !shard.slots().isEmpty() && shard.members().size() == 1)
                        .map(shard -> shard.members().getFirst().id()));
        return found;
    }

    /** Passes on what the nodes of a sharded group say about its changes, and about servers that they cannot start. */
    private static void nodes(List<Condition> found, List<NodeView> responsive) {
        responsive.stream()
                .filter(node -> !node.info().text("node_problem").isEmpty())
                .forEach(node -> found.add(Condition.of(
                        Severity.WARN,
                        "server-not-started",
                        List.of(node.id()),
                        "error",
                        node.info().text("node_problem"))));
        responsive.stream()
                .map(node -> node.info().text("node_change"))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .ifPresent(
                        text -> found.add(Condition.of(Severity.INFO, "group-changing", List.of(), "progress", text)));
    }

    /** A server that was down while its shard was removed has not been reset. */
    private static void spares(List<Condition> found, List<NodeView> spares) {
        Map<Boolean, List<NodeView>> byReset = spares.stream()
                .filter(NodeView::isReporting)
                .collect(Collectors.partitioningBy(
                        node -> Objects.requireNonNull(node.probed().shards()).isLoneAndEmpty()));
        byReset.forEach((reset, nodes) -> {
            if (!nodes.isEmpty()) {
                found.add(Condition.worded(
                        Severity.INFO,
                        "cluster-spare",
                        reset ? "cluster-spare" : "cluster-spare.removed",
                        TextFormats.ids(nodes)));
            }
        });
    }

    /** Reports the masters whose {@code cluster_state} is {@code fail}. The cluster is down only if none of its shards serves. */
    private static void down(List<Condition> found, List<NodeView> masters, DeploymentView view) {
        if (masters.isEmpty()) {
            return;
        }
        List<String> ids = TextFormats.ids(masters);
        boolean partial = view.shardMaps().stream()
                .filter(map -> map.ids().anyMatch(ids::contains))
                .flatMap(map -> map.shards().stream())
                .filter(shard -> !shard.slots().isEmpty())
                .flatMap(shard -> shard.master().flatMap(master -> view.node(master.id())).stream())
                .anyMatch(ShardConditions::serves);
        // The message supplies the final period.
        String reason = masters.getFirst().info().text("cluster_state_reason").replaceFirst("\\.$", "");
        String wording = "cluster-down" + (partial ? ".partial" : "") + (reason.isEmpty() ? "" : ".reason");
        found.add(Condition.worded(Severity.ALERT, "cluster-down", wording, ids, "reason", reason));
    }

    /** With a write quorum, a master also reports {@code fail} for another shard that cannot commit, but keeps serving its own slots. */
    static boolean serves(NodeView master) {
        QuorumFields quorum = QuorumFields.of(master.info());
        boolean commits = !quorum.status().isEmpty()
                && !quorum.isBlocked()
                && master.info().number("cluster_slots_fail", 0) == 0;
        return master.isReporting()
                && (commits || master.probed().clusterState().equals("ok"));
    }

    /** A voter that the console cannot reach either is reported by {@link AbsenceRules}. */
    private static void voters(List<Condition> found, NodeView reporter, DeploymentView view) {
        ClusterVoters voters = reporter.probed().voters();
        if (!voters.hasLeader()) {
            add(
                    found,
                    Severity.WARN,
                    "voters-leaderless",
                    voters.members().stream().map(ClusterVoters.Voter::id));
        } else if (!voters.error().isEmpty()) {
            found.add(Condition.of(Severity.WARN, "voters-error", List.of(reporter.id()), "error", voters.error()));
        }
        add(
                found,
                Severity.WARN,
                "voter-unresponsive",
                voters.members().stream()
                        .filter(ClusterVoters.Voter::isUnresponsive)
                        .map(ClusterVoters.Voter::id)
                        .filter(id -> view.node(id)
                                .filter(node -> node.silent() || !node.problem().isEmpty())
                                .isEmpty()));
    }

    private static void add(List<Condition> found, Severity severity, String code, Stream<String> ids) {
        List<String> nodes = ids.toList();
        if (!nodes.isEmpty()) {
            found.add(Condition.of(severity, code, nodes));
        }
    }
}
