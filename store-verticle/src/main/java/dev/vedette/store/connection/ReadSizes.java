package dev.vedette.store.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Chooses the buffer for one socket's next read. Long commands get large pooled buffers, which saves system calls. Short
 * ones keep Netty's sizes of up to 64 KB, because the commands of one read run without serving other clients.
 */
@SuppressWarnings("deprecation") // Netty's Handle is deprecated, but newHandle() must return it
final class ReadSizes extends AdaptiveRecvByteBufAllocator {

    /** Other clients wait while every readable socket fills one such buffer. */
    static final int LARGE_BYTES = 256 * 1024;

    private static final int LONG_COMMAND_BYTES = 8 * 1024;

    /** With io_uring, all readable sockets hold a buffer at the same time. */
    private static final int LARGE_BUFFERS_MAX = 16;

    private final DirectBuffers buffers;

    /** Written by the store's loop, and read by the socket's. */
    private volatile boolean large;

    ReadSizes(DirectBuffers buffers) {
        this.buffers = buffers;
    }

    /** Records the total length of the commands that were last received. */
    void received(long bytes, int commands) {
        boolean isLong = bytes > (long) LONG_COMMAND_BYTES * commands;
        if (large != isLong) {
            large = isLong;
        }
    }

    /** Returns to Netty's buffers. */
    void reset() {
        large = false;
    }

    @Override
    public Handle newHandle() {
        return new Sizing((ExtendedHandle) super.newHandle());
    }

    private final class Sizing extends DelegatingHandle implements ExtendedHandle {

        private final ExtendedHandle adaptive;

        Sizing(ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return large && buffers.takenCount() < LARGE_BUFFERS_MAX ? buffers.take() : adaptive.allocate(allocator);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
            return adaptive.continueReading(maybeMoreData);
        }
    }
}
