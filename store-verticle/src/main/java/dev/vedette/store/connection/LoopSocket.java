package dev.vedette.store.connection;

import dev.vedette.bus.local.ReplicaSocket;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.net.NetSocket;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/**
 * A client socket while it is on an I/O loop. It precedes the {@link ClientConnection} in the pipeline and converts
 * channel events into reports, so that neither that handler nor Vert.x's runs on this thread. All decisions remain with
 * the store's loop.
 */
final class LoopSocket extends ChannelInboundHandlerAdapter {

    private static final int GATHERED_BYTES_MAX = 16 * 1024;

    private final IoLoop loop;
    private final int slot;
    private final NetSocket socket;
    /** The {@link ClientConnection}'s handler context. Writes through it pass the TLS handler but bypass Vert.x. */
    private final ChannelHandlerContext out;

    private final Channel channel;
    /** Coalesces small writes until the next flush. */
    private @Nullable ByteBuf gathered;
    /** Total bytes written to the channel. Only the I/O loop updates this. */
    private volatile long queuedBytes;

    private boolean awaitingWritable;

    LoopSocket(IoLoop loop, int slot, DirectPath home) {
        this.loop = loop;
        this.slot = slot;
        this.socket = home.socket();
        this.out = home.context();
        this.channel = out.channel();
    }

    /** Returns a lower bound on the total bytes that the kernel has accepted. Thread-safe. */
    long sentBytes() {
        long queued = queuedBytes; // read first, or bytes queued in between would count as sent
        return queued - DirectPath.unsentBytesOf(channel);
    }

    // ------------------------------------------------------------------ orders

    void adopt() {
        SocketMove.attach(channel, loop.eventLoop(), attached -> {
            if (attached) {
                channel.pipeline().addBefore(out.name(), null, this);
                loop.report(Mail.SERVED, slot);
            } else {
                loop.forget(Mail.CLOSED, slot);
            }
        });
    }

    void release() {
        queueGathered();
        SocketMove.detach(channel, outcome -> {
            switch (outcome) {
                case DETACHED -> loop.forget(Mail.RELEASED, slot);
                case STAYED -> loop.report(Mail.SERVED, slot);
                case CLOSED -> channelInactive(out);
            }
        });
    }

    void write(byte[] bytes, int from, int length) {
        gather(length).writeBytes(bytes, from, length);
    }

    /** See {@link SocketPath#write(ByteBuf)}. */
    void write(ByteBuf piece) {
        if (piece.isDirect()) {
            queueGathered();
            queue(piece);
            return;
        }
        try {
            gather(piece.readableBytes()).writeBytes(piece);
        } finally {
            piece.release();
        }
    }

    void writePush(byte[] message) {
        gather(message.length).writeByte('>').writeBytes(message, 1, message.length - 1);
    }

    private ByteBuf gather(int length) {
        if (gathered != null && gathered.readableBytes() + length > GATHERED_BYTES_MAX) {
            queueGathered();
        }
        if (gathered == null) {
            gathered = out.alloc().directBuffer(length);
        }
        return gathered;
    }

    private void queueGathered() {
        ByteBuf bytes = gathered;
        if (bytes != null) {
            gathered = null;
            queue(bytes);
        }
    }

    private void queue(ByteBuf bytes) {
        long queued = queuedBytes + bytes.readableBytes();
        out.write(bytes, out.voidPromise());
        queuedBytes = queued;
    }

    void flush() {
        queueGathered();
        out.flush();
    }

    void awaitWritable() {
        queueGathered();
        awaitingWritable = true;
        reportIfWritable();
    }

    void setReading(boolean reading) {
        channel.config().setAutoRead(reading);
    }

    void closeAfterWrites() {
        queueGathered();
        out.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> out.close());
    }

    void halfCloseAfterWrites() {
        queueGathered();
        HalfClose.begin(out);
    }

    void hangUp() {
        ReplicaSocket.hangUp(socket);
        out.close(); // a close from the pipeline's tail stops at the CloseGuard
    }

    /** Reports a failure and closes the socket, because no output may follow a lost write. */
    void fail(Throwable cause) {
        if (loop.holds(slot, this)) {
            loop.reportFailure(slot, cause);
            hangUp();
        }
    }

    // ------------------------------------------------------------------ events

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            if (message instanceof ByteBuf bytes && loop.holds(slot, this)) {
                loop.reportRead(slot, bytes);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {}

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        reportIfWritable();
    }

    private void reportIfWritable() {
        if (awaitingWritable && channel.isWritable() && loop.holds(slot, this)) {
            awaitingWritable = false;
            loop.report(Mail.WRITABLE, slot);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent && loop.holds(slot, this)) {
            loop.report(Mail.END_OF_INPUT, slot);
        } else if (event instanceof ChannelOutputShutdownEvent) {
            exceptionCaught(context, new ClosedChannelException());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (loop.holds(slot, this)) {
            loop.reportFailure(slot, cause);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ReferenceCountUtil.release(gathered);
        gathered = null;
        if (loop.holds(slot, this)) {
            loop.forget(Mail.CLOSED, slot);
        }
    }
}
