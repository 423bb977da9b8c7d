package dev.vedette.system.peers;

import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The bytes of a pipeline up to a random point, which is between two commands or inside one. */
final class TruncatedPipeline {

    private final byte[] bytes;
    private final int completeCommands;

    TruncatedPipeline(List<byte[][]> commands, Random random) {
        completeCommands = random.nextInt(1, commands.size());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        commands.subList(0, completeCommands).forEach(command -> out.writeBytes(RespEncoder.commandBytes(command)));
        byte[] next = RespEncoder.commandBytes(commands.get(completeCommands));
        int[] lengths = {0, next.length - 1, random.nextInt(next.length)};
        out.write(next, 0, lengths[random.nextInt(lengths.length)]);
        bytes = out.toByteArray();
    }

    int completeCommands() {
        return completeCommands;
    }

    /** Returns when the server has dropped the connection. Replies are off, because unread ones would turn the FIN into a reset. */
    void sendAndClose(Node server) throws IOException {
        try (TestClient client = server.connect()) {
            client.text("PING");
            client.send("CLIENT", "REPLY", "OFF");
            client.write(bytes);
        }
        server.awaitInfo("clients", "connected_clients", "1");
    }

    /** Returns the complete replies that arrive before the server closes the connection. */
    List<Reply> sendAndHalfClose(Node server) throws IOException {
        List<Reply> replies = new ArrayList<>();
        try (TestClient client = server.connect()) {
            client.write(bytes);
            client.endOutput();
            while (true) {
                replies.add(client.read());
            }
        } catch (EOFException closed) {
            return replies;
        }
    }
}
