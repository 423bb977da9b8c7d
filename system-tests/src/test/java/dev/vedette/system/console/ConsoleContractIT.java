package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.config.XmlConfigBuilder;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The console as a program: its page, what it watches, its exit codes. */
@Execution(ExecutionMode.CONCURRENT)
class ConsoleContractIT {

    @TempDir
    Path directory;

    private final int port = Ports.reserve();

    private RunningProgram console(String... arguments) throws IOException {
        String[] all = new String[arguments.length + 2];
        System.arraycopy(arguments, 0, all, 0, arguments.length);
        all[arguments.length] = "--port";
        all[arguments.length + 1] = Integer.toString(port);
        return Program.bin("vedette-console", List.of(all)).in(directory).start();
    }

    private String get(String path) throws IOException {
        return TestClient.exchange(
                port, "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n", "\0");
    }

    @Test
    void servesThePageAndEndsOnSigterm() throws Exception {
        try (RunningProgram console = console("--read-only", "--node", "127.0.0.1:1")) {
            console.awaitOutput("Console is at http://127.0.0.1:" + port + "/ (read-only)");
            assertTrue(get("/").contains("<html"), get("/"));
            assertTrue(get("/api/state").contains("\"id\":\"127.0.0.1:1\""), get("/api/state"));
            console.signal("TERM");
            assertEquals(0, console.awaitExit());
            assertEquals("", console.err());
        }
    }

    @Test
    void aPasswordFileIsLentOnlyToThoseWhoKnowThePassword() throws Exception {
        Files.writeString(directory.resolve("password"), "");
        try (RunningProgram console = console("--password-file", "password")) {
            assertEquals(2, console.awaitExit());
            assertTrue(console.err().contains("password has no password"), console.err());
        }
        Files.writeString(directory.resolve("password"), "\ufeffteapot\r\n");
        try (RunningProgram console =
                console("--password-file", "password", "--node", "127.0.0.1:" + Ports.reserve())) {
            console.awaitOutput("Console is at");
            // A proxy's request is treated like that of another account.
            String request = "GET /api/audit HTTP/1.1\r\nHost: localhost\r\nVia: proxy\r\nConnection: close\r\n";
            String login = "Authorization: Basic "
                    + Base64.getEncoder().encodeToString("default:teapot".getBytes(StandardCharsets.UTF_8));
            assertTrue(TestClient.exchange(port, request + "\r\n", "\0").startsWith("HTTP/1.1 403"));
            assertTrue(TestClient.exchange(port, request + login + "\r\n\r\n", "\0")
                    .startsWith("HTTP/1.1 200"));
        }
    }

    @Test
    void helpGroupsTheOptionsAndShowsDefaults() throws Exception {
        try (RunningProgram console = console("--help")) {
            assertEquals(0, console.awaitExit());
            assertTrue(
                    console.out()
                            .matches(
                                    "(?s).*Nodes to poll:.*--tls.*Web server:.*--port.*8080.*Single sign-on.*--oidc-issuer.*"),
                    console.out());
        }
    }

    @Test
    void repeatedOptionsMayAlternateBetweenGroups() throws Exception {
        String first = "127.0.0.1:" + Ports.reserve();
        String second = "127.0.0.1:" + Ports.reserve();
        try (RunningProgram console = console("--node", first, "--read-only", "--node", second, "--dir", "files")) {
            console.awaitOutput("(read-only)");
            assertTrue(get("/api/state").contains(first) && get("/api/state").contains(second), get("/api/state"));
        }
    }

