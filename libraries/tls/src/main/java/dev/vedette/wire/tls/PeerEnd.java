package dev.vedette.wire.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import javax.net.ssl.SSLException;

/**
 * Follows the TLS handler in the pipeline. Closes the channel when the peer sends close_notify, and unwraps TLS errors so
 * that later handlers treat them as I/O errors.
 */
final class PeerEnd extends ChannelInboundHandlerAdapter {

    static final String NAME = "tls-end";

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslCloseCompletionEvent) {
            context.close();
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        boolean decoding = cause instanceof DecoderException && cause.getCause() instanceof SSLException;
        context.fireExceptionCaught(decoding ? cause.getCause() : cause);
    }
}
