package dev.vedette.tools.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** A fake server on the loopback address, for states that a real one cannot be held in. Arguments must have no newlines. */
final class ScriptedServer implements AutoCloseable {

    /** Closes the connection instead of replying. */
    static final String CLOSE = "close";

    private static final int IDLE_MILLIS = 20;

    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Function<List<String>, String> replies;
    private final Supplier<String> afterPsync;

    /**
     * Starts the server.
     *
     * @param replies returns the encoded reply to a command, or {@link #CLOSE}
     * @param afterPsync returns the next bytes for a connection that has sent PSYNC, and is called until that closes
     */
    ScriptedServer(Function<List<String>, String> replies, Supplier<String> afterPsync) throws IOException {
        this.replies = replies;
        this.afterPsync = afterPsync;
        Thread.ofVirtual().start(this::accept);
    }

    static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    int port() {
        return listening.getLocalPort();
    }

    private void accept() {
        while (true) {
            try {
                Socket socket = listening.accept();
                Thread.ofVirtual().start(() -> serve(socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            while (true) {
                String reply;
                try {
                    List<String> command = read(in);
                    if (command.isEmpty()) {
                        return;
                    }
                    socket.setSoTimeout(command.getFirst().equals("PSYNC") ? IDLE_MILLIS : 0);
                    reply = replies.apply(command);
                } catch (SocketTimeoutException idle) {
                    reply = afterPsync.get();
                }
                if (reply.equals(CLOSE)) {
                    return;
                }
                socket.getOutputStream().write(reply.getBytes(ISO_8859_1));
            }
        } catch (IOException gone) {
            // The client has disconnected.
        }
    }

    /** Returns an empty list at the end of the input. */
    private static List<String> read(BufferedReader in) throws IOException {
        String header = in.readLine();
        List<String> command = new ArrayList<>();
        for (int left = header == null ? 0 : Integer.parseInt(header.substring(1)); left > 0; left--) {
            var _ = in.readLine();
            command.add(in.readLine());
        }
        return command;
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
