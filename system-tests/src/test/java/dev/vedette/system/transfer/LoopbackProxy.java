package dev.vedette.system.transfer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A proxy on loopback. When either direction of a connection ends, both of its sockets are closed. */
abstract class LoopbackProxy implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    LoopbackProxy() throws IOException {}

    abstract void forwardRequests(Socket client, Socket server) throws IOException;

    void forwardReplies(Socket server, Socket client) throws IOException {
        server.getInputStream().transferTo(client.getOutputStream());
    }

    final void start(int serverPort) {
        Thread.startVirtualThread(() -> accept(serverPort));
    }

    final String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void accept(int serverPort) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                Thread.startVirtualThread(() -> forward(client, server, true));
                Thread.startVirtualThread(() -> forward(client, server, false));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void forward(Socket client, Socket server, boolean requests) {
        try (client;
                server) {
            if (requests) {
                forwardRequests(client, server);
            } else {
                forwardReplies(server, client);
            }
        } catch (IOException closed) {
            // Either side may disconnect at any time.
        }
    }

    @Override
    public final void close() throws IOException {
        listener.close();
    }
}
