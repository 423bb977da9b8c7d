package dev.vedette.client;

import static dev.vedette.client.ScriptedServer.WAIT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.net.HostNames;
import dev.vedette.testkit.KeepAliveTimer;
import dev.vedette.testkit.Ports;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Connects to loopback addresses through a name server that the test controls. */
@ExtendWith(VertxExtension.class)
class ConnectByNameIT {

    private static final String OLD_IP = "127.0.0.2";
    private static final String NEW_IP = "127.0.0.3";

    private final Endpoint.Tcp endpoint = Endpoint.of("db.test", Ports.reserve());
    private final List<AutoCloseable> sockets = new ArrayList<>();
    private volatile CompletableFuture<String> record = CompletableFuture.completedFuture(OLD_IP);
    private final HostNames names = new HostNames(this::query, System::nanoTime, Thread::startVirtualThread);
    private Client client;

    private List<InetAddress> query(String host) throws UnknownHostException {
        String ip = record.join();
        if (ip.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return List.of(InetAddress.ofLiteral(ip));
    }

    @BeforeEach
    void start(Vertx vertx) {
        client = new Client(vertx, ClientOptions.connectingWithin(10 * WAIT_MILLIS), names);
    }

    @AfterEach
    void stop() throws Exception {
        record.complete("");
        for (AutoCloseable socket : sockets) {
            socket.close();
        }
    }

    private ServerSocket listen(String ip, int backlog) throws IOException {
        ServerSocket listener = new ServerSocket(endpoint.port(), backlog, InetAddress.ofLiteral(ip));
        sockets.add(listener);
        return listener;
    }

    private Future<String> connect() {
        return client.openSocket(endpoint).map(socket -> socket.remoteAddress().hostAddress());
    }

    private static <T> T await(Future<T> result) throws TimeoutException {
        return result.await(WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Test
    void connectsWhileTheNameServerFailsOrIsSilent() throws Exception {
        ServerSocket listener = listen(OLD_IP, 50);
        assertEquals(OLD_IP, await(connect()));
        try (Socket accepted = listener.accept()) {
            KeepAliveTimer.awaitAtPeerOf(accepted, 300);
        }
        record = CompletableFuture.completedFuture("");
        assertEquals(OLD_IP, await(connect()));
        record = new CompletableFuture<>();
        assertEquals(OLD_IP, await(connect()));
    }

    @Test
    void leavesAnAddressThatDropsPackets() throws Exception {
        listen(OLD_IP, 1);
        listen(NEW_IP, 50);
        // Linux drops further attempts once the backlog has one more connection than its size.
        await(connect());
        await(connect());
        record = new CompletableFuture<>();
        Future<String> connecting = connect();
        record.completeOnTimeout(NEW_IP, 500, TimeUnit.MILLISECONDS).join();
        assertEquals(NEW_IP, await(connecting));
    }

    @Test
    void aNameThatHasNeverResolvedIsNamedAsTheCause() {
        record = new CompletableFuture<>();
        Exception silent = assertThrows(Exception.class, () -> await(client.connect(endpoint, Login.NONE, 50)));
        assertEquals("its name does not resolve (db.test: the DNS lookup timed out)", ConnectFailures.describe(silent));
        record.complete("");
        assertThrows(UnknownHostException.class, () -> await(connect()));
    }
}
