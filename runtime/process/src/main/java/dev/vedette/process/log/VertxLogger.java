package dev.vedette.process.log;

import io.vertx.core.spi.logging.LogDelegate;
import io.vertx.core.spi.logging.LogDelegateFactory;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Forwards Vert.x's messages to the process's log. Its INFO level maps to verbose, so a normal start logs nothing about
 * Vert.x.
 */
final class VertxLogger implements LogDelegate {

    /** Instantiated by Vert.x, which finds the class name in a system property. */
    public static final class Factory implements LogDelegateFactory {
        /** Called by reflection. */
        public Factory() {}

        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public LogDelegate createDelegate(String name) {
            return new VertxLogger(name);
        }
    }

    /**
     * Logs every connection that a network partition breaks, and every reconnect attempt. Demoted to verbose, because
     * the cluster package reports unreachable hosts.
     */
    private static final String CLUSTERED_BUS = "io.vertx.core.eventbus.impl.clustered.";

    /**
     * Logs connection resets without naming the peer. They come from event bus connections, which set no exception
     * handler. Vert.x passes only the exception's message unless its debug level is on.
     */
    private static final String CONNECTION = "io.vertx.core.net.impl.ConnectionBase";

    /** Logs failures caused by members that leave during an operation. The periodic repair corrects their effects. */
    private static final String CLUSTER = "io.vertx.spi.cluster.";

    /** Fails the writes that are still queued when a connection closes. */
    private static final String SOCKET_WRITE = "io.vertx.core.net.impl.DelegatingChannelPromise";

    /** A member has left during the TLS handshake of the event bus. Vert.x passes only text. */
    private static final Pattern ABANDONED_HANDSHAKE =
            Pattern.compile("user_canceled|over ssl: .*ClosedChannelException");

    private final String name;

    private VertxLogger(String name) {
        this.name = name;
    }

    @Override
    public String implementation() {
        return "vedette";
    }

    @Override
    public boolean isWarnEnabled() {
        return ProcessLog.target().isLoggable(Level.WARNING);
    }

    @Override
    public boolean isInfoEnabled() {
        return ProcessLog.target().isLoggable(Level.DEBUG);
    }

    @Override
    public boolean isDebugEnabled() {
        return false;
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public void error(Object message) {
        log(Level.WARNING, message, null);
    }

    @Override
    public void error(Object message, Throwable thrown) {
        log(Level.WARNING, message, thrown);
    }

    @Override
    public void warn(Object message) {
        log(Level.WARNING, message, null);
    }

    @Override
    public void warn(Object message, Throwable thrown) {
        log(Level.WARNING, message, thrown);
    }

    @Override
    public void info(Object message) {
        log(Level.DEBUG, message, null);
    }

    @Override
    public void info(Object message, Throwable thrown) {
        log(Level.DEBUG, message, thrown);
    }

    @Override
    public void debug(Object message) {
        // Dropped: too detailed even for loglevel debug.
    }

    @Override
    public void debug(Object message, Throwable thrown) {
        debug(message);
    }

    @Override
    public void trace(Object message) {
        debug(message);
    }

    @Override
    public void trace(Object message, Throwable thrown) {
        debug(message);
    }

    private void log(Level level, Object message, @Nullable Throwable thrown) {
        if (isPartitionNoise(String.valueOf(message), thrown)) {
            String text = thrown == null ? String.valueOf(message) : message + ": " + thrown;
            ProcessLog.target().log(Level.DEBUG, ProcessLog.named(name, text));
        } else {
            ProcessLog.target().log(level, ProcessLog.named(name, message), thrown);
        }
        ProcessLog.failed(thrown);
    }

    private boolean isPartitionNoise(String message, @Nullable Throwable thrown) {
        return name.startsWith(CLUSTERED_BUS)
                || name.startsWith(CLUSTER)
                || name.equals(CONNECTION) && (thrown instanceof IOException || message.contains("Connection reset"))
                || ABANDONED_HANDSHAKE.matcher(message).find()
                || isBrokenPublish(thrown);
    }

    /**
     * Detects a harmless error: a publish has a single promise, and Vert.x fails it again for each broken connection.
     */
    private static boolean isBrokenPublish(@Nullable Throwable thrown) {
        return thrown instanceof IllegalStateException
                && Arrays.stream(thrown.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(CLUSTERED_BUS + "OutboundConnection")
                                || frame.getClassName().equals(SOCKET_WRITE)
                                        && "Promise already completed".equals(thrown.getMessage()));
    }
}
