package dev.vedette.controller.hosts;

import dev.vedette.controller.Voter;
import dev.vedette.controller.group.MembershipRules;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.controller.voter.Mode;
import dev.vedette.net.HostPort;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.ShardingProgress;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides how the leader of a sharded group changes the voters. A draining host keeps its vote until its servers have moved. */
record HostVoterRules(ClusterMap map, List<Voter> voters, PeerStatus self, List<PeerStatus> peers) {
    Mode.@Nullable VoterChange next(Set<String> skipped) {
        Group group = Objects.requireNonNull(map.group());
        List<PeerStatus> staying = peers.stream()
                .filter(peer -> !peer.votesIn().isEmpty()
                        || (group.members().containsKey(peer.runId()) && !isDraining(peer.address())))
                .toList();
        Mode.VoterChange addition = MembershipRules.next(map.clusterId(), voters, self, staying, skipped);
        return addition != null
                ? addition
                : voters.stream()
                        .filter(voter ->
                                isDrained(voter) && !voter.id().equals(self.voterId()) && leavesMajority(voter))
                        .map(voter -> new Mode.VoterChange(null, voter))
                        .findFirst()
                        .orElse(null);
    }

    /** Returns the voter that should take over from a leader that is about to lose its vote, or null. */
    @Nullable
    Voter successor() {
        return voters.stream().noneMatch(voter -> voter.id().equals(self.voterId()) && isDrained(voter))
                ? null
                : voters.stream()
                        .filter(voter -> !isDraining(voter.address()) && MembershipRules.isRunning(voter, self, peers))
                        .findFirst()
                        .orElse(null);
    }

    private boolean isDraining(String address) {
        return ShardingProgress.of(map)
                .wanted()
                .draining()
                .contains(HostPort.parse(address).host());
    }

    private boolean isDrained(Voter voter) {
        return isDraining(voter.address())
                && map.nodesOn(HostPort.parse(voter.address()).host()).isEmpty();
    }

    private boolean leavesMajority(Voter leaving) {
        long running = voters.stream()
                .filter(voter -> !voter.equals(leaving) && MembershipRules.isRunning(voter, self, peers))
                .count();
        return 2 * running > voters.size();
    }
}
