package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM that pads its objects makes every counted size far too small. The server still stops its growth in time. */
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

    private Program server(int port, int heapMegabytes, Object... options) {
        return Program.bin("vedette-server", "--port", port, "--save", "", "--warm-up", "no", List.of(options))
                .javaOptions("-Xmx" + heapMegabytes + "m -XX:ObjectAlignmentInBytes=64")
                .in(directory);
    }

    /** The master's data is all that one script can write. It fits into the same heap again, but not into a smaller one. */
    @Test
    void aScriptAReplicaAndALoadStopWithAnError() throws IOException {
        int port = Ports.reserve();
        int small = Ports.reserve();
        Path replicaDirectory = Files.createDirectory(directory.resolve("replica"));
        String keys;
        try (RunningProgram master = server(
                                port,
                                96,
                                "--appendonly",
                                "yes",
                                "--auto-aof-rewrite-percentage",
                                0,
                                "--repl-diskless-sync-delay",
                                0)
                        .start();
                RunningProgram replica =
                        server(small, 64, "--dir", replicaDirectory).start()) {
            master.awaitPong(port);
            replica.awaitPong(small);
            TestClient.text(port, "SET", "first", "1");
            TestClient.text(small, "REPLICAOF", "127.0.0.1", Integer.toString(port));
            Eventually.equal("the replica's first key", "1", () -> TestClient.text(small, "GET", "first"));

            String script = "for i = 1, 1e6 do redis.call('TS.ADD', 's' .. i, 1, 1, 'LABELS', 'host', 'h' .. i) end";
            try (TestClient client = new TestClient(port)) {
                String error = String.valueOf(client.call("EVAL", script, "0").text());
                assertTrue(error.startsWith("OOM the Java heap is full"), error);
            }
            keys = TestClient.text(port, "DBSIZE");
            assertEquals("OK", TestClient.text(port, "SAVE"));

            replica.awaitOutput("Replication is stopped, because the Java heap is full");
            assertEquals(
                    "1", TestClient.text(small, "DBSIZE"), "the script's commands did not even fit into the queue");
            assertEquals("0", TestClient.info(small, "replication").get("slave_priority"));
        }
        for (String appendOnly : List.of("yes", "no")) {
            Program.Result tooSmall =
                    server(port, 64, "--appendonly", appendOnly).run();
            assertEquals(1, tooSmall.status(), tooSmall.output());
            assertTrue(
                    tooSmall.output().contains("Not enough memory for the data set: the Java heap is full"),
                    tooSmall.output());
        }
        try (RunningProgram restarted = server(port, 96).start()) {
            restarted.awaitPong(port);
            assertEquals(keys, TestClient.text(port, "DBSIZE"));
        }
    }

    @Test
    void refusesWritesAndRecovers() throws IOException {
        int port = Ports.reserve();
        try (RunningProgram server = server(port, 96).start()) {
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
