package dev.vedette.console.condition;

import dev.vedette.console.condition.Condition.Severity;
import dev.vedette.console.observe.DeploymentView;
import dev.vedette.console.observe.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Detects missing nodes, and sentinels that disagree about the master or monitor none. */
final class AbsenceRules {
    /** Sentinels learn of a new master within seconds. A disagreement that lasts longer than this is reported. */
    static final long LEARN_MILLIS = 15_000;

    private final DeploymentView view;
    private final List<Condition> found = new ArrayList<>();

    private AbsenceRules(DeploymentView view) {
        this.view = view;
    }

    /** Returns the conditions. Nodes in {@code blamed} are not reported as missing, because another condition covers them. */
    static List<Condition> of(DeploymentView view, Set<String> blamed) {
        AbsenceRules rules = new AbsenceRules(view);
        Predicate<NodeView> missing = node -> !node.isKnownAlive() && !blamed.contains(node.id());
        Predicate<NodeView> mentioned = node -> node.via() == NodeView.Via.MENTION;
        rules.add(Severity.WARN, "node-silent", missing.and(NodeView::silent));
        rules.add(Severity.WARN, "node-unheard", missing.and(mentioned));
        rules.add(
                Severity.INFO,
                "node-mentioned",
                mentioned.and(NodeView::isKnownAlive).and(node -> !node.role().equals("master")));
        rules.add(
                Severity.WARN,
                "sentinel-idle",
                node -> !node.silent() && node.info().number("sentinel_masters", -1) == 0);
        view.families().forEach(rules::dissent);
        return rules.found;
    }

    private void add(Severity severity, String code, Predicate<NodeView> applies) {
        List<NodeView> nodes = view.nodes().stream().filter(applies).toList();
        if (!nodes.isEmpty()) {
            found.add(Condition.of(severity, code, TextFormats.ids(nodes)));
        }
    }

    private void dissent(DeploymentView.Family family) {
        for (NodeView sentinel : view.nodes()) {
            sentinel.sentinelViews().stream()
                    .filter(seen -> !sentinel.silent()
                            && seen.master().equals(family.name())
                            && !seen.address().equals(family.master())
                            && view.nowMillis() - seen.sinceMillis() > LEARN_MILLIS
                            && switchedLongAgo(family.name()))
                    .forEach(seen -> found.add(Condition.of(
                            Severity.WARN,
                            "sentinel-dissents",
                            List.of(sentinel.id()),
                            "other",
                            seen.address(),
                            "name",
                            family.name(),
                            "master",
                            family.master())));
        }
    }

    private boolean switchedLongAgo(String name) {
        return view.failovers().stream()
                .filter(failover -> failover.master().equals(name))
                .allMatch(failover -> view.nowMillis() - failover.lastMillis() > LEARN_MILLIS);
    }
}
