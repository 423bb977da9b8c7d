package dev.vedette.controller.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.voter.Mode;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Zones;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VoterRulesTest {

    /** Applies changes until there are none. Returns the voters' addresses; the first voter leads. */
    private static List<String> settle(ClusterMap map, Set<String> down, Map<String, Long> silent, String... start) {
        List<Voter> voters = new ArrayList<>();
        for (String id : start) {
            voters.add(new Voter(id, Maps.endpoint(id).clusterAddress()));
        }
        Set<String> eligible = new HashSet<>(map.nodes().keySet());
        eligible.removeAll(down);
        for (int step = 0; step < 20; step++) {
            VoterStatus status = new VoterStatus(VoterStatus.Role.LEADER, voters.getFirst(), 1, voters, silent, null);
            Mode.VoterChange change = VoterRules.next(map, Zones.NONE, status, eligible, new Timing(1000));
            if (change == null) {
                return voters.stream().map(Voter::id).sorted().toList();
            }
            voters.remove(change.remove());
            if (change.add() != null) {
                voters.add(new Voter(change.add().replace(":", "") + "+", change.add()));
            }
        }
        throw new AssertionError("the voters do not settle: " + voters);
    }

    private static List<String> settle(ClusterMap map, String... start) {
        return settle(map, Set.of(), Map.of(), start);
    }

    @Test
    void thereAreOneThreeOrFiveVoters() {
        assertEquals(List.of("a1"), settle(Maps.of("a1", "a2"), "a1"));
        assertEquals(List.of("a1", "a2+", "a3+"), settle(Maps.of("a1", "a2", "a3", "a4"), "a1"));
        assertEquals(
                5,
                settle(Maps.of("a1", "a2", "a3", "a4", "a5", "a6", "a7"), "a1").size());
    }

    @Test
    void noHostKeepsAMajorityOnceThereAreThreeHosts() {
        ClusterMap map = Maps.of("a1", "a2", "a3", "a4", "a5", "b1", "b2", "c1");
        List<String> voters = settle(map, "a1", "a2", "a3", "a4", "a5");
        assertEquals(
                "aabbc",
                String.join("", voters.stream().map(id -> id.substring(0, 1)).toList()));
        assertEquals("a1", voters.getFirst(), "the leader stays");
    }

    @Test
    void aVoterIsReplacedWhenItIsLostButNotWhileItRestarts() {
        ClusterMap map = Maps.of("a1", "a2", "a3", "a4");
        assertEquals(List.of("a1", "a2", "a3"), settle(map, Set.of("a2"), Map.of("a2", 5_000L), "a1", "a2", "a3"));
        assertEquals(List.of("a1", "a3", "a4+"), settle(map, Set.of("a2"), Map.of("a2", 11_000L), "a1", "a2", "a3"));
    }

    @Test
    void aRunningNodeThatLostItsRaftFilesVotesAgainUnderANewId() {
        assertEquals(
                List.of("a1", "a2+", "a3"),
                settle(Maps.of("a1", "a2", "a3"), Set.of(), Map.of("a2", 3_000L), "a1", "a2", "a3"));
    }

    @Test
    void forgottenNodesStopVoting() {
        assertEquals(List.of("a1"), settle(Maps.of("a1", "a2"), "a1", "a2", "a3"));
        assertEquals(List.of("a2+"), settle(Maps.of("a2"), "a1"));
    }
}
