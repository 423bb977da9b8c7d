package dev.vedette.store.connection;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;

/**
 * Ends a socket's output and discards its input. It precedes the TLS handler, because input after close_notify would close the
 * socket there.
 */
final class HalfClose extends ChannelInboundHandlerAdapter {

    private HalfClose() {}

    /** Sends the pending bytes and then a FIN. Only the first call has an effect. Thread: the socket's event loop. */
    static void begin(ChannelHandlerContext out) {
        if (!out.channel().isOpen() || out.pipeline().get(HalfClose.class) != null) {
            return;
        }
        SslHandler tls = out.pipeline().get(SslHandler.class);
        out.pipeline().addFirst(new HalfClose());
        ChannelFuture written = out.writeAndFlush(Unpooled.EMPTY_BUFFER);
        ChannelFuture last = tls == null ? written : tls.closeOutbound();
        last.addListener(sent -> {
            if (sent.isSuccess() && out.channel() instanceof DuplexChannel channel && !channel.isInputShutdown()) {
                channel.shutdownOutput();
            } else {
                out.close();
            }
        });
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        // Later handlers would take the end of output for a failed write.
        if (!(event instanceof ChannelOutputShutdownEvent)) {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(message);
    }
}
