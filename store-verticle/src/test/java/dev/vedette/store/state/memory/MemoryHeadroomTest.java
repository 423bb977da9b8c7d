package dev.vedette.store.state.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Errors;
import dev.vedette.info.InfoFields;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which commands are refused when the process is nearly out of memory, without maxmemory. */
class MemoryHeadroomTest {

    private static final Reply OK = new Reply.Simple("OK");
    private static final Reply OOM = new Reply.Error(Errors.OOM);

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    @AfterEach
    void release() {
        server.release();
    }

    private int setsUntilRefused(int valueBytes, int most) {
        String value = "x".repeat(valueBytes);
        for (int i = 0; i < most; i++) {
            Reply reply = client.command("SET", "key:" + i, value);
            if (!OK.equals(reply)) {
                assertEquals(OOM, reply);
                return i;
            }
        }
        throw new AssertionError("never refused");
    }

    @Test
    void refusesWritesBeforeTheHeapIsFull() {
        server.store.memory.headroom.setBounds(new MemoryBounds(64 << 20, Long.MAX_VALUE));
        int sets = setsUntilRefused(500_000, 128);
        assertTrue(sets > 50 && sets < 110, () -> sets + " values of 500 KB on a heap of 64 MB");
        assertEquals(new Reply.Int(500_000), client.command("STRLEN", "key:1"));
        for (int i = 0; i < 10; i++) {
            assertEquals(new Reply.Int(1), client.command("DEL", "key:" + i));
        }
        assertEquals(OK, client.command("SET", "key:0", "x".repeat(500_000)));
    }

    @Test
    void refusesWritesBeforeTheMachineIsFull() {
        server.store.memory.headroom.setBounds(new MemoryBounds(64 << 20, 256 << 20));
        int sets = setsUntilRefused(4000, 60_000);
        assertTrue(sets > 10_000 && sets < 40_000, () -> sets + " values of 4 KB on a machine of 256 MB");
        assertEquals(new Reply.Simple("PONG"), client.command("PING"));
        client.command("FLUSHALL");
        assertEquals(OK, client.command("SET", "a", "1"));
    }

    private double info(String field) {
        String text = String.valueOf(
                Objects.requireNonNull(client.command("INFO", "memory")).text());
        return Double.parseDouble(InfoFields.parse(text).text(field));
    }

    @Test
    void reportsTheLimitAtWhichWritesAreRefused() {
        server.store.memory.headroom.setBounds(new MemoryBounds(64 << 20, 512 << 20));
        assertEquals(64 << 20, info("jvm_heap_max"));
        assertEquals(512 << 20, info("process_memory_limit"));
        double announced = info("maxmemory_effective");
        client.command("CONFIG", "SET", "maxmemory", "10mb");
        assertEquals(10 << 20, info("maxmemory_effective"));
        client.command("CONFIG", "SET", "maxmemory", "0");

        setsUntilRefused(500_000, 128);
        assertEquals(announced, info("used_memory"), announced / 20);
        assertEquals(info("used_memory"), info("maxmemory_effective"), announced / 100);
    }

    @Test
    void countsGcPauses() {
        double before = info("jvm_gc_pauses");
        System.gc();
        assertTrue(info("jvm_gc_pauses") > before);
        assertTrue(info("jvm_gc_pause_seconds") > 0);
    }

    @Test
    void refusesASingleStringThatWouldNotFit() {
        server.store.memory.headroom.setBounds(new MemoryBounds(64 << 20, Long.MAX_VALUE));
        assertEquals(OOM, client.command("SETRANGE", "a", "60000000", "x"));
        assertEquals(OOM, client.command("SETBIT", "a", "500000000", "1"));
        assertEquals(OOM, client.command("BITFIELD", "a", "SET", "u8", "500000000", "1"));
        assertEquals(new Reply.Int(0), client.command("EXISTS", "a"));
        assertEquals(new Reply.Int(10_000_001), client.command("SETRANGE", "a", "10000000", "x"));
    }

    @Test
    void withMaxmemoryOnlyTheMachineLimitsLargeValues() {
        server.store.memory.headroom.setBounds(new MemoryBounds(32 << 20, 256 << 20));
        client.command("CONFIG", "SET", "maxmemory", "10gb");
        double announced = info("maxmemory_effective");
        int sets = setsUntilRefused(500_000, 512);
        assertTrue(sets > 200, () -> sets + " values of 500 KB on a machine of 256 MB");
        assertEquals(announced, info("used_memory"), announced / 8);
        assertEquals(info("used_memory"), info("maxmemory_effective"), announced / 100);
    }

    @Test
    void temporaryCopiesNeedFreeHeapButNoSpaceForValues() {
        client.command("RPUSH", "list", "a");
        for (int i = 0; i < 20; i++) {
            client.command("RPUSH", "list", "x".repeat(500_000));
        }
        String[] sort = {"SORT_RO", "list", "ALPHA", "LIMIT", "0", "1"};
        Reply sorted = Objects.requireNonNull(client.command(sort));
        assertFalse(sorted.isError());

        server.store.memory.headroom.setBounds(new MemoryBounds(64 << 20, Long.MAX_VALUE));
        setsUntilRefused(500_000, 128);
        assertEquals(sorted, client.command(sort));

        server.store.memory.headroom.setBounds(new MemoryBounds(16 << 20, Long.MAX_VALUE));
        assertTrue(client.command(sort) instanceof Reply.Error(String text)
                && text.startsWith("OOM not enough memory for the command's result"));
    }
}
