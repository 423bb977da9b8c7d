package dev.vedette.system.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.demo.DemoPlan;
import dev.vedette.demo.DemoPlan.Node;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that the demo prints, and checks their effects. */
class DemoIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // a demo that fails refers to its logs
    Path directory;

    private DemoPlan plan() throws IOException {
        DemoPlan free = DemoPlan.onFreePorts(directory.resolve("demo"), 2, 3);
        return new DemoPlan(
                free.directory(),
                free.masterPort(),
                2,
                free.sentinelPort(),
                3,
                Ports.reserve(),
                free.downAfterMillis());
    }

    private RunningProgram demo(DemoPlan plan, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "demo",
                "--port",
                Integer.toString(plan.masterPort()),
                "--sentinel-port",
                Integer.toString(plan.sentinelPort()),
                "--console-port",
                Integer.toString(plan.consolePort())));
        arguments.addAll(List.of(more));
        return Program.bin("vedette", arguments).in(directory).start().stopGracefully();
    }

    /** Returns the first line of the guide with this prefix. */
    private static String printed(RunningProgram demo, String words) throws IOException {
        Matcher line =
                Pattern.compile("^  (" + words + ".*)$", Pattern.MULTILINE).matcher(demo.out());
        assertTrue(line.find(), "no line '" + words + "' in:\n" + demo.out());
        return line.group(1);
    }

    private RunningProgram type(String command) throws IOException {
        return Program.shell(command)
                .in(Files.createTempDirectory(directory, "terminal"))
                .start();
    }

    private static void awaitReady(RunningProgram demo) {
        demo.awaitOutput("Ctrl-C stops everything.");
    }

    private static void awaitAllStopped(RunningProgram demo, DemoPlan plan) throws Exception {
        assertEquals(0, demo.awaitExit());
        assertTrue(demo.out().endsWith("All stopped. Configuration, data and logs are in " + plan.directory() + "\n"));
        assertEquals("", demo.err());
        for (Node node : plan.nodes()) {
            Ports.assertClosed(node.port());
        }
    }

    @Test
    @LongRound("ManualCommandsIT")
    void aKilledMasterIsReplacedAndComesBackAsAReplica() throws Exception {
        DemoPlan plan = plan();
        try (RunningProgram demo = demo(plan, "--down-after", "8000")) { // a busy master must not be replaced
            awaitReady(demo);
            int master = plan.masterPort();
            // WAIT covers only the writes of its own connection.
            try (TestClient client = new TestClient(master)) {
                assertEquals("OK", client.text("SET", "greeting", "hello"));
                assertEquals("2", client.text("WAIT", "2", "10000"));
            }
            String start = printed(demo, Checkout.bin("vedette-server").toString());
            assertEquals(0, type(printed(demo, "kill -9")).awaitExit());
            Eventually.match(
                    "another server is the master",
                    () -> TestClient.list(
                                    plan.sentinelPort(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", DemoPlan.MASTER_NAME)
                            .get(1),
                    port -> !port.equals(Integer.toString(master)));
            demo.awaitOutput("The server " + master + " has exited. Restart it with:\n  " + start);
            try (RunningProgram typed = type("exec " + start)) {
                Eventually.holds("the old master has come back as a replica", () -> {
                    assertEquals("slave", TestClient.info(master, "replication").get("role"));
                    assertEquals("hello", TestClient.text(master, "GET", "greeting"));
                });
                demo.signal("INT");
                awaitAllStopped(demo, plan);
                assertEquals(0, typed.awaitExit());
            }
        }
    }

    @Test
    void aNodeThatDiesDuringTheStartLeavesTheOthersRunning() throws Exception {
        DemoPlan plan = DemoPlan.onFreePorts(directory.resolve("demo"), 1, 1);
        Node replica = plan.servers().getLast();
        // A replica cannot start on a corrupt dump.
        Files.writeString(Files.createDirectories(replica.directory()).resolve("dump.rdb"), "corrupt");
        try (RunningProgram demo = demo(plan, "--replicas", "1", "--sentinels", "1")) {
            awaitReady(demo);
            assertTrue(demo.out().contains("The " + replica + " exited with status 1."), demo.out());
            assertTrue(demo.out().contains("The " + replica + " has exited. Restart it with:"), demo.out());
            assertEquals("OK", TestClient.text(plan.masterPort(), "SET", "greeting", "hello"));
            assertEquals("PONG", TestClient.text(plan.sentinelPort(), "PING"));
            demo.signal("TERM");
            awaitAllStopped(demo, plan);
        }
    }

    @Test
    void allOfItRunsInsideOneProcessToo() throws Exception {
        DemoPlan plan = plan();
        try (RunningProgram demo = demo(plan, "--in-process")) {
            awaitReady(demo);
            assertEquals("OK", TestClient.text(plan.masterPort(), "SET", "greeting", "hello"));
            Eventually.equal("greeting", "hello", () -> TestClient.text(plan.masterPort() + 1, "GET", "greeting"));
            demo.signal("TERM");
            awaitAllStopped(demo, plan);
        }
    }

    @Test
    void aTakenPortIsNamedBeforeAnythingStarts() throws Exception {
        try (ServerSocket taken = new ServerSocket(0);
                RunningProgram demo = Program.bin(
                                "vedette",
                                "demo",
                                "--sentinels",
                                "0",
                                "--no-console",
                                "--replicas",
                                "0",
                                "--port",
                                Integer.toString(taken.getLocalPort()))
                        .in(directory)
                        .start()) {
            assertEquals(1, demo.awaitExit());
            assertEquals(
                    "Port " + taken.getLocalPort() + ", needed for the server " + taken.getLocalPort()
                            + ", is in use by another program. Stop that program, or choose other ports with --port.\n",
                    demo.out());
            assertFalse(Files.exists(directory.resolve("demo")));
        }
    }
}
