package dev.vedette.system.console;

import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Peer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@link HealthProperty} for Vedette, Redis and Valkey, with every fault. */
@Execution(ExecutionMode.CONCURRENT)
class HealthLive {

    @Test
    void healthyIsTrueOfValkey(@TempDir Path directory) throws Exception {
        HealthProperty.check(Long.getLong("vedette.peers.seed", 1), directory, Peer.VALKEY9, Peer.VALKEY9, 0, 2);
    }

    @LongRound("HealthIT, healthyIsTrueOfValkey")
    @ParameterizedTest
    @CsvSource({
        "VEDETTE, VEDETTE, 3",
        "REDIS7, REDIS7, 3",
        "VALKEY9, VALKEY9, 3",
        "REDIS8, REDIS8, 1",
        "VALKEY9, VEDETTE, 1",
        "REDIS8, REDIS8, 0"
    })
    void healthyImpliesWritesAndFailover(String servers, String sentinels, int sentinelCount, @TempDir Path directory)
            throws Exception {
        long seed = Long.getLong("vedette.peers.seed", 1) + (servers + sentinels + sentinelCount).hashCode();
        HealthProperty.check(seed, directory, product(servers), product(sentinels), sentinelCount, Integer.MAX_VALUE);
    }

    private static @Nullable Peer product(String name) {
        return name.equals("VEDETTE") ? null : Peer.valueOf(name);
    }
}
