package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.DeploymentView.Reach;
import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.messages.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that each replication group has exactly one reachable master. */
final class MasterRules {
    private final DeploymentView view;
    private final List<Condition> found = new ArrayList<>();

    private MasterRules(DeploymentView view) {
        this.view = view;
    }

    static List<Condition> of(DeploymentView view, List<FamilyGroup> groups) {
        MasterRules rules = new MasterRules(view);
        groups.stream().filter(FamilyGroup::guarded).forEach(rules::monitored);
        // Events can arrive from sentinels that have not reported yet.
        List<FailoverRecord> unmatched = view.failovers().stream()
                .map(FailoverRecord::master)
                .distinct()
                .filter(name -> view.families().stream()
                        .noneMatch(family -> family.name().equals(name)))
                .flatMap(name -> rules
                        .latestFailover(name)
                        .filter(failover -> failover.phase().isRunning())
                        .stream())
                .toList();
        unmatched.forEach(failover -> rules.progress(failover, Message.NONE));
        if (view.reach() == Reach.CONNECTED) {
            boolean anyMaster =
                    view.nodes().stream().anyMatch(node -> node.role().equals("master") && node.isKnownAlive());
            groups.stream().filter(group -> !group.guarded()).forEach(group -> rules.unmonitored(group, anyMaster));
        }
        return rules.found;
    }

    private Optional<FailoverRecord> latestFailover(String name) {
        return view.failovers().stream()
                .filter(failover -> failover.master().equals(name))
                .findFirst();
    }

    private void monitored(FamilyGroup group) {
        FailoverReadiness readiness = new FailoverReadiness(view, group);
        Optional<FailoverRecord> running =
                latestFailover(group.name()).filter(failover -> failover.phase().isRunning());
        Optional<NodeView> master = view.node(group.master());
        boolean connected = view.reach() == Reach.CONNECTED;
        boolean lost = connected && master.filter(node -> !node.isKnownAlive()).isPresent();
        boolean promoting = running.filter(failover -> failover.phase().compareTo(FailoverRecord.Phase.PROMOTING) >= 0)
                .isPresent();
        long suspecting = readiness.suspecting(group.master());
        List<String> nodes = List.of(group.master());
        // A replica whose link is up shows that only the console has lost the master.
        boolean down = lost
                && (suspecting > 0 || group.servers().stream().noneMatch(node -> isLinkedTo(node, group.master())));
        Optional<FailoverReadiness.Obstacle> obstacle = down && !promoting ? readiness.obstacle() : Optional.empty();
        // The event of a switch arrives before the sentinels' next reports.
        Optional<FailoverRecord> switched = latestFailover(group.name())
                .filter(failover -> failover.phase() == FailoverRecord.Phase.DONE
                        && failover.oldMaster().equals(group.master())
                        && view.nowMillis() - failover.milestones().getOrDefault(FailoverRecord.Step.SWITCHED, 0L)
                                < Transition.ROLE_CHANGE_MILLIS);
        if (lost && switched.isPresent()) {
            progress(switched.get(), Message.NONE);
        } else if (obstacle.isPresent()) {
            found.add(Condition.of(
                    Severity.ALERT,
                    "outage",
                    nodes,
                    "name",
                    group.name(),
                    "cause",
                    obstacle.get().cause(),
                    "advice",
                    Message.of(
                            obstacle.get().code().equals("no-quorum")
                                    ? "outage.start-sentinels"
                                    : "outage.start-replica",
                            "master",
                            group.master())));
        } else if (running.isPresent() && (connected || running.get().phase() != FailoverRecord.Phase.SUSPECTED)) {
            progress(running.get(), agreement(readiness, running.get().oldMaster()));
        } else if (lost) {
            boolean aborted = latestFailover(group.name())
                    .filter(failover -> failover.phase() == FailoverRecord.Phase.ABORTED
                            && failover.oldMaster().equals(group.master()))
                    .isPresent();
            unreachable(master.get(), aborted ? "master-silent.retry" : "master-silent.wait");
        } else if (connected && suspecting > 0) {
            suspected(group.name(), group.master(), agreement(readiness, group.master()));
        } else if (master.filter(node -> !node.silent() && node.role().equals("replica"))
                .isPresent()) {
            found.add(Condition.of(Severity.WARN, "master-demoted", nodes, "name", group.name()));
        }
        master.filter(node -> !node.silent() && node.role().equals("master"))
                .ifPresent(node -> rivals(
                        group, node, running.map(FailoverRecord::newMaster).orElse("")));
    }

    private static boolean isLinkedTo(NodeView replica, String master) {
        return replica.isReporting()
                && replica.following().master().equals(master)
                && replica.following().link().equals("up");
    }

