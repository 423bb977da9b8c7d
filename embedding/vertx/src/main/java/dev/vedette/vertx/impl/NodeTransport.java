package dev.vedette.vertx.impl;

import dev.vedette.net.VertxInternals;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.transport.Transport;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The network of one node: Vert.x's NIO transport, with a {@link FaultyChannel} for every TCP connection. */
final class NodeTransport implements Transport {

    private static final int WORKERS = 2;

    private final int node;
    private final Partitions partitions;
    private volatile boolean killed;

    /** @param node the node's port */
    NodeTransport(int node, Partitions partitions) {
        this.node = node;
        this.partitions = partitions;
    }

    /** Creates the node's Vert.x instance. */
    Vertx newVertx() {
        VertxOptions options = new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(WORKERS)
                .setInternalBlockingPoolSize(WORKERS)
                .setUseDaemonThread(true)
                // A pause blocks the event loop on purpose.
                .setBlockedThreadCheckInterval(TimeUnit.DAYS.toMillis(365))
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false));
        return Vertx.builder().with(options).withTransport(this).build();
    }

    int node() {
        return node;
    }

    Partitions partitions() {
        return partitions;
    }

    /** Stops all reads and writes of this node for good. */
    void kill() {
        killed = true;
    }

    boolean isKilled() {
        return killed;
    }

    private final class Listener extends NioServerSocketChannel {
        @Override
        protected int doReadMessages(List<Object> accepted) throws IOException {
            if (killed) {
                return -1; // closes the listener, which resets the waiting connections
            }
            SocketChannel socket = javaChannel().accept();
            if (socket == null) {
                return 0;
            }
            accepted.add(new FaultyChannel(NodeTransport.this, this, socket));
            return 1;
        }
    }

    @Override
    public String name() {
        return "nio";
    }

    @Override
    public boolean available() {
        return true;
    }

    @Override
    public @Nullable Throwable unavailabilityCause() {
        return null;
    }

    @Override
    public io.vertx.core.spi.transport.Transport implementation() {
        return VertxInternals.nio(() -> FaultyChannel.outgoing(this), Listener::new);
    }
}
