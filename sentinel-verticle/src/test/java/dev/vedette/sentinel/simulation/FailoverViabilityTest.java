package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Event;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests masters that reply with errors, and replicas that would fail in the same way. */
class FailoverViabilityTest {

    private static final String WITHHELD = "-failover-abort-no-good-slave master host6379 127.0.0.1 6379 #";

    private static Cluster started() {
        return Cluster.of(3, 2, 1, 5000).start();
    }

    private static void each(Cluster cluster, Consumer<SimNode> change) {
        cluster.world.nodes.forEach(change);
    }

    private static List<String> withheld(Cluster cluster) {
        return cluster.said("sentinel1", 0).stream()
                .filter(line -> line.startsWith("-failover-abort-no-good-slave"))
                .toList();
    }

    private static void assertNoFailover(Cluster cluster) {
        assertEquals(0, cluster.world.invariants.promotions);
        assertEquals(0, cluster.sentinel(1).state.currentEpoch(), "nobody even stood for election");
        assertEquals(cluster.node(6379).address, cluster.master(1).node().address());
    }

    // ------------------------------------------------------------------ disks

    @Test
    void noFailoverWhenNoNodeCanSave() {
        Cluster cluster = started();
        each(cluster, node -> node.diskFull = true);
        cluster.run(300_000);
        assertNoFailover(cluster);
        assertEquals(
                List.of(WITHHELD + "127.0.0.1:6380 cannot save either, 127.0.0.1:6381 cannot save either"),
                withheld(cluster),
                "said once");
        assertTrue(cluster.said("sentinel1", 0).stream()
                .anyMatch(
                        line -> line.startsWith("The master host6379 127.0.0.1 6379 replies MISCONF: it cannot save")));
        each(cluster, node -> node.diskFull = false);
        cluster.run(5000);
        assertFalse(cluster.master(1).node().health().down());
        assertNoFailover(cluster);
    }

    @Test
    void aMasterThatCannotSaveIsReplacedByAReplicaThatCan() {
        Cluster cluster = started();
        cluster.node(6379).diskFull = true;
        cluster.node(6380).diskFull = true;
        cluster.run(60_000);
        assertNull(cluster.node(6381).master);
        assertEquals(1, cluster.world.invariants.promotions);
    }

    /** INFO reports a link that was lost less than a second ago as down for 0 seconds. */
    @Test
    void aReplicaThatHasJustLostItsLinkDoesNotReplaceAMasterThatCannotSave() {
        Cluster cluster = started();
        cluster.node(6379).diskFull = true;
        cluster.node(6380).diskFull = true;
        while (cluster.master(1).node().link().pingError() == null) {
            cluster.run(100);
        }
        cluster.run(4500);
        cluster.node(6381).wrongPassword = true;
        cluster.node(6381).down();
        cluster.run(20_000).assertLogged("6381 is disconnected from the master");
        assertEquals(0, cluster.world.invariants.promotions);
    }

    @Test
    void aWorkingDiskDoesNotMakeUpForMissingWrites() {
        Cluster cluster = started();
        cluster.world.block(cluster.node(6379).host, cluster.node(6381).host);
        cluster.run(15_000);
        cluster.node(6379).diskFull = true;
        cluster.node(6380).diskFull = true;
        cluster.run(20_000).assertLogged("6381 is disconnected from the master");
        assertEquals(0, cluster.world.invariants.promotions);
    }

    @Test
    void aFailoverThatDidNotHelpIsNotRepeated() {
        Cluster cluster = started();
        cluster.node(6379).diskFull = true;
        while (cluster.node(6379).role() == cluster.node(6380).role() || cluster.world.invariants.promotions == 0) {
            cluster.run(1);
        }
        cluster.node(6380).diskFull = true;
        cluster.node(6381).saves = false;
        cluster.run(500_000);
        assertEquals(1, cluster.world.invariants.promotions);
        assertEquals(cluster.node(6380).address, cluster.master(1).node().address());
        cluster.run(200_000);
        assertEquals(cluster.node(6381).address, cluster.master(1).node().address(), "after a while it is tried");
    }

    @Test
    void whoHasSavedSinceIsPromotedAfterAFailoverThatDidNotHelp() {
        Cluster cluster = started();
        cluster.node(6379).diskFull = true;
        while (cluster.world.invariants.promotions == 0) {
            cluster.run(1);
        }
        cluster.node(6380).diskFull = true;
        cluster.run(120_000);
        assertEquals(cluster.node(6381).address, cluster.master(1).node().address(), "it goes on saving");
        assertEquals(2, cluster.world.invariants.promotions);
    }

