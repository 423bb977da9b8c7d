package dev.vedette.console.history;

import dev.vedette.console.condition.Condition;
import dev.vedette.console.condition.Conditions;
import dev.vedette.console.condition.Headline;
import dev.vedette.console.observe.DeploymentView;
import dev.vedette.console.observe.FailoverRecord;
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
    /** Conditions that are successive stages of one outage, and so share an alert. */
    private static final Set<String> OUTAGE =
            Set.of(MASTER_LOST, "master-suspected", "master-down", "failover-election", "failover-promotion");

    /** Problems that can be resolved while their node is still unreachable. */
    private static final Set<String> ENDS_WITHOUT_NODE = Set.of(
            MASTER_LOST,
            "outage",
            "writes-refused",
            "writes-paused",
            "quorum-blocked",
            "no-master",
            "no-quorum",
            "no-candidate",
            "cluster-down",
            "slots-unassigned",
            "console-cut-off",
            "no-answer-yet");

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
        List<Condition> conditions = Conditions.of(view).stream()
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
        resolve(view);
        kept.removeIf(alert -> view.nowMillis() - alert.atMillis() > KEEP_MILLIS);
        return after(before);
    }

    private static Stream<Problem> problems(Condition condition) {
        String code = OUTAGE.contains(condition.code()) ? MASTER_LOST : condition.code();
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

    private void resolve(DeploymentView view) {
        long nowMillis = view.nowMillis();
        open.replaceAll((alert, lastMillis) ->
                problems(alert.condition()).anyMatch(problem -> mayPersist(problem, view)) ? nowMillis : lastMillis);
        new LinkedHashMap<>(open).forEach((alert, lastMillis) -> {
            if (nowMillis - lastMillis >= RESOLVE_MILLIS) {
                add(Alert.Kind.RESOLVED, lastMillis, alert.sinceMillis(), alert.condition());
            }
        });
    }

    /**
     * Returns whether the problem may still exist. Losing contact with a node does not resolve that node's problems.
     */
    private boolean mayPersist(Problem problem, DeploymentView view) {
        return presentSince.containsKey(problem)
                || view.reach() != DeploymentView.Reach.CONNECTED
                || problem.code().equals(MASTER_LOST) && presentSince.containsKey(new Problem("outage", problem.node()))
                || Set.of("writes-refused", "quorum-blocked", "no-quorum", "no-candidate")
                                .contains(problem.code())
                        && Stream.of(MASTER_LOST, "outage")
                                .anyMatch(code -> presentSince.containsKey(new Problem(code, problem.node())))
                || !ENDS_WITHOUT_NODE.contains(problem.code())
                        && view.nodes().stream()
                                .anyMatch(node -> node.silent() && node.id().equals(problem.node()));
    }

    private void announceFailovers(DeploymentView view) {
        announcedFailovers.retainAll(
                view.failovers().stream().map(FailoverRecord::number).toList());
        for (FailoverRecord failover : view.failovers().reversed()) {
            long ageMillis = view.nowMillis()
                    - failover.milestones().getOrDefault(FailoverRecord.Step.SWITCHED, failover.lastMillis());
            // Wait before announcing: the downtime is known only after the new master has reported.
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
