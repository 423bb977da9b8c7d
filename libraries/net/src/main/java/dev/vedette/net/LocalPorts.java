package dev.vedette.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Checks whether a server can listen on a port of this host. Thread-safe.
 *
 * <p>While any thread starts a child process, the child holds copies of all sockets of this JVM. A listening socket can
 * therefore keep its port for a moment after it is closed.
 */
public final class LocalPorts {

    private static final long RELEASE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private LocalPorts() {}

    /**
     * Binds a socket and closes it. The socket does not listen, so on Linux a child's copy cannot block the port.
     *
     * @return the address's port, or a free one if that is 0
     * @throws IOException if the port is in use, or the address is not local
     */
    public static int probe(InetSocketAddress address) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setReuseAddress(true);
            socket.bind(address);
            return socket.getLocalPort();
        }
    }

    public static boolean isFree(String host, int port) {
        try {
            probe(new InetSocketAddress(host, port));
            return true;
        } catch (IOException unavailable) {
            return false;
        }
    }

    /** Blocks until the port of a closed listener is free. Gives up after two seconds, because another program may have taken it. */
    public static void awaitRelease(String host, int port) {
        long start = System.nanoTime();
        while (!isFree(host, port) && System.nanoTime() - start < RELEASE_NANOS_MAX) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
