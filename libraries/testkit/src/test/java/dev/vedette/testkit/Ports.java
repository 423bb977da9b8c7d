package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Ports for servers whose port must be known in advance. Prefer port 0 where a server can choose.
 *
 * <p>A port that is merely free can become the source port of any connection before its server starts, or while it is down.
 * So a socket stays bound to each port, without listening, until this JVM exits. Linux still lets a server with {@code
 * SO_REUSEADDR} listen there, and does not assign the port as an ephemeral one.
 */
public final class Ports {

    private static final List<Socket> RESERVED = new ArrayList<>();

    /** Below the ephemeral ports, and above those that the demo and {@code DemoPlan.onFreePorts} choose. */
    private static final int RANGES_START = 30_000;

    private static final int RANGES_END = 32_768;

    private static final int CLUSTER_PORT_OFFSET = 10_000;

    /**
     * Above the demo's Hazelcast and event bus ports, and below those of {@code DemoPlan.onFreePorts}. The cluster
     * ports then end just below {@link #RANGES_START}.
     */
    private static final int CLUSTER_NODES_START = 19_950;

    private static final int CLUSTER_NODES_END = RANGES_START - CLUSTER_PORT_OFFSET;

    private static int nextRange = RANGES_START;
    private static int nextClusterNode = CLUSTER_NODES_START;

    private Ports() {}

    /** Returns the first of {@code count} consecutive free ports, which no other caller in this JVM gets. */
    public static synchronized int range(int count) {
        while (nextRange + count <= RANGES_END) {
            int first = nextRange;
            nextRange += count;
            if (IntStream.range(first, first + count).allMatch(Ports::isFree)) {
                return first;
            }
        }
        throw new IllegalStateException("No range of " + count + " ports is free");
    }

    /**
     * Returns a free port whose default cluster port, 10000 higher, is also free. Neither is an ephemeral port, and no
     * other caller in this JVM gets them. Where a test can set {@code cluster-port}, use {@link #reserve} instead.
     */
    public static synchronized int withClusterPort() {
        while (nextClusterNode < CLUSTER_NODES_END) {
            int port = nextClusterNode++;
            if (isFree(port) && isFree(port + CLUSTER_PORT_OFFSET)) {
                return port;
            }
        }
        throw new IllegalStateException("No port with a free cluster port is left");
    }

    /** Does not listen, because a child process that is starting would inherit the socket and block the port. */
    public static boolean isFree(int port) {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    /** Asserts that the port refuses connections on loopback. */
    public static void assertClosed(int port) {
        assertThrows(ConnectException.class, () -> new TestClient(port).close(), "port " + port + " is open");
    }

    /** Returns a port that no other caller gets. */
    public static synchronized int reserve() {
        try {
            Socket socket = new Socket();
            RESERVED.add(socket);
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(0));
            return socket.getLocalPort();
        } catch (IOException none) {
            throw new UncheckedIOException("no port is free", none);
        }
    }
}
