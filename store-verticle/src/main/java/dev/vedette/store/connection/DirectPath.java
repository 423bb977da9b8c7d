package dev.vedette.store.connection;

import dev.vedette.bus.local.ReplicaSocket;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.vertx.core.net.NetSocket;

/** The path to a socket on the store's own event loop. */
record DirectPath(NetSocket socket, ChannelHandlerContext context, DirectBuffers buffers) implements SocketPath {

    /** The size of the pooled buffers for long writes. */
    static final int BUFFER_BYTES = 64 * 1024;

    /** Writes up to this length use Netty's allocator, which pools these sizes. */
    private static final int SHORT_BYTES_MAX = 16 * 1024;

    /** Returns the bytes pending in the channel's outbound buffer. Thread-safe. */
    static long unsentBytesOf(Channel channel) {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes();
    }

    @Override
    public void write(byte[] bytes, int length) {
        for (int at = 0; at < length; at += BUFFER_BYTES) {
            int count = Math.min(length - at, BUFFER_BYTES);
            context.write(bufferFor(count).writeBytes(bytes, at, count), context.voidPromise());
        }
    }

    @Override
    public void write(ByteBuf piece) {
        if (piece.isDirect()) {
            context.write(piece, context.voidPromise());
            return;
        }
        try {
            while (piece.isReadable()) {
                int count = Math.min(piece.readableBytes(), BUFFER_BYTES);
                context.write(bufferFor(count).writeBytes(piece, count), context.voidPromise());
            }
        } finally {
            piece.release();
        }
    }

    private ByteBuf bufferFor(int bytes) {
        return bytes <= SHORT_BYTES_MAX ? context.alloc().directBuffer(bytes) : buffers.take();
    }

    @Override
    public void flush() {
        context.flush();
    }

    @Override
    public long unsentBytes() {
        return unsentBytesOf(context.channel());
    }

    /** Does nothing, because the channel always reports writability changes. */
    @Override
    public void awaitWritable() {}

    @Override
    public void setReading(boolean reading) {
        context.channel().config().setAutoRead(reading);
    }

    @Override
    public void closeAfterWrites() {
        context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void halfCloseAfterWrites() {
        HalfClose.begin(context);
    }

    /**
     * Does more than a plain close: with io_uring, a closed socket stays open for the peer while a read is in flight.
     */
    @Override
    public void hangUp() {
        ReplicaSocket.hangUp(socket);
    }
}
