package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.membership.MemberKeyFile;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The process contract of redis-server: paths, log lines, standard error, signals, exit codes. */
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
class ServerContractIT {

    @TempDir
    Path directory;

    /** The warm-up is throttled, and takes some seconds of CPU time. */
    private static final Duration WARM_UP_LIMIT = Duration.ofMinutes(10);

    private final int port = Ports.reserve();

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    @Test
    void startsWithRelativePathsAndEndsOnSigterm() throws Exception {
        Files.createDirectory(directory.resolve("data"));
        write("my.conf", "dir ./data\nport " + port + "\nalways-show-logo yes\npidfile my.pid\nsave \"\"\n");
        try (RunningProgram server = RunningProgram.server(directory, "my.conf")) {
            server.awaitPong(port);
            server.awaitOutput("Ready to accept connections");
            String out = server.out();
            List<String> wanted = List.of(
                    "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo",
                    "Redis version=7.4.1",
                    "Configuration loaded",
                    " PID: " + server.pid() + "\n",
                    "Server initialized",
                    "Ready to accept connections");
            int at = 0;
            for (String text : wanted) {
                int found = out.indexOf(text, at);
                assertTrue(found >= 0, "no '" + text + "' in order in:\n" + out);
                at = found;
            }
            assertTrue(
                    out.lines()
                            .filter(line -> line.endsWith("Ready to accept connections"))
                            .allMatch(line -> line.startsWith(server.pid() + ":M ")),
                    out);
            Path pidFile = directory.resolve("data/my.pid");
            assertEquals(server.pid() + "\n", Files.readString(pidFile));
            server.signal("TERM");
            assertEquals(0, server.awaitExit());
            assertTrue(server.out().contains("ready to exit, bye bye"), server.out());
            assertFalse(Files.exists(pidFile));
            assertEquals("", server.err());
        }
    }

    @Test
    void goesOnWhenItsTerminalCloses() throws Exception {
        try (RunningProgram server = RunningProgram.server(directory, "--port", "" + port, "--save", "")) {
            server.awaitPong(port);
            server.signal("HUP");
            server.signal("HUP");
            assertEquals("+OK\r\n", TestClient.exchange(port, "SET a 1\r\n", "\r\n"));
            server.signal("TERM");
            assertEquals(0, server.awaitExit());
        }
    }

    @Test
    void theLogFileIsAppendedTo() throws Exception {
        write("c.conf", "port " + port + "\nlogfile the.log\nsave \"\"\n");
        write("the.log", "earlier\n");
        for (int start = 1; start <= 2; start++) {
            try (RunningProgram server = RunningProgram.server(directory, "c.conf")) {
                server.awaitPong(port);
                server.signal("INT");
                assertEquals(0, server.awaitExit());
                assertEquals("", server.out());
                assertEquals("", server.err());
            }
        }
        String log = Files.readString(directory.resolve("the.log"));
        assertTrue(log.startsWith("earlier\n"), log);
        assertEquals(2, log.split("Ready to accept connections", -1).length - 1, log);
    }

    @Test
    void whatFlushallRemovedIsSavedAsRemoved() throws Exception {
        try (RunningProgram server =
                RunningProgram.server(directory, "--port", Integer.toString(port), "--save", "3600 1000000")) {
            server.awaitPong(port);
            assertEquals("OK", TestClient.text(port, "MSET", "a", "1", "b", "2"));
            assertEquals("2", TestClient.info(port, "persistence").get("rdb_changes_since_last_save"));
            assertEquals("OK", TestClient.text(port, "FLUSHALL"));
            assertEquals("0", TestClient.info(port, "persistence").get("rdb_changes_since_last_save"));
            assertEquals("OK", TestClient.text(port, "CONFIG", "SET", "save", ""));
            assertEquals("OK", TestClient.text(port, "MSET", "a", "1", "b", "2"));
            assertEquals("OK", TestClient.text(port, "FLUSHALL"));
            assertEquals("4", TestClient.info(port, "persistence").get("rdb_changes_since_last_save"));
        }
    }

    @Test
    void warmsUpUnlessToldNotTo() throws Exception {
        // The warm-up yields to the other tests for minutes. In the short round, only WarmUpIT runs it to its end.
        for (String state : List.of(Round.choose("running", "done"), "off")) {
            String wanted = state.equals("off") ? "no" : "yes";
            try (RunningProgram server =
                    RunningProgram.server(directory, "--port", Integer.toString(port), "--warm-up", wanted)) {
                server.awaitPong(port);
                Eventually.holds(
                        WARM_UP_LIMIT,
                        "warm_up is " + state,
                        () -> assertEquals(
                                state, TestClient.info(port, "server").get("warm_up")));
            }
        }
    }

