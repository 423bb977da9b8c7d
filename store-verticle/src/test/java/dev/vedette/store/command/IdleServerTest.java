package dev.vedette.store.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.wire.resp.Reply;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients learn of a change that happens outside a command, although no command follows it. */
class IdleServerTest {

    enum Loss {
        EXPIRY,
        EVICTION,
        FULL_SYNC
    }

    private final MemoryServer server = new MemoryServer();
    private final Dataset dataset = server.store.dataset;
    private final MemoryClient admin = server.client();

    @AfterEach
    void release() {
        server.release();
    }

    @ParameterizedTest
    @EnumSource
    void aLostStreamUnblocksItsConsumerAndInvalidatesCaches(Loss loss) {
        send(admin, "XGROUP CREATE k workers $ MKSTREAM");
        MemoryClient reader = tracking("");
        MemoryClient broadcast = tracking(" BCAST");
        send(reader, "XLEN k");
        MemoryClient consumer = server.client();
        assertNull(send(consumer, "XREADGROUP GROUP workers one BLOCK 0 STREAMS k >"));
        MemoryClient observer = server.client();
        assertNull(send(observer, "XREAD BLOCK 0 STREAMS k $"));
        switch (loss) {
            case EXPIRY -> {
                send(admin, "PEXPIRE k 100");
                reader.all();
                broadcast.all();
                send(reader, "XLEN k");
                expire();
            }
            case EVICTION -> send(admin, "CONFIG SET maxmemory-policy allkeys-lru maxmemory 1");
            case FULL_SYNC -> dataset.deleteAllKeys();
        }
        server.advance(5);
        String received = consumer.all().toString();
        assertTrue(received.contains("NOGROUP"), received);
        assertTrue(observer.session().isBlocked());
        assertEquals(1, reader.all().size());
        assertEquals(1, broadcast.all().size());
    }

    @Test
    void anExpiredFieldInvalidatesCachesAndIsAnnounced() {
        send(admin, "HSETEX k PX 100 FIELDS 1 f v");
        send(admin, "CONFIG SET notify-keyspace-events Eh");
        MemoryClient broadcast = tracking(" BCAST");
        send(admin, "SUBSCRIBE __keyevent@0__:hexpired");
        expire();
        server.advance(5);
        assertEquals(1, broadcast.all().size());
        assertEquals(1, admin.all().size());
    }

    private void expire() {
        server.advance(101);
        dataset.keyspace.setExpiryMode(ExpiryMode.DELETE);
        while (!dataset.keyspace.database(0).expireDue(System.nanoTime() + 1_000_000)) {
            server.advance(0);
        }
    }

    private MemoryClient tracking(String options) {
        MemoryClient client = server.client();
        send(client, "HELLO 3");
        send(client, "CLIENT TRACKING ON" + options);
        return client;
    }

    private static @Nullable Reply send(MemoryClient client, String command) {
        return client.command(command.split(" "));
    }
}
