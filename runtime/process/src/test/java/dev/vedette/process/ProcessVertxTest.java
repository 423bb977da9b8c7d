package dev.vedette.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.net.VertxInternals;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A node's Vert.x depends on internal classes, which an upgrade may change. */
class ProcessVertxTest {

    @Test
    void acceptsOnItsOwnRingAndCloses() throws Exception {
        VertxInternal vertx = (VertxInternal) ProcessVertx.start(1, System.getLogger("test"));
        try {
            assertEquals(
                    TransportChoice.of().name().equals("io_uring"),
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

    @Test
    void theLoopsOfIoThreadsAreBuiltLikeThoseOfVertx() throws Exception {
        VertxInternal vertx = (VertxInternal) ProcessVertx.start(1, System.getLogger("test"));
        EventLoopGroup loops = VertxInternals.newEventLoops(vertx, 2, Thread::new);
        try {
            assertEquals(vertx.eventLoopGroup().getClass(), loops.getClass());
            assertTrue(loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).await(30, TimeUnit.SECONDS));
            assertFalse(vertx.eventLoopGroup().isShuttingDown());
        } finally {
            vertx.close().await(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void aSocketThatClosesInTheLastTurnIsClosedForItsPeer() throws Exception {
        VertxInternal vertx = (VertxInternal) ProcessVertx.start(1, System.getLogger("test"));
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            NetClient client = vertx.createNetClient();
            NetSocket socket =
                    client.connect(server.getLocalPort(), "127.0.0.1").await(30, TimeUnit.SECONDS);
            try (Socket peer = server.accept()) {
                Channel channel = VertxInternals.channel(socket);
                channel.eventLoop().execute(() -> {
                    channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {'+'}));
                    channel.close();
                    vertx.eventLoopGroup().shutdownGracefully(0, 30, TimeUnit.SECONDS);
                });
                peer.setSoTimeout(30_000);
                assertEquals('+', peer.getInputStream().read());
                assertEquals(-1, peer.getInputStream().read());
            } finally {
                Reference.reachabilityFence(client); // Vert.x closes an unreachable client.
            }
        } finally {
            vertx.acceptorEventLoopGroup().shutdownGracefully(0, 30, TimeUnit.SECONDS);
        }
        assertTrue(vertx.eventLoopGroup().awaitTermination(30, TimeUnit.SECONDS));
    }
}
