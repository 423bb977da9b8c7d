package dev.vedette.store.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class IoPolicyTest {

    private static IoPolicy policy(int processors, @Nullable String forcing, String... lines)
            throws FatalConfigException {
        ServerConfig config = ServerConfig.of(Path.of("."), lines);
        IoPolicy policy = new IoPolicy(config, processors, forcing);
        policy.configure(config);
        return policy;
    }

    private static boolean usesLoopsAfter(IoPolicy policy, int periods, int clients, int writesEach, int bytes) {
        for (int period = 0; period < periods; period++) {
            for (int client = 0; client < clients; client++) {
                IoPolicy.Activity socket = new IoPolicy.Activity();
                for (int i = 0; i < writesEach; i++) {
                    policy.wrote(socket, bytes);
                }
            }
            policy.endPeriod();
        }
        return policy.usesLoops();
    }

    @Test
    void theDefaultFollowsTheProcessors() throws Exception {
        assertEquals(0, policy(2, null).loops());
        assertEquals(2, policy(4, null).loops());
        assertEquals(5, policy(8, "0").loops());
        assertEquals(9, policy(64, "nonsense").loops());
    }

    @Test
    void theDirectiveGoesBeforeProcessorsAndEnvironment() throws Exception {
        assertEquals(0, policy(64, "4", "io-threads 1").loops());
        assertEquals(3, policy(1, null, "io-threads 4").loops());
        assertEquals(3, policy(1, "4").loops());
        assertTrue(policy(1, "4").wrote(new IoPolicy.Activity(), 5));
    }

    @Test
    void loopsNeedBothClientsAndWork() throws Exception {
        assertFalse(usesLoopsAfter(policy(8, null), 3, 7, 1000, 5));
        assertFalse(usesLoopsAfter(policy(8, null), 3, 50, 10, 5));
        assertTrue(usesLoopsAfter(policy(8, null), 1, 50, 100, 5));
        assertTrue(usesLoopsAfter(policy(8, null), 1, 50, 1, 1 << 20));
        assertTrue(usesLoopsAfter(policy(8, null, "io-threads 4"), 1, 50, 10, 5));
    }

    @Test
    void socketsDoNotGoBackAndForth() throws Exception {
        IoPolicy policy = policy(8, null);
        assertTrue(usesLoopsAfter(policy, 1, 50, 100, 5));
        assertFalse(policy.wrote(new IoPolicy.Activity(), 5), "a connection for one command stays");
        assertTrue(usesLoopsAfter(policy, 40, 50, 40, 5));
        assertTrue(usesLoopsAfter(policy, 19, 0, 0, 0));
        assertFalse(usesLoopsAfter(policy, 1, 0, 0, 0));
    }
}
