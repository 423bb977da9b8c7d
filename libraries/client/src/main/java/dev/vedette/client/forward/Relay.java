package dev.vedette.client.forward;

import dev.vedette.net.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One client's connection and, once it is admitted, its connection to the master. */
final class Relay {

    /** A replaced master that sends nothing for this long has sent its last reply. */
    private static final long QUIET_MILLIS = 500;

    private final long acceptedNanos = System.nanoTime();
    private final Semaphore stalls;
    private final RelayEnd client;
    private final Promise<Void> closed = Promise.promise();
    private @Nullable RelayEnd master;
    private boolean delayed;

    Relay(NetSocket socket, Semaphore stalls) {
        this.stalls = stalls;
        client = new RelayEnd(socket, stalls, this::passOnEnd);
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

    /** Records that no master was available. If the client gives up now, its commands must not run long after its timeout. */
    void delay() {
        delayed = true;
        passOnEnd();
    }

    private void passOnEnd() {
        if (!client.channel().isInputShutdown()) {
            return;
        }
        if (master != null) {
            var _ = master.endOutput();
        } else if (delayed) {
            client.close();
        }
    }

    /** Returns whether the master would take a remote client for a local one, which protected mode and other settings trust. */
    boolean wouldBecomeLocal(NetSocket toMaster) {
        return isLoopback(VertxInternals.channel(toMaster).localAddress())
                && !isLoopback(client.channel().remoteAddress());
    }

    private static boolean isLoopback(java.net.SocketAddress address) {
        return address instanceof InetSocketAddress internet
                && internet.getAddress().isLoopbackAddress();
    }

    /** Starts forwarding. Call before the socket's first read. */
    void connect(NetSocket toMaster) {
        RelayEnd server = new RelayEnd(
                toMaster, stalls, () -> Objects.requireNonNull(master).close());
        master = server;
        // A master that refuses further bytes may still have replies in transit.
        server.channel().config().setAutoClose(false);
        server.onClose(() -> client.finish(""));
        server.sendTo(client);
        client.sendTo(server);
        passOnEnd();
    }

    void refuse(String error) {
        client.finish("-" + error + "\r\n");
    }

    /** If there is a master, forwards no further commands to it, and closes after its last replies. */
    void retire() {
        if (master != null) {
            client.discardInput();
            master.closeAfter(RelayEnd.FINISH_MILLIS);
            var _ = master.wasQuiet();
            closeWhenQuiet(master);
        }
    }

    private static void closeWhenQuiet(RelayEnd server) {
        server.after(QUIET_MILLIS, () -> {
            if (server.wasQuiet()) {
                server.close();
            } else {
                closeWhenQuiet(server);
            }
        });
    }
}
