package dev.vedette.forward;

import static dev.vedette.forward.MockNode.inBackground;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.forward.MockNode.View;
import dev.vedette.net.HostNames;
import dev.vedette.net.KeepAlive;
import dev.vedette.net.VertxInternals;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.TransportChoice;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.KeepAliveTimer;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.TestClient;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.vertx.core.Vertx;
import io.vertx.core.spi.transport.Transport;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the forwarder against mocks. It is in this module because the native transports are. */
@Timeout(60)
@SuppressWarnings("NullAway.Init")
class ForwarderIT {

    static final List<String> TRANSPORTS = List.of("nio", "epoll", "io_uring");

    /** Shorter than the 30 s after which the forwarder closes a finished connection in any case. */
    private static final int TIMEOUT_MILLIS = 20_000;

    private final MockNode first = new MockNode();
    private final MockNode second = new MockNode();
    private final MockNode sentinel = new MockNode();
    private final List<AutoCloseable> resources = new ArrayList<>(List.of(first, second, sentinel));
    private final RecordingLog log = new RecordingLog();
    private final AtomicInteger keepAlive = new AtomicInteger(KeepAlive.DEFAULT_SECONDS);
    private long waitMillis = TIMEOUT_MILLIS;
    private Vertx vertx;
    private Forwarder forwarder;
    private int port;

    private record Ends(Socket client, Socket server) {}

    ForwarderIT() throws IOException {
        sentinel.view = new View(first, 1);
        second.view = sentinel.view;
    }

    /** Allows three clients, and two stalled sockets. */
    private void start(String transport) {
        start(TransportChoice.of(transport).transport());
    }

    private void start(Transport transport) {
        vertx = VertxInternals.startWithoutServices(ProcessVertx.options(1), transport);
        List<Endpoint> seeds = List.of(Endpoint.of("127.0.0.1", sentinel.port));
        forwarder = new Forwarder(vertx, options(seeds), log);
        port = forwarder.listen("127.0.0.1", 0).await();
    }

    private ForwarderOptions options(List<Endpoint> seeds) {
        return new ForwarderOptions(
                "m",
                seeds,
                List.of(),
                () -> Login.NONE,
                () -> Login.NONE,
                () -> null,
                keepAlive::get,
                3,
                128 << 10,
                waitMillis);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
        try {
            awaitField("connected_clients:0");
        } finally {
            forwarder.close().eventually(vertx::close);
        }
    }

    private void awaitField(String field) {
        Eventually.match(field, forwarder::info, info -> info.contains("forwarder_" + field + "\r\n"));
    }

    private Socket send(String command) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        resources.add(socket);
        new TestClient(socket).send(command);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private Ends connect() throws Exception {
        return new Ends(send("TAKE"), first.taken.take());
    }

    private static void assertReply(Object end, Socket socket) throws IOException {
        String reply = String.valueOf(new TestClient(socket).read().text());
        assertTrue(reply.endsWith(end.toString()), reply);
    }

    private void switchTo(MockNode master, int epoch) {
        sentinel.view = new View(master, epoch);
        awaitField("master:127.0.0.1:" + master.port);
    }

