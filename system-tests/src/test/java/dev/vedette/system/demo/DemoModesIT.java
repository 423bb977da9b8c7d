package dev.vedette.system.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.demo.DemoPlan;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The demo in quorum mode and cluster mode. */
class DemoModesIT {

    private static final String READY = "Ctrl-C stops everything.";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private RunningProgram demo(DemoPlan ports, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "demo",
                "--in-process",
                "--no-console",
                "--down-after",
                "8000",
                "--port",
                Integer.toString(ports.masterPort()),
                "--sentinel-port",
                Integer.toString(ports.sentinelPort())));
        arguments.addAll(List.of(options));
        return Program.bin("vedette", arguments).in(directory).start().stopGracefully();
    }

    @Test
    void quorumModeIsOnWhenTheDemoIsReady() throws Exception {
        DemoPlan ports = DemoPlan.onFreePorts(directory, 2, 3);
        try (RunningProgram demo = demo(ports, "--quorum")) {
            demo.awaitOutput(READY);
            assertEquals("3", TestClient.info(ports.masterPort(), "replication").get("quorum_in_sync_count"));
            assertEquals("OK", TestClient.text(ports.masterPort(), "SET", "greeting", "hello"));
            demo.signal("TERM");
            assertEquals(0, demo.awaitExit());
        }
    }

    @Test
    void quorumModeWithTooFewSentinelsIsRefused() throws Exception {
        try (RunningProgram demo = demo(DemoPlan.onFreePorts(directory, 2, 2), "--quorum", "--sentinels", "2")) {
            assertEquals(1, demo.awaitExit());
            assertTrue(demo.out().contains("needs at least three sentinels"), demo.out());
        }
    }

    @Test
    void aClusterStartsWithoutWarnings() throws Exception {
        int port = Ports.withClusterPort();
        try (RunningProgram demo = Program.bin(
                        "vedette", "demo", "--no-console", "--shards", 1, "--replicas", 0, "--port", port)
                .in(directory)
                .start()
                .stopGracefully()) {
            demo.awaitOutput(READY);
            assertEquals("OK", TestClient.text(port, "SET", "greeting", "hello"));
            assertEquals("", demo.err());
        }
    }
}
