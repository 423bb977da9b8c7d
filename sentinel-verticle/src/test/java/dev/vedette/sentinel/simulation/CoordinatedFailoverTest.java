package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

/** SENTINEL FAILOVER ... COORDINATED promotes a replica only with a majority and through the master's FAILOVER. */
class CoordinatedFailoverTest {

    private final Cluster cluster = Cluster.of(3, 2, 1, 5000).start();

    private Effect.Outcome request() {
        SimSentinel sentinel = cluster.sentinel(1);
        sentinel.feed(at -> new Event.FailoverRequested(at, 1, Cluster.GROUP, true, List.of()));
        return sentinel.lastEffects.stream()
                .filter(Effect.Reply.class::isInstance)
                .map(effect -> ((Effect.Reply) effect).outcome())
                .findFirst()
                .orElseThrow();
    }

    private void assertAborted(String event) {
        assertEquals(new Effect.Outcome.Ok(), request());
        cluster.run(60_000);
        assertTrue(cluster.world.transcript().contains(event), cluster.world::transcript);
        assertFalse(cluster.master(1).failover().inProgress());
        assertEquals(6379, cluster.master(1).node().address().port());
        assertEquals(cluster.node(6379).address, cluster.node(6380).master);
        assertEquals(cluster.node(6379).address, cluster.node(6381).master);
    }

    @Test
    void theMasterSwapsRolesWithAReplica() {
        assertEquals(new Effect.Outcome.Ok(), request());
        cluster.run(4000);
        assertTrue(cluster.world.transcript().contains("node1     changes places with node2"));
        assertEquals(6380, cluster.master(3).node().address().port());
        assertEquals(cluster.node(6380).address, cluster.node(6379).master);
        assertEquals(cluster.node(6380).address, cluster.node(6381).master);
    }

    @Test
    void theNewMastersClientsAreDisconnectedOnceAndItsRoleSurvivesARestart() {
        assertEquals(new Effect.Outcome.Ok(), request());
        cluster.run(4000);
        SimNode promoted = cluster.node(6380);
        assertEquals(1, promoted.disconnections);
        assertNull(promoted.configuredMaster);
    }

    @Test
    void onlyThePeriodicQueriesRequestAllOfInfo() {
        SimSentinel follower = cluster.sentinel(2);
        int before = follower.wholeInfos;
        assertEquals(new Effect.Outcome.Ok(), request());
        cluster.run(300);
        assertEquals(6380, cluster.master(2).node().address().port());
        assertEquals(before, follower.wholeInfos);

        cluster.run(11_000);
        assertTrue(follower.wholeInfos >= before + 3, "each node's INFO is refreshed");
    }

    @Test
    void abortsWithoutAMajority() {
        cluster.sentinel(2).crash();
        cluster.sentinel(3).crash();
        assertAborted("-failover-abort-not-elected");
    }

    @Test
    void abortsIfTheMasterRefusesFailover() {
        cluster.node(6379).handsOver = false;
        assertAborted("-failover-abort-no-handover");
    }

    @Test
    void isRefusedIfTheMasterIsUnreachable() {
        cluster.node(6379).crash();
        cluster.run(500);
        assertEquals(
                new Effect.Outcome.Failed("NOGOODPRIMARY A coordinated failover needs a reachable master"), request());
    }

    @Test
    void aMasterThatDiesMeanwhileIsFailedOverAutomatically() {
        assertEquals(new Effect.Outcome.Ok(), request());
        cluster.node(6379).crash();
        cluster.run(20_000);
        assertEquals(6380, cluster.master(2).node().address().port());
    }
}
