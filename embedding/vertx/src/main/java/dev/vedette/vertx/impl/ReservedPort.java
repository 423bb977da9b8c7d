package dev.vedette.vertx.impl;

import dev.vedette.machine.OperatingSystem;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * A free port, held by a socket that is bound but does not listen. Linux lets a node listen on the port, refuses
 * connections while none does, and gives the port to no other socket that asks for a free one. Other systems do not
 * allow the second socket, so there the port is held only until {@link #beforeListening}.
 */
final class ReservedPort implements Closeable {

    private static final boolean LINUX = OperatingSystem.LINUX.isCurrent();

    private final SocketChannel socket;
    private final int port;

    /** @param wanted the port, or 0 for a free one */
    ReservedPort(int wanted) throws IOException {
        socket = SocketChannel.open();
        try {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            socket.bind(new InetSocketAddress(InetAddress.ofLiteral(Plan.HOST), wanted));
        } catch (IOException e) {
            socket.close();
            throw new IOException("Cannot bind " + Plan.HOST + ":" + wanted + ": " + e.getMessage(), e);
        }
        port = socket.socket().getLocalPort();
    }

    int port() {
        return port;
    }

    void beforeListening() throws IOException {
        if (!LINUX) {
            close();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
