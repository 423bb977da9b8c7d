package dev.vedette.system.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.Socket;

/** A proxy on loopback that overwrites one word in short messages, to hide a field of INFO. */
final class MaskingProxy extends LoopbackProxy {

    private final String word;

    MaskingProxy(int serverPort, String word) throws IOException {
        this.word = word;
        start(serverPort);
    }

    @Override
    void forwardRequests(Socket client, Socket server) throws IOException {
        forwardReplies(client, server);
    }

    @Override
    void forwardReplies(Socket from, Socket to) throws IOException {
        byte[] buffer = new byte[1 << 16];
        for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
            String text = new String(buffer, 0, length, ISO_8859_1);
            to.getOutputStream()
                    .write(text.replace(word, "x".repeat(word.length())).getBytes(ISO_8859_1));
        }
    }
}
