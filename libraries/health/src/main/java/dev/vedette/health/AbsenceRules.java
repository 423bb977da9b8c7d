package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    static List<Condition> of(DeploymentView view, List<FamilyGroup> groups, Set<String> blamed) {
        AbsenceRules rules = new AbsenceRules(view);
        Set<String> covered = new HashSet<>(blamed);
        groups.stream()
                .filter(FamilyGroup::isOfNodes)
                .forEach(group -> rules.hosts(
                        group.hosts(), Stream.concat(group.servers().stream(), group.sentinels().stream()), covered));
        rules.hosts(shardedHosts(view), view.nodes().stream(), covered);
        Predicate<NodeView> missing = node -> !node.isKnownAlive() && !covered.contains(node.id());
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
                node -> !node.silent()
                        && node.info().number("sentinel_masters", -1) == 0
                        && node.info().text("node_shards").isEmpty());
        view.families().forEach(rules::dissent);
        return rules.found;
    }

    private static List<String> shardedHosts(DeploymentView view) {
        return view.nodes().stream()
                .filter(NodeView::isReporting)
                .flatMap(node -> node.shardedSentinels().stream())
                .map(NodeId::host)
                .distinct()
                .toList();
    }

    /** Reports the hosts of a group whose servers and sentinel are all unreachable, and adds those processes to {@code covered}. */
    private void hosts(List<String> members, Stream<NodeView> processes, Set<String> covered) {
        Map<String, List<NodeView>> byHost = processes.collect(Collectors.groupingBy(node -> NodeId.host(node.id())));
        List<String> hosts = members.stream()
                .filter(host -> byHost.getOrDefault(host, List.of()).stream().noneMatch(NodeView::isKnownAlive))
                .toList();
        if (hosts.isEmpty()) {
            return;
        }
        List<String> ids = hosts.stream()
                .flatMap(host -> byHost.getOrDefault(host, List.of()).stream())
                .map(NodeView::id)
                .filter(id -> !covered.contains(id))
                .toList();
        covered.addAll(ids);
        found.add(Condition.worded(
                Severity.WARN,
                "node-silent",
                2 * hosts.size() < members.size() ? "host-silent" : "host-silent.majority",
                ids,
                "hosts",
                TextFormats.listed(hosts),
                "hostCount",
                hosts.size(),
                "first",
                hosts.getFirst()));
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
