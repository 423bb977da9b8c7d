package dev.vedette.forward;

import dev.vedette.net.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One client's connection and, once it is admitted, its connection to the master. */
final class Relay {

    private final long acceptedNanos = System.nanoTime();
    private final RelayEnd client;
    private final Promise<Void> closed = Promise.promise();
    private @Nullable RelayEnd master;

    Relay(NetSocket socket, Stalls stalls) {
        client = new RelayEnd(VertxInternals.channel(socket), stalls, _ -> passOnEnd());
        client.onClose(() -> {
            if (master == null) {
                closed.complete();
            } else {
                master.onClose(closed::complete);
                master.finish("");
            }
        });
    }

    /** Completes when both sockets are closed. */
    Future<Void> closed() {
        return closed.future();
    }

    long ageMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - acceptedNanos);
    }

    /**
     * Returns whether a waiting client has given up, or has sent so much that its close would not be seen. Its commands must not run,
     * because it may retry them.
     */
    boolean isAbandoned() {
        return client.channel().isInputShutdown() || !client.channel().config().isAutoRead();
    }

    private void passOnEnd() {
        if (master != null && client.channel().isInputShutdown()) {
            var _ = master.endOutput();
        }
    }

    /** Returns whether the master would take a remote client for a local one, which protected mode and other settings trust. */
    boolean wouldBecomeLocal(RelayEnd server) {
        return isLoopback(server.channel().localAddress())
                && !isLoopback(client.channel().remoteAddress());
    }

    private static boolean isLoopback(java.net.SocketAddress address) {
        return address instanceof InetSocketAddress internet
                && internet.getAddress().isLoopbackAddress();
    }

    /** Starts forwarding. The server may already have sent an error and disconnected. */
    void connect(RelayEnd server) {
        master = server;
        server.sendTo(client);
        client.sendTo(server);
        server.onClose(() -> client.finish(""));
        passOnEnd();
    }

    void refuse(String error) {
        client.finish("-" + error + "\r\n");
    }

    /** Closes without a reply. Celery and other clients retry after that, but take an error reply to AUTH for final. */
    void hangUp() {
        client.finish("");
    }

    /** If there is a master, forwards no further commands to it, and closes after its last replies. */
    void retire() {
        if (master != null) {
            client.discardInput();
            master.drain();
        }
    }

    void abort() {
        client.closeBoth();
    }
}
