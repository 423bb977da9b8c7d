package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Failover;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Elections with more than one candidate. */
class ContestedElectionTest {

    @Test
    void aSentinelThatCannotVoteDoesNotKeepTheOthersInLockstep() {
        Cluster cluster = Cluster.of(3, 2, 1, 1000).start();
        cluster.world.sentinels.forEach(sentinel -> sentinel.saveMs = 1200);
        cluster.sentinel(3).diskFull = true;
        cluster.node(6379).crash();
        cluster.run(22_000);
        assertEquals(1, cluster.world.invariants.elections, cluster.world::transcript);
    }

    @ParameterizedTest
    @CsvSource({"3, 600", "3, 1200", "3, 2800", "5, 600", "5, 1200"})
    void slowSavesSplitTheVoteAtMostOnce(int sentinels, long saveMs) {
        for (int phaseMs = 0; phaseMs < 1000; phaseMs += 130) {
            Cluster cluster = Cluster.of(sentinels, 2, 1, 5000).start().run(phaseMs);
            cluster.world.sentinels.forEach(sentinel -> sentinel.saveMs = saveMs);
            cluster.node(6379).crash();
            cluster.run(60_000).assertMaster(cluster.node(6380));
            assertTrue(cluster.master(1).configEpoch() <= 2, cluster.world::transcript);
        }
    }

    @Test
    void aLoserGivesTheWinnerItsTime() {
        Cluster cluster = Cluster.of(3, 1, 1, 5000).start();
        SimSentinel loser = cluster.sentinel(1);
        String winner = cluster.sentinel(2).id;
        cluster.world.block(cluster.node(6379).host, loser.host);
        while (cluster.master(1).failover().state() != Failover.State.WAIT_START) {
            assertTrue(cluster.world.now() < 60_000, cluster.world::transcript);
            cluster.run(1);
        }
        // These votes precede the requests of the loser, which are still in transit.
        for (SimSentinel voter : List.of(cluster.sentinel(2), cluster.sentinel(3))) {
            voter.feed(at -> new Event.MasterDownAsked(at, -1, cluster.node(6379).address, 1, winner));
            loser.feed(at -> new Event.MasterDownAnswered(at, Cluster.GROUP, voter.id, true, winner, 1));
        }

        cluster.run(19_000);
        assertEquals(1, loser.state.currentEpoch(), cluster.world::transcript);
        cluster.run(3000);
        assertEquals(2, loser.state.currentEpoch(), cluster.world::transcript);
    }
}
