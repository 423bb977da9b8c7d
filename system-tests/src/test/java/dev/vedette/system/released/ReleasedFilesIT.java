package dev.vedette.system.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a single server, sentinel or console. */
class ReleasedFilesIT {

    @TempDir
    Path home;

    private Node server(String directive) throws IOException {
        return InProcess.server(Maker.VEDETTE, home, "save \"\"", "enable-debug-command yes", directive);
    }

    private void assertHasTheDataset(Node server) throws IOException {
        assertEquals(
                Files.readString(home.resolve("digest")).strip(), TestClient.text(server.port(), "DEBUG", "DIGEST"));
        assertEquals("hello", TestClient.text(server.port(), "FCALL", "f", "0", "hello"));
    }

    @ParameterizedTest
    @CsvSource({"e6a9a1d, dump.rdb, 9", "eb1c6ed, dump.rdb, 12", "44afb3a, dump.rdb, 13", "44afb3a, backup.rdb, 13"})
    void aSnapshotLoads(String commit, String file, int version) throws IOException {
        Release.unpack(commit, home);
        assertEquals(
                "REDIS%04d".formatted(version),
                new String(Files.readAllBytes(home.resolve(file)), 0, 9, StandardCharsets.US_ASCII));
        try (Node server = server("dbfilename " + file)) {
            assertHasTheDataset(server);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"eb1c6ed", "44afb3a"})
    void anAofLoadsAndIsExtended(String commit) throws IOException {
        Release.unpack(commit, home);
        Files.delete(home.resolve("dump.rdb"));
        try (Node server = server("appendonly yes")) {
            assertHasTheDataset(server);
            TestClient.text(server.port(), "SET", "added later", "1");
            server.signal("KILL");
            server.start();
            server.awaitServing();
            assertEquals("1", TestClient.text(server.port(), "DEL", "added later"));
            assertHasTheDataset(server);
        }
    }

    /** Without its checkpoints, a crashed server cannot continue its replication history. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void checkpointsVerifyTheAofPosition(boolean withCheckpoints) throws IOException {
        Release.unpack("44afb3a", home);
        if (!withCheckpoints) {
            Files.delete(home.resolve("appendonlydir/appendonly.aof.checkpoints"));
        }
        try (Node server = server("appendonly yes")) {
            String replication = TestClient.text(server.port(), "INFO", "replication");
            assertEquals(
                    withCheckpoints, replication.contains("fe553a27eaeab8634d9d941596a143a12d070f46"), replication);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"eb1c6ed", "44afb3a"})
    void commandsAndDirectivesStillExist(String commit) throws IOException {
        Release.unpack(commit, home);
        try (Node server = server("appendonly no")) {
            assertListed("commands", TestClient.list(server.port(), "COMMAND", "LIST"));
            assertListed(
                    "directives",
                    TestClient.fields(server.port(), "CONFIG", "GET", "*").keySet());
        }
    }

    private void assertListed(String file, Collection<String> present) throws IOException {
        List<String> released = Files.readAllLines(home.resolve(file));
        assertEquals(
                List.of(),
                released.stream().filter(name -> !present.contains(name)).toList(),
                file);
    }

    @Test
    @Needs(Need.REDIS)
    void lostWritesAreKeptAndCanBeReapplied() throws IOException {
        Release.unpack("44afb3a", home);
        try (Node server = server("dbfilename none.rdb");
                TestClient client = server.connect();
                DirectoryStream<Path> files = Files.newDirectoryStream(home, "lost-writes-*.resp")) {
            Program.shell(
                            "redis-cli -p $1 --pipe < \"$2\"",
                            server.port(),
                            files.iterator().next())
                    .output();
            assertEquals("2", client.text("GET", "counter"));
            client.text("SELECT", "3");
            assertEquals("value", client.text("GET", "lost"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "e6a9a1d, b35098d0015cc43cd6a6e280ee282afe17a8f00b, 6380, 2, 2",
        "eb1c6ed, 35b112f48b5e29891dc6af00b0c8c225377edf38, 25371, 1, 0",
        "44afb3a, 35b112f48b5e29891dc6af00b0c8c225377edf38, 25371, 1, 0"
    })
    void aSentinelKeepsItsState(String commit, String id, String masterPort, String replicas, String peers)
            throws IOException {
        Release.unpack(commit, home);
        // Moves all nodes to reserved ports, so that the sentinel connects to no real server.
        Map<String, Integer> ports = new HashMap<>();
        Path file = home.resolve("sentinel.conf");
        Files.writeString(
                file,
                Pattern.compile("(?<=port |127\\.0\\.0\\.1 )\\d+")
                        .matcher(Files.readString(file))
                        .replaceAll(old -> ports.computeIfAbsent(old.group(), _ -> Ports.reserve())
                                .toString()));
        int port = ports.getOrDefault("25380", 0);
        try (RunningProgram sentinel = RunningProgram.sentinel(home, "sentinel.conf", "--bind", "127.0.0.1")) {
            sentinel.awaitPong(port);
            assertEquals(id, TestClient.text(port, "SENTINEL", "MYID"));
            Map<String, String> master = TestClient.fields(port, "SENTINEL", "MASTER", "mymaster");
            assertEquals(String.valueOf(ports.get(masterPort)), master.get("port"));
            assertEquals("1", master.get("config-epoch"));
            assertEquals(replicas, master.get("num-slaves"));
            assertEquals(peers, master.get("num-other-sentinels"));
        }
    }

    @Test
    void theConsoleKeepsItsUsersFailoversAndAuditLog() throws IOException {
        Release.unpack("eb1c6ed", home);
        Path auditFile = home.resolve("console/console-audit.log");
        String audit = Files.readString(auditFile);
        JsonObject failover = consoleState().getJsonArray("failovers").getJsonObject(0);
        assertEquals("127.0.0.1:25371", failover.getString("newMaster"));
        assertTrue(Files.readString(auditFile).startsWith(audit));
    }

    @Test
    void theConsoleKeepsItsEvents() throws IOException {
        Release.unpack("44afb3a", home);
        String events = consoleState().getJsonArray("events").encode();
        assertTrue(events.contains("+switch-master"), events);
    }

    /** Starts a console, and logs in as the stored user. Asserts that it has read every line of its history. */
    private JsonObject consoleState() throws IOException {
        int port = Ports.reserve();
        try (RunningProgram console = Program.bin(
                        "vedette-console", "--dir", "console", "--port", port, "--node", "127.0.0.1:" + Ports.reserve())
                .in(home)
                .start()) {
            console.awaitOutput("Console is at");
            String response = getState(port, "ann:sample-password");
            assertTrue(response.contains(" 200 OK\r\n"), response);
            assertFalse(console.out().contains("damaged"), console.out());
            return new JsonObject(response.substring(response.indexOf("\r\n\r\n")));
        }
    }

    private static String getState(int port, String login) throws IOException {
        String credentials = Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.US_ASCII));
        return TestClient.exchange(
                port,
                "GET /api/state HTTP/1.0\r\nHost: localhost\r\nAuthorization: Basic " + credentials + "\r\n\r\n",
                "\0");
    }
}
