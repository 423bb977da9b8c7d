package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM that pads its objects makes every counted size far too small. The server still refuses writes in time. */
class UncountedHeapIT {

    private static final int BATCH = 500;

    @TempDir
    Path directory;

    /** Runs the command for each number of a batch, and returns the first error. */
    private static Optional<Reply> run(TestClient client, String command, int batch) throws IOException {
        List<byte[][]> commands = IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                .mapToObj(i -> ByteText.bytes(
                        List.of(command.replace("#", Integer.toString(i)).split(" ", -1))))
                .toList();
        return client.pipeline(commands).stream().filter(Reply::isError).findFirst();
    }

    @Test
    void refusesWritesAndRecovers() throws IOException {
        int port = Ports.reserve();
        try (RunningProgram server = Program.bin("vedette-server", "--port", port, "--save", "", "--warm-up", "no")
                .javaOptions("-Xmx96m -XX:ObjectAlignmentInBytes=64")
                .in(directory)
                .start()) {
            server.awaitPong(port);
            try (TestClient client = new TestClient(port)) {
                String add = "TS.ADD s# 1 1 LABELS host h# pod p#";
                int batches = 0;
                Optional<Reply> error = Optional.empty();
                while (error.isEmpty() && batches < 1000) {
                    error = run(client, add, batches++);
                }
                assertTrue(error.orElseThrow() instanceof Reply.Error(String text) && text.startsWith("OOM"));
                assertTrue(server.out().contains("After a full GC"), server.out());
                assertEquals(
                        1, client.call("TS.RANGE", "s0", "-", "+").elements().size());

                for (int batch = 0; batch < batches / 2; batch++) {
                    assertEquals(Optional.empty(), run(client, "DEL s#", batch));
                }
                // Together, these leave more garbage than the heap holds.
                for (int round = 0; round < 6; round++) {
                    for (String command : List.of(add, "DEL s#")) {
                        for (int batch = 0; batch < batches / 4; batch++) {
                            assertEquals(Optional.empty(), run(client, command, batch));
                        }
                    }
                }
            }
            assertFalse(server.out().contains("OutOfMemoryError"), server.out());
        }
    }
}