    /** The polls are the forwarder's clock. They are 100 ms apart. */
    private static void awaitPolls(MockNode node, int count) {
        int wanted = node.polls.get() + count;
        Eventually.match("polls", node.polls::get, polls -> polls >= wanted);
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    private static Thread flood(Socket socket, int chunkBytes) {
        return inBackground(() -> {
            byte[] chunk = new byte[chunkBytes];
            while (true) {
                socket.getOutputStream().write(chunk);
            }
        });
    }

    private void assertTransfer(byte[] bytes, Socket from, Socket to) throws IOException {
        inBackground(() -> {
            from.getOutputStream().write(bytes);
            from.shutdownOutput();
        });
        awaitPolls(sentinel, 2);
        assertArrayEquals(bytes, to.getInputStream().readAllBytes());
    }

    @ParameterizedTest
    @FieldSource("TRANSPORTS")
    void forwardsLargeValuesAndAHalfCloseToSlowReaders(String transport) throws Exception {
        start(transport);
        Ends ends = connect();
        assertTransfer(random(16 << 20), ends.client, ends.server);
        assertTransfer(random(16 << 20), ends.server, ends.client);
        awaitField("connected_clients:0");
    }

    @ParameterizedTest
    @FieldSource("TRANSPORTS")
    void passesOnAResetDuringBackpressure(String transport) throws Exception {
        start(transport);
        Ends download = connect();
        Ends upload = connect();
        flood(download.server, 1 << 16);
        flood(upload.client, 1 << 16);
        awaitPolls(sentinel, 2);
        new TestClient(download.client).reset();
        new TestClient(upload.server).reset();
        assertEquals("", new TestClient(download.server).readToEnd());
        assertEquals("", new TestClient(upload.client).readToEnd());
    }

    @Test
    void aSlowReaderGetsItsLastRepliesAfterTwoSwitches() throws Exception {
        start("");
        Ends ends = connect();
        byte[] replies = random(16 << 20);
        inBackground(() -> ends.server.getOutputStream().write(replies));
        assertEquals(replies[0], (byte) ends.client.getInputStream().read());
        switchTo(second, 2);
        new TestClient(ends.client).send("LATE");
        assertReply(second.port, send("PING"));
        switchTo(first, 3);
        awaitPolls(sentinel, 11);
        assertEquals(replies.length - 1, ends.client.getInputStream().readAllBytes().length);
        assertEquals(-1, ends.server.getInputStream().read());
    }

    @Test
    void aRecentCommandGetsTimeForItsReply() throws Exception {
        start("");
        assertReply(first.port, send("PING"));
        long before = System.nanoTime();
        Ends ends = connect();
        switchTo(second, 2);
        assertEquals(-1, ends.client.getInputStream().read());
        assertTrue(System.nanoTime() - before >= TimeUnit.SECONDS.toNanos(2));
    }

    @Test
    void aSlowReaderThatKeepsSendingIsNotReset() throws Exception {
        start("");
        Ends ends = connect();
        byte[] replies = random(512 << 10);
        flood(ends.client, 1);
        inBackground(() -> {
            ends.server.getOutputStream().write(replies);
            ends.server.shutdownOutput();
        });
        awaitPolls(sentinel, 12);
        assertArrayEquals(replies, ends.client.getInputStream().readAllBytes());
    }

    @Test
    void aDemotionEndsEvenABusySubscriptionBeforeTheSentinelsNotice() throws Exception {
        start("");
        Ends ends = connect();
        first.info = "role:slave";
        int messages = 0;
        do {
            assertTrue(messages < 100, "the connection is still open");
            awaitPolls(sentinel, 1);
            ends.server.getOutputStream().write('m');
            messages++;
        } while (ends.client.getInputStream().read() != -1);
        assertEquals("the master has become a replica", forwarder.obstacle());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "role:slave",
                "role:master\r\nmaster_failover_state:waiting-for-sync",
                "role:master\r\nquorum_status:waiting",
                "role:master\r\nquorum_status:blocked\r\nquorum_blocked_reason:replicas_unresponsive",
                "role:master\r\nquorum_status:blocked\r\nquorum_blocked_reason:waiting_for_voters"
            })
    void newClientsWaitThroughAFailoverUnlessTheyGiveUp(String info) throws Exception {
        start("");
        Eventually.equal("the obstacle", "", forwarder::obstacle);
        first.info = info;
        Socket patient = send("PING");
        Socket impatient = send("PING");
        impatient.shutdownOutput();
        assertEquals(-1, impatient.getInputStream().read());
        log.await("before the client closed its side");
        awaitField("waiting_clients:1");
        switchTo(second, 2);
        assertReply(second.port, patient);
    }

