package dev.vedette.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DefinitionsTest {

    private final ClusterMap old = ClusterMap.ofLoneNode(
                    "cluster",
                    "a",
                    WriteQuorum.OFF,
                    new Leader("m", "start", "copy"),
                    new Endpoint("m", 1, 0, 0, ""),
                    1)
            .after(new MapChange.RaiseFeatureLevel(1));
    private final ClusterMap empty = old.after(new MapChange.RaiseFeatureLevel(FeatureLevel.DEFINITIONS));
    private final ClusterMap map =
            empty.after(set("i", "", "one")).after(set("alias", "", "@i")).after(set("j", "", "two"));

    private static MapChange set(String name, String expected, String text) {
        MapChange change =
                new MapChange.Define(Map.of(name, expected), new Definitions(Map.of(name, text), Set.of("a", "gone")));
        return MapJson.read(MapJson.write(change), MapChange.class);
    }

    @Test
    void aChangeNeedsTheLevelCurrentEntriesAndSpace() {
        assertFalse(MapRules.apply(old, set("i", "", "one")).accepted());
        assertEquals(
                Definitions.CONFLICT, MapRules.apply(map, set("i", "", "other")).refusal());
        assertFalse(MapRules.apply(map, set("k", "", "x".repeat(8_000_000))).accepted());
    }

    @Test
    void anAliasIsRemovedWithItsIndexAndAFlushKeepsTheFollowers() {
        assertEquals(
                Map.of("j", "two"), map.after(set("i", "one", "")).definitions().entries());
        assertEquals(
                new Definitions(Map.of(), Set.of("a")),
                map.after(new MapChange.ClearDefinitions("a", 1)).definitions());
    }

    @Test
    void aFlushOfAFormerMasterRemovesNothing() {
        assertEquals(map, map.after(new MapChange.ClearDefinitions("a", 0)));
    }

    @Test
    void theySurviveFilesDeltasAndRecovery() {
        assertEquals(map, MapJson.read(MapJson.write(map), ClusterMap.class));
        assertEquals(map.definitions(), map.refounded(1).definitions());
        for (MapChange change :
                List.of(set("i", "one", ""), set("i", "one", "new"), new MapChange.SetFailed("m", true))) {
            String delta = MapJson.write(MapDelta.between(map, map.after(change)));
            assertFalse(delta.contains("two"), delta);
            assertEquals(map.after(change), MapJson.read(delta, MapDelta.class).applyTo(map));
        }
    }
}
