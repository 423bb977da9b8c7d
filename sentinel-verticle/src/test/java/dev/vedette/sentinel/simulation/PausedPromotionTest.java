package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Event;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A planned failover to a replica that the master does not list. */
class PausedPromotionTest {

    private final Cluster cluster = Cluster.of(3, 2).start();
    private final SimNode master = cluster.node(6379);
    private final SimNode target = cluster.node(6381);

    private void requestWhileLagging() {
        target.lags = true;
        cluster.run(500)
                .sentinel(1)
                .feed(at -> new Event.FailoverRequested(at, 1, Cluster.GROUP, false, List.of(target.address)));
        cluster.run(1500).assertMaster(master);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTranslatedOrChainedReplicaIsPromotedWithEveryWrite(boolean chained) {
        if (chained) {
            target.follow(cluster.node(6380).address);
            cluster.run(1000);
        }
        target.translated = !chained;
        requestWhileLagging();
        long written = master.offset;
        target.lags = false;
        cluster.run(2000).assertMaster(target);
        assertEquals(written, target.sharedOffset);
        assertEquals(target.address, master.master);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePauseEndsIfTheReplicaDoesNotCatchUp(boolean leaderCrashes) {
        target.translated = true;
        requestWhileLagging();
        if (leaderCrashes) {
            cluster.sentinel(1).crash();
        }
        cluster.run(leaderCrashes ? 10_000 : 4000).assertMaster(master);
        assertTrue(master.acceptsWrites());
    }

    @Test
    void aResetEndsThePause() {
        target.translated = true;
        requestWhileLagging();
        cluster.sentinel(1).feed(at -> new Event.Reset(at, 2, List.of(Cluster.GROUP)));
        cluster.run(100).assertMaster(master);
        assertTrue(master.acceptsWrites());
    }

    @Test
    void aMasterThatExitsDuringThePauseIsReplaced() {
        target.translated = true;
        requestWhileLagging();
        master.crash();
        cluster.run(1000).assertMaster(target);
    }
}
