package dev.vedette.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.impl.transports.IoUringTransport;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.spi.transport.Transport;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The only class that uses the internal packages of Vert.x core, which any release may change. Its signatures have only
 * public types of Vert.x and Netty. Thread-safe.
 */
public final class VertxInternals {

    /** Vert.x's value for its own loops. */
    private static final int IO_RATIO = 50;

    /** Creates a group of event loops. */
    @FunctionalInterface
    public interface LoopFactory {
        EventLoopGroup create(int threads, ThreadFactory threadFactory, IoHandlerFactory handlers);
    }

    private VertxInternals() {}

    /** Returns the Netty channel of a socket that Vert.x has opened or accepted. */
    public static Channel channel(NetSocket socket) {
        return handlerContext(socket).channel();
    }

    /** Returns the TCP channel of a connection that an HTTP server has accepted. */
    public static Channel channel(HttpConnection accepted) {
        return ((HttpServerConnection) accepted).channelHandlerContext().channel();
    }

    /** Returns the position of Vert.x's own handler in the socket's pipeline. */
    public static ChannelHandlerContext handlerContext(NetSocket socket) {
        return ((NetSocketInternal) socket).channelHandlerContext();
    }

    public static EventLoop eventLoop(Context context) {
        return ((ContextInternal) context).nettyEventLoop();
    }

    /** Returns a context on an event loop, even if the caller is a worker, whose own context it is about to block. */
    public static Context eventLoopContext(Vertx vertx) {
        return ((VertxInternal) vertx).createEventLoopContext();
    }

    /** Runs a handler immediately, with the given context as the current one. Call it on the context's event loop. */
    public static <T> void dispatch(Context context, T event, Handler<T> handler) {
        ((ContextInternal) context).dispatch(event, handler);
    }

    /** Returns a promise whose listeners run on the context, without an extra task if it completes on that event loop. */
    public static <T> Promise<T> promise(Context context) {
        return ((ContextInternal) context).promise();
    }

    /** Returns the factory of this instance's outgoing TCP channels. */
    public static ChannelFactory<? extends Channel> tcpChannels(Vertx vertx) {
        return ((VertxInternal) vertx).transport().channelFactory(false);
    }

    /** Wraps the bytes without a copy. The caller still has to release them. */
    public static Buffer buffer(ByteBuf bytes) {
        return BufferInternal.buffer(bytes);
    }

    /** Returns a view of the buffer, without a copy. */
    public static ByteBuf byteBuf(Buffer bytes) {
        return ((BufferInternal) bytes).getByteBuf();
    }

    /** Creates further event loops that can take over the channels of this instance. The caller shuts them down. */
    public static EventLoopGroup newEventLoops(Vertx vertx, int threads, ThreadFactory threadFactory) {
        return ((VertxInternal) vertx)
                .transport()
                .eventLoopGroup(Transport.IO_EVENT_LOOP_GROUP, threads, threadFactory, IO_RATIO);
    }

    /** Starts Vert.x without its service lookup, which opens every jar and delays startup. */
    public static Vertx startWithoutServices(VertxOptions options, Transport transport) {
        return VertxBootstrap.create()
                .options(options)
                .transport(transport)
                .serviceProviders(List.of())
                .verticleFactories(List.of())
                .init()
                .vertx();
    }

    /** Returns the NIO transport. Vert.x's public constant would also load all native transports. */
    public static Transport nio() {
        return NioTransport.INSTANCE;
    }

    /** Returns a NIO transport whose TCP channels come from the given factories. */
    public static Transport nio(ChannelFactory<Channel> outgoing, ChannelFactory<ServerChannel> listening) {
        return new NioTransport() {
            @Override
            public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
                return domainSocket ? super.channelFactory(true) : outgoing;
            }

            @Override
            public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
                return domainSocket ? super.serverChannelFactory(true) : listening;
            }
        };
    }

    public static Transport epoll() {
        return new EpollTransport();
    }

    /**
     * Returns an io_uring transport whose event loops come from the given factory. The first group also accepts
     * connections, as in Redis: a dedicated acceptor loop costs more CPU per connection.
     */
    public static Transport ioUring(LoopFactory loops) {
        return new IoUringTransport() {
            private @Nullable EventLoopGroup first;

            @Override
            public EventLoopGroup eventLoopGroup(int type, int threads, ThreadFactory threadFactory, int ioRatio) {
                if (type == ACCEPTOR_EVENT_LOOP_GROUP && first != null) {
                    return first;
                }
                EventLoopGroup group = loops.create(threads, threadFactory, ioHandlerFactory());
                first = first == null ? group : first;
                return group;
            }
        };
    }
}
