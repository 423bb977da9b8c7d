package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Event;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @Test
    void theLastCopySurvivesAnEmptyRestartOfTheOtherTwoHosts() {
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
        cluster.run(7000);
        assertTrue(cluster.node(6380).linkUp, cluster.world::transcript);
        rebooted.forEach(SimSentinel::start);
        cluster.run(30_000).assertMaster(survivor);
        cluster.world.nodes.forEach(node -> assertEquals(data, node.data, cluster.world::transcript));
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

    @Test
    void aReplicaThatMissedFlushAllDoesNotUndoIt() {
        Cluster cluster = Cluster.of(1, 1).start();
        SimNode master = cluster.node(6379);
        cluster.world.nodes.forEach(node -> node.refusesEmptyMaster = true);
        cluster.node(6381).lags = true;
        master.flushAll();
        cluster.run(200).sentinel(1).crash();
        master.crash();
        master.restart(true);
        cluster.sentinel(1).start();
        cluster.run(15_000).assertMaster(master);
    }
}