    @Test
    void aDeadMasterIsReplacedEvenByAReplicaThatCannotSave() {
        Cluster cluster = started();
        cluster.node(6380).diskFull = true;
        cluster.node(6381).diskFull = true;
        cluster.run(20_000);
        assertNoFailover(cluster);
        cluster.node(6379).crash();
        cluster.run(20_000);
        assertEquals(cluster.node(6380).address, cluster.master(1).node().address());
        cluster.node(6379).restart(false);
        cluster.run(60_000);
        assertEquals(cluster.node(6379).address, cluster.master(1).node().address(), "the only one that can save");
        assertEquals(2, cluster.world.invariants.promotions);
    }

    // ------------------------------------------------------------------ other complaints

    @Test
    void aSecondMasterThatIsStuckInAScriptIsReplacedToo() {
        Cluster cluster = started();
        cluster.node(6379).answer = Event.Pong.BUSY;
        cluster.run(20_000).assertMaster(cluster.node(6380));
        cluster.node(6380).answer = Event.Pong.BUSY;
        cluster.run(30_000).assertMaster(cluster.node(6381));
    }

    @Test
    void replicasThatLoadArePromotedAsSoonAsTheyHaveLoaded() {
        Cluster cluster = started();
        cluster.node(6380).loading = true;
        cluster.node(6381).loading = true;
        cluster.node(6379).crash();
        cluster.run(60_000);
        assertEquals(0, cluster.world.invariants.promotions);
        cluster.node(6381).loading = false;
        cluster.run(3000);
        assertNull(cluster.node(6381).master);
        assertEquals(1, cluster.world.invariants.promotions);
    }

    @Test
    void replicasOfPriorityZeroCostNoElection() {
        Cluster cluster = started();
        cluster.node(6380).priority = 0;
        cluster.node(6381).priority = 0;
        cluster.run(12_000);
        cluster.node(6379).crash();
        cluster.run(120_000);
        assertNoFailover(cluster);
        assertEquals(
                List.of(WITHHELD + "127.0.0.1:6380 has priority 0, 127.0.0.1:6381 has priority 0"), withheld(cluster));
    }

    @Test
    void aPasswordThatNoNodeAcceptsIsNamedAndCostsNoFailover() {
        everybodyComplains(Event.Pong.DENIED, "rejects this sentinel's credentials (auth-user, auth-pass)");
    }

    @Test
    void aScriptOnEveryNodeCostsNoFailover() {
        everybodyComplains(Event.Pong.BUSY, "replies BUSY: it is blocked by a script");
    }

    private static void everybodyComplains(Event.Pong answer, String reason) {
        Cluster cluster = started();
        each(cluster, node -> node.answer = answer);
        cluster.run(120_000);
        assertNoFailover(cluster);
        assertEquals(List.of(WITHHELD + "127.0.0.1:6380 " + reason + ", 127.0.0.1:6381 " + reason), withheld(cluster));
        each(cluster, node -> node.answer = Event.Pong.PONG);
        cluster.run(5000);
        assertFalse(cluster.master(1).node().health().down());
    }

    // ------------------------------------------------------------------ sentinels that cannot save

    @Test
    void aSentinelThatCannotSaveLeavesTheFailoverToOthers() {
        Cluster cluster = started();
        cluster.sentinel(1).diskFull = true;
        cluster.node(6379).crash();
        cluster.run(20_000);
        assertEquals(cluster.node(6380).address, cluster.master(1).node().address(), "it follows what others decide");
        assertEquals(0, cluster.sentinel(1).disk().currentEpoch());
        assertEquals("No space left on device", cluster.sentinel(1).state.unsaved());
        cluster.sentinel(1).diskFull = false;
        cluster.run(2000);
        assertNull(cluster.sentinel(1).state.unsaved());
        assertEquals(1, cluster.sentinel(1).disk().masters().getFirst().configEpoch());
    }

    @Test
    void sentinelsThatCannotSaveFailOverAsSoonAsTheyCan() {
        Cluster cluster = started();
        cluster.world.sentinels.forEach(sentinel -> sentinel.diskFull = true);
        cluster.node(6379).crash();
        cluster.run(60_000);
        assertEquals(0, cluster.world.invariants.promotions);
        assertTrue(cluster.master(1).down().down(), "they still observe");
        assertEquals(
                1,
                cluster.said("sentinel1", 0).stream()
                        .filter(line -> line.startsWith("Not voting"))
                        .count());
        cluster.world.sentinels.forEach(sentinel -> sentinel.diskFull = false);
        cluster.run(5000);
        assertEquals(cluster.node(6380).address, cluster.master(1).node().address());
    }
}