    @Test
    void theWarmUpCanBeBegunAndEndedLater() throws Exception {
        try (RunningProgram server =
                RunningProgram.server(directory, "--port", Integer.toString(port), "--warm-up", "no")) {
            server.awaitPong(port);
            assertEquals("off", TestClient.info(port, "server").get("warm_up"));
            assertEquals("OK", TestClient.text(port, "CONFIG", "SET", "warm-up", "yes"));
            Eventually.holds(
                    WARM_UP_LIMIT,
                    "the warm-up runs",
                    () -> assertEquals(
                            "running", TestClient.info(port, "server").get("warm_up")));
            assertEquals("OK", TestClient.text(port, "CONFIG", "SET", "warm-up", "no"));
            assertEquals("off", TestClient.info(port, "server").get("warm_up"));
            Eventually.holds(
                    WARM_UP_LIMIT,
                    "nothing is left of it",
                    () -> assertEquals(
                            0, directory.toFile().list((in, name) -> name.startsWith("vedette-warm-up")).length));

            assertEquals("off", TestClient.info(port, "server").get("warm_up"));
        }
    }

    @Test
    void aBindAddressThatTheHostLacksIsNamed() throws Exception {
        try (RunningProgram server =
                RunningProgram.server(directory, "--port", Integer.toString(port), "--bind", "192.0.2.1")) {
            assertEquals(1, server.awaitExit());
            assertTrue(
                    server.out().contains("192.0.2.1:" + port + ": bind: Cannot assign requested address"),
                    server.out());
        }
    }

    @Test
    void aTakenPortIsNamed() throws Exception {
        try (ServerSocket taken = new ServerSocket(port);
                RunningProgram server = RunningProgram.server(directory, "--port", Integer.toString(port))) {
            assertEquals(1, server.awaitExit());
            assertTrue(server.out().contains("Failed listening on port " + taken.getLocalPort()), server.out());
            assertFalse(server.out().contains("Ready to accept"), server.out());
            assertEquals("", server.err());
        }
    }

    @Test
    void aBadConfigurationIsFatal() throws Exception {
        write("bad.conf", "port " + port + "\nmaxmemory lots\n");
        try (RunningProgram server = RunningProgram.server(directory, "bad.conf")) {
            assertEquals(1, server.awaitExit());
            assertEquals(
                    "\n*** FATAL CONFIG FILE ERROR (Redis 7.4.1) ***\nReading the configuration file, at line 2\n"
                            + ">>> 'maxmemory lots'\nargument must be a memory value\n",
                    server.err());
        }
    }

    @Test
    void aMissingConfigurationIsFatal() throws Exception {
        try (RunningProgram server = RunningProgram.server(directory, "none.conf")) {
            assertEquals(1, server.awaitExit());
            assertTrue(server.out().contains("Fatal error, can't open config file '"), server.out());
        }
    }

    @Test
    void optionsOverrideTheFileAndStandardInput() throws Exception {
        write("c.conf", "port 1\nsave \"\"\n");
        Path script = directory.resolve("run");
        Files.writeString(script, "#!/bin/sh\necho 'port 2' | exec " + Checkout.bin("vedette-server") + " \"$@\"\n");
        assertTrue(script.toFile().setExecutable(true));
        try (RunningProgram server = Program.of(script, "c.conf", "--port " + port, "--loglevel", "verbose", "-")
                .in(directory)
                .start()) {
            server.awaitPong(port);
            assertTrue(server.out().contains("Reading config from stdin"), server.out());
            TestClient.exchange(port, "SHUTDOWN NOSAVE\r\n", "\r\n");
        }
    }

    @Test
    void runsThroughASymbolicLink() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("my-server"), Checkout.bin("vedette-server"));
        try (RunningProgram server =
                Program.of(link, "--port", Integer.toString(port)).in(directory).start()) {
            server.awaitPong(port);
        }
    }

    @Test
    void daemonizeGoesToTheBackground() throws Exception {
        write("c.conf", "daemonize yes\nport " + port + "\npidfile d.pid\nlogfile d.log\nsave \"\"\n");
        try (RunningProgram starter = RunningProgram.server(directory, "c.conf")) {
            assertEquals(0, starter.awaitExit());
            starter.awaitPong(port);
            ProcessHandle daemon = starter.awaitDaemon(directory.resolve("d.pid"));
            daemon.destroy();
            daemon.onExit().get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertEquals("", starter.err());
        }
    }

    @Test
    void versionIsRedisAndVedette() throws Exception {
        try (RunningProgram server = RunningProgram.server(directory, "--version")) {
            assertEquals(0, server.awaitExit());
            assertTrue(server.out().startsWith("Redis server v=7.4.1 "), server.out());
            assertTrue(server.out().contains("vedette"), server.out());
        }
    }

    @Test
    void helpDescribesTheServerAndEveryClusterOption() throws Exception {
        try (RunningProgram server = RunningProgram.server(directory, "--help")) {
            assertEquals(1, server.awaitExit()); // as redis-server does
            assertTrue(server.err().startsWith("Usage: vedette-server "), server.err());
            for (MemberKeyFile file : MemberKeyFile.values()) {
                assertTrue(server.err().contains(file.option()), server.err());
            }
        }
    }
}
