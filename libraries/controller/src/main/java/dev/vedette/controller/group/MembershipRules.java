package dev.vedette.controller.group;

import dev.vedette.controller.Voter;
import dev.vedette.controller.voter.Mode;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides how the Raft leader changes the voters. It adds and replaces them; only an operator removes one. */
final class MembershipRules {

    /** Further sentinels monitor the master and follow the map, but do not vote. */
    static final int MAX_VOTERS = 5;

    private MembershipRules() {}

    /** Returns the next change, or null. A spare replaces the voter whose address it has taken. */
    static Mode.@Nullable VoterChange next(
            String clusterId, List<Voter> voters, PeerStatus self, List<PeerStatus> peers, Set<String> skipped) {
        Mode.VoterChange addition = null;
        for (PeerStatus peer : peers) {
            boolean spare = !peer.voterId().isEmpty()
                    && peer.votesIn().isEmpty()
                    && peer.follows().equals(clusterId)
                    && voters.stream().noneMatch(voter -> voter.id().equals(peer.voterId()));
            if (!spare || skipped.contains(peer.address())) {
                continue;
            }

            for (Voter voter : voters) {
                if (voter.address().equals(peer.address()) && !isRunning(voter, self, peers)) {
                    return new Mode.VoterChange(peer.address(), voter);
                }
            }
            if (addition == null && voters.size() < MAX_VOTERS) {
                addition = new Mode.VoterChange(peer.address(), null);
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
