package dev.vedette.store.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.wire.resp.RespEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The memory that stalled readers hold, and how it is counted and limited. */
class BytesInTransitTest {

    private static final int MB = 1 << 20;

    private final GatedServer server = new GatedServer();
    private final Keyspace keyspace = server.store.dataset.keyspace;
    private final List<String> lines = new ArrayList<>();
    private final GatedServer.Peer client = server.new Peer(lines::add);
    private final List<GatedServer.Peer> readers = new ArrayList<>();

    BytesInTransitTest() throws FatalConfigException {}

    @AfterEach
    void nothingLeaks() {
        readers.forEach(reader -> reader.channel.close());
        keyspace.database(0).clear();
        assertEquals(0, megabytesInTransit());
        assertEquals(0, keyspace.allocatedBlobBytes());
        assertEquals(0, server.clients.writeBuffers.takenCount());
    }

    @ParameterizedTest
    @CsvSource({
        "SET k ?, GET k",
        "SET k ?, MGET k k",
        "HSET k f ?, HGETALL k",
        "HSET k ? v, HKEYS k",
        "HSET k f ?, HSCAN k 0",
        "RPUSH k ?, LRANGE k 0 -1",
        "SADD k ?, SMEMBERS k",
        "ZADD k 1 ?, ZRANGE k 0 -1",
        "XADD k * f ?, XREAD STREAMS k 0"
    })
    void readersOfOneValueShareIt(String write, String read) {
        client.send("CONFIG SET maxmemory 20mb maxmemory-policy allkeys-lru");
        run(write, 4 * MB);
        for (int i = 0; i < 20; i++) {
            stallOn(read);
        }
        assertEquals(0, megabytesInTransit());
        client.send("SET other 1", "DEL k other");
        assertEquals(":2", lines.getLast());
        assertEquals(4, megabytesInTransit());
    }

    @Test
    void subscribersShareALongMessage() {
        for (int i = 0; i < 20; i++) {
            stallOn("SUBSCRIBE c");
        }
        run("PUBLISH c ?", 4 * MB);
        assertEquals(4, megabytesInTransit());
    }

    @ParameterizedTest
    @CsvSource({"XADD k * f ?, XRANGE k - + COUNT 2, XTRIM k MAXLEN 1", "RPUSH k ?, LRANGE k 0 1, LTRIM k -1 -1"})
    void aReaderKeepsOnlyItsOwnElementsAlive(String add, String read, String trim) {
        for (int i = 0; i < 20; i++) {
            run(add, MB);
        }
        stallOn(read);
        client.send(trim);
        assertEquals(2, megabytesInTransit());
        assertEquals(3, keyspace.allocatedBlobBytes() / MB);
    }

    @Test
    void aReplyThatDoesNotFitBecomesAnError() {
        run("SET k ?", 10_000);
        server.store.memory.headroom.setBounds(new MemoryBounds(32 * MB, 1024 * MB));
        lines.clear();
        client.send("MGET" + " k".repeat(2000), "PING");
        assertEquals(2, lines.size());
        assertTrue(
                lines.getFirst().matches("-ERR .* exceeds the memory left for replies \\(16 MB.*"), lines.getFirst());
        assertEquals("+PONG", lines.getLast());
        client.send("MGET" + " k".repeat(1000));
        assertEquals(1002, lines.size());
    }

    @Test
    void aReaderIsEvictedWhenItsRemovedValueNoLongerFits() {
        client.send("SETRANGE k " + 30 * MB + " x");
        stallOn("GETDEL k");
        assertEquals(30, megabytesInTransit());
        server.store.memory.headroom.setBounds(new MemoryBounds(32 * MB, 1024 * MB));
        server.store.memory.clients.evict();
        assertFalse(readers.getFirst().channel.isOpen());
        assertTrue(client.channel.isOpen());
    }

    @Test
    void dataThatReachesTheHeapLimitLeavesRoomForReplies() {
        client.send("SETRANGE filler " + 23 * MB + " x");
        run("SET k ?", 10_000);
        server.store.memory.headroom.setBounds(new MemoryBounds(32 * MB, 1024 * MB));
        lines.clear();
        client.send("MGET" + " k".repeat(600));
        assertEquals(600, lines.size(), lines.getFirst());
    }

    @Test
    void aClientThatClosesDuringAWriteLeavesTheAccount() {
        server.store.memory.clients.measure();
        long before = server.store.memory.usage.clientBytes();
        GatedServer.Peer gone = server.new Peer(_ -> {});
        gone.channel.close();
        // A failed write closes the connection, and its caller then applies backpressure.
        server.store.memory.clients.unreadBytesMax(gone.connection.session(), MB);
        assertEquals(before, server.store.memory.usage.clientBytes());
    }

    @Test
    void aRepeatedKeyDoesNotOverwriteALongArgument() {
        List<String> monitored = new ArrayList<>();
        server.new Peer(monitored::add).send("MONITOR");
        String second = "y".repeat(20_000);
        run("MSET k ? k " + second, MB);
        assertEquals(List.of("+OK"), lines);
        assertTrue(monitored.getLast().endsWith(" \"" + "x".repeat(MB) + "\" \"k\" \"" + second + "\""));
    }

    @Test
    void aMonitorLineIsNeverWholeOnTheHeap() {
        stallOn("MONITOR");
        long allocated = heapBytesAllocatedBy(request("SET k ?", 8 * MB));
        assertEquals(8, megabytesInTransit());
        // Each piece is copied twice. A whole line would add the argument's array and a doubling buffer.
        assertTrue(allocated < 32 * MB, allocated + " bytes");
    }

    @ParameterizedTest
    @CsvSource({"CLIENT REPLY SKIP", "REPLCONF ACK 1"})
    void aQueuedCommandMayHaveNoReply(String command) {
        client.send("MULTI", "INCR n", command, "EXEC");
        assertEquals(List.of("+OK", "+QUEUED", "+QUEUED", ":1"), lines);
        assertTrue(client.channel.isOpen());
    }

    @ParameterizedTest
    @CsvSource({"?", "NOSUCH ?", "CONFIG ?"})
    void anUnknownCommandIsNotCopiedToTheHeap(String command) {
        long allocated = heapBytesAllocatedBy(request(command, 16 * MB));
        client.send("PING");
        assertTrue(lines.getFirst().startsWith("-ERR unknown"), lines.getFirst());
        assertTrue(allocated < 16 * MB, allocated + " bytes");
    }

    private long heapBytesAllocatedBy(ByteBuf request) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        client.channel.writeInbound(request);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    /** Runs a command in which a question mark stands for a string of the given length. */
    private void run(String command, int length) {
        client.channel.writeInbound(request(command, length));
        server.runTasks();
    }

    private static ByteBuf request(String command, int length) {
        String[] arguments = command.replace("?", "x".repeat(length)).split(" ");
        return Unpooled.wrappedBuffer(RespEncoder.command(arguments).getBytes());
    }

    private void stallOn(String command) {
        GatedServer.Peer reader = server.new Peer(_ -> {});
        readers.add(reader);
        reader.stall();
        reader.send(command);
    }

    private long megabytesInTransit() {
        server.runTasks();
        keyspace.defragment(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
        server.store.memory.clients.measure();
        return server.store.memory.usage.clientBytes() / MB;
    }
}
