package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Servers for one test of a transfer, with Vedette's inside this JVM. */
abstract class TransferFixture {

    @TempDir
    Path directory;

    Servers servers;

    @BeforeEach
    void prepareServers() {
        servers = InProcess.servers(directory);
    }

    @AfterEach
    void stopServers() throws IOException {
        servers.close();
    }

    Node oneShard() throws IOException {
        Node node = servers.start(
                Maker.VEDETTE, "cluster-enabled yes", "cluster-port " + Ports.reserve(), "repl-diskless-sync-delay 0");
        Eventually.equal(
                "the slots", "OK", () -> TestClient.text(node.port(), "CLUSTER", "ADDSLOTSRANGE", "0", "16383"));
        Side.of(node).awaitServing();
        return node;
    }

    /** Returns the options that keep the files of an import or export in the test's directory. */
    List<Object> directories() {
        return List.of("--backup-dir", directory, "--spool-dir", directory);
    }

    /** Sends commands that must succeed on one connection, and returns the last reply. */
    static Reply send(Node node, String... commands) throws IOException {
        try (TestClient client = node.connect()) {
            List<Reply> replies = client.pipeline(Stream.of(commands)
                    .map(line -> ByteText.bytes(List.of(line.split(" "))))
                    .toList());
            assertEquals(List.of(), replies.stream().filter(Reply::isError).toList());
            return replies.getLast();
        }
    }

    static void repeat(Node node, int count, IntFunction<String> command) throws IOException {
        send(node, IntStream.rangeClosed(1, count).mapToObj(command).toArray(String[]::new));
    }

    static void assertPrinted(ToolRun run, String... texts) {
        Stream.of(texts)
                .forEach(text -> assertTrue(run.output().contains(text), () -> "no '" + text + "' in " + run.output()));
    }
}
