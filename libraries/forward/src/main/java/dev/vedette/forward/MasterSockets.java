package dev.vedette.forward;

import dev.vedette.client.Client;
import dev.vedette.client.Endpoint;
import dev.vedette.net.KeepAlive;
import dev.vedette.net.VertxInternals;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the relays' connections to the master, and reuses the source ports of closed ones.
 *
 * <p>A client's FIN is passed on, so the forwarder closes first, and the port stays in TIME_WAIT for a minute. A reset would free it,
 * but would lose the replies to a client that has only half-closed. Linux lets a socket that is bound to such a port take it over, if
 * TCP timestamps are on.
 */
final class MasterSockets {
    /** The age at which Linux's own {@code tcp_tw_reuse} takes a port. */
    private static final long REUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long TIME_WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** With fewer ports in TIME_WAIT, the kernel chooses the port. */
    private static final int UNUSED_PORTS = 256;

    private record Closed(Endpoint master, SocketAddress source, SocketAddress target, long nanos) {}

    private final Context loop;
    private final Client client;
    private final IntSupplier keepAliveSeconds;
    private final Deque<Closed> closed = new ArrayDeque<>();

    MasterSockets(Context loop, Client client, IntSupplier keepAliveSeconds) {
        this.keepAliveSeconds = keepAliveSeconds;
        this.loop = loop;
        this.client = client;
    }

    Future<Channel> open(Endpoint master) {
        Closed former = reusable(master);
        Future<Channel> opened =
                former == null ? openNew(master) : reopen(former).recover(_ -> openNew(master));
        return opened.onSuccess(channel -> remember(master, channel));
    }

    /** Checks that a connection can be opened. It ends with a reset, which leaves no port in TIME_WAIT. */
    Future<Void> probe(Endpoint master) {
        return open(master).map(channel -> {
            if (channel.isOpen()) {
                channel.config().setOption(ChannelOption.SO_LINGER, 0);
            }
            var _ = channel.close();
            return null;
        });
    }

    /** Call when the master's name may have moved to another address. */
    void forgetAddresses() {
        closed.clear();
    }

    private Future<Channel> openNew(Endpoint master) {
        return client.openSocket(master).map(VertxInternals::channel);
    }

    private @Nullable Closed reusable(Endpoint master) {
        while (!closed.isEmpty()) {
            long ageNanos = System.nanoTime() - closed.getFirst().nanos();
            if (ageNanos < TIME_WAIT_NANOS && closed.getFirst().master().equals(master)) {
                return ageNanos >= REUSE_NANOS && closed.size() > UNUSED_PORTS ? closed.removeFirst() : null;
            }
            closed.removeFirst();
        }
        return null;
    }

    private void remember(Endpoint master, Channel channel) {
        SocketAddress source = channel.localAddress();
        SocketAddress target = channel.remoteAddress();
        if (source != null && target != null) {
            channel.closeFuture().addListener(_ -> closed.add(new Closed(master, source, target, System.nanoTime())));
        }
    }

    /** Vert.x cannot bind a client's socket to a port. */
    private Future<Channel> reopen(Closed former) {
        Promise<Channel> opened = VertxInternals.promise(loop);
        ChannelFuture connecting = new Bootstrap()
                .group(VertxInternals.eventLoop(loop))
                .channelFactory(VertxInternals.tcpChannels(loop.owner()))
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, QueryLink.TIMEOUT_MILLIS)
                .option(ChannelOption.AUTO_READ, false)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(former.target(), former.source());
        connecting.addListener(_ -> {
            if (connecting.isSuccess()) {
                KeepAlive.set(connecting.channel(), keepAliveSeconds.getAsInt());
                opened.complete(connecting.channel());
            } else {
                opened.fail(connecting.cause());
            }
        });
        return opened.future();
    }
}
