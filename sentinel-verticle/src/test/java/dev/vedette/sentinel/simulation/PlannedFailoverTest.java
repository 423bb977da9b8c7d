package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Failover;
import dev.vedette.sentinel.decide.Master;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SENTINEL FAILOVER promotes a replica directly only if the master is unreachable or does not offer FAILOVER. */
class PlannedFailoverTest {

    private final Cluster cluster = Cluster.of(3, 2).start();
    private final SimNode master = cluster.node(6379);
    private final SimNode replica = cluster.node(6380);

    private Cluster request(int sentinel) {
        cluster.sentinel(sentinel).feed(at -> new Event.FailoverRequested(at, 1, Cluster.GROUP));
        return cluster;
    }

    private void startSlowHandover() {
        cluster.world.nodes.forEach(node -> node.lags = true);
        cluster.run(500);
        request(1).run(500);
    }

    private void refuse(String error, boolean offered) {
        startSlowHandover();
        master.abortHandover();
        master.handsOver = offered;
        cluster.sentinel(1)
                .feed(at -> new Event.HandoverRefused(at, cluster.master(1).linkTo(master.address), error));
        cluster.run(1000);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 11_000})
    void itWaitsForAReplicaThatHasItsIndexes(long knownForMs) {
        cluster.world.nodes.forEach(node -> node.loadingIndexes = true);
        cluster.run(knownForMs);
        request(1).run(30_000).assertMaster(master);
        cluster.node(6381).loadingIndexes = false;
        cluster.run(3000).assertMaster(cluster.node(6381));
    }

    @Test
    void anAutomaticFailoverDoesNotWaitForIndexesAndEndsTheRequest() {
        cluster.node(6381).crash();
        replica.loadingIndexes = true;
        cluster.run(11_000);
        request(1).run(10_000);
        master.pause();
        cluster.run(4000).assertMaster(master);
        cluster.run(cluster.master(1).settings().downAfterMs()).assertMaster(replica);
        assertEquals(Failover.Handover.NOT_ASKED, cluster.master(1).failover().handover());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5000})
    void aFrozenMasterIsReplacedWithoutWaitingForIndexes(long frozenMs) {
        cluster.world.nodes.forEach(node -> node.loadingIndexes = true);
        cluster.run(11_000);
        master.pause();
        cluster.run(frozenMs);
        request(1).run(frozenMs == 0 ? 4500 : 1500).assertMaster(replica);
    }

    @Test
    void theWaitForIndexesEndsIfTheMasterExitsAfterTheRequest() {
        cluster.world.nodes.forEach(node -> node.loadingIndexes = true);
        request(1).run(2000);
        master.crash();
        cluster.run(1000).assertMaster(replica);
    }

    @Test
    void twoWaitingRequestsCauseOneFailover() {
        cluster.world.nodes.forEach(node -> node.loadingIndexes = true);
        request(1).run(11_000);
        request(2).run(11_000);
        replica.loadingIndexes = false;
        cluster.run(3000).assertMaster(replica);
        cluster.world.nodes.forEach(node -> node.loadingIndexes = false);
        cluster.run(30_000).assertMaster(replica);
    }

    @Test
    void aSecondRequestJoinsTheRunningHandover() {
        startSlowHandover();
        long written = master.offset;
        request(2).run(2500).assertMaster(master);
        replica.lags = false;
        cluster.run(1000).assertMaster(replica);
        assertEquals(written, replica.sharedOffset);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ERR FAILOVER target replica is not online.", "ERR FAILOVER already in progress.", "LOADING"})
    void aRefusalChangesNothing(String error) {
        refuse(error, true);
        cluster.run(6000).assertMaster(master);
        assertFalse(cluster.master(1).failover().inProgress());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ERR unknown command 'FAILOVER'", "NOPERM User s has no permissions"})
    void aMasterThatDoesNotOfferFailoverIsReplaced(String error) {
        refuse(error, false);
        cluster.assertMaster(replica);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5000})
    void aFrozenMasterIsReplaced(long frozenMs) {
        master.pause();
        cluster.run(frozenMs);
        request(1).run(frozenMs == 0 ? 3500 : 1500).assertMaster(replica);
    }

    @Test
    void aMasterThatExitsDuringTheHandoverIsReplaced() {
        startSlowHandover();
        master.crash();
        cluster.run(500).assertMaster(replica);
    }

    @Test
    void aMasterThatFreezesDuringTheHandoverIsReplaced() {
        startSlowHandover();
        master.pause();
        cluster.run(3500).assertMaster(replica);
    }

    @Test
    void aHandoverMayOutlastDownAfter() {
        Cluster quick = Cluster.of(3, 2, 1, 1000).start();
        quick.world.nodes.forEach(node -> node.lags = true);
        quick.run(500).sentinel(1).feed(at -> new Event.FailoverRequested(at, 1, Cluster.GROUP));
        quick.run(4000).assertMaster(quick.node(6379));
        quick.node(6380).lags = false;
        quick.run(1000).assertMaster(quick.node(6380));
        quick.world.writes.checkKeptBy(quick.node(6380));
        assertEquals(1, quick.world.invariants.promotions);
    }

    /** The other sentinels' connections block while a Redis server is paused. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRedisMasterIsNotPausedForAsLongAsDownAfter(boolean translated) {
        Cluster quick = Cluster.of(3, 2, 1, 1000);
        quick.world.nodes.forEach(node -> node.vedette = false);
        quick.start().world.nodes.forEach(node -> {
            node.lags = true;
            node.translated = translated;
        });
        quick.run(500).sentinel(1).feed(at -> new Event.FailoverRequested(at, 1, Cluster.GROUP));
        assertFalse(quick.run(500).node(6379).acceptsWrites());
        assertTrue(quick.run(490).node(6379).acceptsWrites());
    }

    @Test
    void repliesNameTheNewMasterWhileADeadReplicaDelaysTheEnd() {
        cluster.node(6381).crash();
        request(1).run(2000);
        assertEquals(Failover.State.RECONF_SLAVES, cluster.master(1).failover().state());
        Master announced = cluster.master(1).asAnnounced();
        assertEquals(replica.address, announced.node().address());
        assertTrue(announced.replicas().has(master.address));
        assertFalse(announced.replicas().has(replica.address));
    }

    @Test
    void aNamedReplicaIsPromotedWhateverTheOthersRank() {
        replica.priority = 1;
        requestTo(6381).run(1000).assertMaster(cluster.node(6381));
    }

    @ParameterizedTest
    @CsvSource({"6379, is the master", "6381, has priority 0", "7000, is not a known replica"})
    void anUnfitTargetIsRefusedWithTheReason(int port, String reason) {
        cluster.node(6381).priority = 0;
        cluster.run(11_000);
        requestTo(port).run(1000).assertMaster(master);
        cluster.assertLogged("NOGOODSLAVE No suitable replica to promote: 127.0.0.1:" + port + " " + reason);
    }

    private Cluster requestTo(int port) {
        cluster.sentinel(1)
                .feed(at -> new Event.FailoverRequested(
                        at, 1, Cluster.GROUP, false, List.of(Address.of("127.0.0.1", port))));
        return cluster;
    }

    /** A sentinel of Redis that has voted starts no failover for twice the failover-timeout. */
    @Test
    void anAbortedFailoverLeavesNoVoteAndDelaysNoElection() {
        startSlowHandover();
        cluster.run(7000).assertMaster(master);
        assertEquals(0, cluster.master(2).vote().epoch());
        assertEquals(0, cluster.master(3).vote().epoch());
        cluster.sentinel(1).crash();
        master.crash();
        cluster.run(cluster.master(2).settings().downAfterMs() + 1500).assertMaster(replica);
    }

    @Test
    void theOthersNameTheNewMasterIfTheLeaderCrashesDuringTheSwap() {
        startSlowHandover();
        cluster.sentinel(1).crash();
        replica.lags = false;
        cluster.run(1500).assertMaster(replica);
    }

    @Test
    void aConnectedReplicaIsPreferred() {
        replica.priority = 1;
        replica.wrongPassword = true;
        replica.down();
        request(1).run(1000).assertMaster(cluster.node(6381));
    }

    @Test
    void anInterruptedHandoverKeepsItsTarget() {
        startSlowHandover();
        cluster.node(6381).offset = master.offset;
        master.crash();
        cluster.run(500).assertMaster(replica);
    }

    @Test
    void aStuckHandoverBesideAnotherMasterSelectsOnlyOnce() {
        master.vedette = false;
        master.wrongPassword = true;
        request(1).run(2000);
        cluster.node(6381).slaveOf(null, cluster.sentinel(1));
        cluster.run(2000);
        assertEquals(
                1,
                cluster.said("sentinel1", 0).stream()
                        .filter(line -> line.startsWith("+selected-slave"))
                        .count());
        cluster.run(10_000).assertMaster(cluster.node(6381));
    }

    @Test
    void aClosedConnectionDoesNotMakeTheMasterUnreachable() {
        master.disconnectClients(cluster.sentinel(2));
        request(1).run(1000).assertLogged("changes places with node2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMasterThatCannotLogInToItsSuccessorIsRestored(boolean leaderCrashes) {
        master.vedette = false;
        master.wrongPassword = true;
        request(1).run(500);
        assertEquals(replica.address, master.master);
        if (leaderCrashes) {
            cluster.sentinel(1).crash();
        }
        cluster.run(leaderCrashes ? 15_000 : 5000).assertMaster(master);
        cluster.assertLogged("Check its masteruser and masterauth");
    }
}
