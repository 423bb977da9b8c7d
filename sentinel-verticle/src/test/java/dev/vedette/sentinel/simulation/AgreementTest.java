package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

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
}
