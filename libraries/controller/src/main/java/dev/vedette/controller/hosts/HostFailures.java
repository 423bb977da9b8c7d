package dev.vedette.controller.hosts;

import dev.vedette.controller.Transport;
import dev.vedette.controller.Voter;
import dev.vedette.controller.group.GroupPeers;
import dev.vedette.controller.group.Heartbeats;
import dev.vedette.controller.group.LostHosts;
import dev.vedette.controller.sharding.FailureDetector;
import dev.vedette.controller.sharding.FailureRules;
import dev.vedette.controller.sharding.Health;
import dev.vedette.controller.sharding.Suspicions;
import dev.vedette.controller.sharding.Timing;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.NodeLinks;
import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A voter's opinion on the servers, and the failovers that follow. As in a group with one shard, a server counts as gone as soon as its port
 * refuses connections, or its host has missed its heartbeats.
 */
final class HostFailures {
    private final Controller controller;
    private final @Nullable Long downAfterMs;
    private final FailureDetector detector;
    private final Suspicions suspicions;
    private final Heartbeats heartbeats;
    private Map<String, Health> suspects = Map.of();
    private Timing timing;

    HostFailures(Controller controller, Transport transport, Host host, GroupPeers peers) {
        this.controller = controller;
        downAfterMs = host.settings().downAfterMs();
        timing = timing(1);
        detector = new FailureDetector(controller.nodes, _ -> null);
        suspicions = new Suspicions(controller, transport, () -> suspects);
        heartbeats = new Heartbeats(
                controller.platform,
                transport,
                host.settings().name(),
                host::expectedPauseMs,
                peers,
                controller::schedule);
    }

    private Timing timing(int servers) {
        return new Timing(Objects.requireNonNullElse(downAfterMs, LostHosts.DEFAULT_DOWN_AFTER_MS), servers);
    }

    /**
     * Returns the addresses of the servers to poll. Call in each update.
     *
     * @param map null unless this host votes
     */
    Set<String> update(@Nullable ClusterMap map, String ownAddress) {
        timing = timing(map == null ? 1 : map.nodes().size());
        Set<String> polled = detector.update(map, timing, controller.platform.nowMs());
        suspects = new HashMap<>(detector.suspects());
        Set<String> watched = new TreeSet<>();
        if (map != null && downAfterMs == null) {
            Map<String, String> voterByHost = new HashMap<>();
            Objects.requireNonNull(map.group())
                    .members()
                    .values()
                    .forEach(member -> voterByHost.put(member.host(), member.address()));
            for (Node node : map.nodes().values()) {
                String voter = voterByHost.get(node.endpoint().host());
                NodeLinks.Link link = controller.nodes.link(node.endpoint().clusterAddress());
                if ((link != null && link.hasExited()) || heartbeats.lostAfterMs(voter) > 0) {
                    suspects.putIfAbsent(node.id(), Health.GONE);
                }
                // A lost host stays watched until its replicas are flagged too.
                if (voter != null
                        && (Objects.requireNonNull(map.shardOf(node.id())).ledBy(node.id())
                                || heartbeats.lostAfterMs(voter) > 0)) {
                    watched.add(voter);
                }
            }
            Optional.ofNullable(controller.log.status().leader())
                    .map(Voter::address)
                    .ifPresent(watched::add);
            watched.remove(ownAddress);
        }
        heartbeats.watch(watched, false);
        return polled;
    }

    long pollMs() {
        return timing.pollMs();
    }

    boolean suspectsAny() {
        return !suspects.isEmpty();
    }

    /** Returns the Raft term whose leader is lost, or 0. */
    long lostTerm() {
        return heartbeats.lostTerm(controller.log.status());
    }

    /** Returns the reports of the servers that this voter does not suspect. A lost host's last reports stay fresh for a second or two. */
    List<NodeReport> trustedReports() {
        return controller.nodes.reports().stream()
                .filter(report -> !suspects.containsKey(report.nodeId()))
                .toList();
    }

    List<MapChange> verdicts(ClusterMap map, List<PromotionRules> shards) {
        if (!controller.isLeading()) {
            return new FailureRules(map, Map.of(), controller::ageMs, timing).forBlockedMasters(shards);
        }
        Map<String, Health> agreed = suspicions.confirm(map);
        List<NodeReport> reports = controller.nodes.reports().stream()
                .filter(report -> !agreed.containsKey(report.nodeId())
                        && !(suspects.containsKey(report.nodeId()) && isFlagged(map, report)))
                .toList();
        return new FailureRules(map, agreed, controller::ageMs, timing).changes(PromotionRules.ofShards(map, reports));
    }

    private static boolean isFlagged(ClusterMap map, NodeReport report) {
        return Objects.requireNonNull(map.nodes().get(report.nodeId())).failed();
    }
}
