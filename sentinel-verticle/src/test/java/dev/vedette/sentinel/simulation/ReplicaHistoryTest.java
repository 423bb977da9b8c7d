package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.sentinel.decide.Event;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica with outdated or unrelated data is not promoted, and a current one is. */
class ReplicaHistoryTest {

    private static final String OUTDATED = "has been disconnected from the master for too long";

    private final Cluster cluster = Cluster.of(3, 2, 2, 1000).start();
    private final SimNode master = cluster.node(6379);
    private final SimNode replica = cluster.node(6380);
    private final SimNode spare = cluster.node(6381);

    private void breakLink(long ms) {
        replica.wrongPassword = true;
        replica.down();
        cluster.run(ms);
    }

    private void restartSentinels() {
        cluster.world.sentinels.forEach(SimSentinel::crash);
        cluster.world.sentinels.forEach(SimSentinel::start);
        cluster.run(500);
    }

    private static void restart(SimNode node, boolean empty) {
        node.crash();
        node.restart(empty);
    }

    private Cluster loseTheOthers() {
        spare.crash();
        master.crash();
        return cluster.run(15_000);
    }

    private void assertRefused(String reason) {
        loseTheOthers().assertLogged("#127.0.0.1:6380 " + reason);
        cluster.assertLogged("Start that server or restore its network");
        assertEquals(0, cluster.world.invariants.promotions);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "replica", "sentinels", "replica and sentinels"})
    void anOutdatedReplicaIsRefusedAfterARestartOf(String restarted) {
        breakLink(30_000);
        if (restarted.contains("replica")) {
            restart(replica, false);
        }
        if (restarted.contains("sentinels")) {
            restartSentinels();
        }
        assertRefused(OUTDATED);
        master.restart(false);
        cluster.run(5000).assertMaster(master);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyReplicaReplacesACacheOnlyIfItsProcessHasExited(boolean exited) {
        cluster.world.nodes.forEach(node -> node.diskless = true);
        cluster.run(11_000);
        spare.crash();
        replica.wrongPassword = true;
        restart(replica, true);
        cluster.run(2000);
        if (exited) {
            master.crash();
        } else {
            cluster.world.partition(List.of(master.host));
            cluster.world.sentinels.forEach(sentinel -> sentinel.feed(at -> new Event.MemberLeft(at, master.address)));
        }
        cluster.run(15_000).assertMaster(exited ? replica : master);
    }

    @Test
    void aLongBrokenLinkIsLoggedOnceBeforeTheMasterFails() {
        long sinceMs = cluster.world.now();
        breakLink(9000);
        assertEquals(0, cluster.said("sentinel1", sinceMs).size());
        cluster.run(60_000).assertLogged(OUTDATED + ", so it would not be promoted");
        assertEquals(1, cluster.said("sentinel1", sinceMs).size());
    }

    @Test
    void aReplicaThatWasStoppedForLongIsRefused() {
        replica.crash();
        cluster.run(30_000);
        replica.restart(false);
        assertRefused(OUTDATED);
    }

    @Test
    void sentinelsThatMissedTheMastersFailureWaitForTheOperator() {
        cluster.world.sentinels.forEach(SimSentinel::pause);
        loseTheOthers();
        cluster.world.sentinels.forEach(SimSentinel::resume);
        assertRefused(OUTDATED);
        replica.slaveOf(null, cluster.sentinel(1));
        cluster.run(3000).assertMaster(replica);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatRestartedEmptyNeedsTheOperator(boolean newSentinels) {
        master.crash();
        restart(replica, true);
        if (newSentinels) {
            restartSentinels();
        }
        assertRefused("is empty and has not completed a sync");
        replica.slaveOf(null, cluster.sentinel(1));
        cluster.run(3000).assertMaster(replica);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaWithAnotherGroupsDataIsRefused(boolean pointedBack) {
        replica.slaveOf(cluster.node(7379).address, cluster.sentinel(1));
        cluster.run(2000);
        if (pointedBack) {
            replica.slaveOf(master.address, cluster.sentinel(1));
        }
        assertRefused("has an unrelated replication history");
    }

    @Test
    void anOutdatedReplicaDoesNotReplaceAMasterThatRestartedEmpty() {
        spare.crash();
        breakLink(30_000);
        restart(master, true);
        cluster.run(10_000).assertMaster(master);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCurrentReplicaIsPromotedAfterItsRestart(boolean withoutId) {
        restart(replica, withoutId);
        replica.data = master.data;
        loseTheOthers().assertMaster(replica);
    }

    @Test
    void aCurrentReplicaIsPromotedAfterTheMasterRestartedWithANewId() {
        restart(master, false);
        master.replid2 = 0;
        breakLink(3000);
        loseTheOthers().assertMaster(replica);
    }

    @Test
    void aNewGroupWithoutWritesFailsOver() {
        replica.data = 0;
        replica.offset = 0;
        loseTheOthers().assertMaster(replica);
    }

    @Test
    void aReplicaThatDiscardedItsDataForASyncIsRefused() {
        replica.data = 0;
        replica.offset = 1;
        assertRefused("is empty and has not completed a sync");
    }

    @Test
    void aMasterThatRunsAsAReplicaIsNotReplacedByAnEmptyOne() {
        spare.crash();
        master.slaveOf(spare.address, cluster.sentinel(1));
        restart(replica, true);
        cluster.run(30_000).assertLogged("It runs as a replica");
        master.slaveOf(null, cluster.sentinel(1));
        cluster.run(3000).assertMaster(master);
    }

    @Test
    void aMasterThatFollowsItsOwnEmptyReplicaIsRestored() {
        spare.crash();
        master.slaveOf(replica.address, cluster.sentinel(1));
        restart(replica, true);
        cluster.run(6000).assertMaster(master);
        assertEquals(master.data, replica.data, cluster.world::transcript);
    }

    @Test
    void aNodesOwnWritesDoNotRankItAboveACurrentReplica() {
        replica.slaveOf(null, cluster.sentinel(1));
        replica.offset += 1_000_000;
        cluster.run(2000);
        master.crash();
        cluster.run(5000).assertMaster(spare);
    }
}
