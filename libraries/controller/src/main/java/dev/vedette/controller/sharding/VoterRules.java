package dev.vedette.controller.sharding;

import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.voter.Mode;
import dev.vedette.net.HostPort;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.Zones;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader's choice of voters, as a pure function: one for up to two nodes, three for up to four, and otherwise five,
 * spread evenly over the availability zones, and then over the hosts. Nodes without a zone count as one zone.
 */
final class VoterRules {

    /** A voter that is unresponsive for this long while its node replies has lost or damaged its Raft files. */
    private static final long BROKEN_MS = 2_000;

    /** The numbers of voters that share a zone and a host with one node. */
    private record Neighbors(long inZone, long onHost) implements Comparable<Neighbors> {
        @Override
        public int compareTo(Neighbors other) {
            return inZone != other.inZone ? Long.compare(inZone, other.inZone) : Long.compare(onHost, other.onHost);
        }
    }

    private final ClusterMap map;
    private final Zones zones;
    private final VoterStatus status;
    private final Set<String> eligible;
    private final Timing timing;
    private final Map<String, Node> nodesByAddress = new HashMap<>();
    private final List<Voter> kept;

    private VoterRules(ClusterMap map, Zones zones, VoterStatus status, Set<String> eligible, Timing timing) {
        this.map = map;
        this.zones = zones;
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
    static Mode.@Nullable VoterChange next(
            ClusterMap map, Zones zones, VoterStatus status, Set<String> eligible, Timing timing) {
        return new VoterRules(map, zones, status, eligible, timing).next();
    }

    private Mode.@Nullable VoterChange next() {
        int wanted = map.wantedVoters();
        List<Voter> voters = status.voters();
        Voter worst = voters.stream()
                .max(Comparator.comparing(this::isLost)
                        .thenComparing(voter -> status.unresponsive().containsKey(voter.id()))
                        .thenComparing(voter -> neighbors(voter.address(), kept))
                        .thenComparing(voter -> !voter.equals(status.leader())))
                .orElseThrow();
        if (voters.size() > wanted) {
            return new Mode.VoterChange(null, worst);
        }
        List<Voter> staying = kept.stream()
                .filter(voter -> voters.size() < wanted || !voter.equals(worst))
                .toList();
        Node best = bestCandidate(staying);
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
        boolean spreads = status.unresponsive().isEmpty()
                && neighbors(address, staying).compareTo(neighbors(worst.address(), staying)) < 0;
        return spreads ? new Mode.VoterChange(address, worst) : null;
    }

    private boolean isLost(Voter voter) {
        Node node = nodesByAddress.get(voter.address());
        return node == null
                || status.unresponsive().getOrDefault(voter.id(), 0L)
                        > (eligible.contains(node.id()) ? BROKEN_MS : timing.voterLostMs());
    }

    private @Nullable Node bestCandidate(List<Voter> staying) {
        return map.nodes().values().stream()
                .filter(node -> eligible.contains(node.id()))
                .filter(node -> kept.stream()
                        .noneMatch(
                                voter -> voter.address().equals(node.endpoint().clusterAddress())))
                .min(Comparator.comparing(
                                (Node node) -> neighbors(node.endpoint().clusterAddress(), staying))
                        .thenComparing(node -> !ownsSlots(node))
                        .thenComparingLong(Node::registeredAt))
                .orElse(null);
    }

    private boolean ownsSlots(Node node) {
        Shard shard = map.shardOf(node.id());
        return shard != null && shard.ledBy(node.id()) && !shard.slots().isEmpty();
    }

    private Neighbors neighbors(String address, List<Voter> voters) {
        return new Neighbors(
                voters.stream()
                        .filter(voter -> zone(voter.address()).equals(zone(address)))
                        .count(),
                voters.stream()
                        .filter(voter -> host(voter.address()).equals(host(address)))
                        .count());
    }

    private String zone(String address) {
        Node node = nodesByAddress.get(address);
        return node == null ? "" : zones.of(node.id());
    }

    private static String host(String address) {
        return HostPort.parse(address).host();
    }
}
