package dev.vedette.bus.local;

import dev.vedette.net.VertxInternals;
import dev.vedette.wire.tls.Encryption;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.channels.NotYetConnectedException;

/**
 * Helpers for the sockets that a store and its replication verticle share: replica links ({@link
 * ToReplication.ReplicaLink}) and the master link ({@link ToStore.MasterLink}).
 */
public final class ReplicaSocket {

    private ReplicaSocket() {}

    /**
     * Closes a connection immediately and discards queued writes. A normal close would wait for a peer that has stopped
     * reading. The peer must also see the close before the command that caused it is acknowledged. Thread-safe;
     * synchronous when called on the socket's event loop.
     */
    public static void hangUp(NetSocket socket) {
        Channel channel = VertxInternals.channel(socket);
        EventLoop loop = channel.eventLoop();
        if (loop.inEventLoop()) {
            hangUp(channel);
        } else {
            loop.execute(() -> hangUp(channel));
        }
    }

    /**
     * Like {@link #hangUp}, but resets the connection. A peer that is blocked in a write would not notice a normal close for
     * minutes. Call it on the socket's event loop.
     */
    public static void reset(NetSocket socket) {
        Channel channel = VertxInternals.channel(socket);
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
        hangUp(channel);
    }

    /** Returns true if the channel is still active. This can turn false before the socket's close handler has run. */
    public static boolean isOpen(NetSocket socket) {
        return VertxInternals.channel(socket).isActive();
    }

    private static void hangUp(Channel channel) {
        if (!(channel instanceof AbstractNioChannel) && channel.isOpen()) {
            Native.shutDown(channel);
        }
        if (!Encryption.closeNow(channel)) {
            channel.close();
        }
    }

    /** A separate class, because the native transport classes are not available on every platform. */
    private static final class Native {

        private Native() {}

        static void shutDown(Channel channel) {
            if (channel instanceof UnixChannel unix) {
                try {
                    new Socket(unix.fd().intValue()).shutdown();
                } catch (NotYetConnectedException reset) {
                    // ENOTCONN: the peer has reset the connection. The channel is closed next.
                } catch (IOException gone) {
                    // The peer has already closed the connection. The channel is closed next.
                }
            }
        }
    }
}
