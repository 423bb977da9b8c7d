package dev.vedette.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One socket of a {@link Relay}. It is first in Netty's pipeline, because Vert.x would copy the bytes and cannot half-close. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write ends the channel's output, which this handler observes.
final class RelayEnd extends ChannelInboundHandlerAdapter {

    /** The most bytes of one read, and the unsent bytes at which the other socket stops reading. */
    static final int BUFFER_BYTES = 32 << 10;

    /** The most bytes that are read from a client without a master, while the shared limit allows it. */
    private static final int EARLY_BYTES_MAX = 16 << 20;

    /** The time that a socket gets to take its last bytes. */
    private static final long FINISH_MILLIS = 30_000;

    /** A peer that sends nothing for this long has sent its last bytes. */
    private static final long QUIET_MILLIS = 500;

    /** A command may take this long instead, as when a master waits for a replica that has just stopped. */
    private static final long REPLY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Limits the wait for a peer that is never quiet, as in a subscription. Periods of backpressure do not count. */
    private static final int BUSY_PERIODS_MAX = 6;

    private final DuplexChannel channel;
    private final ChannelHandlerContext pipeline;
    private final Stalls stalls;
    private final Consumer<RelayEnd> onInputEnd;

    /** The bytes that arrive before there is a target. */
    private ByteBuf early = Unpooled.buffer(0);

    private int countedBytes;
    private @Nullable RelayEnd target;
    private boolean discarding;
    private boolean finishing;
    private boolean draining;
    private boolean received;

    /** When the first bytes were sent that the peer has not answered, or 0. */
    private long unansweredNanos;

    RelayEnd(Channel socket, Stalls stalls, Consumer<RelayEnd> onInputEnd) {
        this.stalls = stalls;
        this.onInputEnd = onInputEnd;
        channel = (DuplexChannel) socket;
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        // A peer that refuses further bytes may still have commands or replies in transit.
        channel.config().setAutoClose(false);
        channel.config().setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(64, 1024, BUFFER_BYTES));
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(BUFFER_BYTES / 2, BUFFER_BYTES));
        pipeline = channel.pipeline().addFirst(this).firstContext();
        onClose(this::resume);
        onClose(this::releaseEarly);
        resume();
    }

    DuplexChannel channel() {
        return channel;
    }

    void onClose(Runnable action) {
        channel.closeFuture().addListener(_ -> action.run());
    }

    void sendTo(RelayEnd other) {
        target = other;
        resume();
        other.write(early);
        other.pipeline.flush();
        early = Unpooled.EMPTY_BUFFER;
        releaseEarly();
    }

    private void releaseEarly() {
        stalls.countEarly(-countedBytes);
        countedBytes = 0;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        received = true;
        unansweredNanos = 0;
        if (discarding) {
            bytes.release();
        } else if (target == null) {
            // A client's close shows only after its last byte, and its commands must not run then.
            countedBytes += bytes.readableBytes();
            boolean moreFit = stalls.countEarly(bytes.readableBytes());
            early.writeBytes(bytes);
            bytes.release();
            stallIf(early.readableBytes() > (moreFit ? EARLY_BYTES_MAX : BUFFER_BYTES / 8));
        } else {
            target.write(bytes);
            if (!target.channel.isWritable()) {
                target.pipeline.flush(); // usually succeeds, which saves stopping and resuming the reads
            }
            stallIf(!target.channel.isWritable());
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (target != null) {
            target.pipeline.flush();
        }
    }

    private void write(ByteBuf bytes) {
        if (unansweredNanos == 0 && bytes.isReadable()) {
            unansweredNanos = System.nanoTime();
        }
        pipeline.write(bytes);
    }

    private void stallIf(boolean full) {
        if (full && channel.isOpen()) {
            channel.config().setAutoRead(false);
            stalls.add(this);
        }
    }

    private void resume() {
        stalls.remove(this);
        channel.config().setAutoRead(channel.isOpen());
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (target != null && channel.isWritable()) {
            target.resume();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            onInputEnd.accept(this);
            closeIfFinished();
        } else if (event instanceof ChannelOutputShutdownEvent && target != null) {
            target.discardInput();
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close();
    }

    /** Closes the socket after the peer's last bytes. */
    void drain() {
        if (!draining) {
            draining = true;
            after(FINISH_MILLIS, this::close);
            closeWhenQuiet(BUSY_PERIODS_MAX);
        }
    }

    private void closeWhenQuiet(int periods) {
        boolean stalled = !channel.config().isAutoRead();
        received = false;
        after(QUIET_MILLIS, () -> {
            boolean replyDue = !finishing && unansweredNanos != 0 && System.nanoTime() - unansweredNanos < REPLY_NANOS;
            if (stalled || replyDue || (received && periods > 1)) {
                closeWhenQuiet(stalled ? periods : periods - 1);
            } else {
                close();
            }
        });
    }

    /** Keeps reading, because closing a socket with unread input resets it, and the peer would lose its last bytes. */
    void discardInput() {
        discarding = true;
        resume();
    }

    /** Sends a FIN after the pending bytes. */
    ChannelFuture endOutput() {
        ChannelPromise ended = channel.newPromise();
        pipeline.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> channel.shutdownOutput(ended));
        return ended;
    }

    /** Sends the pending bytes and this text, and closes the socket once the peer has closed its side or is quiet. */
    void finish(String lastText) {
        if (finishing || !channel.isOpen()) {
            return;
        }
        finishing = true;
        discardInput();
        after(FINISH_MILLIS, this::close);
        pipeline.write(Unpooled.copiedBuffer(lastText, StandardCharsets.UTF_8));
        endOutput().addListener(_ -> {
            drain();
            closeIfFinished();
        });
    }

    private void closeIfFinished() {
        if (finishing && channel.isShutdown()) {
            close();
        }
    }

    /** Runs the task after a delay, unless the socket has closed by then. */
    private void after(long millis, Runnable task) {
        var timer = channel.eventLoop().schedule(task, millis, TimeUnit.MILLISECONDS);
        onClose(() -> timer.cancel(false));
    }

    /** Closes this socket and its target, and discards their pending bytes. */
    void closeBoth() {
        close();
        Optional.ofNullable(target).ifPresent(RelayEnd::close);
    }

    void close() {
        pipeline.close();
    }
}
