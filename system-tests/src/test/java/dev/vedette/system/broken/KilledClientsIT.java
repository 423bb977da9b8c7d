package dev.vedette.system.broken;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** CLIENT KILL of many clients, as sentinels send it after a role change. */
@Execution(ExecutionMode.CONCURRENT)
class KilledClientsIT {

    private static final int ROUNDS = 10;
    private static final int CLIENTS = 20;
    private static final int LIMIT_MILLIS = 20_000;

    @TempDir
    Path directory;

    /** The requests arrive while the server is paused, so reads are in progress when the clients are killed. */
    @Test
    void hearOfItThoughTheyHaveJustAsked() throws Exception {
        try (Node server = Node.server(Maker.VEDETTE, directory)) {
            for (int round = 0; round < ROUNDS; round++) {
                List<Socket> clients = new ArrayList<>();
                server.signal("STOP");
                for (int i = 0; i < CLIENTS; i++) {
                    clients.add(sending(server, i == CLIENTS / 2 ? "CLIENT KILL TYPE normal" : "INFO"));
                }
                server.signal("CONT");
                for (Socket client : clients) {
                    assertDoesNotThrow(() -> awaitAnswerOrEnd(client), "killed, and not told");
                }
            }
        }
    }

    private static Socket sending(Node server, String line) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setSoTimeout(LIMIT_MILLIS);
        socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static void awaitAnswerOrEnd(Socket client) throws SocketTimeoutException {
        try (client) {
            client.getInputStream().read();
        } catch (SocketTimeoutException neither) {
            throw neither;
        } catch (IOException reset) {
            // A reset closes the connection too.
        }
    }
}
