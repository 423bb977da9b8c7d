package dev.vedette.store.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.wire.rdb.DumpPayload;
import io.netty.buffer.Unpooled;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Long strings on their way through a connection. Freed memory is poisoned, and every test ends with a leak check. */
class LongStringTest {

    private final GatedServer server = new GatedServer();
    private final Keyspace keyspace = server.store.dataset.keyspace;
    private final Random random = new Random(1);
    private final List<String> lines = new ArrayList<>();
    private final GatedServer.Peer client = server.new Peer(lines::add);

    LongStringTest() throws FatalConfigException {}

    @AfterEach
    void nothingLeaks() {
        server.syncAll();
        keyspace.database(0).clear();
        assertEquals(0, allocatedBytes());
        assertEquals(0, server.clients.writeBuffers.takenCount());
        assertEquals(0, client.connection.heldInputBytes());
    }

    @Test
    void pipelinesSurviveAnySplitIntoReads() {
        for (int round = 0; round < 40; round++) {
            String a = text(1 + random.nextInt(1 << random.nextInt(21)));
            String b = text(1 + random.nextInt(1 << random.nextInt(21)));
            send(command("MSET", "a", a, "b", b) + "MULTI\r\n" + command("GETSET", "a", b) + command("GETSET", "b", a)
                    + "EXEC\r\n" + command("APPEND", "a", a) + "MGET a b\r\n");
            expect("+OK", "+OK", "+QUEUED", "+QUEUED", a, b, ":" + (a.length() + b.length()), b + a, a);
        }
    }

    @Test
    void aCommandMayOutgrowThePooledArrays() {
        String value = text(InputArrays.ARRAY_BYTES_MAX / 2);
        send(command("MSET", "a", value, "b", value + "b") + "MGET a b\r\n");
        expect("+OK", value, value + "b");
    }

    /** The clock is fixed, so the periodic measurement and the last read fall into one millisecond. */
    @ParameterizedTest
    @CsvSource({"noeviction, 4000000", "allkeys-lru, 4000000", "noeviction, 17000000", "allkeys-lru, 17000000"})
    void aCompleteRequestDoesNotCountTowardsMaxmemory(String policy, int length) {
        client.send("SET a kept", "CONFIG SET maxmemory 3mb maxmemory-policy " + policy);
        String request = command("SETNX", "a", text(length));
        send(request.substring(0, length));
        server.store.memory.clients.measure();
        send(request.substring(length) + "GET a\r\n");
        expect("+OK", "+OK", ":0", "kept");
    }

    @Test
    void aPausedCommandKeepsItsBytes() {
        String value = text(300_000);
        GatedServer.Peer other = server.new Peer(_ -> {});
        other.send("CLIENT PAUSE 100000 WRITE");
        send(command("SET", "a", value) + "GET a\r\n");
        other.send(command("ECHO", text(300_000)));
        expect();
        other.send("CLIENT UNPAUSE");
        server.runTasks();
        expect("+OK", value);
    }

