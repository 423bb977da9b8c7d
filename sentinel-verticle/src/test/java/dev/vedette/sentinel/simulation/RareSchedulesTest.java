package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Schedules that few seeds reach. Each must keep the invariants, end with one master, and lose no write that Redis would keep. */
class RareSchedulesTest {

    enum Failover {
        HANDOVER,
        STUCK_HANDOVER,
        DIRECT,
        CRASH
    }

    enum Fault {
        SUCCESSOR_CRASHES,
        SUCCESSOR_RESTARTS,
        SUCCESSOR_RESTARTS_EMPTY,
        SUCCESSOR_CANNOT_SAVE,
        MASTER_RESTARTS,
        MASTER_RESTARTS_EMPTY,
        BOTH_RESTART_EMPTY,
        LEADER_CRASHES,
        LEADER_CANNOT_SAVE,
        LEADER_SAVES_SLOWLY,
        SECOND_FAILOVER
    }

    static Stream<Arguments> faults() {
        return Stream.of(Failover.values())
                .flatMap(failover -> Stream.of(Fault.values()).map(fault -> Arguments.of(failover, fault)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aFaultAfterAnyStepOfAFailover(Failover failover, Fault fault) {
        int step = 0;
        while (survives(failover, fault, step)) {
            step++;
        }
        assertTrue(step >= 2, "the failover had only " + step + " steps");
    }

    /** Returns false if the failover has ended before this step. */
    private static boolean survives(Failover failover, Fault fault, int step) {
        Cluster cluster = Cluster.of(3, 2, 1, 1000).start(3000);
        SimNode master = cluster.node(6379);
        master.handsOver = failover != Failover.DIRECT;
        master.vedette = failover != Failover.STUCK_HANDOVER;
        master.wrongPassword = failover == Failover.STUCK_HANDOVER;
        if (failover == Failover.CRASH) {
            master.crash();
        } else {
            cluster.requestFailover(1);
        }
        if (!cluster.world.runUntilLogged(step, 4000)
                || cluster.world.transcript().contains("+config-update-from")) {
            return false;
        }
        cluster.world.say("world", fault + " after step " + step);
        inject(cluster, fault);
        cluster.run(6000);
        for (SimNode node : cluster.world.nodes) {
            node.diskFull = false;
            node.wrongPassword = false;
            node.restart(false);
        }
        cluster.sentinel(1).diskFull = false;
        cluster.sentinel(1).saveMs = 0;
        cluster.settle();
        return true;
    }

    private static void inject(Cluster cluster, Fault fault) {
        SimNode master = cluster.node(6379);
        SimNode successor = cluster.node(6380);
        switch (fault) {
            case SUCCESSOR_CRASHES -> successor.crash();
            case SUCCESSOR_RESTARTS -> restart(successor, false);
            case SUCCESSOR_RESTARTS_EMPTY -> restart(successor, true);
            case SUCCESSOR_CANNOT_SAVE -> successor.diskFull = true;
            case MASTER_RESTARTS -> restart(master, false);
            case MASTER_RESTARTS_EMPTY -> restart(master, true);
            case BOTH_RESTART_EMPTY -> List.of(master, successor).forEach(node -> restart(node, true));
            case LEADER_CRASHES -> cluster.sentinel(1).crash();
            case LEADER_CANNOT_SAVE -> cluster.sentinel(1).diskFull = true;
            case LEADER_SAVES_SLOWLY -> cluster.sentinel(1).saveMs = 2500;
            case SECOND_FAILOVER -> cluster.requestFailover(2);
        }
    }

    private static void restart(SimNode node, boolean empty) {
        node.crash();
        node.restart(empty);
    }

    /** The successor's file still names the old master, which now follows the successor. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aReplicationCycleEndsWithTheServerThatHasEveryWrite(boolean adopted, boolean successorLosesData) {
        Cluster cluster = Cluster.of(3, 2, 1, 1000).start(3000);
        SimNode old = cluster.node(6379);
        SimNode successor = cluster.node(6380);
        cluster.node(6381).lags = true;
        successor.rewritesConfig = false;
        cluster.run(500);
        old.handOver(successor.address, 3000);
        while (successor.master != null) {
            cluster.run(10);
        }
        old.lags = true;
        if (adopted) {
            cluster.run(3000).assertMaster(successor);
        }
        BitSet lost = (BitSet) (successorLosesData ? old : successor).writes.clone();
        restart(successor, successorLosesData);
        assertEquals(old.address, successor.master);
        assertEquals(successor.address, old.master);

        cluster.run(5000);
        assertTrue(cluster.world.nodes.stream().anyMatch(node -> node.master == null), cluster.world::transcript);
        cluster.world.nodes.forEach(node -> node.lags = false);
        lost.andNot(cluster.settle().writes);
        assertTrue(lost.isEmpty(), cluster.world::transcript);
    }

    /** Returns a group whose first master has crashed and been replaced by the server at 6380, and whose third server is down. */
    private static Cluster afterAFailover(int sentinels) {
        Cluster cluster = Cluster.of(sentinels, 2, 1, 1000).start(3000);
        cluster.node(6379).crash();
        cluster.run(3000).assertMaster(cluster.node(6380));
        cluster.node(6381).crash();
        return cluster;
    }

    @Test
    void aMinorityDoesNotReplaceAHealthyMasterWithItsDeposedPredecessor() {
        Cluster cluster = afterAFailover(5);
        SimNode deposed = cluster.node(6379);
        SimNode master = cluster.node(6380);
        for (int i = 1; i <= 5; i++) {
            cluster.world.block(cluster.sentinel(i).host, (i <= 3 ? deposed : master).host);
        }
        cluster.run(1500);
        deposed.restart(false);
        cluster.run(6000).assertMaster(master);
        assertTrue(cluster.said("sentinel4", 0).stream().anyMatch(line -> line.startsWith("+elected-leader")));
        cluster.world.healNetwork();
        assertEquals(master, cluster.settle(), cluster.world::transcript);
    }

    @Test
    void aDeposedMasterReplacesASuccessorThatAMajoritySeesAsDown() {
        Cluster cluster = afterAFailover(5);
        cluster.node(6380).crash();
        cluster.node(6379).restart(false);
        assertEquals(cluster.node(6379), cluster.settle(), cluster.world::transcript);
    }

    @Test
    void aMasterAndItsDeposedPredecessorReturnTogether() {
        Cluster cluster = afterAFailover(3);
        cluster.node(6380).crash();
        cluster.run(3000).world.nodes.forEach(node -> node.restart(false));
        assertEquals(cluster.node(6380), cluster.settle(), cluster.world::transcript);
    }

    @Test
    void aDeposedMasterThatReturnsDuringAHandoverIsNotTheSuccessor() {
        Cluster cluster = Cluster.of(3, 2, 1, 1000).start(3000);
        SimNode master = cluster.node(6380);
        cluster.node(6379).crash();
        cluster.run(4000).assertMaster(master);
        BitSet lost = (BitSet) master.writes.clone();
        cluster.stickInHandover(master, cluster.node(6381));
        cluster.node(6379).restart(false);
        cluster.run(2000);
        master.wrongPassword = false;
        lost.andNot(cluster.settle().writes);
        assertTrue(lost.isEmpty(), cluster.world::transcript);
    }

    @Test
    void aMasterRefusesFailoverAfterALinkedReplicaWasPreferredToOneWithMoreWrites() {
        Cluster cluster = Cluster.of(1, 1, 1, 1000).start(3000);
        SimNode ahead = cluster.node(6381);
        cluster.node(6379).handsOver = false;
        cluster.node(6380).lags = true;
        cluster.run(1000);
        ahead.wrongPassword = true;
        ahead.down();
        cluster.requestFailover(1).run(1000);
        cluster.node(6380).lags = false;
        assertEquals(ahead, cluster.settle(), cluster.world::transcript);
    }

    @Test
    void aReplicaThatHasNotFailedToSaveOnlyBecauseItWasPausedIsNotPromoted() {
        Cluster cluster = Cluster.of(1, 1, 1, 1000).start(3000);
        SimNode paused = cluster.node(6381);
        paused.lags = true;
        paused.saves = false;
        cluster.run(500).world.nodes.forEach(node -> node.diskFull = true);
        cluster.run(10_000);
        assertFalse(cluster.world.transcript().contains("+selected-slave"), cluster.world::transcript);
        cluster.assertLogged("has not received all writes yet");
    }
}
