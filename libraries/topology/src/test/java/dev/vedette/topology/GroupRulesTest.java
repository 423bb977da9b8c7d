package dev.vedette.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GroupRulesTest {
    private static final Group.Member HOST = new Group.Member("h1:26379", "h1:6379");

    private static final ClusterMap LEVEL_2 = ClusterMap.ofGroup(
                    "cluster",
                    WriteQuorum.MAJORITY,
                    new Leader("n", "s", "c"),
                    new Endpoint("h1", 6379, 0, 0, ""),
                    false,
                    3,
                    1)
            .after(new MapChange.RaiseFeatureLevel(FeatureLevel.DEFINITIONS))
            .after(new MapChange.Define(Map.of(), new Definitions(Map.of("former", "1 x"), Set.of())));

    private static final MapChange ADOPT = new MapChange.AdoptGroup(Group.NONE, Map.of("former", "1 x"));
    private static final ClusterMap LEVEL_3 = LEVEL_2.after(new MapChange.RaiseFeatureLevel(FeatureLevel.GROUP));
    private static final ClusterMap ADOPTED = LEVEL_3.after(ADOPT);

    private static Group group(ClusterMap map) {
        return Objects.requireNonNull(map.group());
    }

    private static MapChange set(long revision, String name, @Nullable String value) {
        return new MapChange.EditSettings(new Group.Edit(revision, 0, false, name, null, value), null);
    }

    private static void assertRefused(ClusterMap map, MapChange change) {
        Outcome outcome = MapRules.apply(map, change);
        assertNotNull(outcome.refusal());
        assertEquals(map, outcome.map());
    }

    @Test
    void aMapAdoptsAGroupOnceAndOnlyWithItsCurrentDefinitions() {
        assertRefused(LEVEL_2, ADOPT);
        assertRefused(LEVEL_3, new MapChange.AdoptGroup(Group.NONE, Map.of()));
        assertRefused(LEVEL_3, set(1, "hz", "1"));
        assertRefused(ADOPTED, new MapChange.AdoptGroup(Group.NONE, Map.of()));
        assertEquals("cluster", group(ADOPTED).id());
        assertEquals(Definitions.NONE, ADOPTED.definitions());
    }

    @Test
    void aFlushAndARecoveryKeepTheSettings() {
        ClusterMap map = ADOPTED.after(set(1, "hz", "1"));
        assertEquals(
                group(map),
                group(map.after(new MapChange.ClearDefinitions("cluster", 1)).refounded(3)));
    }

    @Test
    void aRemovedMemberNeverReturnsButItsAddressMay() {
        ClusterMap map =
                ADOPTED.after(new MapChange.AdmitMember("lost", HOST)).after(new MapChange.AdmitMember("a", HOST));
        assertEquals(Map.of("a", HOST), group(map).members());
        assertRefused(map, new MapChange.RemoveMember("a", 2));
        map = map.after(new MapChange.RemoveMember("a", 1));
        assertEquals(Map.of("a", HOST), group(map).departed());
        assertRefused(map, new MapChange.AdmitMember("a", HOST));
        assertEquals(
                Map.of(), group(map.after(new MapChange.AdmitMember("b", HOST))).departed());
    }

    @Test
    void aGroupKeepsItsMapWithoutAWriteQuorum() {
        ClusterMap map = ADOPTED.after(set(1, "write-quorum", "off"));
        assertFalse(map.released() || map.writeQuorum().enabled());
        assertEquals(Map.of(), group(map).settings().directives());
        assertRefused(map, set(2, "write-quorum", "some"));
        assertEquals(
                WriteQuorum.MAJORITY,
                map.after(set(2, "write-quorum", "majority")).writeQuorum());
    }

    @Test
    void theSettingsAndTheHistoryAreBounded() {
        ClusterMap map = ADOPTED;
        for (int revision = 1; revision <= 30; revision++) {
            map = map.after(set(revision, "hz", "" + revision));
        }
        assertEquals(20, group(map).history().size());
        assertRefused(map, set(30, "hz", "1"));
        assertRefused(map, set(31, "large", "x".repeat(2_000_000)));
        assertEquals(Map.of(), group(map.after(set(31, "hz", null))).settings().directives());
    }

    @Test
    void anyBytesSurviveTheJsonFormAndADelta() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Supplier<String> bytes = () -> random.ints(random.nextInt(6), 0, 256)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
            MapChange change = MapJson.read(MapJson.write(set(1, bytes.get(), bytes.get())), MapChange.class);
            ClusterMap map = ADOPTED.after(change);
            assertEquals(1, group(map).revision());
            assertEquals(map, MapJson.read(MapJson.write(map), ClusterMap.class), "seed " + seed);
            assertEquals(map, MapDelta.between(ADOPTED, map).applyTo(ADOPTED), "seed " + seed);
        }
    }
}
