package dev.vedette.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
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

    /** Converts an argument of {@code bind}, which may be a wildcard or have the prefix of an optional address, to a host. */
    public static String bindHost(String argument) {
        String named = argument.startsWith("-") ? argument.substring(1) : argument;
        return named.equals("*") ? "0.0.0.0" : named.equals("::*") ? "::" : named;
    }

    public static boolean isOfThisHost(InetAddress address) throws SocketException {
        return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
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
