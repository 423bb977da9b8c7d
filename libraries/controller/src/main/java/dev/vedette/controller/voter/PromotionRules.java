package dev.vedette.controller.voter;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Impairment;
import dev.vedette.topology.Lineage;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the map with the nodes' reports: whether the master still leads, and which copies can replace it.
 *
 * @param reports one report for each reachable node of the shard
 */
public record PromotionRules(ClusterMap map, Shard shard, List<NodeReport> reports) {

    /** As in Sentinel. The offset outranks a failing disk, because a disk can be fixed and lost writes cannot. */
    private static final Comparator<NodeReport> BEST_FIRST = Comparator.comparingInt(NodeReport::priority)
            .thenComparingLong(report -> -report.offset())
            .thenComparing(NodeReport::diskFailing)
            .thenComparing(NodeReport::nodeId);

    /** Returns the rules of each shard. In a replication group, servers that are not in the map yet count too. */
    public static List<PromotionRules> ofShards(ClusterMap map, Collection<NodeReport> reports) {
        Map<String, PromotionRules> shards = new LinkedHashMap<>();
        map.shards().forEach((id, shard) -> shards.put(id, new PromotionRules(map, shard, new ArrayList<>())));
        for (NodeReport report : reports) {
            Shard shard = map.sharded() ? map.shardOf(report.nodeId()) : map.onlyShard();
            if (shard != null && (!map.sharded() || report.belongsTo(map))) {
                Objects.requireNonNull(shards.get(shard.id())).reports.add(report);
            }
        }
        return List.copyOf(shards.values());
    }

    /** Returns the report of a node, or null. Of two processes with the node's id, the registered one counts. */
    public @Nullable NodeReport reportOf(String nodeId) {
        NodeReport found = null;
        for (NodeReport report : reports) {
            found = report.nodeId().equals(nodeId) && (found == null || isRegistered(report)) ? report : found;
        }
        return found;
    }

    public @Nullable NodeReport master() {
        return reportOf(shard.leader().nodeId());
    }

    /** Returns true if the process and the copy that the map names as the master are responsive. */
    public boolean isLed() {
        NodeReport master = master();
        return master != null && master.asLeader().equals(shard.leader());
    }

    public boolean isEnforced() {
        return shard.phase() == Shard.Phase.ENFORCED;
    }

    /** Returns true if the node has seen its own registration and its move to this shard, and so has checked its copy against the map. */
    public boolean isRegistered(NodeReport report) {
        Node node = map.nodes().get(report.nodeId());
        return node != null
                && node.startId().equals(report.startId())
                && hasSeen(report, node)
                && !describesFormerShard(report);
    }

    private boolean describesFormerShard(NodeReport report) {
        Lineage lineage = report.lineage();
        return lineage.shardPrefix() != null && !shard.id().startsWith(lineage.shardPrefix());
    }

    private boolean hasSeen(NodeReport report, Node registered) {
        return report.belongsTo(map) && report.mapVersion() >= registered.registeredAt();
    }

    /** Returns true if the node has every confirmed write or, without a write quorum, recent enough data. */
    boolean isComplete(NodeReport report) {
        return !report.loading()
                && shard.mayPromote(report.copy(), report.offset())
                && (!report.stale() || isEnforced() || shard.ledBy(report.nodeId()) || isAheadOfMaster(report));
    }

    /** Returns true if the master is empty, or has restarted with less data than this replica has. */
    private boolean isAheadOfMaster(NodeReport replica) {
        NodeReport master = master();
        return master != null
                && !master.loading()
                && (master.offset() == 0 || (!isLed() && new CopyRanking(this).provesAhead(replica, master)));
    }

    /** Returns why a node cannot become the master automatically, or null. */
    private @Nullable String objection(NodeReport report) {
        // Its offset is not final, and the load can still fail.
        if (report.loading()) {
            return "is loading its data";
        }
        // Until it registers, the process may be a second one that runs on a copy of the directory.
        if (!isRegistered(report)) {
            return "has not registered since it started";
        }
        // A restored snapshot of the volume looks like a crash, but lacks later writes.
        if (hasClaim(report)) {
            return "has crashed, and too few in-sync copies are back to rule out a rolled-back disk";
        }
        // The master has confirmed writes without waiting for this copy.
        if (!isComplete(report)) {
            return isEnforced() ? "is not in the in-sync set" : "has outdated data";
        }
        // The remaining rules select a replacement. They do not stop a master from resuming.
        if (shard.ledBy(report.nodeId())) {
            return null;
        }
        // The source of a migration has deleted its keys, so a copy from before the import would lose whole slots.
        if (!shard.isOffsetComparable(report) && !isAheadOfMaster(report)) {
            return "may lack the shard's imported slots";
        }
        return report.priority() == 0 ? "has priority 0" : null;
    }

    /** Without enough other nodes, a new master would be blocked too, and failovers would never end. */
    boolean replicasCouldCommit() {
        long replicas = reports.stream()
                .filter(report -> !shard.ledBy(report.nodeId()) && isRegistered(report))
                .filter(report -> report.isQuorumMember() && !report.risks(Impairment.DISK))
                .count();
        return replicas >= shard.minInSync();
    }

    /** Lists the responsive nodes that cannot be promoted, each with the reason. */
    String objections() {
        return reports.stream()
                .filter(report -> objection(report) != null)
                .map(report -> report.endpoint() + " " + objection(report))
                .collect(Collectors.joining("; "));
    }

    /** Returns the replicas that can replace the master, best first. */
    public List<NodeReport> candidates() {
        return reports.stream()
                .filter(report -> !shard.ledBy(report.nodeId()) && objection(report) == null)
                .sorted(Comparator.comparing(this::isUnfit).thenComparing(isEnforced() ? BEST_FIRST : byHistory()))
                .toList();
    }

