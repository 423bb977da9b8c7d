package dev.vedette.launcher.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.internal.VertxInternal;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A node's Vert.x rests on internal classes, which an upgrade may change. */
class NodeVertxTest {

    @Test
    void acceptsOnItsOwnRingAndCloses() throws Exception {
        VertxInternal vertx = (VertxInternal) NodeVertx.start(1, System.getLogger("test"));
        try {
            assertEquals(
                    vertx.transport() instanceof OneRingTransport,
                    vertx.acceptorEventLoopGroup().equals(vertx.eventLoopGroup()));
            int port = vertx.createNetServer()
                    .connectHandler(socket -> socket.write("+"))
                    .listen(0, "127.0.0.1")
                    .await(30, TimeUnit.SECONDS)
                    .actualPort();
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
                client.setSoTimeout(30_000);
                assertEquals('+', client.getInputStream().read());
            }
        } finally {
            vertx.close().await(30, TimeUnit.SECONDS);
        }
        assertTrue(vertx.eventLoopGroup().isShuttingDown());
    }
}