    @ParameterizedTest
    @FieldSource("TRANSPORTS")
    void aLongCommandOfAClientThatHasGivenUpNeverRuns(String transport) throws Exception {
        first.info = "role:slave";
        start(transport);
        for (int i = 0; i < 3; i++) {
            Socket impatient = send("TAKE");
            impatient.getOutputStream().write(new byte[20 << 10]);
            impatient.shutdownOutput();
            assertEquals(-1, impatient.getInputStream().read());
        }
        log.await("before the client closed its side");
        assertTrue(first.taken.isEmpty());
    }

    @Test
    void aWaitingClientWhoseCloseWouldNotBeSeenIsClosed() throws Exception {
        first.info = "role:slave";
        waitMillis = 10L * TIMEOUT_MILLIS;
        start(TRANSPORTS.getFirst());
        Socket bulk = send("TAKE");
        bulk.getOutputStream().write(new byte[64 << 10]);
        assertEquals(-1, bulk.getInputStream().read());
        log.await("or filled the buffer");
        assertTrue(first.taken.isEmpty());
    }

    @Test
    void restsWhileItIsSubscribedAndFollowsAnEventAtOnce() throws Exception {
        sentinel.announces = true;
        start("");
        MockNode clock = new MockNode();
        resources.add(clock);
        List<Endpoint> seeds = List.of(Endpoint.of("127.0.0.1", clock.port));
        // This one may not subscribe, so it keeps polling.
        Forwarder polling = new Forwarder(vertx, options(seeds), log);
        try {
            Eventually.holds("the forwarder rests", () -> {
                int before = sentinel.polls.get();
                awaitPolls(clock, 5);
                assertTrue(before > 0 && sentinel.polls.get() == before);
            });
            int before = sentinel.polls.get();
            sentinel.view = new View(second, 2);
            sentinel.announce("+switch-master");
            awaitPolls(clock, 15);
            assertTrue(sentinel.polls.get() > before + 2, "the next poll at rest is seconds away");
            awaitField("master:127.0.0.1:" + second.port);
        } finally {
            polling.close().await();
        }
    }

    @Test
    void theWaitIsBounded() throws Exception {
        waitMillis = 100;
        sentinel.close();
        start("");
        assertEquals(-1, send("AUTH").getInputStream().read());
        log.await("no master was available for 100 ms: no sentinel has named a master");
        awaitField("rejected_connections:1");
    }

    @Test
    void aMasterThatIsOutOfMemoryStillGetsClients() throws Exception {
        first.info = "role:master\r\nquorum_status:blocked\r\nquorum_blocked_reason:out_of_memory";
        start("");
        assertReply(first.port, send("PING"));
    }

    @Test
    void aUserWithoutInfoStillNoticesADemotion() throws Exception {
        first.infoError = "-NOPERM no info";
        start("");
        Eventually.equal("the reason", "", forwarder::notReadyReason);
        first.info = "role:slave";
        Eventually.equal("the reason", "the master has become a replica", forwarder::notReadyReason);
    }

    @Test
    void isNotReadyWhileItCannotCheckTheMasterOrFollowAFailover() throws Exception {
        first.infoError = "-NOAUTH Authentication required.";
        start("");
        assertReply(first.port, send("PING"));
        Eventually.match("the reason", forwarder::notReadyReason, reason -> reason.contains("NOAUTH"));
        first.infoError = "";
        Eventually.equal("the reason", "", forwarder::notReadyReason);
        sentinel.close();
        Eventually.match("the reason", forwarder::notReadyReason, reason -> reason.startsWith("no sentinel"));
    }

    @ParameterizedTest
    @FieldSource("TRANSPORTS")
    void shortConnectionsReuseTheirSourcePortsAndKeepTheirReplies(String transport) throws Exception {
        start(transport);
        Set<Integer> sourcePorts = new HashSet<>();
        int reused = 0;
        // The kernel too reuses a port on loopback, but rarely many in a row.
        while (reused < 50) {
            Ends ends = connect();
            reused = sourcePorts.add(ends.server.getPort()) ? 0 : reused + 1;
            try (Socket client = ends.client;
                    Socket server = ends.server) {
                client.shutdownOutput();
                assertEquals(-1, server.getInputStream().read());
                server.getOutputStream().write('r');
                server.shutdownOutput();
                assertArrayEquals(new byte[] {'r'}, client.getInputStream().readAllBytes());
            }
            assertTrue(sourcePorts.size() < 10_000, "no port is reused");
        }
    }

