package dev.vedette.controller.group;

import dev.vedette.controller.Voter;
import dev.vedette.controller.voter.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides how the Raft leader changes the voters. It adds them, replaces them and spreads them over zones; only an operator lowers their number. */
public final class MembershipRules {

    /** Further sentinels monitor the master and follow the map, but do not vote. */
    public static final int MAX_VOTERS = 5;

    private MembershipRules() {}

    /** Returns the next change, or null. A spare replaces the voter whose address it has taken. */
    public static Mode.@Nullable VoterChange next(
            String clusterId, List<Voter> voters, PeerStatus self, List<PeerStatus> peers, Set<String> skipped) {
        List<PeerStatus> spares = new ArrayList<>();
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
            spares.add(peer);
        }
        Map<String, String> zones = new HashMap<>();
        Stream.concat(peers.stream(), Stream.of(self)).forEach(peer -> zones.put(peer.voterId(), peer.zone()));
        zones.keySet().retainAll(voters.stream().map(Voter::id).toList());
        return spares.isEmpty() ? null : spread(voters, zones, spares, self.voterId());
    }

    /**
     * Adds the spare whose zone has the fewest voters. In a full and healthy group, it replaces a voter if that evens out the zones.
     *
     * @param zones the zones of the running voters, by voter id
     */
    private static Mode.@Nullable VoterChange spread(
            List<Voter> voters, Map<String, String> zones, List<PeerStatus> spares, String leaderId) {
        ToIntFunction<PeerStatus> besideSpare = spare -> Collections.frequency(zones.values(), spare.zone());
        ToIntFunction<Voter> besideVoter =
                voter -> Collections.frequency(zones.values(), zones.getOrDefault(voter.id(), "")) - 1;
        PeerStatus best = Collections.min(spares, Comparator.comparingInt(besideSpare));
        if (voters.size() < MAX_VOTERS) {
            return new Mode.VoterChange(best.address(), null);
        }
        Voter worst = Collections.max(
                voters,
                Comparator.comparingInt(besideVoter)
                        .thenComparing(voter -> !voter.id().equals(leaderId)));
        return zones.size() == voters.size() && besideSpare.applyAsInt(best) < besideVoter.applyAsInt(worst)
                ? new Mode.VoterChange(best.address(), worst)
                : null;
    }

    /** Returns true if this sentinel or a reachable peer votes under this id, at whichever address. */
    public static boolean isRunning(Voter voter, PeerStatus self, List<PeerStatus> peers) {
        return self.voterId().equals(voter.id())
                || peers.stream().anyMatch(peer -> peer.voterId().equals(voter.id()));
    }
}
