package dev.vedette.controller.sharding;

import dev.vedette.controller.HostPort;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.voter.Mode;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader's choice of voters, as a pure function: one for up to two nodes, three for up to four, and otherwise five,
 * spread over as many hosts as possible.
 */
final class VoterRules {

    /** A voter that is unresponsive for this long while its node replies has lost or damaged its Raft files. */
    private static final long BROKEN_MS = 2_000;

    private final ClusterMap map;
    private final VoterStatus status;
    private final Set<String> eligible;
    private final Timing timing;
    private final Map<String, Node> nodesByAddress = new HashMap<>();
    private final List<Voter> kept;

    private VoterRules(ClusterMap map, VoterStatus status, Set<String> eligible, Timing timing) {
        this.map = map;
        this.status = status;
        this.eligible = eligible;
        this.timing = timing;
        for (Node node : map.nodes().values()) {
            // A node that has been replaced keeps its address in the map until it is forgotten.
            nodesByAddress.merge(node.endpoint().clusterAddress(), node, (a, b) -> eligible.contains(a.id()) ? a : b);
        }
        kept = status.voters().stream().filter(voter -> !isLost(voter)).toList();
    }

    /**
     * Returns the next change, or null if the voters are as they should be.
     *
     * @param eligible the ids of the nodes that reply and could vote
     */
    static Mode.@Nullable VoterChange next(ClusterMap map, VoterStatus status, Set<String> eligible, Timing timing) {
        return new VoterRules(map, status, eligible, timing).next();
    }

    private Mode.@Nullable VoterChange next() {
        int wanted = map.wantedVoters();
        List<Voter> voters = status.voters();
        Voter worst = voters.stream()
                .max(Comparator.comparing(this::isLost)
                        .thenComparing(voter -> status.unresponsive().containsKey(voter.id()))
                        .thenComparingLong(voter -> votersOn(host(voter)))
                        .thenComparing(voter -> !voter.equals(status.leader())))
                .orElseThrow();
        if (voters.size() > wanted) {
            return new Mode.VoterChange(null, worst);
        }
        Node best = bestCandidate();
        if (best == null) {
            return null;
        }
        String address = best.endpoint().clusterAddress();
        if (isLost(worst)) {
            // Ratis does not replace half of a group in one step.
            return new Mode.VoterChange(address, voters.size() >= 3 ? worst : null);
        }
        if (voters.size() < wanted) {
            return new Mode.VoterChange(address, null);
        }
        boolean spreads =
                status.unresponsive().isEmpty() && votersOn(best.endpoint().host()) + 1 < votersOn(host(worst));
        return spreads ? new Mode.VoterChange(address, worst) : null;
    }

    private boolean isLost(Voter voter) {
        Node node = nodesByAddress.get(voter.address());
        return node == null
                || status.unresponsive().getOrDefault(voter.id(), 0L)
                        > (eligible.contains(node.id()) ? BROKEN_MS : timing.voterLostMs());
    }

    private @Nullable Node bestCandidate() {
        return map.nodes().values().stream()
                .filter(node -> eligible.contains(node.id()))
                .filter(node -> kept.stream()
                        .noneMatch(
                                voter -> voter.address().equals(node.endpoint().clusterAddress())))
                .min(Comparator.<Node>comparingLong(
                                node -> votersOn(node.endpoint().host()))
                        .thenComparing(node -> !ownsSlots(node))
                        .thenComparingLong(Node::registeredAt))
                .orElse(null);
    }

    private boolean ownsSlots(Node node) {
        Shard shard = map.shardOf(node.id());
        return shard != null && shard.ledBy(node.id()) && !shard.slots().isEmpty();
    }

    private long votersOn(String host) {
        return kept.stream().filter(voter -> host(voter).equals(host)).count();
    }

    private static String host(Voter voter) {
        return HostPort.parse(voter.address()).host();
    }
}
