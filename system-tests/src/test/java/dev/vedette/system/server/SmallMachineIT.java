package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server on a 512 MB machine keeps serving while other clients and their data try to exhaust its memory. */
class SmallMachineIT {

    private static final int PATIENCE_MILLIS = 10_000;
    private static final String PONG = "+PONG\r\n";

    @TempDir
    Path directory;

    private RunningProgram server;
    private int port;
    private final List<Socket> greedy = new ArrayList<>();

    @BeforeEach
    void start() throws IOException {
        port = Ports.reserve();
        server = Program.bin("vedette-server", "--port", Integer.toString(port), "--save", "", "--warm-up", "no")
                .javaOptions("-XX:MaxRAM=512m")
                .in(directory)
                .start();
        server.awaitPong(port);
    }

    @AfterEach
    void end() throws IOException {
        for (Socket socket : greedy) {
            socket.close();
        }
        server.close();
    }

    private String ask(String command) throws IOException {
        try {
            return TestClient.exchange(port, command + "\r\n", "\r\n");
        } catch (IOException lost) {
            throw new IOException(server.out() + server.err(), lost);
        }
    }

    /** Writes until the server stops reading or disconnects. */
    private void send(byte[] head, byte[] again, int times) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        greedy.add(socket);
        Thread.ofVirtual().start(() -> {
            try {
                OutputStream out = socket.getOutputStream();
                out.write(head);
                for (int i = 0; i < times; i++) {
                    out.write(again);
                }
            } catch (IOException refused) {
                // The server may disconnect this client.
            }
        });
    }

    /** Long enough for the greedy clients to fill the heap many times. */
    private void othersAreServed() throws IOException {
        Awaitility.await()
                .during(Duration.ofSeconds(4))
                .atMost(Eventually.LIMIT)
                .untilAsserted(() -> assertEquals(PONG, ask("PING")));
        assertEquals("+OK\r\n", ask("SET mine 1"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void clientsThatDoNotReadTheirReplies() throws Exception {
        ask("SETRANGE big 99999 x");
        for (int i = 0; i < 20; i++) {
            send(new byte[0], bytes("GET big\r\n"), 20_000);
        }
        othersAreServed();
    }

    /** Like redis-py and Jedis, this client reads only after it has sent everything. The replies would not fit. */
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aPipelineThatIsSentBeforeItIsRead() throws Exception {
        String key = "k".repeat(100);
        String value = "v".repeat(2000);
        int count = 250_000;
        try (TestClient client = new TestClient(port)) {
            client.text("SET", key, value);
            client.write(bytes(("GET " + key + "\r\n").repeat(count)));
            for (int i = 0; i < count; i++) {
                assertEquals(value, client.read().text());
            }
        }
    }

    @Test
    void aHundredSuchClientsThatAreReadInOneTurn() throws Exception {
        ask("SET big " + "x".repeat(60_000));
        for (int i = 0; i < 100; i++) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
            greedy.add(socket);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write(bytes("PING\r\n"));
            assertEquals(PONG.length(), socket.getInputStream().readNBytes(PONG.length()).length);
        }
        server.signal("STOP");
        for (Socket socket : greedy) {
            socket.getOutputStream().write(bytes("GET big\r\n".repeat(2000)));
        }
        server.signal("CONT");
        othersAreServed();
    }

    @Test
    void scriptsThatPassLongValues() throws Exception {
        String script = """
                redis.call('set', KEYS[1], ARGV[1])
                for i = 1, 3 do cmsgpack.pack(ARGV[1]) end
                return redis.call('get', KEYS[1])
                """;
        try (TestClient client = new TestClient(port)) {
            client.text("CONFIG", "SET", "maxmemory", "200mb", "maxmemory-policy", "allkeys-lru");
            for (int i = 0; i < 16; i++) {
                String value = "x".repeat((15 << 20) + i);
                assertEquals(
                        value.length(),
                        client.text("EVAL", script, "1", "key" + i, value).length());
            }
            assertPeakFitsTheMachine(client);
        }
    }

    private static void assertPeakFitsTheMachine(TestClient client) throws IOException {
        String status = Files.readString(Path.of("/proc", client.info("server", "process_id"), "status"));
        long peakKilobytes = Long.parseLong(status.replaceAll("(?s).*VmHWM:\\s*(\\d+).*", "$1"));
        assertTrue(peakKilobytes < 512 << 10, status);
    }

    /** Returns the number of rejected writes. */
    private static long fill(TestClient client, String prefix, String value) throws IOException {
        long rejected = 0;
        for (int first = 0; first < 12_000; first += 100) {
            List<byte[][]> writes = IntStream.range(first, first + 100)
                    .mapToObj(i -> new byte[][] {bytes("SET"), bytes(prefix + i), bytes(value)})
                    .toList();
            rejected += client.pipeline(writes).stream()
                    .filter(reply -> reply.isError())
                    .count();
        }
        return rejected;
    }

    /** The subscribers' buffers evict most keys. Their memory must be back with the OS when the cache grows again. */
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aCacheIsRefilledAfterItsSlowSubscribersAreDisconnected() throws Exception {
        String value = "v".repeat(20_000);
        try (TestClient client = new TestClient(port)) {
            client.text("CONFIG", "SET", "maxmemory", "201mb", "maxmemory-policy", "allkeys-lru");
            fill(client, "old:", value);
            for (int i = 0; i < 20; i++) {
                send(bytes("SUBSCRIBE news\r\n"), new byte[0], 0);
            }
            Awaitility.await()
                    .atMost(Eventually.LIMIT)
                    .untilAsserted(() -> assertEquals("20", client.info("clients", "pubsub_clients")));
            byte[][] publish = {bytes("PUBLISH"), bytes("news"), bytes("m".repeat(4000))};
            while (!client.info("clients", "pubsub_clients").equals("0")) {
                client.pipeline(Collections.nCopies(100, publish));
            }
            long heldBytes = Long.parseLong(client.info("memory", "used_memory_rss"))
                    - Long.parseLong(client.info("memory", "used_memory"));
            fill(client, "new:", value);

            assertEquals(value, client.text("GET", "new:11999"));
            assertTrue(heldBytes < 250 << 20, heldBytes + " resident bytes beside the data");
            assertPeakFitsTheMachine(client);
        }
    }

    /** Attaches a replica that never reads, and has no output limit. */
    private void stallReplica(TestClient client) throws IOException {
        client.text("CONFIG", "SET", "client-output-buffer-limit", "replica 0 0 0", "repl-diskless-sync-delay", "0");
        client.text("CONFIG", "SET", "rdbcompression", "no"); // Otherwise the snapshot fits into the socket's buffer.
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        greedy.add(socket);
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.getOutputStream().write(bytes("REPLCONF listening-port 1 capa eof\r\n"));
        assertArrayEquals(bytes("+OK\r\n"), socket.getInputStream().readNBytes(5));
        socket.getOutputStream().write(bytes("PSYNC ? -1\r\n"));
        Awaitility.await()
                .atMost(Eventually.LIMIT)
                .untilAsserted(() -> assertEquals("1", client.info("persistence", "rdb_bgsave_in_progress")));
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aCacheGivesUpOnlyTheFirstAttemptAtAStalledFullSync() throws Exception {
        String value = "v".repeat(20_000);
        try (TestClient client = new TestClient(port)) {
            client.text("CONFIG", "SET", "maxmemory", "113mb", "maxmemory-policy", "allkeys-lru");
            fill(client, "old:", value);
            stallReplica(client);
            fill(client, "first:", value);
            Awaitility.await()
                    .atMost(Eventually.LIMIT)
                    .untilAsserted(() -> assertEquals("0", client.info("persistence", "rdb_bgsave_in_progress")));
            assertTrue(server.out().contains("that it is behind do not fit in memory"), server.out());
            Awaitility.await().atMost(Eventually.LIMIT).untilAsserted(() -> assertEquals("+OK\r\n", ask("SET mine 1")));

            stallReplica(client);
            assertNotEquals(0, fill(client, "second:", value));
            assertEquals("1", client.info("replication", "connected_slaves"));
            assertPeakFitsTheMachine(client);
        }
    }

    /** PUBLISH is replicated, and is not rejected when the memory is full. */
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void messagesForAStalledReplica() throws Exception {
        String value = "v".repeat(20_000);
        try (TestClient client = new TestClient(port)) {
            fill(client, "key:", value);
            stallReplica(client);
            for (int i = 0; i < 200; i++) {
                client.pipeline(Collections.nCopies(100, new byte[][] {bytes("PUBLISH"), bytes("news"), bytes(value)}));
            }

            assertTrue(server.out().contains("that it is behind do not fit in memory"), server.out());
            assertEquals("OK", client.text("SET", "mine", "1"));
            assertPeakFitsTheMachine(client);
        }
    }

    @Test
    void transactionsThatNeverEnd() throws Exception {
        for (int i = 0; i < 5; i++) {
            send(bytes("MULTI\r\n"), bytes("SET a 1\r\n".repeat(1000)), 10_000);
        }
        othersAreServed();
    }

    @Test
    void commandsThatAreSentByHalf() throws Exception {
        byte[] part = bytes("x".repeat(1 << 20));
        for (int i = 0; i < 10; i++) {
            send(bytes("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$500000000\r\n"), part, 100);
            send(bytes("*1000000\r\n$4\r\nMSET\r\n"), bytes("$30000\r\n" + "x".repeat(30_000) + "\r\n"), 3000);
        }
        othersAreServed();
    }

    @Test
    void dataWithoutMaxmemory() throws Exception {
        byte[] value = bytes("$100000\r\n" + "x".repeat(100_000) + "\r\n");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            InputStream in = socket.getInputStream();
            OutputStream out = socket.getOutputStream();
            String reply = "+OK";
            int written = 0;
            while (reply.startsWith("+OK") && written < 10_000) {
                String key = "key:" + written++;
                out.write(bytes("*3\r\n$3\r\nSET\r\n$" + key.length() + "\r\n" + key + "\r\n"));
                out.write(value);
                byte[] read = new byte[200];
                reply = new String(read, 0, in.read(read), StandardCharsets.US_ASCII);
            }
            assertTrue(reply.startsWith("-OOM"), reply);
            assertTrue(written > 1500, written + " values of 100 KB");
        } catch (SocketTimeoutException | SocketException silent) {
            throw new AssertionError(server.out(), silent);
        }
        assertTrue(server.out().contains("Memory is nearly full"), server.out());
        assertEquals("+OK\r\n", ask("SAVE"));
        assertEquals(":1\r\n", ask("DEL key:1"));
    }
}
