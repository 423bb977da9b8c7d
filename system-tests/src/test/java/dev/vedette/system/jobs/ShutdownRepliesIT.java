package dev.vedette.system.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A graceful shutdown delivers the replies of the commands that took effect. */
class ShutdownRepliesIT {

    @Test
    void aSlowWorkerReceivesAJobThatExceedsTheSocketBuffers(@TempDir Path directory) throws IOException {
        String job = "x".repeat(24 << 20);
        try (Node server = InProcess.server(Maker.VEDETTE, directory, "save \"\"", "shutdown-timeout 100");
                TestClient producer = server.connect();
                TestClient worker = server.connect()) {
            producer.call("LPUSH", "jobs", job);
            worker.send("BRPOP", "jobs", "0");
            Eventually.equal("the job is popped", "none", () -> producer.text("TYPE", "jobs"));
            server.signal("TERM");
            server.awaitLog("Waiting for unsent replies");
            assertEquals(
                    job.length(),
                    String.valueOf(worker.read().elements().getLast().text()).length());
            assertEquals(0, server.awaitExit());
        }
    }
}
