package dev.vedette.store.family.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class BackgroundDigestTest {

    @Test
    void aLargeDatasetIsHashedAsOfTheCommandWhileOtherClientsWrite() {
        MemoryServer server = new MemoryServer("enable-debug-command yes");
        MemoryClient writer = server.client();
        writer.command("DEBUG", "POPULATE", "400", "large", "100000");
        writer.command("SELECT", "3");
        writer.command("DEBUG", "POPULATE", "5000");
        for (int i = 0; i < 3000; i++) {
            String size = i < 5 ? "small" : "large";
            writer.command("HSET", "hash" + size, "f" + i, "v");
            writer.command("ZADD", "zset" + size, "1.5", "m" + i);
            writer.command("SADD", "set" + size, "m" + i);
            writer.command("RPUSH", "list" + size, "e" + i);
            writer.command("XADD", "stream" + size, "*", "f", "v");
        }
        String expected = DatasetDigest.of(server.store.dataset.keyspace);

        MemoryClient asking = server.client();
        assertNull(asking.command("DEBUG", "DIGEST"));
        writer.command("XADD", "streamlarge", "*", "f", "v");
        writer.command("SET", "key:1", "changed");
        writer.command("FLUSHALL");

        server.await(() -> asking.session().waiting() == null);
        assertEquals(expected, Objects.requireNonNull(asking.next()).text());
    }

    @Test
    void anAbortEndsTheSnapshotWithAnError() {
        MemoryServer server = new MemoryServer("enable-debug-command yes");
        MemoryClient client = server.client();
        client.command("DEBUG", "POPULATE", "400", "large", "100000");
        assertNull(client.command("DEBUG", "DIGEST"));

        server.store.dataset.keyspace.abortSnapshots();

        server.await(() -> client.session().waiting() == null);
        assertTrue(Objects.requireNonNull(client.next()).isError());
        assertFalse(server.store.dataset.keyspace.isSnapshotActive());
    }
}
