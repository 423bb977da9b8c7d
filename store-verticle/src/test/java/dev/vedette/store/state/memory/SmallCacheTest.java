package dev.vedette.store.state.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.EvictionPolicy;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.wire.resp.Reply;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a cache whose heap or machine is a tighter limit than maxmemory. */
class SmallCacheTest {

    private static final int MB = 1 << 20;
    /** Leaves 15 MB for data. */
    private static final MemoryBounds SMALL_MACHINE = new MemoryBounds(128 * MB, 182 * MB);
    /** Leaves 6 MB for data on the heap. */
    private static final MemoryBounds SMALL_HEAP = new MemoryBounds(8 * MB, 1L << 40);

    private final RecordingLog log = new RecordingLog();
    private final MemoryServer server = new MemoryServer(log);
    private final MemoryClient client = server.client();

    @AfterEach
    void release() {
        server.release();
    }

    private void configure(MemoryBounds bounds, String maxmemory, String policy) {
        server.store.memory.headroom.setBounds(bounds);
        assertEquals(
                new Reply.Simple("OK"),
                client.command("CONFIG", "SET", "maxmemory", maxmemory, "maxmemory-policy", policy));
    }

    /** Runs the command with the keys 0 to {@code count} for K and a value for V. Returns the first error, or null. */
    private @Nullable Reply write(String command, int count, int valueBytes) {
        String value = "v".repeat(valueBytes);
        for (int i = 0; i < count; i++) {
            String[] words = command.split(" ", -1);
            for (int w = 0; w < words.length; w++) {
                words[w] = words[w].equals("K") ? valueBytes + ":" + i : words[w].equals("V") ? value : words[w];
            }
            Reply reply = Objects.requireNonNull(client.command(words));
            server.takeChanges();
            if (reply.isError()) {
                return reply;
            }
        }
        return null;
    }

    private long evicted() {
        return server.store.stats.get(Counter.EVICTED_KEYS);
    }

    private void assertFullButWritable() {
        MemoryUse usage = server.store.memory.usage;
        assertTrue(evicted() > 0);
        assertEquals((double) usage.limitBytes(), (double) usage.usedBytes(), usage.limitBytes() / 5.0);
        assertTrue(log.toString().contains("is not reached, but keys are evicted"), log.toString());
        assertFalse(log.toString().contains("rejected"), log.toString());
    }

    @ParameterizedTest
    @EnumSource(names = "NOEVICTION", mode = EnumSource.Mode.EXCLUDE)
    void everyPolicyEvictsAtTheMachinesLimit(EvictionPolicy policy) {
        configure(SMALL_MACHINE, "136mb", policy.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        assertNull(write("SET K V EX 1000", 3000, 10_000));
        assertFullButWritable();
    }

    @ParameterizedTest
    @CsvSource({
        "machine, SET K V, 100000, 200",
        "machine, HSET K a V b V, 2000, 10000",
        "machine, RPUSH K V V V, 10000, 1000",
        "machine, ZADD K 1 V, 10000, 3000",
        "machine, XADD K * f V, 50000, 100",
        "heap, XADD K * f V, 30000, 100",
        "heap, SET K V, 40000, 5000"
    })
    void everyKindOfValueIsEvicted(String limit, String command, int count, int valueBytes) {
        configure(limit.equals("heap") ? SMALL_HEAP : SMALL_MACHINE, "10gb", "allkeys-lru");
        assertNull(write(command, count, valueBytes));
        assertFullButWritable();
    }

    @Test
    void largeWritesDoNotOutrunTheEvictionOfSmallKeys() {
        configure(SMALL_MACHINE, "136mb", "allkeys-lru");
        client.command("CONFIG", "SET", "maxmemory-eviction-tenacity", "0");
        assertNull(write("SET K V", 70_000, 200));
        assertNull(write("SET K V", 10, 3 * MB));
    }

    @Test
    void aLongRequestEvictsAsItArrivesUnlessItCanNeverFit() {
        configure(new MemoryBounds(128 * MB, 256 * MB), "10gb", "allkeys-lru");
        assertNull(write("SET K V", 1000, 100_000));
        var requests = server.dispatcher.longRequests();
        Args head = Args.of("HSET", "key", "field");
        long before = evicted();
        assertTrue(Objects.requireNonNull(requests.refusal(head, 100 * MB, 99 * MB))
                .startsWith("OOM"));
        assertEquals(before, evicted());
        assertNull(requests.refusal(head, 15 * MB, 15 * MB));
        assertTrue(evicted() - before < 80, evicted() - before + " keys were evicted for a declared length");
        assertNull(requests.refusal(head, 15 * MB, 0));
    }

    @ParameterizedTest
    @CsvSource({"136mb, noeviction", "136mb, volatile-lru", "0, allkeys-lru"})
    void withoutEvictableKeysWritesUseTheReserve(String maxmemory, String policy) {
        configure(SMALL_MACHINE, maxmemory, policy);
        assertEquals(new Reply.Error(Errors.OOM), write("SET K V", 3000, 10_000));
        assertEquals(0, evicted());
        assertTrue(server.store.memory.usage.leftBytes() <= 0);
    }

    @Test
    void warnsAtStartupAndAfterAChange() {
        new MemoryServer(log, "maxmemory 1000000gb", "maxmemory-policy allkeys-lru").release();
        assertTrue(log.drain().contains("keys will be evicted"));

        configure(new MemoryBounds(358 * MB, 512 * MB), "384mb", "allkeys-lru");
        String line = log.drain();
        assertTrue(line.contains("maxmemory (384 MB) does not fit into the 512 MB"), line);
        client.command("CONFIG", "SET", "maxmemory-policy", "noeviction");
        assertTrue(log.drain().contains("writes will be rejected"));
        configure(new MemoryBounds(64 * MB, 8192L * MB), "1gb", "allkeys-lru");
        assertTrue(log.drain().contains("exceeds the Java heap of 64 MB"));
    }

    @ParameterizedTest
    @CsvSource({"4", "50", "200", "1024", "8192", "100000", "1000000"})
    void theRecommendedSizeCausesNoWarning(long maxmemoryMegabytes) {
        long machine = (maxmemoryMegabytes * 13 / 10 + 250) * MB;
        long heap = machine / 100 * (machine <= 256 * MB ? 48 : 70);
        configure(new MemoryBounds(heap, machine), maxmemoryMegabytes + "mb", "allkeys-lru");
        assertEquals("", log.drain());
    }
}
