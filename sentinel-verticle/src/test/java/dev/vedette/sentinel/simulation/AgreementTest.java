package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgreementTest {

    /** The sentinels lose a master one after the other, so the first one's queries get negative replies. */
    @ParameterizedTest
    @ValueSource(longs = {30, 200, 600})
    void theFirstSentinelLearnsAtOnceThatAnotherAgrees(long gapMs) {
        Cluster cluster = Cluster.of(3, 2, 1, 1000).start();
        int master = cluster.node(6379).host;
        cluster.world.block(master, cluster.sentinel(1).host);
        cluster.run(100 + gapMs);
        cluster.world.block(master, cluster.sentinel(3).host);

        for (int ms = 0; !cluster.master(3).node().health().down(); ms++) {
            assertTrue(ms < 2000, cluster.world::transcript);
            cluster.run(1);
        }
        cluster.run(25);

        assertTrue(
                cluster.said("sentinel1", 0).stream().anyMatch(line -> line.contains("+odown")),
                cluster.world::transcript);
    }

    /** Otherwise sentinels whose replies are delayed would multiply each other's queries. */
    @Test
    void aQueryTriggersNoFurtherQueryWhileAReplyIsPending() {
        Cluster cluster = Cluster.of(3, 3, 1, 1000).start();
        SimSentinel first = cluster.sentinel(1);
        SimNode master = cluster.node(6379);
        cluster.world.block(master.host, first.host);
        cluster.run(2500);
        cluster.world.block(cluster.sentinel(2).host, first.host);
        long before = cluster.sentinel(2).requests;

        for (int i = 0; i < 50; i++) {
            first.feed(moment -> new Event.MasterDownAsked(moment, -1, master.address, 0, null));
            cluster.run(1);
        }

        assertEquals(1, cluster.sentinel(2).requests - before);
    }
}
