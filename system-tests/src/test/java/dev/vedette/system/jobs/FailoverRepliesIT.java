package dev.vedette.system.jobs;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client that a failover disconnects receives its last replies and no connection reset, even if it keeps sending. */
@Isolated("a client has only 10 s to read its replies")
class FailoverRepliesIT {

    /** Longer than the socket buffers, so that its tail is still in the server's kernel after the last write. */
    private static final String JOB = "x".repeat(8 << 20);

    private static final int READ_BYTES = 16 * 1024;

    @ParameterizedTest(name = "{0} transport, io-threads {1}")
    @CsvSource({"best, 1", "best, 2", "epoll, 1", "epoll, 2", "nio, 1", "nio, 2"})
    void aPipeliningWorkerReceivesItsWholeJob(String transport, int ioThreads, @TempDir Path directory)
            throws Exception {
        Certificates certificates = Certificates.in(directory.resolve("tls")).issue("node");
        int tlsPort = Ports.reserve();
        List<String> config = new ArrayList<>(certificates.directives("node"));
        config.addAll(List.of("tls-port " + tlsPort, "tls-auth-clients no", "save \"\"", "loglevel verbose"));
        config.addAll(List.of("io-threads " + ioThreads, "events-per-io-thread 0"));
        try (Node server = new Node(Maker.VEDETTE, Node.Kind.SERVER, directory.resolve("server"), Ports.reserve())) {
            server.configure(config);
            server.setVariable("VEDETTE_TRANSPORT", transport);
            server.start();
            server.awaitServing();
            disconnectWorker(server, new Socket(InetAddress.getLoopbackAddress(), server.port()));
            disconnectWorker(server, certificates.connect(tlsPort));
            disconnectClientWithoutReplies(server);
            assertFalse(server.log().contains("Bug in"), server.log());
        }
    }

    private static void disconnectWorker(Node server, Socket socket) throws IOException {
        try (TestClient sentinel = server.connect();
                TestClient idle = server.connect();
                TestClient worker = new TestClient(socket)) {
            String idleId = idle.text("CLIENT", "ID");
            String workerId = worker.text("CLIENT", "ID");
            sentinel.call("LPUSH", "jobs", JOB);
            worker.send("RPOP", "jobs");
            Eventually.equal("the job is popped", "none", () -> sentinel.text("TYPE", "jobs"));
            kill(sentinel, idleId, workerId);

            assertEquals(("$" + JOB.length() + "\r\n" + JOB + "\r\n").length(), readWhileSending(socket));
            assertEquals("none", sentinel.text("TYPE", "late"));
            assertEquals("", idle.readToEnd());

            socket.close();
            awaitCloseBeforeTimeLimit(server, workerId, idleId);
        }
    }

    private static void disconnectClientWithoutReplies(Node server) throws IOException {
        try (TestClient sentinel = server.connect();
                TestClient idle = server.connect();
                TestClient writer = server.connect()) {
            String idleId = idle.text("CLIENT", "ID");
            String writerId = writer.text("CLIENT", "ID");
            writer.write("CLIENT REPLY OFF\r\nSET muted yes\r\n".getBytes(US_ASCII));
            Eventually.equal("replies are off", "string", () -> sentinel.text("TYPE", "muted"));
            kill(sentinel, idleId, writerId);
            awaitCloseBeforeTimeLimit(server, writerId, idleId);
        }
    }

    private static void kill(TestClient sentinel, String... clientIds) throws IOException {
        sentinel.call("CLIENT", "SETNAME", "sentinel-01234567-cmd");
        for (String id : clientIds) {
            sentinel.call("CLIENT", "KILL", "ID", id);
        }
    }

    /** The idle client was killed first, so the time limit would close its socket first. */
    private static void awaitCloseBeforeTimeLimit(Node server, String clientId, String idleId) throws IOException {
        server.awaitLog(closedLine(clientId));
        assertFalse(server.log().contains(closedLine(idleId)), server.log());
    }

    /** Returns the number of bytes before the end of the stream. */
    private static int readWhileSending(Socket socket) throws IOException {
        int total = 0;
        int count;
        do {
            socket.getOutputStream().write("INCR late\r\n".getBytes(US_ASCII));
            count = socket.getInputStream().readNBytes(READ_BYTES).length;
            total += count;
        } while (count == READ_BYTES);
        return total;
    }

    private static String closedLine(String clientId) {
        return "Client closed connection id=" + clientId + " ";
    }
}
