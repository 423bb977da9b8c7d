package dev.vedette.console.history;

import dev.vedette.console.condition.Condition;
import dev.vedette.console.condition.Conditions;
import dev.vedette.console.condition.Headline;
import dev.vedette.console.observe.ClusterView;
import dev.vedette.console.observe.Failover;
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
 * Turns conditions, which describe a moment, into alerts, which tell of changes. A trouble is raised once, however its
 * wording changes, and one that flickers is neither raised nor resolved again and again.
 */
final class Alerts {

    static final long RAISE_MILLIS = 2000;
    static final long RESOLVE_MILLIS = 5000;
    static final long KEEP_MILLIS = Duration.ofDays(7).toMillis();
    private static final long NEWS_MILLIS = Duration.ofHours(1).toMillis();
    private static final int KEPT_MAX = 2000;

    private static final String MASTER_LOST = "master-silent";
    /** The stages of one outage. */
    private static final Set<String> OUTAGE =
            Set.of(MASTER_LOST, "master-suspected", "master-down", "failover-election", "failover-promotion");

    /** Troubles that can be over while the node that they name stays silent. */
    private static final Set<String> ENDS_WITHOUT_NODE =
            Set.of(MASTER_LOST, "writes-refused", "no-master", "no-quorum", "console-cut-off", "no-answer-yet");

    private record Trouble(String code, String node) {}

    private final Deque<Alert> kept = new ArrayDeque<>();
    private final Map<Trouble, Long> presentSince = new HashMap<>();
    /** Alerts that are not resolved, and when their trouble was last present. */
    private final Map<Alert, Long> open = new LinkedHashMap<>();

    private final Set<Long> announcedFailovers = new HashSet<>();
    private final long startedMillis;
    private long latestId;

    Alerts(long startedMillis) {
        this.startedMillis = startedMillis;
    }

    /** Takes an alert of an earlier run, so that a trouble that lasts is not raised again. */
    void restore(Alert alert) {
        keep(alert, startedMillis);
    }

    /** Oldest first. */
    List<Alert> after(long id) {
        return kept.stream().filter(alert -> alert.id() > id).toList();
    }

    /** Returns the alerts that are new with this picture. */
    List<Alert> observe(ClusterView view) {
        long before = latestId;
        List<Condition> conditions = Conditions.of(view).stream()
                .filter(condition -> condition.severity() != Condition.Severity.INFO
                        && !condition.code().equals("failover-turning"))
                // Just after the start, nobody has had the time to report.
                .filter(condition -> !view.nodes().isEmpty() || view.reach() == ClusterView.Reach.SEES)
                .toList();
        Set<Trouble> present = conditions.stream().flatMap(Alerts::troubles).collect(Collectors.toSet());
        presentSince.keySet().retainAll(present);
        present.forEach(trouble -> presentSince.putIfAbsent(trouble, view.nowMillis()));
        conditions.forEach(condition -> raise(condition, view.nowMillis()));
        announceFailovers(view);
        resolve(view);
        kept.removeIf(alert -> view.nowMillis() - alert.atMillis() > KEEP_MILLIS);
        return after(before);
    }

    private static Stream<Trouble> troubles(Condition condition) {
        String code = OUTAGE.contains(condition.code()) ? MASTER_LOST : condition.code();
        return (condition.nodes().isEmpty() ? Stream.of("") : condition.nodes().stream())
                .map(node -> new Trouble(code, node));
    }

    private void raise(Condition condition, long nowMillis) {
        Set<Trouble> raised = open.keySet().stream()
                .map(Alert::condition)
                // A warning that turns into an alert is raised again.
                .filter(known -> known.severity().compareTo(condition.severity()) <= 0)
                .flatMap(Alerts::troubles)
                .collect(Collectors.toSet());
        troubles(condition)
                .filter(trouble -> !raised.contains(trouble))
                .mapToLong(trouble -> presentSince.getOrDefault(trouble, nowMillis))
                .filter(since -> nowMillis - since >= RAISE_MILLIS)
                .min()
                .ifPresent(since -> add(Alert.Kind.RAISED, nowMillis, since, condition));
    }

    private void resolve(ClusterView view) {
        long nowMillis = view.nowMillis();
        open.replaceAll((alert, lastMillis) ->
                troubles(alert.condition()).anyMatch(trouble -> mayLast(trouble, view)) ? nowMillis : lastMillis);
        new LinkedHashMap<>(open).forEach((alert, lastMillis) -> {
            if (nowMillis - lastMillis >= RESOLVE_MILLIS) {
                add(Alert.Kind.RESOLVED, lastMillis, alert.sinceMillis(), alert.condition());
            }
        });
    }

    /** A trouble is not over just because the console cannot see the node any more. */
    private boolean mayLast(Trouble trouble, ClusterView view) {
        return presentSince.containsKey(trouble)
                || view.reach() != ClusterView.Reach.SEES
                || trouble.code().equals("writes-refused")
                        && presentSince.containsKey(new Trouble(MASTER_LOST, trouble.node()))
                || !ENDS_WITHOUT_NODE.contains(trouble.code())
                        && view.nodes().stream()
                                .anyMatch(node -> node.silent() && node.id().equals(trouble.node()));
    }

    private void announceFailovers(ClusterView view) {
        announcedFailovers.retainAll(
                view.failovers().stream().map(Failover::number).toList());
        for (Failover failover : view.failovers().reversed()) {
            long ageMillis = view.nowMillis()
                    - failover.milestones().getOrDefault(Failover.Step.SWITCHED, failover.lastMillis());
            // The time without a master is final only once the new one has reported.
            boolean due =
                    failover.phase() == Failover.Phase.DONE && ageMillis >= RAISE_MILLIS && ageMillis < NEWS_MILLIS;
            if (due && announcedFailovers.add(failover.number()) && !wasAnnounced(failover)) {
                add(
                        Alert.Kind.FAILOVER,
                        view.nowMillis(),
                        failover.startedMillis(),
                        new Condition(
                                Condition.Severity.INFO,
                                "failover",
                                "Failover complete",
                                Headline.story(failover),
                                "",
                                List.of(failover.newMaster(), failover.oldMaster())));
            }
        }
    }

    /** By an earlier run of the console. */
    private boolean wasAnnounced(Failover failover) {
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
