package dev.vedette.store.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.net.HostPort;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ServerConnectionsIT {

    private static final int LIMIT_MILLIS = (int) Eventually.LIMIT.toMillis();
    private static final Reply OK = new Reply.Simple("OK");

    @Test
    void replacesAStaleConnectionAndKeepsTheRepliesBeforeAFailure(Vertx vertx) throws Exception {
        try (ServerSocket target = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            target.setSoTimeout(LIMIT_MILLIS);
            HostPort address = new HostPort("127.0.0.1", target.getLocalPort());
            ServerConnections connections = new ServerConnections(vertx, () -> null);
            BlockingQueue<List<Reply>> results = new LinkedBlockingQueue<>();
            Handler<Void> request = _ -> connections.ask(
                    address,
                    LIMIT_MILLIS,
                    List.of(List.of("SELECT".getBytes(US_ASCII))),
                    commands("A", "B"),
                    results::add);

            vertx.runOnContext(request);
            try (Socket cached = target.accept()) {
                serve(cached, "SELECT", "+OK\r\n");
                serve(cached, "A", "-BUSYKEY\r\n");
                serve(cached, "B", "+OK\r\n");
                assertEquals(
                        List.of(OK, new Reply.Error("BUSYKEY"), OK), results.poll(LIMIT_MILLIS, TimeUnit.MILLISECONDS));
                vertx.runOnContext(request);
                serve(cached, "SELECT", "");
            }
            try (Socket fresh = target.accept()) {
                serve(fresh, "SELECT", "+OK\r\n");
                serve(fresh, "A", "+OK\r\n");
                serve(fresh, "B", "");
            }
            assertEquals(List.of(OK, OK), results.poll(LIMIT_MILLIS, TimeUnit.MILLISECONDS));
            assertEquals(0, connections.kept());
        }
    }

    private static List<StreamBytes> commands(String... names) {
        return Stream.of(names)
                .map(name -> StreamBytes.of(RespEncoder.command(name).getBytes()))
                .toList();
    }

    private static void serve(Socket peer, String command, String reply) throws IOException {
        byte[] expected = RespEncoder.command(command).getBytes();
        peer.setSoTimeout(LIMIT_MILLIS);
        assertArrayEquals(expected, peer.getInputStream().readNBytes(expected.length));
        peer.getOutputStream().write(reply.getBytes(US_ASCII));
    }
}