    @Test
    void receivingAllocatesNoArray() {
        byte[] request = command("SETNX", "a", text(600_000)).getBytes(ISO_8859_1);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long allocated = 0;
        for (int i = 0; i < 4; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            client.channel.writeInbound(Unpooled.wrappedBuffer(request));
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        expect(":1", ":0", ":0", ":0");
        assertTrue(allocated < 30_000, allocated + " bytes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET a ?",
                "SETEX a 100 ?",
                "MSET a ? b ?",
                "APPEND a ?",
                "SETRANGE a 5 ?",
                "HSET a f ?",
                "LPUSH a ?",
                "XADD a * f ?",
                "RESTORE a 9000 ? REPLACE",
                "MULTI;SET a ?;RPUSH b ?;EXEC"
            })
    void aLongArgumentLeavesNoGarbage(String template) {
        byte[] value = new byte[17 << 20];
        String payload = new String(DumpPayload.write(false, out -> out.string(value, 0, value.length)), ISO_8859_1);
        byte[] request = commands(template, payload).getBytes(ISO_8859_1);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        // The first request allocates the reused array, and a GC may drop it once more.
        for (int i = 0; i < 4 && least > value.length / 8; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            client.channel.writeInbound(Unpooled.wrappedBuffer(request));
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            server.runTasks();
        }
        assertTrue(keyspace.dataBytes() > value.length, lines::toString);
        assertTrue(least <= value.length / 8, least + " bytes");
    }

    @Test
    void reusedArraysKeepTheArgumentsApart() {
        String a = text(2_200_000);
        String b = text(2_100_000);
        send(command("RPUSH", "l", a, b) + command("HSET", "h", b, a) + command("SET", a, b) + command("GET", a)
                + command("HGET", "h", b) + "LPOP l 2\r\n");
        expect(":2", ":1", "+OK", b, a, a, b);
    }

    @Test
    void aLongArgumentMayExceedTheClientsShareOfTheHeap() {
        server.store.memory.headroom.setBounds(new MemoryBounds(48 << 20, 512 << 20));
        send(commands("MULTI;SET a ?;EXEC;STRLEN a", "x".repeat(20_000_000)));
        expect("+OK", "+QUEUED", "+OK", ":20000000");
    }

    @Test
    void aRequestThatDoesNotFitGetsAnErrorAndAbortsItsTransaction() {
        server.store.memory.headroom.setBounds(new MemoryBounds(128 << 20, 190 << 20));
        send(commands("MULTI;SET a ? NX;EXEC;PING", "x".repeat(30 << 20)));
        String error = lines.remove(1);
        assertTrue(error.matches("-OOM not enough memory for a request .* 190 MB in total.*"), error);
        expect("+OK", "-EXECABORT Transaction discarded because of previous errors.", "+PONG");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MSET a ? b ?", "MULTI;SET a ?;SET b ?", "CLIENT PAUSE 100000 WRITE;SET a ?;SET b ?"})
    void aClosedClientLeavesNoArgumentBehind(String template) {
        String request = commands(template, text(2_500_000));
        send(request.substring(0, request.length() - 1000));
        assertTrue(allocatedBytes() >= 2_500_000);
        client.channel.close();
        server.new Peer(_ -> {}).send("CLIENT UNPAUSE");
    }

    @Test
    void anArgumentSurvivesTheReplacementOfTheDataset() {
        String value = text(900_000);
        String request = command("SET", "a", value);
        send(request.substring(0, 400_000));
        keyspace.adopt(Keyspace.of(keyspace.databaseCount()));
        send(request.substring(400_000) + "GET a\r\n");
        expect("+OK", value);
        assertEquals(value.length(), keyspace.offHeapBytes());
    }

    @Test
    void unusedArraysAreDropped() {
        InputArrays arrays = new InputArrays();
        byte[] array = arrays.take(100_000);
        arrays.giveBack(array);
        arrays.dropUnused();
        assertSame(array, arrays.take(90_000));
        arrays.giveBack(array);
        arrays.dropUnused();
        arrays.dropUnused();
        assertNotSame(array, arrays.take(100_000));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHeldReplyKeepsADeletedValue(boolean closes) {
        String value = text(600_000);
        send(command("SET", "a", value));
        expect("+OK");
        server.disk.start();
        client.send("GETDEL a");
        assertEquals(value.length(), allocatedBytes());
        expect();
        if (closes) {
            client.channel.close();
        } else {
            server.syncAll();
            expect(value);
        }
    }

    @Test
    void aStalledReaderPinsUntilItCloses() {
        send(command("SET", "a", text(3_000_000)));
        GatedServer.Peer slow = server.new Peer(lines::add);
        slow.stall();
        slow.send("GET a", "GETRANGE a 0 50000", "GET a");
        client.send("DEL a");
        assertEquals(3_000_000, allocatedBytes());
        slow.channel.close();
    }

    @Test
    void repliesThatShareCurrentDataMayExceedTheClientsShareOfTheHeap() {
        int length = 8 << 20;
        client.send("SETRANGE a " + (length - 1) + " x");
        long budget = server.store.memory.headroom.clientBytesMax();
        GatedServer.Peer slow = server.new Peer(lines::add);
        slow.stall();
        slow.send("MGET" + " a".repeat((int) (budget / length) + 2));
        server.store.memory.clients.evict();
        assertTrue(slow.connection.session().replies().output().sharedBytes() > budget);
        client.send("CONFIG SET maxmemory-clients 1mb");
        server.store.memory.clients.evict();
        assertFalse(slow.channel.isOpen());
    }

    @ParameterizedTest
    @ValueSource(strings = {"CLIENT REPLY OFF", "CONFIG SET client-output-buffer-limit 'normal 100kb 0 0'"})
    void aDiscardedReplyLeavesNoPin(String setup) {
        send(command("MSET", "a", text(600_000), "b", text(60_000)));
        client.send(setup);
        lines.clear();
        client.send("MGET a b b b b b b a");
        expect();
    }

    @Test
    void aZeroCopyReplyCountsTowardsTheOutputLimit() {
        send(command("SET", "a", text(100_000)));
        client.send("CONFIG SET client-output-buffer-limit 'normal 50kb 0 0'");
        expect("+OK", "+OK");
        client.send("GET a");
        expect();
        assertFalse(client.channel.isOpen());
    }

    private long allocatedBytes() {
        keyspace.defragment(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
        return keyspace.allocatedBlobBytes();
    }

    private void send(String commands) {
        byte[] bytes = commands.getBytes(ISO_8859_1);
        for (int at = 0; at < bytes.length; ) {
            int count = Math.min(bytes.length - at, 1 + random.nextInt(1 << random.nextInt(20)));
            client.channel.writeInbound(Unpooled.wrappedBuffer(bytes, at, count));
            at += count;
        }
        server.runTasks();
    }

    private void expect(String... replies) {
        assertTrue(
                lines.equals(List.of(replies)),
                () -> "received lengths " + lines.stream().map(String::length).toList());
        lines.clear();
    }

    private String text(int length) {
        byte[] bytes = new byte[length / 2 + 1];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes).substring(0, length);
    }

    /** Encodes commands that are separated by semicolons, with the value in place of each question mark. */
    private static String commands(String template, String value) {
        return Stream.of(template.split(";"))
                .map(line -> command(Stream.of(line.split(" "))
                        .map(word -> word.equals("?") ? value : word)
                        .toArray(String[]::new)))
                .collect(Collectors.joining());
    }

    private static String command(String... arguments) {
        StringBuilder resp = new StringBuilder("*" + arguments.length + "\r\n");
        for (String argument : arguments) {
            resp.append('$')
                    .append(argument.length())
                    .append("\r\n")
                    .append(argument)
                    .append("\r\n");
        }
        return resp.toString();
    }
}
