package dev.vedette.controller.group;

import dev.vedette.controller.QuorumAdvice;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.NodeLinks;
import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.controller.voter.RecoveryRules;
import dev.vedette.controller.voter.ZoneStatus;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Fitness;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Impairment;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes a replication group for operators. The state is {@code ok} only while the master can commit. */
public final class GroupStatus {
    private final GroupMode group;
    private final Controller controller;
    private final Monitor.View view;
    private final @Nullable String error;
    private final String recoverVoters;

    public GroupStatus(GroupMode group) {
        this.group = group;
        controller = group.controller;
        view = group.monitor.view();
        String raft = controller.log.status().error();
        error = raft != null ? raft : group.file.error();
        recoverVoters = "SENTINEL QUORUM RECOVER-VOTERS " + group.name;
    }

    /** @param expected true if a node has shown that a group exists */
    public QuorumStatus describe(boolean expected, long peersOnBus) {
        ClusterMap map = group.map();
        if (map == null) {
            return group.isActive() ? beforeFounding(expected) : QuorumStatus.OFF;
        }
        PeerStatus self = group.self(view);
        VoterStatus raft = controller.log.status();
        boolean voting = raft.hasVoter(self.voterId());
        List<String> voters = voting ? raft.addresses() : map.voters();
        List<String> unreachable = new ArrayList<>(voters);
        Map<String, String> voterZones = new HashMap<>();
        Stream.concat(Stream.of(self), group.peers().stream())
                .filter(peer -> peer.votesIn().equals(map.clusterId()) && (!voting || raft.hasVoter(peer.voterId())))
                .forEach(peer -> {
                    if (unreachable.remove(peer.address())) {
                        voterZones.put(peer.address(), peer.zone());
                    }
                });
        PeerStatus leadingPeer = voting ? null : group.leadingPeer(map);
        Voter known = controller.hasMajority() ? raft.leader() : null;
        String leader = known != null ? known.address() : leadingPeer == null ? "" : leadingPeer.address();
        String obstacle = RecoveryRules.obstacle(group.rules(map), "SENTINEL QUORUM RECOVER-SHARD " + group.name);
        String voter = new QuorumAdvice(map, map.onlyShard()).unmetQuorum() == null ? "ok" : "degraded";
        String healthy = voting ? voter : voters.size() >= MembershipRules.MAX_VOTERS ? "observing" : "joining";
        Shard shard = map.onlyShard();
        String advice = error != null ? error : advice(map, !leader.isEmpty(), obstacle, voters.size(), unreachable);
        String zoneWarning = ZoneStatus.warning(map, controller.nodes.reports(), voterZones, voters.size());
        return new QuorumStatus(
                error != null ? "error" : leader.isEmpty() ? "no-majority" : obstacle != null ? "blocked" : healthy,
                controller.isLeading() ? "leader" : voting ? "follower" : "none",
                leader,
                voters,
                unreachable,
                !leader.isEmpty(),
                peersOnBus,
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
                map.featureLevel(),
                advice.isEmpty() ? zoneWarning : advice,
                unreachableServers(group.rules(map)),
                zoneWarning);
    }

    private static List<String> unreachableServers(PromotionRules rules) {
        return rules.map().nodes().values().stream()
                .filter(node -> rules.reportOf(node.id()) == null)
                .map(node -> node.endpoint().toString())
                .sorted()
                .toList();
    }

    private QuorumStatus beforeFounding(boolean expected) {
        String failure = error != null ? error : refusal(view.master());
        if (failure != null) {
            return QuorumStatus.withoutMap("error", failure);
        }
        FoundingRules rules = group.foundingRules(view);
        String obstacle = rules.obstacle();
        Founding accepted = group.maps().accepted();
        List<String> running = Stream.concat(Stream.of(rules.self()), rules.peers().stream())
                .map(PeerStatus::voterId)
                .toList();
        if (accepted != null && !running.containsAll(accepted.voters().keySet())) {
            obstacle += ". If its first voters are lost, use " + recoverVoters;
        }
        return rules.isWanted() || expected
                ? QuorumStatus.withoutMap(
                        "founding", obstacle == null ? "" : "Quorum mode cannot start yet: " + obstacle)
                : QuorumStatus.OFF;
    }

    private String advice(
            ClusterMap map, boolean majority, @Nullable String obstacle, int voters, List<String> unreachable) {
        if (!majority) {
            return controller.votes() && 2 * unreachable.size() < voters
                    ? "The voters are electing a leader. If that takes long, raise voter-election-timeout"
                    : "The voters have no majority, so there can be no failover. Start the stopped sentinels,"
                            + " or restore the network. If they are lost for good, use " + recoverVoters;
        }
        if (controller.nodes.anyFenced(map)) {
            return "A recovery of the voters has not finished. Repeat " + recoverVoters;
        }
        for (String address : view.nodes()) {
            String refusal = refusal(address);
            // Redis replicas do not know CONTROL, and need not.
            if (refusal != null && !refusal.contains("unknown command")) {
                return obstacle == null ? refusal : refusal + ". " + obstacle;
            }
        }
        if (obstacle != null) {
            return obstacle;
        }
        String aboutCopies = adviceOnCopies(group.rules(map));
        if (aboutCopies != null) {
            return aboutCopies;
        }
        if (!unreachable.isEmpty()) {
            return "Start the sentinel at " + unreachable.getFirst() + ", or remove it with SENTINEL QUORUM FORGET";
        }
        return voters < ClusterMap.MIN_VOTERS ? "The group cannot afford to lose a voter. Start more sentinels" : "";
    }

    private static @Nullable String adviceOnCopies(PromotionRules rules) {
        for (NodeReport report : rules.reports()) {
            Impairment impairment = report.impairment();
            if (impairment != null) {
                return impairment.advice("The replica " + report.endpoint());
            }
        }
        List<Copy> slow = Optional.ofNullable(rules.master())
                .map(NodeReport::fitness)
                .map(Fitness::slowReplicas)
                .orElse(List.of());
        List<Copy> nonMembers = rules.reports().stream()
                .filter(report -> !report.isQuorumMember() && !rules.shard().ledBy(report.nodeId()))
                .map(NodeReport::copy)
                .toList();
        return new QuorumAdvice(rules.map(), rules.shard()).text(slow, nonMembers);
    }

    private @Nullable String refusal(@Nullable String address) {
        NodeLinks.Link link = controller.nodes.link(address);
        return link == null || link.refusal() == null
                ? null
                : "The server at " + address + " refuses CONTROL: " + link.refusal();
    }
}
