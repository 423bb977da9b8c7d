package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Clients that connect to a server that has just started. */
@Execution(ExecutionMode.CONCURRENT)
class LoadingIT {

    private static final int STARTS = 5;
    /** The addresses are bound one by one. */
    private static final String ADDRESSES =
            "bind 127.0.0.1 127.0.0.2 127.0.0.3 127.0.0.4 127.0.0.5 127.0.0.6 127.0.0.7";

    @TempDir
    Path directory;

    /** A write would be acknowledged, and then discarded by the load. */
    @Test
    void nobodyFindsItBeforeItsDataIsThere() throws Exception {
        try (Node node = Node.server(Maker.VEDETTE, directory, ADDRESSES)) {
            try (TestClient client = node.connect()) {
                client.text("SET", "key", "saved");
                client.text("SAVE");
            }
            for (int i = 0; i < STARTS; i++) {
                node.signal("KILL");
                node.start();
                assertEquals("saved", firstAnswer(node));
            }
        }
    }

    /** Polls without a pause, because the window is short. */
    private static String firstAnswer(Node node) throws IOException {
        long began = System.nanoTime();
        while (true) {
            try (TestClient client = node.connect()) {
                Reply reply = client.call("GET", "key");
                if (!reply.isError()) {
                    return String.valueOf(reply.text());
                }
                assertEquals("LOADING Redis is loading the dataset in memory", reply.text());
            } catch (IOException notYet) {
                if (System.nanoTime() - began > Eventually.LIMIT.toNanos()) {
                    throw notYet;
                }
            }
        }
    }
}
