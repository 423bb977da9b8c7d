package dev.vedette.store.connection;

import dev.vedette.store.thread.Doorbell;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.util.function.Consumer;

/**
 * Takes a channel off one event loop and puts it on another, with its pipeline and TLS state.
 *
 * <p>Deregistering cancels writes, so a move first waits until nothing is unsent, and nobody may write meanwhile. A read that
 * completes nonetheless is delivered on the old loop. Reading stays switched off, whatever the outcome.
 */
final class SocketMove {

    /** A channel that is not idle after so many turns has a slow peer, and stays. */
    private static final int TURNS_MAX = 16;

    enum Outcome {
        /** The channel is on no loop. */
        DETACHED,
        /** It is still on its loop. */
        STAYED,
        /** It has closed. Netty may not fire {@code channelInactive} when that happens while it deregisters. */
        CLOSED
    }

    /** The TLS handler asks for the rest of a record even while reading is switched off. */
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

    /** Called on the channel's loop. {@code done} is told there, in a later task. */
    static void detach(Channel channel, Consumer<Outcome> done) {
        channel.pipeline().addFirst(new NoReads());
        channel.config().setAutoRead(true); // only a change cancels a read that TLS has asked for
        channel.config().setAutoRead(false);
        Doorbell.nextTurn(channel.eventLoop(), new SocketMove(channel, done)::deregisterWhenIdle);
    }

    /** Called on {@code loop}. {@code done} is told there whether the channel is registered; otherwise it is closed. */
    static void attach(Channel channel, EventLoop loop, Consumer<Boolean> done) {
        loop.register(channel).addListener(registered -> {
            removeIfPresent(channel, NoReads.class);
            done.accept(registered.isSuccess());
        });
    }

    /** A channel that has closed has lost its handlers already. */
    static void removeIfPresent(Channel channel, Class<? extends ChannelHandler> handler) {
        if (channel.pipeline().get(handler) != null) {
            channel.pipeline().remove(handler);
        }
    }

    private void deregisterWhenIdle() {
        if (!channel.isActive() || ++turns > TURNS_MAX) {
            finish();
        } else if (DirectPath.unsentBytesOf(channel) > 0) {
            Doorbell.nextTurn(channel.eventLoop(), this::deregisterWhenIdle);
        } else {
            // Netty may complete the future before it has finished with the channel.
            channel.deregister().addListener(deregistered -> Doorbell.nextTurn(channel.eventLoop(), this::finish));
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
