package dev.vedette.store.state.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.commands.Errors;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.platform.heap.JavaHeap;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server on a simulated heap, in which each key takes thousands of times its counted size. */
class UncountedHeapTest {

    private static final long HEAP_BYTES = 256 << 20;
    private static final long KEY_BYTES = 50_000;
    private static final long GC_MILLIS = 500;
    private static final Reply OK = new Reply.Simple("OK");
    private static final Reply OOM = new Reply.Error(Errors.OOM);

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();
    private long otherBytes = 10 << 20;
    private long youngGarbageBytes;
    private long oldGarbageBytes;
    private int fullCollections;

    private final JavaHeap heap = new JavaHeap() {
        @Override
        public long usedBytes() {
            return otherBytes + keys() * KEY_BYTES + youngGarbageBytes + oldGarbageBytes;
        }

        @Override
        public void collectYoung() {
            youngGarbageBytes = 0;
        }

        @Override
        public void collectAll(long targetBytes) {
            youngGarbageBytes = 0;
            oldGarbageBytes = 0;
            fullCollections++;
            server.advance(GC_MILLIS);
        }
    };

    @BeforeEach
    void simulate() {
        server.store.memory.headroom.setBounds(new MemoryBounds(HEAP_BYTES, Long.MAX_VALUE), heap);
    }

    @AfterEach
    void release() {
        server.release();
    }

    private long keys() {
        return server.store.dataset.keyspace.size();
    }

    /** Writes new keys, and returns how many were accepted before the first refusal. */
    private int write(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            Reply reply = client.command("SET", prefix + i, "v");
            assertTrue(heap.usedBytes() < HEAP_BYTES, "the heap has overflowed");
            if (!OK.equals(reply)) {
                assertEquals(OOM, reply);
                return i;
            }
        }
        return count;
    }

    @Test
    void refusesWritesUntilKeysAreDeleted() {
        int written = write("a", 10_000);
        assertTrue(written * KEY_BYTES > HEAP_BYTES * 3 / 4 && written < 10_000, () -> written + " keys");
        assertEquals(Reply.Bulk.of("v"), client.command("GET", "a0"));
        assertEquals(0, write("b", 1));
        assertEquals(1, fullCollections);

        for (int i = 0; i < written / 4; i++) {
            assertEquals(new Reply.Int(1), client.command("DEL", "a" + i));
            oldGarbageBytes += KEY_BYTES;
        }
        int again = write("b", 10_000);
        assertTrue(again > written / 8 && again < 10_000, () -> again + " keys");
    }

    @Test
    void garbageRefusesNoWrite() {
        assertEquals(4000, write("a", 4000));
        for (int i = 0; i < 5000; i++) {
            youngGarbageBytes += KEY_BYTES;
            assertEquals(1, write("a", 1));
        }
        assertEquals(0, fullCollections);
        for (int i = 0; i < 5000; i++) {
            oldGarbageBytes += KEY_BYTES;
            assertEquals(1, write("a", 1));
        }
        assertTrue(fullCollections > 0 && fullCollections < 10, () -> fullCollections + " full GCs");
    }

    @Test
    void aTransactionStopsWritingBeforeTheHeapOverflows() {
        client.command("MULTI");
        for (int i = 0; i < 6000; i++) {
            client.command("SET", "a" + i, "v");
        }
        List<Reply> replies = Objects.requireNonNull(client.command("EXEC")).elements();

        assertTrue(heap.usedBytes() < HEAP_BYTES && heap.usedBytes() > HEAP_BYTES * 15 / 16);
        assertEquals(keys(), replies.stream().filter(OK::equals).count());
        assertEquals(new Reply.Error("OOM the Java heap is full (jvm_heap_max)"), replies.getLast());
    }

    private void applyAsReplica(String inlineCommands) {
        assertEquals(OK, client.command("REPLICAOF", "127.0.0.1", "1"));
        server.store.master.apply(Buffer.buffer(inlineCommands));
    }

    @Test
    void aReplicaThatStopsWithinATransactionServesNoData() {
        applyAsReplica(IntStream.range(0, 6000)
                .mapToObj(i -> "SET a" + i + " v\r\n")
                .collect(Collectors.joining("", "SET first 1\r\nMULTI\r\n", "EXEC\r\n")));

        assertTrue(keys() > 1 && heap.usedBytes() < HEAP_BYTES);
        for (String read : List.of("GET first", "DBSIZE", "SCAN 0", "EVAL_RO return 0")) {
            Reply reply = Objects.requireNonNull(client.command(read.split(" ")));
            assertTrue(reply instanceof Reply.Error(String text) && text.startsWith("MASTERDOWN"), read);
        }
        assertNotNull(server.dispatcher.checks().notReadyReason());

        ReplicationState restarted = new ReplicationState();
        restarted.restore(server.store.dataset.replication.replid(), StreamIdentity.NO_REPLID, -1);
        assertTrue(restarted.isTorn());
        restarted.adopt("a".repeat(40));
        assertFalse(restarted.isTorn());

        assertEquals(OK, client.command("REPLICAOF", "NO", "ONE"));
        assertEquals(Reply.Bulk.of("1"), client.command("GET", "first"));
    }

    @Test
    void aReplicaThatCannotQueueATransactionServesTheStateBeforeIt() {
        assertEquals(1, write("a", 1));
        otherBytes = HEAP_BYTES * 99 / 100;
        applyAsReplica("MULTI\r\n" + "DEL a0\r\n".repeat(100) + "EXEC\r\n");

        assertNotNull(server.store.dataset.replication.stoppedReason());
        assertEquals(Reply.Bulk.of("v"), client.command("GET", "a0"));
    }

    @Test
    void aCacheEvictsInstead() {
        client.command("CONFIG", "SET", "maxmemory", "1gb", "maxmemory-policy", "allkeys-lru");
        client.command("CONFIG", "SET", "maxmemory-eviction-tenacity", "100");
        assertEquals(20_000, write("a", 20_000));
        assertTrue(keys() * KEY_BYTES > HEAP_BYTES / 2, () -> keys() + " keys");
    }

    @Test
    void recoversWhenTheHostFreesItsObjects_andRarelyPausesUntilThen() {
        otherBytes = HEAP_BYTES * 19 / 20;
        assertEquals(0, write("a", 1));
        for (int second = 0; second < 600; second++) {
            server.advance(1000);
            assertEquals(0, write("a", 1));
        }
        assertTrue(fullCollections < 12, () -> fullCollections + " full GCs");

        oldGarbageBytes = otherBytes;
        otherBytes = 0;
        server.advance(256 * GC_MILLIS);
        assertEquals(100, write("a", 100));
    }
}
