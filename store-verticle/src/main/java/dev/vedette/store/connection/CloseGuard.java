package dev.vedette.store.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/**
 * The last handler of a socket that is away from the store's loop. Vert.x closes its sockets when a server stops listening;
 * that must not reach its handler on a foreign thread, overtake replies in the mailbox, or hit a socket between two loops.
 */
final class CloseGuard extends ChannelOutboundHandlerAdapter {

    private final Runnable askToClose;

    /** {@code askToClose} is called on whichever loop has the socket. */
    CloseGuard(Runnable askToClose) {
        this.askToClose = askToClose;
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        context.channel().closeFuture().addListener(closed -> promise.trySuccess());
        askToClose.run();
    }
}
