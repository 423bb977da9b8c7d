package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Event;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The losses that {@link WriteLedger} excuses. {@code SentinelLossesLive} has a test of the same name for each, with Redis. */
class ExcusedLossesTest {

    private final Cluster cluster = Cluster.of(1, 1, 1, 1000);
    private final SimSentinel sentinel = cluster.sentinel(1);
    private final SimNode master = cluster.node(6379);
    private final SimNode replica = cluster.node(6380);
    private final SimNode spare = cluster.node(6381);

    @BeforeEach
    void start() {
        spare.priority = 0;
        cluster.start(3000);
    }

    private int write(SimNode node) {
        assertTrue(node.master == null && node.acceptsWrites(), cluster.world::transcript);
        cluster.world.writes.write(node);
        return cluster.world.writes.count();
    }

    private void assertLost(int write, SimNode finalMaster) {
        assertEquals(finalMaster, cluster.settle(), cluster.world::transcript);
        assertFalse(finalMaster.writes.get(write), cluster.world::transcript);
    }

    @Test
    void theSuccessorOfAnUnadoptedHandoverRestartsEmpty() {
        sentinel.pause();
        master.handOver(replica.address, 3000);
        cluster.run(1000);
        int write = write(replica);
        replica.rewriteConfig();
        replica.crash();
        replica.restart(true);
        cluster.run(5000);
        sentinel.resume();
        assertLost(write, replica);
    }

    @Test
    void aServerTakesAWriteBesideAStuckHandover() {
        sentinel.pause();
        cluster.stickInHandover(master, replica);
        replica.follow(null);
        int write = write(replica);
        master.abortHandover();
        sentinel.resume();
        assertLost(write, master);
    }

    @Test
    void theSelectedReplicaAbortsItsOwnHandover() {
        replica.follow(null);
        spare.follow(replica.address);
        cluster.run(1500).stickInHandover(replica, spare);
        int write = write(master);
        master.crash();
        cluster.runUntil("+failover-state-wait-promotion");
        cluster.run(100);
        replica.abortHandover();
        assertLost(write, replica);
    }

    @Test
    void aMasterThatIsSeenAsDownTakesAWrite() {
        master.crash();
        replica.follow(null);
        master.restart(false);
        master.answer = Event.Pong.DENIED;
        int write = write(master);
        cluster.runUntil("+switch-master");
        master.answer = Event.Pong.PONG;
        assertLost(write, replica);
    }

    @Test
    void aForcedFailoverSelectsAServerThatIsAMasterAlready() {
        master.handsOver = false;
        cluster.requestFailover(1).runUntil("+failover-state-wait-promotion");
        cluster.world.block(replica.host, sentinel.host);
        replica.follow(null);
        int write = write(master);
        cluster.runUntil("The master refused FAILOVER");
        cluster.world.healNetwork();
        assertLost(write, replica);
    }
}
