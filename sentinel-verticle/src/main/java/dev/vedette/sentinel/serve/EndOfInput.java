package dev.vedette.sentinel.serve;

import dev.vedette.net.VertxInternals;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.vertx.core.net.NetSocket;

/**
 * Keeps a socket open after the peer's FIN, so that pending replies can be sent. The socket's handler receives the FIN as an
 * empty buffer, which follows the earlier bytes even if the socket is paused.
 */
final class EndOfInput extends ChannelInboundHandlerAdapter {

    private EndOfInput() {}

    static void deliverTo(NetSocket socket) {
        Channel channel = VertxInternals.channel(socket);
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        channel.pipeline().addBefore(VertxInternals.handlerContext(socket).name(), null, new EndOfInput());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            context.fireChannelRead(Unpooled.EMPTY_BUFFER);
            context.fireChannelReadComplete();
        } else {
            context.fireUserEventTriggered(event);
        }
    }
}
