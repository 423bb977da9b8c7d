package dev.vedette.controller.group;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.WriteQuorum;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Founds at most one Raft group per replication group, in three steps:
 *
 * <ol>
 *   <li>Any sentinel proposes a founding to the master, which durably accepts only the first. This settles the choice
 *       among sentinels that do not all know each other.
 *   <li>Each sentinel durably accepts one founding, and only one for the node that it considers the master. From then on
 *       it takes no part in a classic failover.
 *   <li>The voters start Raft once a majority of all known sentinels has accepted the founding. Two masters, or a master
 *       that lost its disk, can accept two foundings, but only one gets this majority.
 * </ol>
 *
 * @param self this sentinel
 * @param peers the reachable sentinels that support quorum mode
 * @param knownSentinels the number of all known sentinels, including this one and those that cannot vote
 * @param master the report of the node that this sentinel considers the master, if it is reachable
 * @param replicas the reports of the nodes that replicate from it
 * @param group the group of nodes for the first map, or null. With one, a map is founded without a write quorum too
 */
record FoundingRules(
        KnownMaps maps,
        PeerStatus self,
        List<PeerStatus> peers,
        int knownSentinels,
        @Nullable NodeReport master,
        List<NodeReport> replicas,
        @Nullable Group group) {

    boolean isWanted() {
        return master != null
                && (master.wantedQuorum().enabled()
                        || (group != null && !group.id().isEmpty()));
    }

    /** Returns why no founding can be proposed now, or null if one can. */
    @Nullable
    String obstacle() {
        if (master == null || self.master().isEmpty()) {
            return "the master is not available";
        }
        if (!master.wantedQuorum().enabled() && group == null) {
            return "the master does not have write-quorum";
        }
        if (maps.live() != null
                || maps.accepted() != null
                || (master.founding() != null
                        && maps.isCurrent(master.founding().clusterId()))) {
            return "the group's first voters have not started";
        }
        if (Stream.concat(Stream.of(master), replicas.stream()).anyMatch(node -> maps.isCurrent(node.clusterId()))
                || everyone().anyMatch(peer -> maps.isCurrent(peer.votesIn()) || maps.isCurrent(peer.follows()))) {
            return "a server or a sentinel already belongs to a group";
        }
        long able = candidates().count();
        if (self.voterId().isEmpty() || able < ClusterMap.MIN_VOTERS) {
            return "it needs " + ClusterMap.MIN_VOTERS + " sentinels that support quorum mode, and " + able
                    + " are reachable";
        }
        long ready = everyone()
                .filter(peer -> peer.accepted() == null && peer.master().equals(self.master()))
                .count();
        if (ready < majority(able)) {
            return "it needs a majority of the " + knownSentinels
                    + " known sentinels to support quorum mode and to agree on the master";
        }
        int needed = master.wantedQuorum().minInSync(replicas.size() + 1) - 1;
        if (replicas.size() < needed) {
            return "it needs " + needed + " replicas that support quorum mode, and " + replicas.size()
                    + " are reachable";
        }
        return master.loading() ? "the master is loading its data" : null;
    }

    /** Returns the founding to propose to the master, which requires that there is no {@link #obstacle}. */
    Founding proposal(String clusterId) {
        if (master == null || obstacle() != null) {
            throw new IllegalStateException("cannot found a group: " + obstacle());
        }
        Map<String, String> voters = new TreeMap<>();
        candidates()
                .sorted(Comparator.comparing(
                        peer -> peer.accepted() != null || !peer.master().equals(self.master())))
                .limit(MembershipRules.MAX_VOTERS)
                .forEach(peer -> voters.put(peer.voterId(), peer.address()));
        long epoch = everyone().mapToLong(PeerStatus::currentEpoch).reduce(maps.highestEpoch(), Math::max) + 1;
        int level = Stream.concat(
                        everyone().map(PeerStatus::featureLevel),
                        replicas.stream().map(NodeReport::featureLevel))
                .reduce(master.featureLevel(), Math::min);
        int nodes = replicas.size() + 1;
        // Without a write quorum, a map accepts changes only once it has a group.
        WriteQuorum wanted = master.wantedQuorum();
        ClusterMap first = ClusterMap.ofGroup(
                clusterId,
                wanted.enabled() ? wanted : WriteQuorum.MAJORITY,
                master.asLeader(),
                master.endpoint(),
                master.serving(),
                nodes,
                epoch);
        return new Founding(
                voters,
                group == null
                        ? first.after(new MapChange.RaiseFeatureLevel(level))
                        : first.after(new MapChange.RaiseFeatureLevel(Math.max(level, FeatureLevel.GROUP)))
                                .after(new MapChange.AdoptGroup(group, Map.of()))
                                .after(new MapChange.SetWriteQuorum(wanted)));
    }

    /** Returns the founding that this sentinel should durably accept, or null to leave its choice unchanged. */
    @Nullable
    Founding toAccept() {
        if (maps.live() != null || maps.accepted() != null || self.master().isEmpty()) {
            return null;
        }
        Founding atMaster = master == null ? null : master.founding();
        if (master != null
                && atMaster != null
                && maps.isCurrent(atMaster.clusterId())
                && atMaster.map().onlyShard().ledBy(master.nodeId())) {
            return atMaster;
        }
        // The master may have stopped after only some sentinels read its founding.
        return peers.stream()
                .filter(peer -> peer.master().equals(self.master()))
                .flatMap(peer -> Stream.ofNullable(peer.accepted()))
                .filter(founding -> maps.isCurrent(founding.clusterId()))
                .findFirst()
                .orElse(null);
    }

    /** Returns true if the accepted founding names this sentinel as a voter, and no other founding can still win. */
    boolean mayStart() {
        Founding own = maps.accepted();
        ClusterMap live = maps.live();
        if (own == null || !own.voters().containsKey(self.voterId()) || (live != null && live.generation() > 0)) {
            return false;
        }
        String id = own.clusterId();
        return live != null
                || peers.stream().anyMatch(peer -> peer.votesIn().equals(id))
                || everyone().filter(peer -> peer.supports(id)).count()
                        >= majority(own.voters().size());
    }

    private long majority(long voters) {
        return Math.max(Math.max(knownSentinels, peers.size() + 1), voters) / 2 + 1;
    }

    private Stream<PeerStatus> everyone() {
        return Stream.concat(Stream.of(self), peers.stream());
    }

    /** A sentinel that still votes in a group that has ended is about to get a new voter id. */
    private Stream<PeerStatus> candidates() {
        return everyone()
                .filter(peer -> !peer.voterId().isEmpty() && peer.votesIn().isEmpty());
    }
}
