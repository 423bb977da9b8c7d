package dev.vedette.system.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A proxy on loopback that overwrites one word in short messages, to hide a field of INFO. */
final class MaskingProxy implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final String word;

    MaskingProxy(int serverPort, String word) throws IOException {
        this.word = word;
        Thread.startVirtualThread(() -> accept(serverPort));
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void accept(int serverPort) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                Thread.startVirtualThread(() -> forward(client, server));
                Thread.startVirtualThread(() -> forward(server, client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void forward(Socket from, Socket to) {
        byte[] buffer = new byte[1 << 16];
        try (from;
                to) {
            for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
                String text = new String(buffer, 0, length, ISO_8859_1);
                to.getOutputStream()
                        .write(text.replace(word, "x".repeat(word.length())).getBytes(ISO_8859_1));
            }
        } catch (IOException closed) {
            // Either side may disconnect at any time.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
