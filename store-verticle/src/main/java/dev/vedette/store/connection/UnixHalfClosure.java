package dev.vedette.store.connection;

import io.netty.channel.Channel;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannelConfig;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Applies ALLOW_HALF_CLOSURE to a Unix socket. Netty's io_uring and NIO transports ignore that option there, so a client such
 * as socat would lose its replies. This handle hides the end of the stream from them, and fires the event itself. Thread: the
 * socket's event loop.
 */
@SuppressWarnings("deprecation") // Netty's Handle is deprecated, but an allocator must return it
final class UnixHalfClosure extends RecvByteBufAllocator.DelegatingHandle
        implements RecvByteBufAllocator.ExtendedHandle {

    private final Channel channel;
    private final RecvByteBufAllocator.ExtendedHandle sizes;

    private UnixHalfClosure(Channel channel, RecvByteBufAllocator.ExtendedHandle sizes) {
        super(sizes);
        this.channel = channel;
        this.sizes = sizes;
    }

    /** Wraps the channel's allocator, if its transport needs that. Call before the first read. */
    static void install(Channel channel) {
        // The epoll transport honours the option, and must see the end: otherwise it removes the socket from its poller
        // for good.
        if (channel.getClass().getPackageName().equals("io.netty.channel.epoll")) {
            return;
        }
        RecvByteBufAllocator sizes = channel.config().getRecvByteBufAllocator();
        channel.config()
                .setRecvByteBufAllocator(
                        () -> new UnixHalfClosure(channel, (RecvByteBufAllocator.ExtendedHandle) sizes.newHandle()));
    }

    @Override
    public void lastBytesRead(int bytes) {
        if (bytes < 0 && channel.config() instanceof DuplexChannelConfig config && config.isAllowHalfClosure()) {
            super.lastBytesRead(0);
            config.setAutoRead(false);
            channel.eventLoop()
                    .execute(() -> channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE));
        } else {
            super.lastBytesRead(bytes);
        }
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
        return sizes.continueReading(maybeMoreData);
    }
}
