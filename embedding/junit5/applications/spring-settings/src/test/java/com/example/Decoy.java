package com.example;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Stands in for the application's real server. Connections wait in its backlog, so none can be missed. */
final class Decoy implements AutoCloseable {

    private final ServerSocketChannel listener;

    Decoy() throws IOException {
        listener = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        listener.configureBlocking(false);
    }

    /** Replaces {@code <decoy>} and {@code <port>}. */
    String fill(String text) {
        return text.replace("<decoy>", "127.0.0.1:<port>")
                .replace("<port>", Integer.toString(listener.socket().getLocalPort()));
    }

    boolean wasContacted() throws IOException {
        try (SocketChannel connection = listener.accept()) {
            return connection != null;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
