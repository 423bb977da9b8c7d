package dev.vedette.store.state.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.client.ClientBytes;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the accounting of client memory, and which clients are evicted. */
class ClientMemoryTest {

    private static final Reply OK = new Reply.Simple("OK");
    private static final Reply QUEUED = new Reply.Simple("QUEUED");
    private static final String NAME = "n".repeat(10_000);

    private final MemoryServer server = new MemoryServer();

    private MemoryClient holding(int bytes) {
        MemoryClient client = server.client();
        assertEquals(OK, client.command("MULTI"));
        assertEquals(QUEUED, client.command("SET", "key", "x".repeat(bytes)));
        return client;
    }

    private void upkeep() {
        server.store.memory.clients.measure();
        server.store.memory.clients.evict();
    }

    private void configure(String... pairs) {
        assertNull(server.store.instance.config.set(List.of(pairs), true, false));
    }

    @Test
    void theLargestGoFirstAndNoMoreThanNeeded() {
        MemoryClient small = holding(100_000);
        MemoryClient large = holding(900_000);
        MemoryClient middle = holding(300_000);
        configure("maxmemory-clients", "500000");
        upkeep();
        assertTrue(large.isClosed());
        assertFalse(middle.isClosed());
        assertFalse(small.isClosed());
        assertEquals(1, server.store.stats.get(Counter.EVICTED_CLIENTS));
        assertTrue(server.store.memory.clients.totalBytes() <= 500_000);
    }

    @Test
    void thoseThatAskedForItAreSpared() {
        MemoryClient spared = server.client();
        spared.command("CLIENT", "NO-EVICT", "ON");
        spared.command("MULTI");
        spared.command("SET", "key", "x".repeat(900_000));
        MemoryClient other = holding(200_000);
        configure("maxmemory-clients", "500000");
        upkeep();
        assertTrue(other.isClosed());
        assertFalse(spared.isClosed());
    }

    @Test
    void theHeapHasAnEndForEverybody() {
        MemoryClient spared = server.client();
        spared.command("CLIENT", "NO-EVICT", "ON");
        spared.command("MULTI");
        spared.command("SET", "key", "x".repeat(20 << 20));
        MemoryClient other = holding(1000);
        server.store.memory.headroom.setBounds(new MemoryBounds(64 << 20, Long.MAX_VALUE));
        upkeep();
        assertTrue(spared.isClosed());
        assertFalse(other.isClosed());
    }

    @Test
    void aShareOfMaxmemoryIsALimit() {
        MemoryClient large = holding(900_000);
        MemoryClient small = holding(100_000);
        configure("maxmemory", "10000000", "maxmemory-clients", "50%");
        upkeep();
        assertFalse(large.isClosed());
        configure("maxmemory-clients", "5%");
        upkeep();
        assertTrue(large.isClosed());
        assertFalse(small.isClosed());
    }

    @Test
    void everythingThatAClientMakesTheServerKeepCounts() {
        counts(List.of("WATCH", NAME), List.of("UNWATCH"));
        counts(List.of("SUBSCRIBE", NAME), List.of("UNSUBSCRIBE", NAME));
        counts(List.of("PSUBSCRIBE", NAME), List.of("PUNSUBSCRIBE"));
        counts(List.of("SSUBSCRIBE", NAME), List.of("SUNSUBSCRIBE"));
        counts(List.of("CLIENT", "TRACKING", "ON", "BCAST", "PREFIX", NAME), List.of("CLIENT", "TRACKING", "OFF"));
        MemoryClient waiting = server.client();
        long before = ClientBytes.of(waiting.session());
        assertNull(waiting.command("BLPOP", NAME, "0"));
        assertTrue(ClientBytes.of(waiting.session()) - before > NAME.length());
        server.client().command("RPUSH", NAME, "x");
        waiting.all();
        waiting.session().replies().output().release();
        assertTrue(ClientBytes.of(waiting.session()) < before + 2000);
    }

    private void counts(List<String> keep, List<String> forget) {
        MemoryClient client = server.client();
        client.command(keep.toArray(new String[0]));
        client.all();
        Session session = client.session();
        long held = session.heldBytes();
        assertTrue(held > NAME.length(), () -> keep.getFirst() + " holds " + held);
        assertTrue(ClientBytes.of(client.session()) > NAME.length());
        client.command(forget.toArray(new String[0]));
        assertNull(client.session().watched());
        assertFalse(client.session().isSubscribed());
    }

    @Test
    void whoIsGoneHoldsNothing() {
        upkeep();
        long before = server.store.memory.clients.totalBytes();
        MemoryClient client = holding(500_000);
        server.store.memory.clients.check(client.session());
        assertTrue(server.store.memory.clients.totalBytes() - before > 500_000);
        client.close();
        assertEquals(before, server.store.memory.clients.totalBytes());
    }
}