    @Test
    void seesTheSentinelsOfTheClusterThatItJoins() throws Exception {
        String name = "console-contract-" + ProcessHandle.current().pid();
        Path home = Files.createDirectory(directory.resolve("sentinel"));
        Path config = Checkout.clusterConfig(directory, name);
        int sentinelPort = Ports.reserve();
        Files.writeString(
                home.resolve("s.conf"), "port " + sentinelPort + "\nsentinel monitor mymaster 127.0.0.1 1 2\n");
        try (RunningProgram sentinel = RunningProgram.sentinel(home, "s.conf", "--cluster-config", config.toString());
                RunningProgram console = console("--cluster-config", config.toString())) {
            sentinel.awaitPong(sentinelPort);
            console.awaitOutput("Console is at");
            String version = TestClient.info(sentinelPort, "server").get("vedette_version");
            Eventually.match(
                    "the console shows the sentinel",
                    () -> get("/api/state"),
                    state -> state.contains("\"id\":\"127.0.0.1:" + sentinelPort + "\"")
                            && state.contains("\"software\":\"Vedette " + version + "\""));
            assertEquals("", console.err());
        }
    }

    /** A process that stood still for so long that the others put it out of the cluster comes back by itself. */
    @Test
    @LongRound("CutOffTest, ConsoleIT")
    void hearsAServerAgainThatStoodStill() throws Exception {
        String name = "console-contract-away-" + ProcessHandle.current().pid();
        Path home = Files.createDirectory(directory.resolve("server"));
        Path config = Checkout.clusterConfig(directory, name);
        int serverPort = Ports.reserve();
        HazelcastInstance watcher = Hazelcast.newHazelcastInstance(new XmlConfigBuilder(config.toString()).build());
        try (RunningProgram console = console("--cluster-config", config.toString());
                RunningProgram server = RunningProgram.server(
                        home,
                        "--port",
                        Integer.toString(serverPort),
                        "--warm-up",
                        "no",
                        "--cluster-config",
                        config.toString())) {
            console.awaitOutput("Console is at");
            server.awaitPong(serverPort);
            awaitMembers(watcher, 3);
            awaitHeard(serverPort, true);
            server.signal("STOP");
            awaitMembers(watcher, 2);
            awaitHeard(serverPort, false);
            server.signal("CONT");
            awaitHeard(serverPort, true);
            awaitMembers(watcher, 3);
            assertEquals("", console.err());
        } finally {
            watcher.getLifecycleService().terminate();
        }
    }

    private static void awaitMembers(HazelcastInstance watcher, int count) {
        Eventually.match(
                count + " are in the cluster",
                () -> watcher.getCluster().getMembers(),
                members -> members.size() == count);
    }

    private void awaitHeard(int nodePort, boolean heard) {
        Eventually.match(
                "the console hears " + nodePort + ": " + heard,
                this::state,
                state -> isHeard(state, "127.0.0.1:" + nodePort) == heard);
    }

    private JsonObject state() throws IOException {
        String answer = get("/api/state");
        return new JsonObject(answer.substring(answer.indexOf('{'), answer.lastIndexOf('}') + 1));
    }

    /** Whether a node reports to the console by itself, and did so just now. */
    private static boolean isHeard(JsonObject state, String id) {
        return state.getJsonArray("nodes").stream()
                .map(JsonObject.class::cast)
                .anyMatch(node -> node.getString("id").equals(id)
                        && node.getString("via").equals("bus")
                        && !node.getBoolean("silent"));
    }

    @Test
    void aTakenPortIsNamed() throws Exception {
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                RunningProgram console = console()) {
            assertEquals(1, console.awaitExit());
            assertTrue(
                    console.out().contains("Console cannot listen on 127.0.0.1:" + taken.getLocalPort()),
                    console.out());
        }
    }

    @Test
    void wrongArgumentsAreNamed() throws Exception {
        try (RunningProgram console = console("--node", "host:nonsense")) {
            assertEquals(2, console.awaitExit());
            assertTrue(console.err().startsWith("not an address host:port: 'host:nonsense'\n"), console.err());
        }
        try (RunningProgram console = console("--cluster-config", "missing.xml")) {
            assertEquals(1, console.awaitExit());
            assertTrue(console.out().contains("missing.xml: no such file\n"), console.out());
            assertEquals("", console.err());
        }
    }
}
