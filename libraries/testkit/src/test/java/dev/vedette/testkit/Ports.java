package dev.vedette.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Ports for servers that have to be told one. Where a server can choose by itself, port 0 is better.
 *
 * <p>A port that was merely free a moment ago may be gone when its server starts, or while it is down: any connection of
 * this machine may leave from it. So a socket stays bound to each port, without listening, until this JVM ends. Linux lets
 * a server with {@code SO_REUSEADDR}, as all of them are, listen there, and gives the port to nobody who asks for any.
 */
public final class Ports {

    private static final List<Socket> RESERVED = new ArrayList<>();

    private Ports() {}

    /** A port of its own for each caller. */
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
