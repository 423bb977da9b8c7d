package dev.vedette.sentinel.simulation;

import static dev.vedette.sentinel.simulation.Cluster.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator's command or a sentinel's restart, after each logged step of a failover, leaves one master that all sentinels name. */
class InterruptedFailoverTest {

    private static final long DOWN_AFTER_MS = 3000;

    enum Failover {
        HANDOVER,
        PAUSE,
        DIRECT,
        CRASH
    }

    enum Interruption {
        RESET,
        RESET_ALL,
        SET,
        RESTART,
        MONITOR_AGAIN
    }

    /** After SENTINEL REMOVE, a lone sentinel can find neither a crashed master's replicas, nor a master that has no link to its successor. */
    @ParameterizedTest
    @CsvSource({
        "HANDOVER, 1, RESET SET RESTART MONITOR_AGAIN",
        "HANDOVER, 3, RESET RESET_ALL SET RESTART MONITOR_AGAIN",
        "PAUSE, 1, RESET SET RESTART",
        "DIRECT, 1, RESET SET RESTART",
        "DIRECT, 3, RESET RESET_ALL RESTART MONITOR_AGAIN",
        "CRASH, 1, RESET SET RESTART",
        "CRASH, 3, RESET RESET_ALL SET RESTART MONITOR_AGAIN"
    })
    void theGroupEndsWithOneMaster(Failover failover, int sentinels, String interruptions) {
        for (String interruption : interruptions.split(" ")) {
            int step = 0;
            while (survives(failover, sentinels, Interruption.valueOf(interruption), step)) {
                step++;
            }
            assertTrue(step >= 4, "the failover had only " + step + " steps");
        }
    }

    /** Returns false if the failover has fewer steps. */
    private static boolean survives(Failover failover, int sentinels, Interruption interruption, int step) {
        Cluster cluster =
                Cluster.of(sentinels, sentinels / 2 + 1, 1, DOWN_AFTER_MS).start(3000);
        SimNode first = cluster.node(6379);
        first.handsOver = failover != Failover.DIRECT;
        cluster.world.nodes.forEach(node -> node.translated = failover == Failover.PAUSE);
        BitSet written = (BitSet) cluster.node(6380).writes.clone();
        if (failover == Failover.CRASH) {
            first.crash();
        } else {
            cluster.requestFailover(1);
        }
        if (!cluster.world.runUntilLogged(step, 2 * DOWN_AFTER_MS)) {
            return false;
        }
        cluster.world.say("operator", interruption + " after step " + step);
        interrupt(cluster, interruption);
        cluster.run(40_000);

        List<SimNode> running =
                cluster.world.nodes.stream().filter(node -> node.up).toList();
        List<SimNode> masters =
                running.stream().filter(node -> node.master == null).toList();
        assertEquals(1, masters.size(), cluster.world::transcript);
        cluster.assertMaster(masters.getFirst());
        assertTrue(masters.getFirst().acceptsWrites(), cluster.world::transcript);
        assertTrue(running.stream().allMatch(node -> node.master == null || node.linkUp), cluster.world::transcript);
        written.andNot(masters.getFirst().writes);
        assertTrue(written.isEmpty(), cluster.world::transcript);
        return true;
    }

    private static void interrupt(Cluster cluster, Interruption interruption) {
        SimSentinel leader = cluster.sentinel(1);
        switch (interruption) {
            case RESET -> reset(leader);
            case RESET_ALL -> cluster.world.sentinels.forEach(InterruptedFailoverTest::reset);
            case SET ->
                leader.feed(at -> new Event.SetOptions(at, 2, GROUP, List.of(new Event.Setting.AuthPass("secret"))));
            case RESTART -> {
                leader.crash();
                leader.start();
            }
            case MONITOR_AGAIN -> monitorAgain(cluster, leader, cluster.node(6379).address);
        }
    }

    private static void reset(SimSentinel sentinel) {
        sentinel.feed(at -> new Event.Reset(at, 2, List.of(GROUP)));
    }

    private static void monitorAgain(Cluster cluster, SimSentinel sentinel, Address address) {
        sentinel.feed(at -> new Event.Remove(at, 2, GROUP));
        sentinel.feed(at -> new Event.Monitor(at, 3, GROUP, address, cluster.world.sentinels.size() / 2 + 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aResetBeforeAFrozenMasterIsDownDoesNotPreventItsFailover(int sentinels) {
        Cluster cluster = Cluster.of(sentinels, 1, 1, DOWN_AFTER_MS).start();
        cluster.node(6379).pause();
        cluster.run(1000).world.sentinels.forEach(InterruptedFailoverTest::reset);
        cluster.run(15_000);
        SimNode successor = cluster.node(6380).master == null ? cluster.node(6380) : cluster.node(6381);
        cluster.assertMaster(successor);
        assertEquals(sentinels - 1, cluster.master(1).sentinels().size());
    }

    @Test
    void aRunningReplicaThatHasLeftStaysForgottenWhenTheMasterFails() {
        Cluster cluster = Cluster.of(1, 1, 1, DOWN_AFTER_MS).start();
        cluster.node(6381).follow(null);
        reset(cluster.sentinel(1));
        cluster.run(1000).node(6379).crash();
        cluster.run(15_000).assertMaster(cluster.node(6380));
        assertFalse(cluster.master(1).replicas().has(cluster.node(6381).address));
    }

    @Test
    void aResetForgetsTheRetiredReplicaThatDelaysTheEndOfAFailover() {
        Cluster cluster = Cluster.of(1, 1).start();
        cluster.node(6381).crash();
        cluster.run(1000);
        cluster.requestFailover(1);
        cluster.run(1000);
        reset(cluster.sentinel(1));
        cluster.run(200).assertMaster(cluster.node(6380));
        cluster.assertLogged("+switch-master host6379 127.0.0.1 6379 127.0.0.1 6380");
        assertFalse(cluster.master(1).replicas().has(cluster.node(6381).address));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, false", "3, true"})
    void sentinelsThatAreGivenAReplicaFindItsMaster(int sentinels, boolean chained) {
        Cluster cluster = Cluster.of(sentinels, sentinels / 2 + 1).start();
        SimNode replica = cluster.node(6381);
        if (chained) {
            replica.follow(cluster.node(6380).address);
        }
        cluster.world.sentinels.forEach(sentinel -> monitorAgain(cluster, sentinel, replica.address));
        cluster.run(10_000).assertMaster(cluster.node(6379));
        assertEquals(
                1,
                cluster.world.nodes.stream().filter(node -> node.master == null).count());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aHandoverToAnUnknownReplicaIsAdopted(int sentinels) {
        Cluster cluster = Cluster.of(sentinels, sentinels / 2 + 1);
        SimNode unknown = cluster.node(6381);
        unknown.translated = true;
        cluster.start().node(6379).handOver(unknown.address, 3000);
        cluster.run(10_000).assertMaster(unknown);
        assertEquals(unknown.address, cluster.node(6379).master);
    }

    @Test
    void theMasterOfAnotherGroupIsNotAdopted() {
        Cluster cluster = Cluster.of(1, 1, 2, DOWN_AFTER_MS).start();
        cluster.node(6379).follow(cluster.node(7379).address);
        cluster.run(10_000);
        assertEquals(null, cluster.master(1).nodeAt(cluster.node(7379).address));
    }
}
