package dev.vedette.console.history;

import dev.vedette.health.Assessment;
import dev.vedette.health.Condition;
import dev.vedette.health.Headline;
import dev.vedette.health.ShardHealth;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FailoverRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns conditions, which describe the current state, into alerts, which describe changes. A problem is raised once
 * even if its text changes, and flapping is debounced.
 */
final class Alerts {

    static final long RAISE_MILLIS = 2000;
    static final long RESOLVE_MILLIS = 5000;
    static final long KEEP_MILLIS = Duration.ofDays(7).toMillis();
    private static final long NEWS_MILLIS = Duration.ofHours(1).toMillis();
    private static final int KEPT_MAX = 2000;

    private static final String MASTER_LOST = "master-silent";
    private static final String NODE_LOST = "node-silent";
    /** Conditions that are successive stages of one outage, and so share an alert. */
    private static final Set<String> OUTAGE =
            Set.of(MASTER_LOST, "master-suspected", "master-down", "failover-election", "failover-promotion");

    /** Problems of a shard. They are resolved once it accepts writes, even if their node is still unreachable. */
    private static final Set<String> OF_THE_SHARD = Set.of(
            MASTER_LOST,
            "outage",
            "writes-refused",
            "writes-paused",
            "quorum-blocked",
            "no-master",
            "no-quorum",
            "no-candidate",
            "cluster-down",
            "shard-failed",
            "slots-unassigned");

    /** Problems that are resolved as soon as they are absent. */
    private static final Set<String> OF_THE_CONSOLE = Set.of("console-cut-off", "no-answer-yet");

    private record Problem(String code, String node) {}

    private final Deque<Alert> kept = new ArrayDeque<>();
    private final Map<Problem, Long> presentSince = new HashMap<>();
    /** Unresolved alerts, with the time at which each problem was last observed. */
    private final Map<Alert, Long> open = new LinkedHashMap<>();

    private final Set<Long> announcedFailovers = new HashSet<>();
    private final long startedMillis;
    private long latestId;

    Alerts(long startedMillis) {
        this.startedMillis = startedMillis;
    }

    /** Restores an alert from an earlier run, so that an ongoing problem is not raised again. */
    void restore(Alert alert) {
        keep(alert, startedMillis);
    }

    /** Returns the nodes that unresolved alerts report as unreachable, each with the start of its alert. */
    Map<String, Long> unreachable() {
        Map<String, Long> nodes = new HashMap<>();
        open.keySet().stream()
                .filter(alert -> Set.of(NODE_LOST, MASTER_LOST, "master-suspected", "master-down", "outage")
                        .contains(alert.condition().code()))
                .forEach(alert ->
                        alert.condition().nodes().forEach(node -> nodes.putIfAbsent(node, alert.sinceMillis())));
        return nodes;
    }

    /** Returns the alerts with a greater ID, oldest first. */
    List<Alert> after(long id) {
        return kept.stream().filter(alert -> alert.id() > id).toList();
    }

    /** Returns whether the last view showed a problem, even one that has not been raised yet. */
    boolean hasProblems() {
        return !presentSince.isEmpty() || !open.isEmpty();
    }

    /** Evaluates a view and returns the new alerts. */
    List<Alert> observe(DeploymentView view) {
        long before = latestId;
        Assessment assessment = Assessment.of(view);
        List<Condition> conditions = assessment.conditions().stream()
                .filter(condition -> condition.severity().compareTo(Condition.Severity.WARN) <= 0
                        && !condition.code().equals("failover-turning"))
                // Right after the console starts, no node has had time to report.
                .filter(condition -> !view.nodes().isEmpty() || view.reach() == DeploymentView.Reach.CONNECTED)
                .toList();
        Set<Problem> present = conditions.stream().flatMap(Alerts::problems).collect(Collectors.toSet());
        presentSince.keySet().retainAll(present);
        present.forEach(problem -> presentSince.putIfAbsent(problem, view.nowMillis()));
        conditions.forEach(condition -> raise(condition, view.nowMillis()));
        announceFailovers(view);
        resolve(assessment);
        kept.removeIf(alert -> view.nowMillis() - alert.atMillis() > KEEP_MILLIS);
        return after(before);
    }