    /** Returns true if the replica should be the last choice. Without an in-sync set or a master, having the most data matters more. */
    private boolean isUnfit(NodeReport replica) {
        NodeReport master = master();
        return master != null && isLed()
                ? !new FitnessRules(this, master).wouldDoBetter(replica)
                : isEnforced() && replica.impairment() != null;
    }

    /** Without an in-sync set, a replica may be arbitrarily outdated. A stale one therefore gains nothing by its priority. */
    private Comparator<NodeReport> byHistory() {
        CopyRanking ranking = new CopyRanking(this);
        Comparator<NodeReport> longestFirst = Comparator.comparingLong(report -> -ranking.provenOffset(report));
        boolean anyStale = reports.stream().anyMatch(report -> report.stale() && objection(report) == null);
        return (anyStale
                        ? longestFirst
                        : Comparator.comparingInt(NodeReport::priority).thenComparing(longestFirst))
                .thenComparingLong(report -> -ranking.epoch(report))
                .thenComparing(BEST_FIRST);
    }

    /** Returns true if the node has crashed, and its AOF is that of an in-sync copy. */
    boolean hasClaim(NodeReport report) {
        Copy member = shard.inSyncCopyOf(report.nodeId());
        return isEnforced()
                && member != null
                && report.claimedCopies() != null
                && report.claimedCopies().contains(member.copyId());
    }

    /**
     * Returns the change that lets a crashed node's data count again, or null. A rolled-back disk looks like a crash, so the data must be as
     * long as that of other in-sync copies, measured after commits have stopped: one that is known to be complete, or {@code minInSync} crashed
     * ones including itself, of which one must be intact.
     */
    @Nullable
    MapChange confirmation() {
        List<NodeReport> ready = reports.stream()
                .filter(report -> isRegistered(report) && !report.loading())
                .toList();
        return ready.stream()
                .filter(report -> hasClaim(report) && isWitnessed(report, ready))
                .min(Comparator.comparing((NodeReport report) -> !shard.ledBy(report.nodeId()))
                        .thenComparing(report -> report.priority() == 0)
                        .thenComparing(BEST_FIRST))
                .map(report -> new MapChange.ReplaceCopy(shard.id(), shard.version(), report.copy()))
                .orElse(null);
    }

    private boolean isWitnessed(NodeReport claimant, List<NodeReport> ready) {
        Node master = map.masterOf(shard);
        boolean masterEnded = !master.startId().equals(shard.leader().startId());
        List<NodeReport> notAhead = ready.stream()
                .filter(other -> other.offset() <= claimant.offset())
                .toList();
        long crashed = notAhead.stream().filter(this::hasClaim).count();
        // Offset 0 proves nothing: it is also that of a complete copy whose position is unknown.
        return crashed >= Math.min(shard.minInSync(), shard.inSync().size())
                || (masterEnded
                        && notAhead.stream()
                                .anyMatch(other -> other.offset() > 0 && isComplete(other) && hasSeen(other, master)));
    }

    /**
     * Returns why the master counts as down although it replies, or null.
     *
     * @param master the report from the master's address
     * @param shardAgeMs see {@link Controller#ageMs}
     */
    public @Nullable String fault(NodeReport master, long shardAgeMs, long downAfterMs) {
        if (!shard.ledBy(master.nodeId())) {
            return "has been replaced by a server with another node id";
        }
        if (!master.asLeader().equals(shard.leader())) {
            return mayResume(master) ? null : "has restarted or lost its data, and no longer leads";
        }
        return new FitnessRules(this, master).fault(shardAgeMs, downAfterMs);
    }

    /** Replicas can be ahead of a crashed master's disk. One of them then takes over, which saves them a full sync. */
    private boolean mayResume(NodeReport master) {
        ToLongFunction<NodeReport> offset = isEnforced() ? NodeReport::offset : new CopyRanking(this)::provenOffset;
        return isComplete(master)
                && reports.stream()
                        .filter(other -> !shard.ledBy(other.nodeId()) && other.priority() != 0)
                        .filter(other ->
                                isComplete(other) || (hasClaim(other) && isRegistered(other) && !other.loading()))
                        .noneMatch(other -> offset.applyAsLong(other) > offset.applyAsLong(master));
    }

    /** Returns the change that lets a master lead again after a restart that kept its copy, or null. */
    public @Nullable MapChange resumption() {
        NodeReport master = master();
        return master != null && !isLed() && isRegistered(master) && mayResume(master)
                ? promotion(master, false, false)
                : null;
    }

    /**
     * Returns the promotion of a node. It also drops unavailable copies from the in-sync set, so that the new master
     * does not wait for them first.
     */
    public MapChange.Promote promotion(NodeReport chosen, boolean masterDown, boolean force) {
        List<Copy> unavailable = shard.inSync().stream()
                .filter(copy -> !isReachable(copy) || (masterDown && shard.ledBy(copy.nodeId())))
                .sorted(Comparator.comparing(copy -> !isDestroyed(copy)))
                .toList();
        return new MapChange.Promote(
                shard.id(), shard.version(), chosen.asLeader(), chosen.offset(), unavailable, force);
    }

    boolean isReachable(Copy copy) {
        return reports.stream().anyMatch(report -> report.copy().equals(copy));
    }

    /** Returns true if the copy's node has another copy now, or another node has taken its address. */
    private boolean isDestroyed(Copy copy) {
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
        return isEnforced() && shard.inSync().stream().noneMatch(this::isReachable);
    }
}
