package dev.vedette.store.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import org.junit.jupiter.api.Test;

class ClientLimitTest {

    private final MemoryServer server = new MemoryServer();

    private Reply set(String clients) {
        Reply reply = server.client().command("CONFIG", "SET", "maxclients", clients);
        return reply == null ? new Reply.Null(false) : reply;
    }

    @Test
    void lowersMaxclientsToWhatTheSystemAllows() {
        assertNull(new ClientLimit(server.store.instance, 256, 60).apply());
        assertEquals(164, server.store.instance.config.getInt("maxclients"));
        assertEquals(164, server.store.instance.settings().maxClients);
        assertEquals(new Reply.Simple("OK"), set("100"));
        assertEquals(
                new Reply.Error(
                        "ERR CONFIG SET failed (possibly related to argument 'maxclients') - The operating system"
                                + " is not able to handle the specified number of clients, try with 164"),
                set("165"));
        assertEquals(100, server.store.instance.settings().maxClients);
    }

    @Test
    void leavesItWhereThereIsEnough() {
        assertNull(new ClientLimit(server.store.instance, 20_000, 60).apply());
        assertEquals(10_000, server.store.instance.config.getInt("maxclients"));
        assertNull(new ClientLimit(server.store.instance, Long.MAX_VALUE, 60).apply());
        assertEquals(new Reply.Simple("OK"), set("19000"));
    }

    @Test
    void refusesToBeginWithoutAnyClient() {
        String refusal = new ClientLimit(server.store.instance, 80, 60).apply();
        assertNotNull(refusal);
        assertTrue(refusal.contains("at least 93"), refusal);
    }
}