    private static Stream<Problem> problems(Condition condition) {
        String code = OUTAGE.contains(condition.code())
                ? MASTER_LOST
                : condition.code().replace("node-unheard", NODE_LOST);
        return (condition.nodes().isEmpty() ? Stream.of("") : condition.nodes().stream())
                .map(node -> new Problem(code, node));
    }

    private void raise(Condition condition, long nowMillis) {
        Set<Problem> raised = open.keySet().stream()
                .map(Alert::condition)
                // A problem is raised again if its severity increases.
                .filter(known -> known.severity().compareTo(condition.severity()) <= 0)
                .flatMap(Alerts::problems)
                .collect(Collectors.toSet());
        problems(condition)
                .filter(problem -> !raised.contains(problem))
                .mapToLong(problem -> presentSince.getOrDefault(problem, nowMillis))
                .filter(since -> nowMillis - since >= RAISE_MILLIS)
                .min()
                .ifPresent(since -> add(Alert.Kind.RAISED, nowMillis, since, condition));
    }

    private void resolve(Assessment assessment) {
        long nowMillis = assessment.view().nowMillis();
        open.replaceAll(
                (alert, lastMillis) -> problems(alert.condition()).anyMatch(problem -> mayPersist(problem, assessment))
                        ? nowMillis
                        : lastMillis);
        new LinkedHashMap<>(open).forEach((alert, lastMillis) -> {
            if (nowMillis - lastMillis >= RESOLVE_MILLIS) {
                add(Alert.Kind.RESOLVED, lastMillis, alert.sinceMillis(), alert.condition());
            }
        });
    }

    /**
     * Returns whether the problem may still exist. Losing contact with a node does not resolve that node's problems.
     */
    private boolean mayPersist(Problem problem, Assessment assessment) {
        DeploymentView view = assessment.view();
        if (presentSince.containsKey(problem) || view.reach() != DeploymentView.Reach.CONNECTED) {
            return true;
        } else if (OF_THE_SHARD.contains(problem.code())) {
            return assessment.shards().stream()
                    .filter(shard -> shard.group().has(problem.node()))
                    .anyMatch(shard -> shard.writes() == ShardHealth.Writes.NO
                            || shard.writes() == ShardHealth.Writes.UNKNOWN && shard.isRunning());
        }
        return !OF_THE_CONSOLE.contains(problem.code())
                && view.node(problem.node())
                        .filter(node -> node.silent() || !node.isKnownAlive())
                        .isPresent();
    }

    private void announceFailovers(DeploymentView view) {
        announcedFailovers.retainAll(
                view.failovers().stream().map(FailoverRecord::number).toList());
        for (FailoverRecord failover : view.failovers().reversed()) {
            long ageMillis = view.nowMillis()
                    - failover.milestones().getOrDefault(FailoverRecord.Step.SWITCHED, failover.lastMillis());
            // Wait before announcing: the old master's report can still add lost writes.
            boolean due = failover.phase() == FailoverRecord.Phase.DONE
                    && ageMillis >= RAISE_MILLIS
                    && ageMillis < NEWS_MILLIS;
            if (due && announcedFailovers.add(failover.number()) && !wasAnnounced(failover)) {
                add(Alert.Kind.FAILOVER, view.nowMillis(), failover.startedMillis(), Headline.story(failover));
            }
        }
    }

    /** Returns whether an earlier run of the console announced this failover. */
    private boolean wasAnnounced(FailoverRecord failover) {
        return kept.stream()
                .anyMatch(alert -> alert.kind() == Alert.Kind.FAILOVER
                        && alert.sinceMillis() == failover.startedMillis()
                        && alert.condition().nodes().contains(failover.newMaster()));
    }

    private void add(Alert.Kind kind, long atMillis, long sinceMillis, Condition condition) {
        keep(new Alert(Math.max(latestId + 1, atMillis), kind, atMillis, sinceMillis, condition), atMillis);
    }

    private void keep(Alert alert, long nowMillis) {
        latestId = Math.max(latestId, alert.id());
        kept.addLast(alert);
        if (kept.size() > KEPT_MAX) {
            kept.removeFirst();
        }
        switch (alert.kind()) {
            case RAISED -> open.put(alert, nowMillis);
            case RESOLVED -> open.keySet().removeIf(raised -> raised.condition().equals(alert.condition()));
            case FAILOVER -> {}
        }
    }
}
