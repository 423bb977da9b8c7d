package dev.vedette.replication.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.replication.TestConfig;
import dev.vedette.testkit.Eventually;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A link that closes while it is paused leaks no buffer. */
@ExtendWith(VertxExtension.class)
class MasterSocketTest implements MasterSocket.Listener {

    /** More than Vert.x copies to the heap while a socket is paused. */
    private static final int READS = 100;

    private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
    private final AtomicInteger delivered = new AtomicInteger();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void releasesWhatWasNotRead(boolean lost, Vertx vertx) throws Exception {
        try (ServerSocket master = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Context context = vertx.getOrCreateContext();
            MasterSocket socket = new MasterSocket(vertx);
            context.runOnContext(
                    _ -> socket.connect(TestConfig.standard().build(), "127.0.0.1", master.getLocalPort(), this));
            assertTrue(connected.get(30, TimeUnit.SECONDS));
            Channel channel = assertInstanceOf(NetSocketInternal.class, socket.socket())
                    .channelHandlerContext()
                    .channel();
            ByteBuf last = channel.alloc().directBuffer().writeByte(0).retain();
            context.runOnContext(_ -> {
                socket.pause();
                for (int i = 0; i < READS; i++) {
                    channel.pipeline()
                            .fireChannelRead(channel.alloc().directBuffer().writeByte(0));
                }
                channel.pipeline().fireChannelRead(last).fireChannelReadComplete();
                if (lost) {
                    channel.unsafe().close(channel.voidPromise());
                } else {
                    socket.close();
                }
            });
            Eventually.equal("references to the last buffer", 1, last::refCnt);
            assertTrue(last.release());
            assertEquals(0, delivered.get());
        }
    }

    @Override
    public void connected() {
        connected.complete(true);
    }

    @Override
    public void notConnected(String reason) {
        connected.complete(false);
    }

    @Override
    public void read(Buffer bytes) {
        delivered.incrementAndGet();
    }

    @Override
    public void broken(String reason) {}
}
