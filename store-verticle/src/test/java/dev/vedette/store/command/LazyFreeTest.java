package dev.vedette.store.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.stats.Counter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** INFO's lazyfreed_objects counts the objects that Redis would free in the background. */
class LazyFreeTest {

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    private void fill(String key, int members) {
        List<String> words = new ArrayList<>(List.of("SADD", key));
        for (int i = 0; i < members; i++) {
            words.add("member:" + i);
        }
        client.command(words.toArray(String[]::new));
    }

    private long counted() {
        return server.store.stats.get(Counter.LAZY_FREED_OBJECTS);
    }

    @Test
    void countsLargeCollectionsThatUnlinkRemoves() {
        fill("large", 65);
        fill("small", 64);
        client.command("UNLINK", "large", "small", "missing");
        assertEquals(1, counted());
    }

    @Test
    void countsWhatDelRemovesOnlyIfItIsToBeLazy() {
        fill("a", 100);
        client.command("DEL", "a");
        assertEquals(0, counted());
        client.command("CONFIG", "SET", "lazyfree-lazy-user-del", "yes");
        fill("a", 100);
        client.command("DEL", "a");
        assertEquals(1, counted());
    }

    @Test
    void countsWhatExpires() {
        client.command("CONFIG", "SET", "lazyfree-lazy-expire", "yes");
        fill("a", 100);
        client.command("PEXPIRE", "a", "10");
        server.advance(20);
        client.command("EXISTS", "a");
        assertEquals(1, counted());
    }

    @Test
    void countsStreamsByTheirBlocksAndGroups() {
        client.command("CONFIG", "SET", "stream-node-max-entries", "5");
        for (int i = 0; i < 400; i++) {
            client.command("XADD", "long", "*", "field", "value");
        }
        client.command("XADD", "short", "*", "field", "value");
        client.command("XGROUP", "CREATE", "short", "group", "0");
        client.command("XGROUP", "DESTROY", "short", "group");
        client.command("UNLINK", "long", "short");
        assertEquals(1, counted());
    }

    @Test
    void countsKeysOfADatabaseEmptiedAsynchronously() {
        client.command("MSET", "a", "1", "b", "2", "c", "3");
        client.command("FLUSHDB", "SYNC");
        assertEquals(0, counted());
        client.command("MSET", "a", "1", "b", "2", "c", "3");
        client.command("FLUSHALL", "ASYNC");
        assertEquals(3, counted());
        client.command("CONFIG", "RESETSTAT");
        assertEquals(0, counted());
    }

    @Test
    void doesNotCountAValueThatMoves() {
        fill("a", 100);
        client.command("RENAME", "a", "b");
        client.command("MOVE", "b", "1");
        assertEquals(0, counted());
    }
}
