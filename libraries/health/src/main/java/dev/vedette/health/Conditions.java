package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.DeploymentView.Reach;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.messages.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Evaluates all rules and sorts the conditions by severity, then by rule order. No node is reported as missing while the
 * console itself may be partitioned from the network.
 *
 * <p>Invariant: if no condition is more severe than {@link Severity#INFO}, every master accepts writes and every monitored group can fail
 * over, as of the latest reports. Missing information yields {@link Severity#UNKNOWN}.
 */
final class Conditions {
    /** Codes of the conditions that put the state of every group in doubt. */
    static final Set<String> OF_THE_CONSOLE = Set.of("checking", "console-cut-off");

    private Conditions() {}

    /** Returns the current conditions; empty if the deployment is healthy. */
    static List<Condition> of(Members members) {
        DeploymentView view = members.view();
        if (view.nodes().isEmpty()) {
            return List.of(Condition.of(
                    view.reach() == Reach.SETTLING ? Severity.UNKNOWN : Severity.WARN, "no-nodes", List.of()));
        }
        List<FamilyGroup> groups = members.groups();
        List<Condition> found = new ArrayList<>();
        List<NodeView> silent = view.nodes().stream().filter(NodeView::silent).toList();
        switch (view.reach()) {
            case PARTITIONED -> found.add(Condition.of(Severity.ALERT, "console-cut-off", TextFormats.ids(silent)));
            case NEVER_CONNECTED ->
                found.add(Condition.of(
                        firstError(silent).isEmpty() ? Severity.UNKNOWN : Severity.WARN,
                        "no-answer-yet",
                        TextFormats.ids(silent),
                        "error",
                        firstError(silent)));
            case CONNECTED, SETTLING, PROBING -> {}
        }
        // Nodes that a master condition already names. Later rules skip the consequences of that failure.
        Set<String> blamed = new HashSet<>();
        if (view.reach() == Reach.CONNECTED || view.reach() == Reach.SETTLING) {
            List<Condition> ofMasters = MasterRules.of(view, members.shards());
            ofMasters.forEach(condition -> blamed.addAll(condition.nodes()));
            ofMasters.stream()
                    .filter(condition -> !suspectsWaitingMaster(condition, view))
                    .forEach(found::add);
        }
        view.nodes().stream()
                .filter(NodeView::refusesLogin)
                .collect(Collectors.groupingBy(Conditions::refusalCode, TreeMap::new, Collectors.toList()))
                .forEach((code, refusing) -> found.add(Condition.of(
                        Severity.WARN,
                        code,
                        TextFormats.ids(refusing),
                        "error",
                        refusing.getFirst().problem())));
        found.addAll(WriteRules.of(members));
        for (FamilyGroup group : groups) {
            if (found.stream()
                    .noneMatch(known ->
                            known.severity() == Severity.ALERT && known.nodes().contains(group.master()))) {
                new FailoverReadiness(view, group).blockedByVoters().ifPresent(found::add);
            }
        }
        found.addAll(ShardConditions.of(members));
        found.addAll(ServerRules.of(view, groups, blamed));
        List<Condition> ofFailover = groups.stream()
                .filter(group -> group.guarded() && !blamed.contains(group.master()))
                .flatMap(group -> new FailoverReadiness(view, group).condition().stream())
                .toList();
        if (view.reach() == Reach.CONNECTED) {
            found.addAll(AbsenceRules.of(view, groups, blamed));
            found.addAll(ofFailover);
        }
        found.addAll(ZoneRules.of(view));
        found.addAll(OffsiteRules.of(view));
        Transition.explain(found, view, groups);
        if (view.reach() == Reach.CONNECTED) {
            found.addAll(0, lackOfSpares(members, found));
        }
        found.addAll(CommitRules.of(view, found));
        if (found.stream().allMatch(condition -> condition.severity() == Severity.INFO)
                && (isUnsure(view) || !ofFailover.isEmpty())) {
            found.add(Condition.of(Severity.UNKNOWN, "checking", List.of()));
        }
        found.sort(Comparator.comparing(Condition::severity));
        return List.copyOf(found);
    }

    private static String refusalCode(NodeView node) {
        if (NodeView.isCertificateError(node.problem())) {
            return "certificate-rejected";
        }
        return node.problem().equals(NodeView.UNTRUSTED) ? "login-untrusted" : "login-refused";
    }

    /** Skips the shards that have a worse problem: their writes fail already, or no failover is possible. */
    private static List<Condition> lackOfSpares(Members members, List<Condition> known) {
        return members.shards().stream()
                .filter(group -> ShardHealth.writes(members.view(), group, known) == ShardHealth.Writes.YES)
                .filter(group -> !group.guarded()
                        || new FailoverReadiness(members.view(), group)
                                .obstacle()
                                .isEmpty())
                .flatMap(group -> new HostLoss(members, group).lackOfSpare().stream())
                .toList();
    }

    /** Sentinels report a master that waits for its role as down, although they reach it. {@link WriteRules} gives the cause. */
    private static boolean suspectsWaitingMaster(Condition condition, DeploymentView view) {
        return condition.code().equals("master-suspected")
                && view.node(condition.nodes().getFirst())
                        .filter(node -> node.isResponsive()
                                && node.role().equals("master")
                                && QuorumFields.of(node.info()).status().equals("waiting"))
                        .isPresent();
    }

    /** Returns whether a node may have failed, although it is too early to report that. */
    private static boolean isUnsure(DeploymentView view) {
        return view.reach() == Reach.PROBING
                || view.nodes().stream().noneMatch(node -> node.role().equals("master"))
                || view.nodes().stream()
                        .anyMatch(
                                node -> !node.isKnownAlive() || !node.problem().isEmpty());
    }

    private static Message firstError(List<NodeView> nodes) {
        return TextFormats.lastError(nodes.stream()
                .map(NodeView::problem)
                .filter(problem -> !problem.isEmpty())
                .findFirst()
                .orElse(""));
    }
}
