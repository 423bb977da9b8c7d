package dev.vedette.controller.placement;

import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.Sharding;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Places the masters: off the hosts that stop, and evenly over the others.
 *
 * @param isSettled whether a shard has been unchanged for a while, so that a replica that has just returned may last
 */
record MasterRules(Layout layout, Predicate<Shard> isSettled) {
    /** Returns a handover for each master whose node is stopping. */
    List<Step> evacuations() {
        Map<String, Long> received = new HashMap<>();
        List<Step> steps = new ArrayList<>();
        for (Shard shard : layout.map.shards().values()) {
            NodeReport master = layout.reportOf(layout.map.masterOf(shard));
            Step.HandOver step = master == null || master.isQuorumMember() ? null : handOver(shard, received);
            if (step != null) {
                received.merge(Layout.hostOf(step.successor()), 1L, Long::sum);
                steps.add(step);
            }
        }
        return steps;
    }

    /**
     * Returns a handover to the successor whose host has the fewest masters, or null if the shard has none.
     *
     * @param received the further masters that each host is about to get
     */
    Step.@Nullable HandOver handOver(Shard shard, Map<String, Long> received) {
        return successors(shard).stream()
                .min(Comparator.comparing((Node node) -> layout.isDraining(Layout.hostOf(node)))
                        .thenComparingLong(node ->
                                layout.mastersOn(Layout.hostOf(node)) + received.getOrDefault(Layout.hostOf(node), 0L)))
                .map(successor -> new Step.HandOver(layout.map.masterOf(shard), successor))
                .orElse(null);
    }

    /** Returns the healthy replicas with the best {@code replica-priority}. */
    private List<Node> successors(Shard shard) {
        Map<Integer, List<Node>> byPriority = new TreeMap<>();
        for (Node node : layout.isLed(shard) ? layout.copiesOf(shard) : List.<Node>of()) {
            NodeReport report = layout.reportOf(node);
            if (report != null
                    && !shard.ledBy(node.id())
                    && layout.isHealthy(node)
                    && report.priority() > 0
                    && report.impairment() == null) {
                byPriority
                        .computeIfAbsent(report.priority(), _ -> new ArrayList<>())
                        .add(node);
            }
        }
        return byPriority.values().stream().findFirst().orElse(List.of());
    }

    /** Replaces the lost master of a shard that has never served a key. Its replicas cannot prove that they are current, and need not. */
    @Nullable
    Step firstMaster() {
        for (Shard shard : layout.map.shards().values()) {
            Node master = layout.map.masterOf(shard);
            if (shard.phase() != Shard.Phase.FOUNDING || layout.isRunning(Layout.hostOf(master))) {
                continue;
            }
            for (Node node : layout.copiesOf(shard)) {
                NodeReport report = layout.reportOf(node);
                if (report != null && !node.equals(master) && !report.loading()) {
                    return new Step.Commit(
                            "Starting the new shard of " + master.endpoint() + " at " + node.endpoint() + " instead",
                            new MapChange.Promote(
                                    shard.id(), shard.version(), report.asLeader(), report.offset(), List.of(), false));
                }
            }
        }
        return null;
    }

    /** Returns a handover that evens out the masters, or null. */
    @Nullable
    Step balance() {
        List<String> hosts = layout.usableHosts();
        long fewest = hosts.stream().mapToLong(layout::mastersOn).min().orElse(0);
        return hosts.stream()
                .filter(host -> layout.mastersOn(host) > fewest + 1)
                .sorted(Comparator.comparingLong(layout::mastersOn).reversed())
                .flatMap(host -> Stream.ofNullable(relief(host)))
                .findFirst()
                .orElse(null);
    }

    /** Finds the shortest chain of handovers from this host to one with two masters less. Returns its last, which overloads no host. */
    private @Nullable Step relief(String fullHost) {
        Set<String> reached = new HashSet<>(Set.of(fullHost));
        Deque<String> pending = new ArrayDeque<>(reached);
        while (!pending.isEmpty()) {
            for (Step.HandOver step : possibleHandOvers(pending.remove())) {
                String host = Layout.hostOf(step.successor());
                if (layout.mastersOn(host) + 1 < layout.mastersOn(fullHost)) {
                    return step;
                } else if (reached.add(host)) {
                    pending.add(host);
                }
            }
        }
        return null;
    }

    /** The oldest masters come first, so that an operator's failover is not undone. */
    private List<Step.HandOver> possibleHandOvers(String host) {
        return layout.serversOn(host).stream()
                .filter(node -> layout.shardOf(node).ledBy(node.id()) && isMovable(layout.shardOf(node)))
                .sorted(Comparator.comparingLong(node -> layout.shardOf(node).epoch()))
                .flatMap(master -> successors(layout.shardOf(master)).stream()
                        .filter(successor ->
                                !layout.isDraining(Layout.hostOf(successor)) && priority(successor) <= priority(master))
                        .map(successor -> new Step.HandOver(master, successor)))
                .sorted(Comparator.comparingLong(step -> layout.mastersOn(Layout.hostOf(step.successor()))))
                .toList();
    }

    private boolean isMovable(Shard shard) {
        return isSettled.test(shard)
                && !layout.isMigrating(shard)
                && layout.copiesOf(shard).size() <= Sharding.COPIES;
    }

    /** Returns the server's {@code replica-priority}, of which lower is better, except that 0 is the worst. */
    private int priority(Node node) {
        NodeReport report = layout.reportOf(node);
        return report == null || report.priority() == 0 ? Integer.MAX_VALUE : report.priority();
    }
}
