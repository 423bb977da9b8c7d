package dev.vedette.store.type.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ManyGroupsTest {

    private static final int GROUPS = 100_000;

    @Test
    void groupsAreCountedWithoutAWalkThroughAllAfterEachCommand() {
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            MemoryServer server = new MemoryServer();
            MemoryClient client = server.client();
            long[] bytes = new long[GROUPS];
            for (int i = 0; i < GROUPS; i++) {
                client.command("XGROUP", "CREATE", "x", "g" + (GROUPS + i), "0", "MKSTREAM");
                bytes[i] = server.store.dataset.keyspace.dataBytes();
            }
            assertEquals((bytes[800] - bytes[0]) / 800.0, (bytes[GROUPS - 1] - bytes[0]) / (GROUPS - 1.0), 1);
        });
    }
}
