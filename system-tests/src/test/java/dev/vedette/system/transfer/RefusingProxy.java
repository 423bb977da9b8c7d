package dev.vedette.system.transfer;

import dev.vedette.socket.Frame;
import dev.vedette.syntax.ByteText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A proxy that refuses some commands in its own way, as a hosted service does. */
final class RefusingProxy extends LoopbackProxy {

    /** Closes the connection instead of replying with an error. */
    static final String CLOSE = "close";

    private final Set<String> refused;
    private final String error;

    RefusingProxy(int serverPort, Set<String> refused, String error) throws IOException {
        this.refused = refused;
        this.error = error;
        start(serverPort);
    }

    @Override
    void forwardRequests(Socket client, Socket server) throws IOException {
        InputStream in = new BufferedInputStream(client.getInputStream());
        while (true) {
            List<String> command =
                    Frame.read(in).elements().stream().map(Frame::text).toList();
            if (refused.contains(command.getFirst())) {
                if (error.equals(CLOSE)) {
                    return;
                }
                // The server produces the error, which keeps the replies in order.
                command = List.of("EVAL", "return {err = ARGV[1]}", "0", error);
            }
            server.getOutputStream()
                    .write(ByteText.bytes(command.stream()
                            .map(argument -> "$" + argument.length() + "\r\n" + argument + "\r\n")
                            .collect(Collectors.joining("", "*" + command.size() + "\r\n", ""))));
        }
    }
}
