package dev.vedette.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Pauses a listening socket briefly after accept fails, for example when the process runs out of file descriptors. The
 * connection stays in the kernel's backlog, so without the pause the event loop would spin on the same error.
 */
public final class AcceptPause extends ChannelDuplexHandler {

    private static final String NAME = "accept-pause";
    private static final long PAUSE_MILLIS = 100;
    private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final System.Logger log;
    private boolean paused;
    private boolean logged;
    private long loggedNanos;

    /** Creates a handler that logs the error at most once every ten seconds. */
    AcceptPause(System.Logger log) {
        this.log = log;
    }

    /** Installs the handler on the listening socket that accepted this connection, unless it is already installed. */
    public static void watch(NetSocket accepted, System.Logger log) {
        Channel listening = VertxInternals.channel(accepted).parent();
        ChannelPipeline pipeline = listening == null ? null : listening.pipeline();
        if (pipeline != null && pipeline.get(NAME) == null) {
            pipeline.addFirst(NAME, new AcceptPause(log));
        }
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (!paused) {
            context.read();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, @Nullable Throwable cause) {
        if (!(cause instanceof IOException)) {
            context.fireExceptionCaught(cause);
            return;
        }
        if (!paused) {
            paused = true;
            context.executor()
                    .schedule(
                            () -> {
                                paused = false;
                                context.read();
                            },
                            PAUSE_MILLIS,
                            TimeUnit.MILLISECONDS);
        }
        long now = System.nanoTime();
        if (!logged || now - loggedNanos > LOG_NANOS) {
            logged = true;
            loggedNanos = now;
            log.log(Level.WARNING, "Accepting client connection: " + cause.getMessage());
        }
    }
}
