package dev.vedette.system.broken;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/** A fake master. It accepts each replica's handshake up to a given command, to which it sends a fixed invalid reply. */
final class FalseMaster implements AutoCloseable {

    private static final int SILENCE_MILLIS_MAX = 2_000;

    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicInteger served = new AtomicInteger();
    private final String word;
    private final byte[] answer;
    private final boolean hangsUp;

    /**
     * @param word the command that gets the invalid reply: PING or PSYNC
     * @param answer the reply, one byte per char
     * @param hangsUp whether to close the connection afterwards, instead of waiting for the replica to close it
     */
    FalseMaster(String word, String answer, boolean hangsUp) throws IOException {
        this.word = word;
        this.answer = answer.getBytes(StandardCharsets.ISO_8859_1);
        this.hangsUp = hangsUp;
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return listening.getLocalPort();
    }

    /** Returns how often the invalid reply has been sent. */
    int served() {
        return served.get();
    }

    private void accept() {
        while (!listening.isClosed()) {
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
            socket.setSoTimeout(SILENCE_MILLIS_MAX);
            InputStream in = socket.getInputStream();
            OutputStream out = socket.getOutputStream();
            byte[] chunk = new byte[4096];
            for (int got = in.read(chunk); got > 0; got = in.read(chunk)) {
                String said = new String(chunk, 0, got, StandardCharsets.ISO_8859_1);
                if (said.contains(word)) {
                    break;
                }
                if (said.contains("INFO")) {
                    return; // an INFO query gets no information
                }
                long commands = said.chars().filter(c -> c == '*').count();
                out.write("+PONG\r\n".repeat((int) commands).getBytes(StandardCharsets.US_ASCII));
            }
            out.write(answer);
            served.incrementAndGet();
            while (!hangsUp && in.read(chunk) >= 0) {}
        } catch (IOException gone) {
            // The replica has disconnected, as expected.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
