package dev.vedette.wire.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLException;

/**
 * Follows the TLS handler in the pipeline. Treats the peer's close_notify like a FIN, which closes the channel unless it
 * allows half-closure. Also unwraps TLS errors, so that later handlers treat them as I/O errors.
 */
final class PeerEnd extends ChannelInboundHandlerAdapter {

    static final String NAME = "tls-end";

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslCloseCompletionEvent || event instanceof ChannelInputShutdownEvent)) {
            context.fireUserEventTriggered(event);
        } else if (staysOpen(context)) {
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else {
            context.close();
        }
    }

    /** Without a handshake, output would only wait for its timeout. */
    private static boolean staysOpen(ChannelHandlerContext context) {
        SslHandler tls = context.pipeline().get(SslHandler.class);
        return Boolean.TRUE.equals(context.channel().config().getOption(ChannelOption.ALLOW_HALF_CLOSURE))
                && context.channel().isActive()
                && tls != null
                && tls.handshakeFuture().isSuccess();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        boolean decoding = cause instanceof DecoderException && cause.getCause() instanceof SSLException;
        context.fireExceptionCaught(decoding ? cause.getCause() : cause);
    }
}
