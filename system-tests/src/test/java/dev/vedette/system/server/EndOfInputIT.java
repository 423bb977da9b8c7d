package dev.vedette.system.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Sampled;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The end of a real connection, on each transport. Writes wait for an fsync, and a script waits for its own task. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EndOfInputIT {

    private static final int WRITES = 2000;
    private static final int CONNECTIONS = 5;

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0} transport, io-threads {1}, {2}")
    @CsvSource({
        "best, 1, boringssl",
        "best, 2, jdk",
        "epoll, 1, jdk",
        "epoll, 2, boringssl",
        "nio, 1, jdk",
        "nio, 2, jdk"
    })
    @Sampled(oneIn = 3)
    void everyCommandBeforeTheEndRuns(String transport, int ioThreads, String tlsLibrary) throws Exception {
        Certificates certificates = Certificates.in(directory.resolve("tls")).issue("node");
        int tlsPort = Ports.reserve();
        Path unixSocket = directory.resolve("socket");
        List<String> config = new ArrayList<>(certificates.directives("node"));
        config.addAll(List.of("tls-port " + tlsPort, "tls-auth-clients no", "tls-library " + tlsLibrary));
        config.addAll(List.of("unixsocket " + unixSocket, "save \"\"", "appendonly yes", "appendfsync always"));
        config.addAll(List.of("io-threads " + ioThreads, "events-per-io-thread 0"));
        try (Node server = new Node(Maker.VEDETTE, Node.Kind.SERVER, directory.resolve("server"), Ports.reserve())) {
            server.configure(config);
            server.setVariable("VEDETTE_TRANSPORT", transport);
            server.start();
            server.awaitServing();
            Callable<Socket> plain = () -> new Socket(InetAddress.getLoopbackAddress(), server.port());
            Callable<Socket> tls = () -> certificates.connect(tlsPort);

            closeAfterWrites(server, plain, "muted", "CLIENT REPLY OFF\r\n");
            closeAfterWrites(server, plain, "unread", "");
            closeAfterWrites(server, tls, "tls-muted", "CLIENT REPLY OFF\r\n");
            closeAfterWrites(server, tls, "tls-unread", "");
            halfCloseAfterWrites(plain, "plain");
            try (Socket tcp = new Socket(InetAddress.getLoopbackAddress(), tlsPort);
                    TestClient client = new TestClient(certificates.encrypt(tcp))) {
                client.write(writes("tls-fin"));
                tcp.shutdownOutput();
                assertReplies("TLS without close_notify", client.readToEnd());
            }
            if (tlsLibrary.equals("jdk")) {
                halfCloseAfterWrites(tls, "tls"); // BoringSSL sends nothing after the peer's close_notify
            }
            for (int i = 0; i < CONNECTIONS; i++) {
                assertReplies("unix", halfCloseAfter(unixSocket, writes("unix" + i)));
            }
            // This reply exceeds the socket's buffer, so the server must wait for the socket after the end of the
            // input.
            byte[] request = "SETRANGE long 7999999 x\r\nGET long\r\n".getBytes(US_ASCII);
            assertEquals(8_000_022, halfCloseAfter(unixSocket, request).length());
            try (TestClient probe = new TestClient(tlsPort)) {
                probe.endOutput();
                assertEquals("", probe.readToEnd());
            }
            server.awaitInfo("clients", "connected_clients", "1");
            assertFalse(server.log().contains("Bug in"), server.log());
        }
    }

    private static String halfCloseAfter(Path unixSocket, byte[] request) throws IOException {
        try (SocketChannel unix = SocketChannel.open(UnixDomainSocketAddress.of(unixSocket))) {
            unix.write(ByteBuffer.wrap(request));
            unix.shutdownOutput();
            return new String(Channels.newInputStream(unix).readAllBytes(), US_ASCII);
        }
    }

    private static byte[] writes(String key) {
        return ("EVAL \"return 0\" 0\r\n" + ("INCR " + key + "\r\n").repeat(WRITES)).getBytes(US_ASCII);
    }

    private static void assertReplies(String kind, String received) {
        StringBuilder replies = new StringBuilder();
        for (int i = 0; i <= WRITES; i++) {
            replies.append(':').append(i).append("\r\n");
        }
        assertTrue(
                received.contentEquals(replies),
                kind + ": " + received.length() + " of " + replies.length() + " bytes");
    }

    /** A client that leaves replies unread resets the connection. */
    private static void closeAfterWrites(Node server, Callable<Socket> connect, String key, String first)
            throws Exception {
        for (int i = 0; i < CONNECTIONS; i++) {
            try (TestClient client = new TestClient(connect.call())) {
                client.text("PING"); // the socket moves to an I/O loop with its first reply
                client.write((first + new String(writes(key), US_ASCII)).getBytes(US_ASCII));
            }
        }
        Eventually.equal(key, Integer.toString(CONNECTIONS * WRITES), () -> TestClient.text(server.port(), "GET", key));
    }

    private static void halfCloseAfterWrites(Callable<Socket> connect, String key) throws Exception {
        for (int i = 0; i < CONNECTIONS; i++) {
            try (TestClient client = new TestClient(connect.call())) {
                client.write(writes(key + i));
                client.endOutput();
                assertReplies(key, client.readToEnd());
            }
        }
    }

    @Test
    void aSentinelRepliesToAClientThatHasHalfClosed() throws IOException {
        try (Node sentinel = new Node(Maker.VEDETTE, Node.Kind.SENTINEL, directory, Ports.reserve())) {
            sentinel.configure(List.of());
            sentinel.start();
            sentinel.awaitServing();
            for (int i = 0; i < 20; i++) {
                try (TestClient client = sentinel.connect()) {
                    client.write("PING\r\nSENTINEL FLUSHCONFIG\r\nPING\r\n".getBytes(US_ASCII));
                    client.endOutput();
                    assertEquals("+PONG\r\n+OK\r\n+PONG\r\n", client.readToEnd());
                }
            }
            sentinel.awaitInfo("clients", "connected_clients", "1");
        }
    }

    @ParameterizedTest(name = "{0}, half-close: {1}")
    @CsvSource({"VEDETTE, false", "VEDETTE, true", "REDIS, false", "REDIS, true"})
    void aPausedWriteEndsWithItsConnection(Maker maker, boolean halfClose) throws IOException {
        try (Node server = InProcess.server(maker, directory);
                TestClient admin = server.connect()) {
            admin.text("CLIENT", "PAUSE", "600000", "WRITE");
            try (TestClient impatient = server.connect()) {
                impatient.write("PING\r\nINCR n\r\nINCR n\r\n".getBytes(US_ASCII));
                Eventually.equal("postponed clients", "1", () -> admin.info("clients", "blocked_clients"));
                if (halfClose) {
                    impatient.endOutput();
                    assertEquals("+PONG\r\n", impatient.readToEnd());
                }
            }
            Eventually.equal("postponed clients", "0", () -> admin.info("clients", "blocked_clients"));
            admin.text("CLIENT", "UNPAUSE");
            assertEquals("1", admin.text("INCR", "n"));
        }
    }

    @Test
    void disconnectedClientsWithWaitingCommandsDoNotExhaustMaxclients() throws IOException {
        try (Node server = InProcess.server(Maker.VEDETTE, directory, "maxclients 6");
                ServerSocket target = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TestClient mover = server.connect();
                TestClient admin = server.connect()) {
            admin.text("SET", "n", "0");
            mover.send("MIGRATE", "127.0.0.1", Integer.toString(target.getLocalPort()), "n", "0", "600000");
            Socket unresponsive = target.accept();
            for (int i = 0; i < 8; i++) {
                try (TestClient impatient = server.connect()) {
                    impatient.text("PING");
                    impatient.send("INCR", "n");
                }
                String waiting = Integer.toString(1 + Math.min(i + 1, 4));
                Eventually.equal("postponed clients", waiting, () -> admin.info("clients", "blocked_clients"));
            }
            server.awaitLog("Discarding the pending commands of the disconnected client");
            unresponsive.close();
            Eventually.equal("the last four writes", "4", () -> admin.text("GET", "n"));
        }
    }
}
