package dev.vedette.vertx.impl;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection that is subject to faults. Runs on its node's event loop.
 *
 * <p>During a partition, neither end reads, and connection attempts wait. Data and the peer's close stay in the kernel's
 * buffers until the partition heals, so senders get the same backpressure as with dropped packets. A killed node
 * neither reads nor writes.
 */
final class FaultyChannel extends NioSocketChannel {

    private final NodeTransport transport;
    private final Partitions partitions;
    private final Runnable healListener = this::retryLater;
    private int peer = Partitions.NO_NODE;
    /** The local port of an outgoing connection, once it is established. */
    private int sourcePort;
    /** The read or connection attempt that waits for the partition to heal. */
    private @Nullable Runnable held;

    /** Creates the channel of an accepted connection. */
    FaultyChannel(NodeTransport transport, Channel listener, SocketChannel socket) {
        super(listener, socket);
        this.transport = transport;
        this.partitions = transport.partitions();
    }

    private FaultyChannel(NodeTransport transport) {
        this.transport = transport;
        this.partitions = transport.partitions();
    }

    static FaultyChannel outgoing(NodeTransport transport) {
        FaultyChannel channel = new FaultyChannel(transport);
        channel.pipeline().addLast(channel.new ConnectGate());
        return channel;
    }

    private final class ConnectGate extends ChannelOutboundHandlerAdapter {
        @Override
        public void connect(
                ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            peer = partitions.owner(((InetSocketAddress) remote).getPort());
            if (!isBlocked()) {
                context.connect(remote, local, promise);
                return;
            }
            int timeoutMillis = config().getConnectTimeoutMillis();
            Future<?> timeout = eventLoop()
                    .schedule(
                            () -> promise.tryFailure(new ConnectTimeoutException("connection timed out: " + remote)),
                            timeoutMillis > 0 ? timeoutMillis : Integer.MAX_VALUE,
                            TimeUnit.MILLISECONDS);
            promise.addListener(done -> timeout.cancel(false));
            closeFuture().addListener(closed -> promise.tryFailure(new ClosedChannelException()));
            hold(() -> {
                if (!promise.isDone()) {
                    context.connect(remote, local, promise);
                }
            });
        }
    }

    @Override
    protected boolean doConnect(SocketAddress remote, SocketAddress local) throws Exception {
        boolean connected = super.doConnect(remote, local);
        sourcePort = javaChannel().socket().getLocalPort();
        partitions.opened(transport.node(), sourcePort, peer);
        return connected;
    }

    private boolean isBlocked() {
        // The initiator registers before it sends anything, so the first read of an accepted connection finds it.
        if (peer == Partitions.NO_NODE && remoteAddress() != null) {
            peer = partitions.initiator(remoteAddress().getPort(), transport.node());
        }
        return transport.isKilled() || partitions.separates(transport.node(), peer);
    }

    @Override
    protected int doReadBytes(ByteBuf buffer) throws Exception {
        if (!isBlocked()) {
            return super.doReadBytes(buffer);
        }
        clearReadPending();
        hold(this::read);
        return 0;
    }

    @Override
    protected void doBeginRead() throws Exception {
        if (held == null) {
            super.doBeginRead();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer pending) throws Exception {
        if (transport.isKilled()) {
            throw new ClosedChannelException();
        }
        super.doWrite(pending);
    }

    @Override
    protected void doClose() throws Exception {
        partitions.removeHealListener(healListener);
        if (sourcePort != 0) {
            partitions.closed(sourcePort, peer);
        }
        super.doClose();
    }

    private void hold(Runnable action) {
        held = action;
        partitions.addHealListener(healListener);
        retryLater(); // The partition may have healed before the listener was added.
    }

    private void retryLater() {
        try {
            eventLoop().execute(this::retry);
        } catch (RejectedExecutionException stopped) {
            // The node has stopped, which closes this channel.
        }
    }

    private void retry() {
        Runnable action = held;
        if (action != null && isOpen() && !isBlocked()) {
            held = null;
            partitions.removeHealListener(healListener);
            action.run();
        }
    }
}
