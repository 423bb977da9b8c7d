package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.Voter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides how the Raft leader changes the voters. It adds and replaces them; only an operator removes one. */
final class MembershipRules {

    /** Further sentinels monitor the master and follow the map, but do not vote. */
    static final int MAX_VOTERS = 5;

    /** Adds a voter, and in the same change removes the one whose address it has taken. */
    record Change(Voter added, @Nullable String removedId) {}

    private MembershipRules() {}

    /** Returns the next change, or null if none is needed. */
    static @Nullable Change next(String clusterId, List<Voter> voters, PeerStatus self, List<PeerStatus> peers) {
        Change addition = null;
        for (PeerStatus peer : peers) {
            boolean spare = !peer.voterId().isEmpty()
                    && peer.votesIn().isEmpty()
                    && peer.follows().equals(clusterId)
                    && voters.stream().noneMatch(voter -> voter.id().equals(peer.voterId()));
            if (!spare) {
                continue;
            }
            Voter added = new Voter(peer.voterId(), peer.address());
            for (Voter voter : voters) {
                if (voter.address().equals(peer.address()) && !isRunning(voter, self, peers)) {
                    return new Change(added, voter.id());
                }
            }
            if (addition == null && voters.size() < MAX_VOTERS) {
                addition = new Change(added, null);
            }
        }
        return addition;
    }

    /** Returns true if this sentinel or a reachable peer votes under this id, at whichever address. */
    static boolean isRunning(Voter voter, PeerStatus self, List<PeerStatus> peers) {
        return self.voterId().equals(voter.id())
                || peers.stream().anyMatch(peer -> peer.voterId().equals(voter.id()));
    }
}
