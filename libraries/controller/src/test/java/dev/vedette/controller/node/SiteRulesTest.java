package dev.vedette.controller.node;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Group;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Site;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.topology.StandbyPositions;
import dev.vedette.topology.StandbyReport;
import dev.vedette.topology.WriteQuorum;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Two groups apply the rules to their real maps, in random order and with outdated knowledge of each other. */
class SiteRulesTest {
    private static final long NOW = 1_000_000;

    private static final class Side {
        ClusterMap map;

        @Nullable
        PeerSite seen;

        Side(String id, Map<String, String> fixed) {
            map = ClusterMap.ofGroup(
                            id,
                            WriteQuorum.MAJORITY,
                            new Leader("n", "s", "c"),
                            new Endpoint(id, 1, 0, 1, ""),
                            true,
                            3,
                            1)
                    .after(new MapChange.RaiseFeatureLevel(FeatureLevel.GROUP))
                    .after(new MapChange.AdoptGroup(Group.founded(id, fixed), Map.of()))
                    .after(new MapChange.AdmitMember("m", new Group.Member(id + ":26379", id + ":1")));
        }

        Group group() {
            return requireNonNull(map.group());
        }

        Site site() {
            return map.site();
        }

        SiteRules rules(boolean reachable) {
            return new SiteRules(map, group(), seen, reachable);
        }

        void commit(@Nullable MapChange change) {
            map = change == null ? map : map.after(change);
        }

        void learn(Side other) {
            seen = PeerSite.of(other.map, other.group(), false);
            for (MapChange next = rules(true).next(NOW);
                    next != null;
                    next = rules(true).next(NOW)) {
                long version = map.version();
                commit(next);
                assertTrue(map.version() > version, "a change that has no effect would be repeated for ever");
            }
        }

        /** Returns the report of a master that has followed the other group up to a mark of this term. */
        List<StandbyReport> at(long millis, long fencedTerm) {
            StandbyPosition position = new StandbyPosition("p", "x", SlotSet.ALL, "r", 1, 0, millis, fencedTerm);
            return List.of(new StandbyReport(true, "y", SlotSet.ALL, "own", 7, StandbyPositions.NONE.with(position)));
        }
    }

    private final Side a = new Side("a", Map.of());
    private final Side b = new Side("b", Map.of(Site.STANDBY_OF, "a:26379"));

    private static void pair(Side active, Side standby) {
        standby.learn(active);
        assertTrue(standby.rules(true).needsPairing());
        active.commit(active.rules(true).pair("b", List.of("b:26379"), false));
        standby.learn(active);
        active.learn(standby);
        assertNotNull(standby.rules(true).followed());
    }

    @Test
    void aSwitchEndsOnlyWithTheLastWrite() {
        pair(a, b);
        b.rules(true).checkSwitch(b.at(NOW, 0), NOW);
        a.commit(a.rules(true).handOver("b", 0));
        assertNull(a.rules(true).handOver("b", 0));
        b.learn(a);
        assertNull(b.rules(true).activation(b.at(NOW, 0)));
        assertNull(b.rules(true).activation(List.of()));
        b.commit(b.rules(true).activation(b.at(NOW, 1)));
        a.learn(b);
        assertEquals(List.of(true, false), List.of(a.site().standby(), b.site().standby()));
        assertEquals(
                7,
                requireNonNull(new StandbyPositions(requireNonNull(a.rules(true).followed())
                                        .site()
                                        .origin())
                                .in(a.site().period("a"))
                                .resumable("y", SlotSet.ALL))
                        .offset());
    }

    @Test
    void unsafeCommandsAreRefused() {
        pair(a, b);
        List<Executable> commands = List.of(
                () -> b.rules(false).checkSwitch(b.at(NOW, 0), NOW),
                () -> b.rules(true).checkSwitch(b.at(0, 0), NOW),
                () -> b.rules(true).checkSwitch(b.at(NOW - 60_000, 0), NOW),
                () -> b.rules(true).promote(b.at(NOW, 0), false),
                () -> b.rules(false).promote(b.at(0, 0), false),
                () -> a.rules(true).handOver("c", 0),
                () -> a.rules(true).handOver("b", 1),
                () -> a.rules(true).pair("c", List.of("c:1"), false),
                () -> a.rules(false).pair("c", List.of("c:1"), true),
                () -> b.rules(true).pair("c", List.of("c:1"), false),
                () -> a.rules(true).unpair(),
                () -> b.rules(false).unpair());
        commands.forEach(command -> assertThrows(Refusal.class, command));
    }

    @Test
    void aNewGroupAtTheSameAddressesIsNotFollowed() {
        pair(a, b);
        Side refounded = new Side("c", Map.of());
        refounded.commit(refounded.rules(false).pair("b", List.of("b:26379"), false));
        b.learn(refounded);
        assertNull(b.rules(true).followed());
        assertFalse(b.rules(true).needsPairing());
    }

    @Test
    void theStandbyTakesTheUsers() {
        pair(a, b);
        b.commit(new MapChange.EditSettings(new Group.Edit(b.group().revision() + 1, 0, true, "own", "", "on"), null));
        a.commit(new MapChange.EditSettings(
                new Group.Edit(a.group().revision() + 1, 0, true, "default", "", "on #1"), "default"));
        b.learn(a);
        assertEquals(
                new Group.Settings(Map.of("default", "on #1", "own", ""), Map.of(), "default"),
                b.group().settings());
    }

    @Test
    void twoGroupsAreNeverActiveInOneTermAndAgreeInTheEnd() {
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            List<Side> sides = List.of(new Side("a", Map.of()), new Side("b", Map.of(Site.STANDBY_OF, "a:26379")));
            pair(sides.getFirst(), sides.getLast());
            for (int step = 0; step < 20; step++) {
                Side one = sides.get(random.nextInt(2));
                Side other = sides.get(1 - sides.indexOf(one));
                try {
                    switch (random.nextInt(5)) {
                        case 0 -> one.commit(one.rules(false).promote(List.of(), true));
                        case 1 -> {
                            one.rules(true).checkSwitch(one.at(NOW, 0), NOW);
                            other.commit(other.rules(true)
                                    .handOver(one.group().id(), one.site().term()));
                        }
                        case 2 ->
                            one.commit(one.rules(true)
                                    .activation(one.at(
                                            NOW, requireNonNull(one.seen).site().term())));
                        default -> one.learn(other);
                    }
                } catch (Refusal refused) {
                    continue;
                }
                assertFalse(
                        !one.site().standby()
                                && !other.site().standby()
                                && one.site().term() == other.site().term(),
                        "seed " + seed);
            }
            for (int round = 0; round < 4; round++) {
                Side one = sides.get(round % 2);
                one.learn(sides.get(1 - round % 2));
                one.commit(one.rules(true)
                        .activation(one.at(NOW, requireNonNull(one.seen).site().term())));
            }
            assertEquals(
                    1, sides.stream().filter(side -> !side.site().standby()).count(), "seed " + seed);
        }
    }
}
