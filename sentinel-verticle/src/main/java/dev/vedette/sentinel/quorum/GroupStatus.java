package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.consensus.Voter;
import dev.vedette.sentinel.control.NodeLink;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes a {@link QuorumGroup} for operators. */
final class GroupStatus {

    private GroupStatus() {}

    static QuorumStatus of(QuorumGroup group, Master master) {
        ClusterMap map = group.maps().live();
        if (map == null) {
            return group.isActive() ? beforeFounding(group, master) : QuorumStatus.OFF;
        }
        ConsensusMember member = group.voter().member();
        PeerStatus self = group.self(master);
        List<PeerStatus> peers = group.peers().statuses();
        List<Voter> raft = member == null ? List.of() : member.status().voters();
        boolean voting = raft.stream().anyMatch(voter -> voter.id().equals(self.voterId()));
        List<String> voters =
                voting ? raft.stream().map(Voter::address).sorted().toList() : map.voters();
        List<String> unreachable = new ArrayList<>(voters);
        Stream.concat(Stream.of(self), peers.stream())
                .filter(peer -> peer.votesIn().equals(map.clusterId()))
                .filter(peer ->
                        !voting || raft.stream().anyMatch(voter -> voter.id().equals(peer.voterId())))
                .forEach(peer -> unreachable.remove(peer.address()));

        PeerStatus leadingPeer = group.voter().leadingPeer(map);
        Voter known =
                member != null && group.voter().hasMajority() ? member.status().leader() : null;
        String leader = known != null ? known.address() : voting || leadingPeer == null ? "" : leadingPeer.address();
        String state = state(group.error(), !leader.isEmpty(), voting, voters.size());
        Shard shard = map.onlyShard();
        return new QuorumStatus(
                state,
                group.voter().isLeading() ? "leader" : voting ? "follower" : "none",
                leader,
                voters,
                unreachable,
                !leader.isEmpty(),
                group.peers().onBus(),
                map.clusterId(),
                map.version(),
                shard.epoch(),
                map.writeQuorum().toString(),
                map.masterOf(shard).endpoint().toString(),
                shard.inSync().stream()
                        .flatMap(copy -> Stream.ofNullable(map.nodes().get(copy.nodeId())))
                        .map(node -> node.endpoint().toString())
                        .sorted()
                        .toList(),
                shard.minInSync(),
                advice(group, master, map, !leader.isEmpty(), voters.size(), unreachable));
    }

    private static String state(@Nullable String error, boolean majority, boolean voting, int voters) {
        if (error != null) {
            return "error";
        }
        if (!majority) {
            return "no-majority";
        }
        return voting ? "ok" : voters >= MembershipRules.MAX_VOTERS ? "observing" : "joining";
    }

    private static QuorumStatus beforeFounding(QuorumGroup group, Master master) {
        String error = group.error() != null
                ? group.error()
                : refusal(group, master.node().address());
        if (error != null) {
            return QuorumStatus.withoutMap("error", error);
        }
        FoundingRules rules = group.foundingRules(master);
        String obstacle = rules.obstacle();
        return rules.isWanted() || master.quorum() != null
                ? QuorumStatus.withoutMap(
                        "founding", obstacle == null ? "" : "Quorum mode cannot start yet: " + obstacle)
                : QuorumStatus.OFF;
    }

    private static String advice(
            QuorumGroup group, Master master, ClusterMap map, boolean majority, int voters, List<String> unreachable) {
        String error = group.error();
        if (error != null) {
            return error;
        }
        if (!majority) {
            return "The voters have no majority, so there can be no failover. Start the stopped sentinels. If they are"
                    + " lost for good, use SENTINEL QUORUM RECOVER-VOTERS " + master.name();
        }
        for (Address address :
                master.quorum() == null ? List.<Address>of() : master.quorum().listed()) {
            String refusal = refusal(group, address);
            if (refusal != null) {
                return refusal;
            }
        }
        if (new PromotionRules(map, group.nodes().reports()).hasNoCopy()) {
            return "No in-sync copy is available. Start one of the in-sync servers. If their data is lost, use"
                    + " SENTINEL QUORUM RECOVER-SHARD " + master.name();
        }
        if (!unreachable.isEmpty()) {
            return "Start the sentinel at " + unreachable.getFirst() + ", or remove it with SENTINEL QUORUM FORGET";
        }
        return voters < ClusterMap.MIN_VOTERS ? "The group cannot afford to lose a voter. Start more sentinels" : "";
    }

    private static @Nullable String refusal(QuorumGroup group, Address address) {
        NodeLink link = group.nodes().link(address);
        String refusal = link == null ? null : link.refusal();
        return refusal == null ? null : "The server at " + address + " refuses CONTROL: " + refusal;
    }
}
