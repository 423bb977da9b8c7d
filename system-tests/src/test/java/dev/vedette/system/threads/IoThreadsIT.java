package dev.vedette.system.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Behaviour that depends on a socket's state, without I/O threads and with every socket on them. */
class IoThreadsIT {

    @Nested
    class OneThread extends Cases {
        OneThread() {
            super(1);
        }
    }

    @Nested
    class FourThreads extends Cases {
        FourThreads() {
            super(4);
        }

        @Test
        void aClientThatEndsItsOutputGetsAllItsReplies() throws IOException {
            try (TestClient client =
                    startServer("appendonly yes\nappendfsync always").connect()) {
                client.text("SET", "k", "v");
                client.write(bytes("SET k v\r\n".repeat(5000)));
                client.endOutput();
                assertEquals("+OK\r\n".repeat(5000), client.readToEnd());
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Cases {
        private static final String MEGABYTE = "x".repeat(1 << 20);

        private final int threads;
        private final List<TestClient> clients = new ArrayList<>();
        private Servers servers;
        private Node node;
        private TestClient admin;

        Cases(int threads) {
            this.threads = threads;
        }

        @BeforeAll
        void start(@TempDir Path folder) throws IOException {
            servers = new Servers(folder);
            node = startServer("");
            admin = node.connect();
            admin.text("SET", "large", MEGABYTE);
            assertEquals(threads > 1 ? "1" : "0", admin.info("server", "io_threads_active"));
        }

        Node startServer(String more) throws IOException {
            return servers.start(
                    Maker.VEDETTE,
                    "io-threads " + threads,
                    "events-per-io-thread 0",
                    "busy-reply-threshold 10",
                    "client-query-buffer-limit 4mb",
                    "client-output-buffer-limit pubsub 2mb 0 0",
                    more);
        }

        @AfterEach
        void hangUp() throws IOException {
            for (TestClient client : clients) {
                client.close();
            }
            clients.clear();
            awaitClients(1);
        }

        @AfterAll
        void stop() throws IOException {
            admin.close();
            servers.close();
            assertFalse(node.log().contains("Bug in"), node.log());
        }

        /** A socket moves with its first reply. */
        TestClient connect() throws IOException {
            TestClient client = node.connect();
            clients.add(client);
            client.text("PING");
            return client;
        }

        private void awaitClients(int count) {
            Eventually.equal("clients", Integer.toString(count), () -> admin.info("clients", "connected_clients"));
        }

        private long unsentBytes(String id) throws IOException {
            return Long.parseLong(admin.text("CLIENT", "LIST", "ID", id).replaceAll("(?s).* omem=(\\d+) .*", "$1"));
        }

        @Test
        void aDeletedValueIsFreedAfterItsLastSlowReader() throws IOException {
            String value = MEGABYTE.repeat(3);
            int pieces = 10;
            long before = largeValueBytes();
            for (int i = 0; i < pieces; i++) {
                admin.text("APPEND", "pinned", value);
            }
            TestClient reading = connect();
            Socket small = new Socket(node.host(), node.port());
            small.setReceiveBufferSize(64 << 10); // The kernel could otherwise grow it to the size of the value.
            TestClient leaving = new TestClient(small);
            clients.add(leaving);
            leaving.text("PING");
            for (TestClient slow : List.of(reading, leaving)) {
                String id = slow.text("CLIENT", "ID");
                slow.send("GET", "pinned");
                // An I/O thread may not have reported yet that it has sent the previous reply.
                Eventually.match("the reply waits", () -> unsentBytes(id), unsent -> unsent > MEGABYTE.length());
            }
            admin.text("SETRANGE", "pinned", Integer.toString(value.length() * (pieces - 1)), "changed");
            admin.text("DEL", "pinned");
            assertTrue(value.repeat(pieces).equals(reading.read().text()), "the value as it was");
            long unsentAtLeast = (long) pieces * value.length() / 2;
            assertTrue(largeValueBytes() >= unsentAtLeast, "the unsent pages are kept");
            leaving.close();
            Eventually.match("freed", this::largeValueBytes, left -> left <= before);
        }

        private long largeValueBytes() throws IOException {
            return Long.parseLong(admin.info("memory", "mem_large_values"));
        }

        @Test
        void commandsWaitWhileRepliesAreUnread() throws IOException {
            TestClient slow = connect();
            String id = slow.text("CLIENT", "ID");
            slow.write(bytes("GET large\r\n".repeat(120) + "SET reached yes\r\n"));
            Eventually.match("replies pile up", () -> unsentBytes(id), unsent -> unsent > 8 << 20);
            assertEquals("0", admin.text("EXISTS", "reached"));
            for (int i = 0; i < 120; i++) {
                assertTrue(MEGABYTE.equals(slow.read().text()));
            }
            assertEquals("OK", slow.read().text());
            Eventually.equal("omem", 0L, () -> unsentBytes(id));
        }

        @Test
        void onlyTheSubscriberThatDoesNotReadIsClosed() throws IOException {
            for (int i = 0; i < 9; i++) {
                connect().text("SUBSCRIBE", "news");
            }
            String message = "m".repeat(20_000);
            int sent = 0;
            while (admin.text("PUBLISH", "news", message).equals("9")) {
                assertTrue(++sent < 5000, "no limit after 100 MB");
                for (TestClient reader : clients.subList(0, 8)) {
                    assertEquals(message, reader.read().elements().getLast().text());
                }
            }
            assertEquals("8", admin.text("PUBLISH", "news", "still there"));
        }

        @Test
        void unreadRepliesCountTowardsMaxmemoryClients() throws IOException {
            admin.text("CONFIG", "SET", "maxmemory-clients", "4mb");
            connect().write(bytes("GET large\r\n".repeat(50)));
            Eventually.equal("evicted", "1", () -> admin.info("stats", "evicted_clients"));
            admin.text("CONFIG", "SET", "maxmemory-clients", "0");
        }

        @Test
        void aBlockedClientThatGoesOnSendingIsClosed() throws IOException {
            TestClient client = connect();
            client.send("BLPOP", "nothing", "0");
            client.write(new byte[(4 << 20) + 1]);
            assertEquals("", client.readToEnd());
        }

        @Test
        void nothingIsLostThatComesWhileTheStoreStandsStill() throws IOException {
            TestClient client = connect();
            client.send("DEBUG", "SLEEP", "0.2");
            for (int i = 0; i < 12; i++) {
                client.send("APPEND", "appended", MEGABYTE);
            }
            assertEquals("OK", client.read().text());
            for (int i = 1; i <= 12; i++) {
                assertEquals(Integer.toString(i << 20), client.read().text());
            }
        }

        @Test
        void aBusyScriptIsReportedAndCanBeKilled() throws IOException {
            TestClient caller = connect();
            caller.send("EVAL", "while true do end", "0");
            Eventually.match("BUSY", () -> String.valueOf(admin.call("PING").text()), text -> text.startsWith("BUSY"));
            caller.send("ECHO", "behind");
            admin.text("SCRIPT", "KILL");
            assertTrue(caller.read().isError());
            assertEquals("behind", caller.read().text());
        }

        @Test
        void monitorsAndCachesHearOfAWrite() throws IOException {
            TestClient cache = connect();
            cache.text("HELLO", "3");
            cache.text("CLIENT", "TRACKING", "ON");
            cache.text("GET", "cached");
            TestClient monitor = connect();
            monitor.text("MONITOR");
            admin.text("SET", "cached", "1");
            assertEquals("invalidate", cache.read().elements().getFirst().text());
            assertTrue(String.valueOf(monitor.read().text()).endsWith("\"SET\" \"cached\" \"1\""));
        }

        @Test
        void aProtocolErrorComesBehindTheRepliesBeforeIt() throws IOException {
            TestClient client = connect();
            client.write(bytes("*1\r\n$4\r\nPING\r\n*1\r\n+PING\r\n"));
            assertEquals("+PONG\r\n-ERR Protocol error: expected '$', got '+'\r\n", client.readToEnd());
        }

        @Test
        void aClientThatHasNotLoggedInMaySendLittle() throws IOException {
            admin.text("CONFIG", "SET", "requirepass", "secret");
            try (TestClient stranger = node.connect()) {
                assertTrue(stranger.call("PING").isError());
                stranger.send("DEL a b c d e f g h i j k".split(" ", -1));
                assertEquals("-ERR Protocol error: unauthenticated multibulk length\r\n", stranger.readToEnd());
            } finally {
                admin.text("CONFIG", "SET", "requirepass", "");
            }
        }

        @Test
        void commandsInsideAValueAreData() throws IOException {
            String inner = "*1\r\n$4\r\nQUIT\r\n";
            for (int before : List.of(10, 50_000)) {
                TestClient client = connect();
                String id = client.text("CLIENT", "ID");
                client.write(bytes("*2\r\n$4\r\nECHO\r\n$" + (before + inner.length()) + "\r\n" + "x".repeat(before)));
                Eventually.match(
                        "the first part is read",
                        () -> admin.text("CLIENT", "LIST", "ID", id).replaceAll("(?s).* qbuf=(\\d+) .*", "$1"),
                        held -> Long.parseLong(held) >= before);
                client.write(bytes(inner + "\r\n"));
                assertEquals("x".repeat(before) + inner, client.read().text());
            }
        }

        @Test
        void syncIsRefusedBehindUnsentRepliesOnly() throws IOException {
            TestClient client = connect();
            client.write(bytes("PING\r\nSYNC\r\n"));
            assertEquals("PONG", client.read().text());
            assertEquals(
                    "ERR SYNC and PSYNC are invalid with pending output",
                    client.read().text());
            client.send("PSYNC", "?", "-1");
            node.awaitInfo("replication", "connected_slaves", "1");
            client.close();
            node.awaitInfo("replication", "connected_slaves", "0");
        }

        @Test
        void clientsOutliveTheirPortAndEndWithTheServer() throws Exception {
            Node other = startServer("");
            try (TestClient client = other.connect()) {
                client.text("PING");
                int port = Ports.reserve();
                client.text("CONFIG", "SET", "port", Integer.toString(port));
                Eventually.holds("it listens at the new port", () -> new TestClient(port).close());
                assertEquals("PONG", client.text("PING"));
                other.signal("TERM");
                assertEquals("", client.readToEnd());
                assertEquals(0, other.awaitExit());
            }
        }
    }
}