    @Test
    void resolvesAReplicasNameBeforeAnyFailover() {
        sentinel.replicaHost = "localhost";
        start("nio");
        Eventually.equal("whether the name is known", true, () -> HostNames.SHARED.isKnown("localhost"));
    }

    @Test
    void withoutSourcePortsItClosesClientsNamesTheCauseAndRecovers() throws Exception {
        AtomicBoolean exhausted = new AtomicBoolean();
        start(VertxInternals.nio(
                () -> new NioSocketChannel() {
                    @Override
                    protected boolean doConnect(SocketAddress remote, SocketAddress local) throws Exception {
                        if (exhausted.get()) {
                            throw new BindException("Cannot assign requested address");
                        }
                        return super.doConnect(remote, local);
                    }
                },
                NioServerSocketChannel::new));
        Socket established = send("PING");
        assertReply(first.port, established);
        exhausted.set(true);
        Socket surplus = send("PING");
        surplus.setSoTimeout(TIMEOUT_MILLIS / 2);
        assertEquals(-1, surplus.getInputStream().read());
        log.await("no free source port");
        assertTrue(forwarder.notReadyReason().contains("no free source port"), forwarder.notReadyReason());
        new TestClient(established).send("PING");
        assertReply(first.port, established);
        exhausted.set(false);
        Eventually.equal("the reason, although no client connects", "", forwarder::notReadyReason);
        assertReply(first.port, send("PING"));
    }

    @ParameterizedTest
    @FieldSource("TRANSPORTS")
    void bothSocketsOfEachNewClientHaveTheCurrentKeepAlive(String transport) throws Exception {
        start(transport);
        for (int seconds : List.of(60, 0, 1000)) {
            keepAlive.set(seconds);
            Ends ends = connect();
            KeepAliveTimer.awaitAtPeerOf(ends.client, seconds);
            KeepAliveTimer.awaitAtPeerOf(ends.server, seconds);
        }
    }

    @Test
    void theReasonNamesTheCause() throws Exception {
        start("");
        assertReply(first.port, send("PING"));
        first.close();
        Eventually.equal("the reason", "the master is unreachable: connection refused", forwarder::notReadyReason);
    }

    @ParameterizedTest
    @FieldSource("TRANSPORTS")
    void aClientGetsTheMastersOwnRefusal(String transport) throws Exception {
        first.refusal = "-DENIED protected mode";
        start(transport);
        assertReply("DENIED protected mode", send("PING"));
    }

    @Test
    void keepsTheNewestEpochWhenItsOnlySeedFails() throws Exception {
        first.view = sentinel.view;
        sentinel.sentinels = List.of(first, second);
        start("");
        switchTo(second, 2);
        sentinel.close();
        awaitPolls(first, 3);
        assertReply(second.port, send("PING"));
        first.view = new View(first, 3);
        awaitField("master:127.0.0.1:" + first.port);
    }

    @Test
    void followsAGroupThatWasSetUpAgain() throws Exception {
        start("");
        assertReply(first.port, send("PING"));
        switchTo(second, 0);
    }

    @Test
    void limitsItsClients() throws Exception {
        start("");
        for (int i = 0; i < 3; i++) {
            connect();
        }
        try (Socket surplus = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertReply("ERR max number of clients reached", surplus);
        }
        log.await("the limit is 3 clients");
    }

    @ParameterizedTest
    @FieldSource("TRANSPORTS")
    void stuckClientsBlockNeitherOthersNorTheShutdown(String transport) throws Exception {
        start(transport);
        flood(connect().server, 1 << 16);
        flood(connect().client, 1 << 16);
        awaitPolls(sentinel, 5);
        Ends working = connect();
        flood(working.server, 1 << 16);
        awaitField("evicted_clients:1");
        working.client.getInputStream().skipNBytes(32 << 20);
        log.await("the buffers for slow connections are full");
        forwarder.close().await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
