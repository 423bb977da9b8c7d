package dev.vedette.system.console;

import dev.vedette.testkit.Peer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A quick sample of the {@link HealthProperty}. {@link HealthLive} covers more products and faults. */
class HealthIT {
    @Test
    void healthyIsTrueOfVedetteWithARedisSentinel(@TempDir Path directory) throws Exception {
        HealthProperty.check(Long.getLong("vedette.peers.seed", 1), directory, null, Peer.REDIS7, 1, 3);
    }
}
