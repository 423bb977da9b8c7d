package dev.vedette.sentinel.cluster;

import dev.vedette.sentinel.quorum.PromotionRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.migration.ImportedSlots;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The leader's decisions about fail flags and promotions, as a pure function.
 *
 * <p>A master is replaced once it is {@link Health#GONE}, but flagged only once it is {@link Health#DOWN}. So a shard
 * with a replica fails over without the cluster going down, and a master without one has the whole timeout to restart.
 *
 * @param reports the current reports of the responsive nodes, by node id
 * @param agreed the nodes that a majority of the voters consider failed
 * @param epochAgeMs returns for how long the leader has known a shard's epoch
 */
record FailureRules(
        ClusterMap map,
        Map<String, NodeReport> reports,
        Map<String, Health> agreed,
        ToLongFunction<Shard> epochAgeMs,
        Timing timing) {

    /** Like Sentinel: the lowest priority number, then the highest offset. */
    private static final Comparator<NodeReport> BEST_FIRST = Comparator.comparingInt(NodeReport::priority)
            .thenComparing(Comparator.comparingLong(NodeReport::offset).reversed())
            .thenComparing(NodeReport::nodeId);

    /** Returns the changes that are due, promotions first. */
    List<MapChange> changes() {
        List<MapChange> changes = new ArrayList<>();
        for (Shard shard : map.shards().values()) {
            MapChange change = forMaster(shard, map.masterOf(shard));
            if (change != null) {
                changes.add(change);
            }
        }
        for (Node node : map.nodes().values()) {
            boolean replica = !Objects.requireNonNull(map.shardOf(node.id())).ledBy(node.id());
            if (replica && (node.failed() ? reports.containsKey(node.id()) : health(node) != Health.UP)) {
                changes.add(new MapChange.SetFailed(node.id(), !node.failed()));
            }
        }
        return changes;
    }

    private Health health(Node node) {
        return agreed.getOrDefault(node.id(), Health.UP);
    }

    private @Nullable MapChange forMaster(Shard shard, Node master) {
        NodeReport report = reports.get(master.id());
        if (report == null) {
            if (!master.failed() && health(master) == Health.UP) {
                return null;
            }
            MapChange promotion = bestPromotion(rules(shard, false));
            return promotion != null ? promotion : health(master) == Health.DOWN ? flag(master, true) : null;
        }
        if (!report.asLeader().equals(shard.leader())) {
            return forRestartedMaster(shard, master, report);
        }
        if (report.blockedMs() > 0 || report.leadingEpoch() < shard.epoch()) {
            PromotionRules rules = rules(shard, false);
            if (shard.phase() == Shard.Phase.ENFORCED
                    && rules.fault(report, epochAgeMs.applyAsLong(shard), timing.nodeTimeoutMs()) != null) {
                return bestPromotion(rules);
            }
        }
        return flag(master, false);
    }

    /** A restarted master leads again only if no replica has more data, so it cannot wipe its replicas. */
    private @Nullable MapChange forRestartedMaster(Shard shard, Node master, NodeReport report) {
        if (report.loading()) {
            return bestPromotion(rules(shard, false));
        }
        PromotionRules rules = rules(shard, report.offset() == 0);
        if (!rules.isRegistered(report)) {
            return null;
        }
        for (Node replica : map.replicasOf(shard)) {
            NodeReport other = reports.get(replica.id());
            boolean pending = other == null
                    ? !replica.failed() && health(replica) == Health.UP
                    : other.loading() || !rules.isRegistered(other);
            // An in-sync copy has every confirmed write, so there is no need to wait for a better one.
            if (pending && (shard.phase() != Shard.Phase.ENFORCED || rules.hasNoCopy())) {
                return null;
            }
        }
        MapChange change = rules.resumption();
        if (change == null) {
            change = bestPromotion(rules);
        }
        return change != null ? change : flag(master, true);
    }

    /** Leaves out the replicas whose data is too old, unless the in-sync set decides or the master has no data. */
    private PromotionRules rules(Shard shard, boolean masterIsEmpty) {
        List<NodeReport> members = map.nodes().values().stream()
                .filter(node -> node.shardId().equals(shard.id()))
                .map(node -> reports.get(node.id()))
                .filter(Objects::nonNull)
                .filter(report -> !report.stale()
                        || masterIsEmpty
                        || shard.phase() == Shard.Phase.ENFORCED
                        || shard.ledBy(report.nodeId()))
                .toList();
        return new PromotionRules(map, shard, members);
    }

    private static @Nullable MapChange bestPromotion(PromotionRules rules) {
        boolean masterIsEmpty = rules.reports().stream()
                .anyMatch(report -> rules.shard().ledBy(report.nodeId()) && report.offset() == 0);
        return rules.reports().stream()
                .filter(report -> report.priority() != 0 && rules.isPromotable(report))
                .filter(report -> masterIsEmpty || ImportedSlots.isOffsetComparable(rules.shard(), report))
                .min(BEST_FIRST)
                .map(best -> rules.promotion(best, true, false))
                .orElse(null);
    }

    private static @Nullable MapChange flag(Node node, boolean failed) {
        return node.failed() == failed ? null : new MapChange.SetFailed(node.id(), failed);
    }
}