    private static Message agreement(FailoverReadiness readiness, String master) {
        long suspecting = readiness.suspecting(master);
        return suspecting == 0
                ? Message.NONE
                : Message.of(
                        readiness.quorum() > 0 ? "agreement.with-quorum" : "agreement.count",
                        "count",
                        suspecting,
                        "all",
                        readiness.sentinels(),
                        "quorum",
                        readiness.quorum());
    }

    private void progress(FailoverRecord failover, Message agreement) {
        List<String> old = List.of(failover.oldMaster());
        Object[] parameters = {
            "name",
            failover.master(),
            "agreement",
            agreement,
            "leader",
            failover.leader(),
            "replica",
            failover.newMaster()
        };
        switch (failover.phase()) {
            case SUSPECTED -> {
                // While the console is partitioned, it knows only the suspicions of sentinels on its own side.
                if (view.reach() == Reach.CONNECTED) {
                    suspected(failover.master(), failover.oldMaster(), agreement);
                }
            }
            case AGREED -> found.add(Condition.of(Severity.ALERT, "master-down", old, parameters));
            case ELECTING -> found.add(Condition.of(Severity.ALERT, "failover-election", old, parameters));
            case PROMOTING ->
                found.add(Condition.worded(
                        Severity.ALERT,
                        "failover-promotion",
                        failover.newMaster().isEmpty() ? "failover-selection" : "failover-promotion",
                        old,
                        parameters));
            default ->
                found.add(Condition.of(Severity.WARN, "failover-turning", List.of(failover.newMaster()), parameters));
        }
    }

    private void suspected(String name, String master, Message agreement) {
        boolean lost = view.node(master)
                .filter(node -> !node.isKnownAlive() || node.isReporting() && !node.isResponsive())
                .isPresent();
        found.add(Condition.worded(
                lost ? Severity.ALERT : Severity.WARN,
                "master-suspected",
                lost ? "master-suspected" : "master-disputed",
                List.of(master),
                "name",
                name,
                "agreement",
                agreement));
    }

    private void unreachable(NodeView master, String advice) {
        found.add(Condition.of(
                Severity.ALERT,
                "master-silent",
                List.of(master.id()),
                "error",
                TextFormats.lastError(master.problem()),
                "advice",
                Message.of(advice)));
    }

    /** A lone server that is gone while other masters run may have been retired, so {@link AbsenceRules} only warns about it. */
    private void unmonitored(FamilyGroup group, boolean anyMaster) {
        NodeView root = group.servers().getFirst();
        boolean explained =
                found.stream().anyMatch(condition -> condition.nodes().contains(root.id()));
        boolean replaced = anyMaster
                && view.failovers().stream()
                        .anyMatch(failover ->
                                !failover.isOfShard() && failover.oldMaster().equals(root.id()));
        if (explained || replaced || root.refusesLogin()) {
            return;
        }
        boolean hasRunningServer = group.servers().stream().anyMatch(NodeView::isKnownAlive);
        if (root.role().equals("master") && !root.isKnownAlive() && (!anyMaster || root.silent() && hasRunningServer)) {
            unreachable(
                    root,
                    root.isClusterNode()
                            ? "master-silent.cluster"
                            : hasRunningServer ? "master-silent.promote" : "master-silent.start");
        } else if (!root.role().equals("master") && (hasRunningServer || !anyMaster)) {
            found.add(Condition.of(Severity.ALERT, "no-master", TextFormats.ids(group.servers())));
        } else if (root.isClusterNode() && root.isReporting()) {
            rivals(group, root, "");
        }
    }

    /** Reports the group's other masters, except the replica that is being promoted and those whose report predates the promotion. */
    private void rivals(FamilyGroup group, NodeView master, String promoted) {
        String history = master.info().text("master_replid");
        for (NodeView node : group.servers()) {
            if (!node.isResponsive()
                    || node.seenMillis() < master.changes().roleMillis()
                    || !node.role().equals("master")
                    || node.id().equals(master.id())
                    || node.id().equals(promoted)) {
                continue;
            }
            boolean fenced =
                    node.isClusterNode() || QuorumFields.of(node.info()).isActive();
            boolean byHand =
                    !history.isEmpty() && node.info().text("master_replid2").equals(history);
            found.add(Condition.worded(
                    Severity.WARN,
                    "master-replaced",
                    fenced ? "master-replaced.fenced" : byHand ? "replica-promoted" : "master-replaced",
                    List.of(node.id()),
                    "master",
                    master.id(),
                    "address",
                    master.id().replaceFirst(":(\\d+)$", " $1")));
        }
    }
}
