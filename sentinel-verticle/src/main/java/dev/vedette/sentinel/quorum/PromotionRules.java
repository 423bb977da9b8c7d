package dev.vedette.sentinel.quorum;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares the map with the nodes' reports: whether the master still leads, and which copies can replace it.
 *
 * @param reports one report for each reachable node of the shard
 */
public record PromotionRules(ClusterMap map, Shard shard, List<NodeReport> reports) {

    /** Creates the rules for a replication group. */
    PromotionRules(ClusterMap map, List<NodeReport> reports) {
        this(map, map.onlyShard(), reports);
    }

    public boolean isRegistered(NodeReport report) {
        Node node = map.nodes().get(report.nodeId());
        return node != null && node.startId().equals(report.startId());
    }

    /** Returns true for a replica that has every confirmed write. */
    public boolean isPromotable(NodeReport report) {
        return !shard().ledBy(report.nodeId()) && isRegistered(report) && isComplete(report);
    }

    private boolean isComplete(NodeReport report) {
        return !report.loading() && shard().mayPromote(report.copy(), report.offset());
    }

    /**
     * Returns why the master counts as down although it replies, or null.
     *
     * @param master the report from the master's address
     * @param shardAgeMs for how long this sentinel has known the shard's current version
     */
    public @Nullable String fault(NodeReport master, long shardAgeMs, long downAfterMs) {
        if (!shard().ledBy(master.nodeId())) {
            return "has been replaced by a server with another node id";
        }
        if (!master.asLeader().equals(shard().leader())) {
            return mayResume(master) ? null : "has restarted or lost its data, and no longer leads";
        }
        // Each change of the shard may have unblocked the master, and so restarts the timer.
        long blockedMs =
                master.leadingEpoch() >= shard().epoch() ? Math.min(master.blockedMs(), shardAgeMs) : shardAgeMs;
        return shard().phase() == Shard.Phase.ENFORCED && blockedMs > downAfterMs && othersCouldCommit()
                ? "cannot commit writes"
                : null;
    }

    /** Without enough other nodes, a new master would be blocked too, and failovers would never end. */
    private boolean othersCouldCommit() {
        long others = reports.stream()
                .filter(report -> !shard().ledBy(report.nodeId()) && isRegistered(report))
                .count();
        return others >= shard().minInSync() && reports.stream().anyMatch(this::isPromotable);
    }

    private boolean mayResume(NodeReport master) {
        return isComplete(master)
                && reports.stream()
                        .filter(other -> !shard().ledBy(other.nodeId()) && isComplete(other) && other.priority() != 0)
                        .noneMatch(other -> other.offset() > master.offset());
    }

    /** Returns the change that lets a master lead again after a restart that kept its copy, or null. */
    public @Nullable MapChange resumption() {
        return reports.stream()
                .filter(report -> shard().ledBy(report.nodeId())
                        && !report.asLeader().equals(shard().leader())
                        && isRegistered(report)
                        && mayResume(report))
                .findAny()
                .map(master -> promotion(master, false, false))
                .orElse(null);
    }

    /**
     * Returns the promotion of a node. It also drops unavailable copies from the in-sync set, so that the new master
     * does not wait for them first.
     */
    public MapChange.Promote promotion(NodeReport chosen, boolean masterDown, boolean force) {
        List<Copy> unavailable = shard().inSync().stream()
                .filter(copy -> !isReachable(copy) || (masterDown && shard().ledBy(copy.nodeId())))
                .sorted(Comparator.comparing(copy -> !isDestroyed(copy)))
                .toList();
        return new MapChange.Promote(
                shard().id(), shard().version(), chosen.asLeader(), chosen.offset(), unavailable, force);
    }

    boolean isReachable(Copy copy) {
        return reports.stream().anyMatch(report -> report.copy().equals(copy));
    }

    /** Returns true if the copy's node has another copy now, or another node has taken its address. */
    boolean isDestroyed(Copy copy) {
        Node node = map.nodes().get(copy.nodeId());
        return !isReachable(copy)
                && (node == null
                        || reports.stream()
                                .anyMatch(report -> !report.loading()
                                        && (report.nodeId().equals(copy.nodeId())
                                                || report.endpoint().sameAddress(node.endpoint()))));
    }

    /** Returns true if no reachable node has every confirmed write. */
    public boolean hasNoCopy() {
        return shard().phase() == Shard.Phase.ENFORCED
                && shard().inSync().stream().noneMatch(this::isReachable);
    }
}
