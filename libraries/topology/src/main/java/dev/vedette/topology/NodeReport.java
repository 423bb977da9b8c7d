package dev.vedette.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A data node's reply to a voter.
 *
 * @param sequence changes whenever a field does, except {@code offset}, {@code keys}, {@code blockedMs} and, in cluster mode, {@code mapVersion}
 * @param wantedQuorum the node's {@code write-quorum} directive
 * @param serving true if the node serves clients as a plain master, without a map
 * @param clusterId the cluster of the node's newest map, or empty if it has none
 * @param mapVersion the version of that map, or 0
 * @param fence the lowest generation whose maps the node still accepts
 * @param leadingEpoch the epoch in which the node is the master, or 0
 * @param offset the node's replication offset
 * @param priority its {@code replica-priority}; 0 means never to promote it automatically
 * @param loading true while it loads a dataset
 * @param blockedMs for how long it has been unable to commit as the master, or 0
 * @param founding the founding that it has accepted, if any
 * @param proposals the changes that it wants; it repeats each until a map shows the outcome
 * @param stale true for a replica that has not synchronized with its shard, or in cluster mode has lost its master link
 *     longer ago than {@code cluster-replica-validity-factor} allows
 * @param featureLevel the highest {@link FeatureLevel} that the node supports
 * @param diskFailing true while the node's persistence fails, so that it would refuse writes as a master
 * @param autoRecover the node's {@code write-quorum-auto-recover}
 * @param claimedCopies the ids that its data had before a crash; the data is complete unless its volume was rolled back
 * @param zone its {@code availability-zone}; null if that is not set
 * @param zonesDigest the {@link Zones#digest} of the zones that it has received
 */
public record NodeReport(
        long sequence,
        String nodeId,
        String startId,
        String copyId,
        Endpoint endpoint,
        WriteQuorum wantedQuorum,
        boolean serving,
        String clusterId,
        long mapVersion,
        long fence,
        long leadingEpoch,
        long offset,
        int priority,
        boolean loading,
        long blockedMs,
        @Nullable Founding founding,
        List<MapChange> proposals,
        boolean stale,
        int featureLevel,
        long keys,
        boolean diskFailing,
        boolean autoRecover,
        @Nullable List<String> claimedCopies,
        Lineage lineage,
        Fitness fitness,
        @Nullable String zone,
        @Nullable String zonesDigest) {

    public NodeReport {
        proposals = List.copyOf(proposals);
    }

    public Copy copy() {
        return new Copy(nodeId, copyId);
    }

    /** Returns true if the node's newest map is of this map's cluster. */
    public boolean belongsTo(ClusterMap map) {
        return clusterId.equals(map.clusterId());
    }

    /** Returns true if a recovery of the voters has made the node refuse the maps of this map's generation. */
    public boolean isFencedAgainst(ClusterMap map) {
        return fence > map.generation();
    }

    /** Returns how a shard would name this node as its master. */
    public Leader asLeader() {
        return new Leader(nodeId, startId, copyId);
    }

    /** Returns why the node could not serve writes now as a master, or null. */
    public @Nullable Impairment impairment() {
        return fitness.impairment();
    }

    /** Returns true if the node has this impairment, has recently had it, or is close to it. */
    public boolean risks(Impairment risk) {
        return fitness.risks().contains(risk);
    }

    public boolean isQuorumMember() {
        return fitness.member();
    }

    public String zoneOrEmpty() {
        return zone == null ? "" : zone;
    }

    /** Returns whether the node is loading, blocked or impaired, or waits for a change of the map. */
    public boolean isTroubled() {
        return loading || blockedMs > 0 || diskFailing || impairment() != null || !proposals.isEmpty();
    }
}
