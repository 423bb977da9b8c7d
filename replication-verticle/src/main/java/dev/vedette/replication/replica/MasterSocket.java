package dev.vedette.replication.replica;

import static dev.vedette.replication.node.ServerServices.reason;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.net.VertxInternals;
import dev.vedette.wire.bus.ReplicationConfig;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The TCP connection to a master. Pausing it applies TCP backpressure to the master. */
final class MasterSocket {

    /** Receives the connection's events until {@link #close}. */
    interface Listener {
        void connected();

        void notConnected(String reason);

        /** Like {@link #notConnected}, if the port is closed. */
        default void refused(String reason) {
            notConnected(reason);
        }

        void read(Buffer bytes);

        /** Returns whether {@link #read} would now consume all bytes before it returns, so that they need no heap copy. */
        default boolean consumesAtOnce() {
            return false;
        }

        void broken(String reason);
    }

    private final Vertx vertx;
    private @Nullable Client client;
    private @Nullable NetSocket socket;
    private @Nullable Listener reader;
    /** The bytes that Vert.x has received but not yet passed to the listener. */
    private long queuedBytes;

    private boolean paused;
    private boolean closed;

    MasterSocket(Vertx vertx) {
        this.vertx = vertx;
    }

    void connect(ReplicationConfig config, String host, int port, Listener listener) {
        Client connecting = new Client(
                vertx,
                ClientOptions.connectingWithin(Integer.MAX_VALUE)
                        .withSourceAddress(config.bindSourceAddr())
                        .withEncryption(config::encryption));
        client = connecting;
        connecting.openSocket(Endpoint.of(host, port)).onComplete(connected -> {
            if (closed) {
                if (connected.succeeded()) {
                    connected.result().close();
                }
                connecting.close();
            } else if (connected.cause() instanceof ConnectException refusal) {
                listener.refused(reason(refusal));
            } else if (connected.failed()) {
                listener.notConnected(reason(connected.cause()));
            } else {
                ChannelHandlerContext last = VertxInternals.handlerContext(connected.result());
                last.pipeline().addBefore(last.name(), null, new DirectReads());
                listen(connected.result(), listener);
                listener.connected();
            }
        });
    }

    /** Passes the further events of an open connection to another listener. */
    void redirect(Listener listener) {
        listen(Objects.requireNonNull(socket, "not connected"), listener);
    }

    private void listen(NetSocket connected, Listener listener) {
        socket = connected;
        reader = listener;
        connected
                .handler(bytes -> {
                    queuedBytes -= bytes.length();
                    if (!closed) {
                        listener.read(bytes);
                    }
                })
                .exceptionHandler(failure -> broken(listener, reason(failure)))
                .closeHandler(end -> broken(listener, "connection lost"));
    }

    /** Bypasses Vert.x, which copies every read to the heap, as long as that cannot reorder the bytes. */
    private final class DirectReads extends ChannelInboundHandlerAdapter {
        private final Context context = vertx.getOrCreateContext();

        @Override
        public void channelRead(ChannelHandlerContext pipeline, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            Listener listener = reader;
            if (queuedBytes != 0 || paused || closed || listener == null || !listener.consumesAtOnce()) {
                queuedBytes += bytes.readableBytes();
                pipeline.fireChannelRead(bytes);
                return;
            }
            try {
                VertxInternals.dispatch(context, VertxInternals.buffer(bytes.slice()), listener::read);
            } finally {
                bytes.release();
            }
        }
    }

    private void broken(Listener listener, String reason) {
        if (!closed && socket != null) {
            forget(socket);
            listener.broken(reason);
        }
    }

    /**
     * Drops the socket. Resumes it first, because Vert.x would leak the buffers of a socket that closes while paused.
     */
    private void forget(NetSocket master) {
        socket = null;
        if (paused) {
            master.handler(null).resume();
        }
    }

    /** Returns the socket, so that the store can close it, or null if it is not connected. */
    @Nullable
    NetSocket socket() {
        return socket;
    }

    void send(Buffer bytes) {
        NetSocket master = socket;
        if (master != null) {
            master.write(bytes);
        }
    }

    boolean isPaused() {
        return paused;
    }

    void pause() {
        NetSocket master = socket;
        if (master != null && !paused) {
            paused = true;
            master.pause();
        }
    }

    void resume() {
        NetSocket master = socket;
        if (master != null && paused) {
            paused = false;
            master.resume();
        }
    }

    /** Closes the connection. The listener receives no further events. */
    void close() {
        closed = true;
        NetSocket master = socket;
        if (master != null) {
            forget(master);
            master.close();
        }
        if (client != null) {
            client.close();
        }
    }
}
