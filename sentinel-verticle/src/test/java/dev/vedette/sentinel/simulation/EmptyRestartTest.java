package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Event;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sentinels that did not see the master before its empty restart learn of the loss from the replicas. */
class EmptyRestartTest {

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, false", "3, true"})
    void aMasterIsReplacedAlthoughItsSentinelsRestartedWithIt(int sentinels, boolean replicasToo) {
        Cluster cluster = Cluster.of(sentinels, sentinels / 2 + 1).start();
        SimNode master = cluster.node(6379);
        long data = master.data;
        cluster.world.sentinels.forEach(SimSentinel::crash);
        for (SimNode node : cluster.world.nodes) {
            node.refusesEmptyMaster = true;
            if (node == master || replicasToo) {
                node.crash();
                node.restart(node == master);
            }
        }
        cluster.world.sentinels.forEach(SimSentinel::start);
        cluster.run(15_000);
        assertNotNull(master.master, cluster.world::transcript);
        cluster.assertMaster(cluster.node(master.master.port()));
        cluster.world.nodes.forEach(node -> assertEquals(data, node.data, cluster.world::transcript));
    }

    @ParameterizedTest
    @ValueSource(longs = {7000, 600_000})
    void theLastCopySurvivesAnEmptyRestartOfTheOtherTwoHosts(long sentinelsAwayMs) {
        Cluster cluster = Cluster.of(3, 2).start();
        SimNode survivor = cluster.node(6381);
        long data = survivor.data;
        survivor.refusesEmptyMaster = true;
        List<SimSentinel> rebooted = cluster.world.sentinels.subList(0, 2);
        rebooted.forEach(SimSentinel::crash);
        for (SimNode node : List.of(cluster.node(6379), cluster.node(6380))) {
            node.crash();
            node.restart(true);
        }
        cluster.run(sentinelsAwayMs);
        assertTrue(cluster.node(6380).linkUp, cluster.world::transcript);
        rebooted.forEach(SimSentinel::start);
        cluster.run(30_000).assertMaster(survivor);
        cluster.world.nodes.forEach(node -> assertEquals(data, node.data, cluster.world::transcript));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartedSentinelsReplaceAMasterThatALongRunningReplicaHasAccepted(boolean reportsRefusal) {
        Cluster cluster = Cluster.of(3, 2).start(70_000);
        SimNode holder = cluster.node(6381);
        long data = holder.data;
        holder.refusesEmptyMaster = true;
        holder.vedette = reportsRefusal;
        cluster.world.sentinels.forEach(SimSentinel::crash);
        cluster.node(6379).crash();
        cluster.node(6379).restart(true);
        cluster.run(5000);
        assertEquals(0, cluster.node(6380).data);
        cluster.world.sentinels.forEach(SimSentinel::start);
        cluster.run(30_000).assertMaster(holder);
        cluster.world.nodes.forEach(node -> assertEquals(data, node.data, cluster.world::transcript));
    }

    @Test
    void aReplicaThatReturnsAfterTheCheckStillReplacesTheMaster() {
        Cluster cluster = Cluster.of(3, 2, 1, 1000).start();
        SimNode holder = cluster.node(6381);
        long data = holder.data;
        holder.refusesEmptyMaster = true;
        cluster.world.nodes.forEach(SimNode::crash);
        cluster.run(3000).node(6379).restart(true);
        cluster.run(20_000).assertMaster(cluster.node(6379));
        holder.restart(false);
        cluster.run(20_000).assertMaster(holder);
        assertEquals(data, cluster.node(6379).data);
    }

    enum NoFailover {
        PRIORITY_0,
        DISABLED,
        MISSED_FLUSHALL
    }

    @ParameterizedTest
    @EnumSource
    void theSentinelsEndARefusalThatLeadsToNoFailover(NoFailover reason) {
        Cluster cluster = Cluster.of(3, 2).start();
        SimNode master = cluster.node(6379);
        SimNode refusing = cluster.node(6381);
        refusing.refusesEmptyMaster = true;
        switch (reason) {
            case PRIORITY_0 -> {
                refusing.priority = 0;
                cluster.node(6380).priority = 0;
            }
            case DISABLED -> cluster.world.sentinels.forEach(EmptyRestartTest::disableCheck);
            case MISSED_FLUSHALL -> {
                refusing.lags = true;
                master.flushAll();
            }
        }
        cluster.run(11_000);
        master.quietMs = 5000;
        master.crash();
        master.restart(true);
        cluster.run(55_000);
        assertFalse(refusing.linkUp, cluster.world::transcript);
        cluster.run(20_000).assertMaster(master);
        assertTrue(refusing.linkUp, cluster.world::transcript);
    }

    @Test
    void aResetDoesNotHideTheLoss() {
        Cluster cluster = Cluster.of(1, 1).start();
        SimNode master = cluster.node(6379);
        long data = master.data;
        cluster.world.nodes.forEach(node -> node.refusesEmptyMaster = true);
        master.crash();
        cluster.run(50);
        master.restart(true);
        cluster.sentinel(1).feed(at -> new Event.Reset(at, 1, List.of(Cluster.GROUP)));
        cluster.run(15_000);
        cluster.world.nodes.forEach(node -> assertEquals(data, node.data, cluster.world::transcript));
    }

    /** The sentinel returns before or after the replica that has the FLUSHALL has synced again. */
    @ParameterizedTest
    @ValueSource(longs = {150, 5000, 120_000})
    void aReplicaThatMissedFlushAllDoesNotUndoIt(long sentinelAwayMs) {
        Cluster cluster = Cluster.of(1, 1).start();
        SimNode master = cluster.node(6379);
        cluster.world.nodes.forEach(node -> node.refusesEmptyMaster = true);
        cluster.node(6381).lags = true;
        master.flushAll();
        cluster.run(200).sentinel(1).crash();
        master.crash();
        master.restart(true);
        cluster.run(sentinelAwayMs).sentinel(1).start();
        cluster.run(15_000).assertMaster(master);
    }

    /** Returns a group whose master has restarted empty and takes writes, while only one of its three sentinels runs. */
    private static Cluster emptiedWithoutAMajority(Consumer<SimNode> setUp) {
        Cluster cluster = Cluster.of(3, 2, 1, 5000);
        cluster.world.nodes.forEach(setUp);
        cluster.start();
        cluster.sentinel(2).crash();
        cluster.sentinel(3).crash();
        SimNode master = cluster.node(6379);
        master.quietMs = 1000;
        master.crash();
        master.restart(true);
        return cluster;
    }

    private static void assertDataIsRestored(Cluster cluster, long data) {
        cluster.sentinel(2).start();
        cluster.sentinel(3).start();
        cluster.run(40_000);
        assertNotNull(cluster.node(6379).master, cluster.world::transcript);
        cluster.world.nodes.forEach(node -> assertEquals(data, node.data, cluster.world::transcript));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void aRefusalOutlastsTheFirstMinuteAndARestartWithoutPermissions(boolean vedetteMaster, boolean vedetteReplicas) {
        Cluster cluster = emptiedWithoutAMajority(node -> {
            node.refusesEmptyMaster = true;
            node.lacksPermissions = true;
            node.vedette = node.master == null ? vedetteMaster : vedetteReplicas;
        });
        long data = cluster.node(6380).data;
        List<SimNode> replicas = List.of(cluster.node(6380), cluster.node(6381));
        cluster.run(90_000);
        replicas.forEach(SimNode::crash);
        cluster.run(20_000);
        replicas.forEach(replica -> replica.restart(false));
        assertDataIsRestored(cluster.run(20_000), data);
    }

    private static void asRedis(SimNode node) {
        node.vedette = false;
        node.syncDelayMs = 5000;
    }

    @Test
    void oneSentinelKeepsRedisServersFromSyncingUntilTheOthersHaveRestarted() {
        Cluster cluster = emptiedWithoutAMajority(EmptyRestartTest::asRedis);
        long data = cluster.node(6380).data;
        assertDataIsRestored(cluster.run(50_000), data);
    }

    @Test
    void oneSentinelKeepsRedisServersFromSyncingForAsLongAsTheOthersArePaused() {
        Cluster cluster = Cluster.of(3, 2);
        cluster.world.nodes.forEach(EmptyRestartTest::asRedis);
        List<SimSentinel> others = cluster.start().world.sentinels.subList(1, 3);
        SimNode master = cluster.node(6379);
        long data = master.data;
        others.forEach(SimSentinel::pause);
        master.crash();
        master.restart(true);
        cluster.run(300_000);
        others.forEach(SimSentinel::resume);
        cluster.run(40_000).world.nodes.forEach(node -> assertEquals(data, node.data, cluster.world::transcript));
    }

    @Test
    void aSentinelThatTheOthersOutvoteLetsRedisServersSyncAfterAMinute() {
        Cluster cluster = Cluster.of(3, 2);
        cluster.world.nodes.forEach(EmptyRestartTest::asRedis);
        cluster.start();
        cluster.world.sentinels.subList(1, 3).forEach(EmptyRestartTest::disableCheck);
        SimNode master = cluster.node(6379);
        master.crash();
        master.restart(true);
        assertFalse(cluster.run(55_000).node(6380).linkUp, cluster.world::transcript);
        assertTrue(cluster.run(20_000).node(6380).linkUp, cluster.world::transcript);
        cluster.assertMaster(master);
    }

    private static void disableCheck(SimSentinel sentinel) {
        sentinel.feed(
                at -> new Event.SetOptions(at, 1, Cluster.GROUP, List.of(new Event.Setting.FailoverEmptied(false))));
    }
}
