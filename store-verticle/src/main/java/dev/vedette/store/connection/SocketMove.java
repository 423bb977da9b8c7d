package dev.vedette.store.connection;

import dev.vedette.store.platform.thread.Doorbell;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.util.function.Consumer;

/**
 * Moves a channel, with its pipeline and TLS state, from one event loop to another.
 *
 * <p>Deregistering cancels pending writes, so a move first waits for them to finish, and no new writes are allowed in
 * the meantime. A read that still completes is delivered on the old loop. Auto-read is left off, whatever the outcome.
 */
final class SocketMove {

    /** A channel that still has unsent bytes after this many event-loop iterations has a slow peer and is not moved. */
    private static final int ITERATIONS_MAX = 16;

    enum Outcome {
        /** The channel is not registered with any loop. */
        DETACHED,
        /** The channel is still on its original loop. */
        STAYED,
        /**
         * The channel has closed. If that happened during deregistration, Netty may not fire {@code channelInactive}.
         */
        CLOSED
    }

    /** Suppresses read requests. The TLS handler requests the rest of a record even while auto-read is off. */
    private static final class NoReads extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {}
    }

    private final Channel channel;
    private final Consumer<Outcome> done;
    private int turns;

    private SocketMove(Channel channel, Consumer<Outcome> done) {
        this.channel = channel;
        this.done = done;
    }

    /** Deregisters the channel. Call on the channel's loop; {@code done} runs there in a later task. */
    static void detach(Channel channel, Consumer<Outcome> done) {
        channel.pipeline().addFirst(new NoReads());
        channel.config().setAutoRead(true); // toggle: only a transition cancels a pending TLS read
        channel.config().setAutoRead(false);
        Doorbell.runNextIteration(channel.eventLoop(), new SocketMove(channel, done)::deregisterWhenIdle);
    }

    /**
     * Registers the channel with {@code loop}. Call on that loop; {@code done} receives true on success, or false if
     * the channel is closed.
     */
    static void attach(Channel channel, EventLoop loop, Consumer<Boolean> done) {
        loop.register(channel).addListener(registered -> {
            removeIfPresent(channel, NoReads.class);
            done.accept(registered.isSuccess());
        });
    }

    /** Removes a handler if it is present. A closed channel has already lost its handlers. */
    static void removeIfPresent(Channel channel, Class<? extends ChannelHandler> handler) {
        if (channel.pipeline().get(handler) != null) {
            channel.pipeline().remove(handler);
        }
    }

    private void deregisterWhenIdle() {
        if (!channel.isActive() || ++turns > ITERATIONS_MAX) {
            finish();
        } else if (DirectPath.unsentBytesOf(channel) > 0) {
            Doorbell.runNextIteration(channel.eventLoop(), this::deregisterWhenIdle);
        } else {
            // Netty may complete the future before it has finished with the channel.
            channel.deregister()
                    .addListener(deregistered -> Doorbell.runNextIteration(channel.eventLoop(), this::finish));
        }
    }

    private void finish() {
        if (!channel.isActive()) {
            done.accept(Outcome.CLOSED);
        } else if (channel.isRegistered()) {
            removeIfPresent(channel, NoReads.class);
            done.accept(Outcome.STAYED);
        } else {
            done.accept(Outcome.DETACHED);
        }
    }
}
