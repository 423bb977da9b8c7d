package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Definitions;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Group;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.WriteQuorum;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FormerSettingsTest {
    /** As release 7b429bc5 has written it. */
    private static final String JSON = """
            {"entries":{"directive%2Fhz":"3 %3D1","directive%2Fsave":"2 %3D","directive%2Ftimeout":"4 ","last-removal":"5 abc",\
            "member-login":"1 default","removed%2Fabc":"5 10.0.0.3","user%2Fa%E4":"1 on+%23ab","user%2Fgone":"2 "}}""";

    private static Group group(FormerSettings settings) {
        Group base = Group.NONE.withMembers(
                Map.of("abc", new Group.Member("10.0.0.3:2", null), "def", new Group.Member("h:2", null)));
        return settings.toGroup(base, host -> new Group.Member(host + ":2", host + ":1"));
    }

    @Test
    void everyKindOfEntryIsRead() {
        Group group = group(FormerSettings.parse(JSON));
        assertEquals(
                new Group.Settings(Map.of("a\u00e4", "on #ab", "gone", ""), Map.of("hz", "1", "save", ""), "default"),
                group.settings());
        assertEquals(Set.of("def"), group.members().keySet());
        assertEquals(Map.of("abc", new Group.Member("10.0.0.3:2", "10.0.0.3:1")), group.removed());
        assertEquals(5, group.revision());
    }

    @Test
    void theLaterOfTheFilesAndTheMapsEntriesCounts() {
        ClusterMap map = ClusterMap.ofGroup(
                        "id",
                        WriteQuorum.MAJORITY,
                        new Leader("n", "s", "c"),
                        new Endpoint("h", 1, 0, 0, ""),
                        false,
                        3,
                        1)
                .after(new MapChange.RaiseFeatureLevel(FeatureLevel.DEFINITIONS))
                .after(new MapChange.Define(
                        Map.of(),
                        new Definitions(
                                Map.of("directive%2Fhz", "10 %3D7", "directive%2Fsave", "1 %3D1+1"), Set.of())));
        assertEquals(
                Map.of("hz", "7", "save", ""),
                group(FormerSettings.parse(JSON).with(map)).settings().directives());
    }

    @Test
    void damagedTextIsRefusedOrStillUsable() {
        int refused = 0;
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            int at = random.nextInt(JSON.length());
            FormerSettings parsed;
            try {
                parsed = FormerSettings.parse(
                        JSON.substring(0, at) + (char) random.nextInt(256) + JSON.substring(at + 1));
            } catch (IllegalArgumentException invalid) {
                refused++;
                continue;
            }
            assertTrue(
                    group(parsed).settings().users().size() <= parsed.entries().size());
        }
        assertTrue(refused > 1000 && refused < 2000, "refused: " + refused);
    }
}
