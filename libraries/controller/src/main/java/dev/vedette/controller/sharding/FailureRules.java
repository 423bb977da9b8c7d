package dev.vedette.controller.sharding;

import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The leader's decisions about fail flags and promotions, as a pure function.
 *
 * <p>A master is replaced once it is {@link Health#GONE}, but flagged only once it is {@link Health#DOWN}. So a shard with a replica fails over without
 * the cluster going down, and a master without one has the whole timeout to restart.
 *
 * @param agreed the nodes that a majority of the voters consider failed
 * @param ageMs returns for how long the leader has known a shard's version
 */
public record FailureRules(ClusterMap map, Map<String, Health> agreed, ToLongFunction<Shard> ageMs, Timing timing) {
    /** Returns the changes that are due, promotions first. */
    public List<MapChange> changes(List<PromotionRules> shards) {
        List<MapChange> changes = new ArrayList<>();
        Map<String, PromotionRules> byId = new HashMap<>();
        for (PromotionRules rules : shards) {
            byId.put(rules.shard().id(), rules);
            Optional.ofNullable(forMaster(rules, map.masterOf(rules.shard()))).ifPresent(changes::add);
        }
        for (Node node : map.nodes().values()) {
            PromotionRules rules = Objects.requireNonNull(byId.get(node.shardId()));
            NodeReport report = rules.reportOf(node.id());
            boolean failed = report == null ? isDown(node) : isStarting(report);
            if (failed != node.failed() && !rules.shard().ledBy(node.id())) {
                changes.add(new MapChange.SetFailed(node.id(), failed));
            }
        }
        return changes;
    }

    /** Returns the promotions that a follower proposes too, because the leader may be cut off from the replicas as their master is. */
    public List<MapChange> forBlockedMasters(List<PromotionRules> shards) {
        return shards.stream()
                .filter(this::isBlocked)
                .flatMap(rules -> Stream.ofNullable(replace(rules, false)))
                .toList();
    }

    private boolean isBlocked(PromotionRules rules) {
        NodeReport master = rules.master();
        return master != null
                && rules.isLed()
                && rules.fault(master, ageMs.applyAsLong(rules.shard()), timing.nodeTimeoutMs()) != null;
    }

    private boolean isDown(Node node) {
        return node.failed() || agreed.containsKey(node.id());
    }

    /** With a write quorum, a node registers only after its load, so the map would show it as available meanwhile. */
    private boolean isStarting(NodeReport report) {
        return report.loading()
                && map.writeQuorum().enabled()
                && !Objects.requireNonNull(map.nodes().get(report.nodeId()))
                        .startId()
                        .equals(report.startId());
    }

    private @Nullable MapChange forMaster(PromotionRules rules, Node master) {
        NodeReport report = rules.master();
        if (report == null) {
            return isDown(master) ? replace(rules, agreed.get(master.id()) == Health.DOWN) : null;
        }
        if (!rules.isLed()) {
            return report.loading() ? replace(rules, isStarting(report)) : forRestartedMaster(rules, report);
        }
        if (isBlocked(rules)) {
            return replace(rules, false);
        }
        return master.failed() ? new MapChange.SetFailed(master.id(), false) : null;
    }

    /** A restarted master leads again only if no replica has more data, so it cannot wipe its replicas. */
    private @Nullable MapChange forRestartedMaster(PromotionRules rules, NodeReport report) {
        if (!rules.isRegistered(report)) {
            return null;
        }
        for (Node replica : map.replicasOf(rules.shard())) {
            NodeReport other = rules.reportOf(replica.id());
            boolean pending = other == null ? !isDown(replica) : other.loading() || !rules.isRegistered(other);
            // An in-sync copy has every confirmed write, so there is no need to wait for a better one.
            if (pending && (!rules.isEnforced() || rules.hasNoCopy())) {
                return null;
            }
        }
        MapChange resumption = rules.resumption();
        return resumption != null ? resumption : replace(rules, true);
    }

    /** Promotes the best replica. If there is none, optionally flags the master. */
    private @Nullable MapChange replace(PromotionRules rules, boolean flag) {
        List<NodeReport> candidates = rules.candidates();
        if (!candidates.isEmpty()) {
            return rules.promotion(candidates.getFirst(), true, false);
        }
        Node master = map.masterOf(rules.shard());
        return flag && !master.failed() ? new MapChange.SetFailed(master.id(), true) : null;
    }
}
