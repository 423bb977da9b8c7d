package dev.vedette.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AcceptPauseTest {

    private int reads;

    private EmbeddedChannel channel() {
        EmbeddedChannel channel = new EmbeddedChannel(
                new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void read(ChannelHandlerContext context) {
                        reads++;
                    }
                },
                new AcceptPause(System.getLogger("test")));
        channel.freezeTime();
        reads = 0;
        return channel;
    }

    @Test
    void restsAfterAFailureAndThenTriesAgain() {
        EmbeddedChannel channel = channel();
        channel.read();
        assertEquals(1, reads);
        channel.pipeline().fireExceptionCaught(new IOException("Too many open files"));
        channel.read();
        channel.pipeline().fireExceptionCaught(new IOException("Too many open files"));
        assertEquals(1, reads);
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        assertEquals(2, reads);
        channel.read();
        assertEquals(3, reads);
        channel.checkException();
    }

    @Test
    void passesOnWhatIsNoFailureToAccept() {
        EmbeddedChannel channel = channel();
        channel.pipeline().fireExceptionCaught(new IllegalStateException("a bug"));
        assertThrows(IllegalStateException.class, channel::checkException);
        channel.read();
        assertEquals(1, reads);
    }
}
