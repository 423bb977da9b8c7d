package dev.vedette.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureLevelTest {
    private static final Leader MASTER = new Leader("m", "start", "copy");

    private final ClusterMap old = ClusterMap.ofLoneNode(
                    "cluster", "a", WriteQuorum.OFF, MASTER, new Endpoint("m", 1, 0, 0, ""), 1)
            .after(new MapChange.Join(
                    new Leader("n", "start", "copy"), new Endpoint("n", 1, 0, 0, ""), "b", SlotSet.of(0, 9)));
    private final ClusterMap raised = old.after(new MapChange.RaiseFeatureLevel(1));

    @Test
    void theLevelOnlyRisesAndSurvivesDeltasAndRecovery() {
        assertEquals(raised, raised.after(new MapChange.RaiseFeatureLevel(0)));
        assertEquals(raised, MapDelta.between(old, raised).applyTo(old));
        assertEquals(1, raised.refounded(1).featureLevel());
    }

    @Test
    void anUnknownLevelIsNeverApplied() {
        assertThrows(
                IllegalArgumentException.class,
                () -> old.after(new MapChange.RaiseFeatureLevel(FeatureLevel.LATEST + 1)));
    }

    @Test
    void aSuccessorTakesItsNodesPlaceOnce() {
        Copy successor = new Copy("m", "next");
        MapChange change = new MapChange.ReplaceCopy("a", 1, successor);
        assertFalse(MapRules.apply(old, change).accepted());
        assertFalse(MapRules.apply(raised, new MapChange.ReplaceCopy("a", 1, new Copy("n", "next")))
                .accepted());

        ClusterMap replaced = raised.after(change);
        assertEquals(List.of(successor), replaced.onlyShard().inSync());
        assertEquals(new Leader("m", "start", "next"), replaced.onlyShard().leader());
        assertFalse(MapRules.apply(replaced, change).accepted());
    }

    @Test
    void onlyTheSourcesSlotsAreTransferred() {
        MapChange change = new MapChange.TransferSlots(SlotSet.of(0, 4), "b", 2, "a");
        assertFalse(MapRules.apply(old, change).accepted());
        assertFalse(MapRules.apply(raised, new MapChange.TransferSlots(SlotSet.of(9, 10), "b", 2, "a"))
                .accepted());
        assertEquals(
                List.of(SlotSet.of(0, 4), SlotSet.of(5, 9)),
                raised.after(change).shards().values().stream()
                        .map(Shard::slots)
                        .toList());
    }
}
