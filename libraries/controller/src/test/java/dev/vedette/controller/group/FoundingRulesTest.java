package dev.vedette.controller.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.Founding;
import dev.vedette.topology.NodeReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FoundingRulesTest {

    private final Groups.Report master = new Groups.Report("m");
    private final Groups.Report replica = new Groups.Report("p");

    private FoundingRules rules(KnownMaps maps, int known, String... peers) {
        return new FoundingRules(
                maps,
                Groups.sentinel("a", "", ""),
                Stream.of(peers).map(name -> Groups.sentinel(name, "", "")).toList(),
                known,
                master.build(),
                List.of(replica.build()),
                null);
    }

    private static void assertObstacle(String text, FoundingRules rules) {
        assertTrue(String.valueOf(rules.obstacle()).contains(text), rules.obstacle());
    }

    @Test
    void needsThreeSentinelsThatAreAMajority() {
        assertObstacle("3 sentinels", rules(KnownMaps.NONE, 3, "b"));
        assertObstacle("majority of the 6", rules(KnownMaps.NONE, 6, "b", "c"));
        assertEquals(
                Set.of("voter-a", "voter-b", "voter-c"),
                rules(KnownMaps.NONE, 5, "b", "c").proposal("x").voters().keySet());
    }

    @Test
    void aMasterWithAnEmptyDiskFoundsNothingWhileAReplicaHasAMap() {
        replica.clusterId = "old";
        assertObstacle("already belongs", rules(KnownMaps.NONE, 3, "b", "c"));
    }

    @Test
    void theMastersWordAloneDoesNotStartRaft() {
        Founding founding = rules(KnownMaps.NONE, 3, "b", "c").proposal("x");
        master.founding = founding;
        assertEquals(founding, rules(KnownMaps.NONE, 3, "b", "c").toAccept());
        FoundingRules accepted = rules(KnownMaps.NONE.accept(founding), 3, "b", "c");
        assertNull(accepted.toAccept());
        assertFalse(accepted.mayStart());
    }

    private static final class Sentinel {
        final String name;
        final Groups.Report master;
        KnownMaps maps = KnownMaps.NONE;
        String votesIn = "";

        Sentinel(String name, Groups.Report master) {
            this.name = name;
            this.master = master;
        }

        PeerStatus status() {
            return new PeerStatus(
                    name,
                    name + ":1",
                    name,
                    votesIn,
                    "",
                    maps.accepted(),
                    false,
                    master.at,
                    0,
                    0,
                    0,
                    false,
                    0,
                    "",
                    null);
        }
    }

    /** Sentinels disagree on the master, see random subsets of each other with stale statuses, and masters lose disks. */
    @Test
    void neverFoundsTwoGroups() {
        int founded = 0;
        int contested = 0;
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            List<Groups.Report> masters = List.of(new Groups.Report("m"), new Groups.Report("n"));
            List<Sentinel> sentinels = new ArrayList<>();
            for (int i = 3 + random.nextInt(5); i > 0; i--) {
                sentinels.add(new Sentinel("s" + i, masters.get(random.nextInt(4) / 3)));
            }
            List<PeerStatus> sent =
                    new ArrayList<>(sentinels.stream().map(Sentinel::status).toList());
            Set<String> started = new HashSet<>();
            Set<String> accepted = new HashSet<>();
            for (int step = 0; step < 60; step++) {
                int index = random.nextInt(sentinels.size());
                Sentinel own = sentinels.get(index);
                if (random.nextInt(5) == 0) {
                    own.master.founding = null;
                    own.master.nodeId = "node" + step;
                }
                List<PeerStatus> seen = sent.stream()
                        .filter(peer -> !peer.runId().equals(own.name) && random.nextInt(4) > 0)
                        .toList();
                List<NodeReport> replicas = List.of(replica.build());
                FoundingRules rules = new FoundingRules(
                        own.maps, own.status(), seen, sentinels.size(), own.master.build(), replicas, null);
                Founding offer = rules.toAccept();
                Founding promised = own.maps.accepted();
                if (offer != null) {
                    own.maps = own.maps.accept(offer);
                    accepted.add(offer.clusterId());
                } else if (promised != null && rules.mayStart()) {
                    own.votesIn = promised.clusterId();
                    started.add(own.votesIn);
                } else if (rules.obstacle() == null) {
                    own.master.founding = rules.proposal("cluster" + step);
                }
                if (random.nextBoolean()) {
                    sent.set(index, own.status());
                }
            }
            assertTrue(started.size() <= 1, "seed " + seed + " founded " + started);
            founded += started.size();
            contested += accepted.size() > 1 ? 1 : 0;
        }
        assertTrue(founded > 500 && contested > 100, founded + " founded, " + contested + " contested");
    }
}
