package dev.vedette.system.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New processes beside a member of an older Hazelcast version, as in a rolling upgrade. That member only pretends to be older. */
class MixedVersionsIT {

    private static final String OLD_HAZELCAST = "VEDETTE_JAVA_OPTS=-Dhazelcast.internal.override.version=5.6.0";

    @TempDir
    Path directory;

    private final int oldPort = Ports.reserve();
    private final int newPort = Ports.reserve();
    private final int consolePort = Ports.reserve();

    @Test
    void newProcessesServeBesideOldOnesAndJoinOnceTheyAreGone() throws Exception {
        String cluster = Checkout.clusterConfig(
                        directory, "mixed-" + ProcessHandle.current().pid())
                .toString();
        try (RunningProgram old = Program.of(
                        "env",
                        OLD_HAZELCAST,
                        Checkout.bin("vedette-server").toString(),
                        "--port",
                        "" + oldPort,
                        "--warm-up",
                        "no",
                        "--cluster-config",
                        cluster)
                .in(home("old"))
                .start()) {
            old.awaitOutput("Joined the cluster");
            try (RunningProgram server = RunningProgram.server(
                            home("new"), "--port", "" + newPort, "--warm-up", "no", "--cluster-config", cluster);
                    RunningProgram console = Program.bin(
                                    "vedette-console",
                                    "--port",
                                    "" + consolePort,
                                    "--node",
                                    "127.0.0.1:" + oldPort,
                                    "--cluster-config",
                                    cluster)
                            .in(home("console"))
                            .start()) {
                server.awaitOutput("Cannot join the cluster");
                server.awaitPong(newPort);
                awaitInConsole("vedette_version");

                old.signal("TERM");
                awaitInConsole("\"id\":\"127.0.0.1:" + newPort + "\"");
                assertEquals(
                        1,
                        server.out()
                                .lines()
                                .filter(line -> line.contains("not compatible"))
                                .count(),
                        server.out());
                assertFalse(server.out().matches("(?s).*(Shutting down now|is not active).*"), server.out());
                assertEquals("", server.err() + console.err());
            }
        }
    }

    private Path home(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }

    private void awaitInConsole(String text) {
        Eventually.match(
                "the console's state contains " + text,
                () -> TestClient.exchange(
                        consolePort, "GET /api/state HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n", "\0"),
                state -> state.contains(text));
    }
}
