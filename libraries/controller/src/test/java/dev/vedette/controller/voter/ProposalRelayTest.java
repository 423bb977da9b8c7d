package dev.vedette.controller.voter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.WriteQuorum;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProposalRelayTest {

    private final ProposalRelay relay = new ProposalRelay();
    private final ClusterMap map = ClusterMap.ofGroup(
            "a", WriteQuorum.MAJORITY, new Leader("m", "start", "copy"), new Endpoint("m", 1, 0, 0, ""), true, 3, 1);
    private final List<MapChange> open =
            List.of(new MapChange.Register("p", "start", "", new Endpoint("p", 1, 0, 0, "")));

    @Test
    void theLeaderSubmitsAtOnceAndRepeatsUntilAMapShowsTheOutcome() {
        assertEquals(open, relay.due(open, map, true, 0));
        assertEquals(List.of(), relay.due(open, map, true, ProposalRelay.REPEAT_MS - 1));
        assertEquals(open, relay.due(open, map, true, ProposalRelay.REPEAT_MS));
        assertEquals(
                List.of(), relay.due(open, MapRules.apply(map, open.getFirst()).map(), true, 10_000));
    }

    @Test
    void aNewLeaderSubmitsAtOnceWhatItHadPostponed() {
        assertEquals(List.of(), relay.due(open, map, false, 0));
        assertEquals(open, relay.due(open, map, true, 1));
    }

    @Test
    void aFollowerSubmitsOnlyAChangeThatStaysOpen() {
        assertEquals(List.of(), relay.due(open, map, false, 0));
        assertEquals(open, relay.due(open, map, false, ProposalRelay.FOLLOWER_DELAY_MS));
    }
}
