package dev.vedette.system.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.filesystem.StoredFileContract;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** One client on a plain URL writes through each routine task. The nodes' command lines never change. */
@Isolated("allows no error reply, which needs voters that are not starved of CPU")
class NodeOperationsIT {

    private static final List<Integer> FOUNDERS = List.of(1, 2, 3);

    private final Path root;

    @AutoClose
    private final NodeGroup group;

    NodeOperationsIT(@TempDir Path root) throws IOException {
        this.root = root;
        group = new NodeGroup(root, "127.0.42");
    }

    @Test
    void aQuorumGroupKeepsWritingThroughEveryTask() throws Exception {
        for (int node : FOUNDERS) {
            group.start(node, FOUNDERS);
        }
        JsonObject status = group.awaitHealthy();
        try (PlainClient client = startClient()) {
            assertConsoleNeedsPassword(1, NodeGroup.FIRST_PASSWORD);
            int leader = NodeGroup.nodesWhere(status, "voter", "leader").getFirst();
            assertStoppedCleanly(group.stop(leader, "TERM"));
            client.assertWrote("stopping the Raft leader");
            assertFalse(group.status(1).getBoolean("survivesHostLoss"));

            changeSettings(client);
            group.restart(leader);
            status = group.awaitHealthy();
            assertHasSettings(leader);
            assertConsoleNeedsPassword(leader, group.password);
            client.assertWrote("changing the passwords while a node is down");

            replaceHost(client, NodeGroup.nodesWhere(status, "role", "replica").getFirst());
            growAndShrink(client);
            assertDriftIsReported();
            assertFilesArePrivate();
        }
    }

    @Test
    void aGroupWithAWitnessSharesItsSettingsAndKeepsItsMode() throws Exception {
        group.start(1, FOUNDERS, "--no-console");
        group.start(2, FOUNDERS, "--no-console");
        group.start(3, FOUNDERS, "--no-console", "--witness");
        group.awaitHealthy();
        try (PlainClient client = startClient()) {
            group.stop(2, "TERM");
            changeSettings(client);
            Files.delete(group.home(2).resolve("group.conf"));
            group.restart(2).awaitOutput("The servers replicate asynchronously");
            group.start(4, List.of(3), "--no-console");
            group.awaitHealthy();
            group.group(0, 3, "remove", group.host(1));
            assertEquals(0, group.awaitExit(1).awaitExit());
            group.awaitHealthy();
            assertHasSettings(2);
            assertHasSettings(4);
            client.assertWrote("replacing the master's host in a group with a witness");
        }
    }

    private void assertFilesArePrivate() {
        for (int node : group.members()) {
            Eventually.equal(
                    "the files of node " + node + " that every account can read",
                    List.of(),
                    () -> StoredFileContract.exposed(group.home(node)));
        }
    }

    /** The application's user has no administrative command, and the forwarder uses it too. */
    private PlainClient startClient() throws IOException {
        group.group(0, 3, "set-user", "app", "on", ">app-first", "~*", "+@all", "-@dangerous", "-append", "+info");
        group.group(0, 1, "set-user", "temporary", "on", ">secret");
        Files.writeString(root.resolve("app-password"), "app-first\n");
        PlainClient client = new PlainClient(
                group.forward("--user", "app", "--password-file", "app-password"), List.of("app", "app-first"));
        client.assertWrote("the start");
        return client;
    }

    private void changeSettings(PlainClient client) throws IOException {
        int node = group.members().getLast();
        Files.writeString(root.resolve("new"), "second\n");
        assertTrue(group.group(0, node, "add-password", "new").contains("These hosts are down"));
        group.password = "second";
        group.group(0, node, "retire-password");
        group.group(0, node, "set-user", "app", ">app-second");
        Files.writeString(root.resolve("app-password"), "app-second\n");
        client.login = List.of("app", "app-second");
        group.group(0, node, "delete-user", "temporary");
        group.group(0, node, "set", "maxmemory-policy", "volatile-lru");
        group.group(0, node, "retire-password", "--for", "app");
        assertTrue(group.group(4, node, "set", "maxmemory", "plenty").contains("maxmemory"));
        assertTrue(group.group(4, node, "set-user", "default", "off").contains("No user could change the group"));
    }

    private void assertHasSettings(int node) throws IOException {
        List<String> app = List.of("app", "app-second");
        assertEquals(
                "volatile-lru",
                group.call(node, group.serverPort, List.of(group.password), "CONFIG", "GET", "maxmemory-policy"));
        assertTrue(group.call(node, group.serverPort, app, "APPEND", "k", "v").startsWith("NOPERM"));
        assertTrue(group.call(node, group.sentinelPort, app, "SENTINEL", "NODE", "SHOW")
                .startsWith("NOPERM"));
        for (int port : List.of(group.serverPort, group.sentinelPort)) {
            assertEquals("PONG", group.call(node, port, app, "PING"));
            for (String retired :
                    List.of(NodeGroup.FIRST_PASSWORD, "app app-first", "temporary secret", "vedette:member second")) {
                assertTrue(
                        group.call(node, port, List.of(retired.split(" ")), "PING")
                                .startsWith("WRONGPASS"),
                        retired);
            }
        }
    }

    private void replaceHost(PlainClient client, int dead) throws IOException {
        group.stop(dead, "KILL");
        int survivor = group.members().getFirst();
        assertTrue(group.group(4, survivor, "remove", group.host(dead)).contains("Start a node on another host first"));
        group.start(4, List.of(survivor, dead));
        Eventually.match(
                "the new host votes",
                () -> NodeGroup.nodesWhere(group.status(1), "voter", "follower"),
                voters -> voters.contains(4));
        group.group(0, 4, "remove", group.host(dead));
        group.awaitHealthy();
        assertHasSettings(4);
        Eventually.match(
                "the console forgets the host",
                () -> console(survivor, "GET /api/state", ""),
                state -> state.contains("\"level\":\"ok\""));
        client.assertWrote("replacing a dead host");

        group.restart(dead).awaitOutput("has been removed from its group");
        group.awaitExit(dead);
    }

    private void growAndShrink(PlainClient client) throws IOException {
        group.start(5, List.of(4), "--no-console");
        group.start(6, List.of(4), "--no-console");
        int master =
                NodeGroup.nodesWhere(group.awaitHealthy(), "role", "master").getFirst();
        client.assertWrote("growing to five hosts");
        group.group(0, master, "remove", group.host(master));
        assertStoppedCleanly(group.awaitExit(master));
        client.assertWrote("removing the master's host");
        int replica =
                NodeGroup.nodesWhere(group.awaitHealthy(), "role", "replica").getFirst();
        group.group(0, 6, "remove", group.host(replica));
        assertStoppedCleanly(group.awaitExit(replica));
        group.awaitHealthy();
        client.assertWrote("removing a replica's host");
    }

    private static void assertStoppedCleanly(RunningProgram node) throws IOException {
        assertEquals(0, node.awaitExit());
        assertFalse(node.out().contains("Stopping without"), node.out());
    }

    private void assertDriftIsReported() throws IOException {
        int node = group.members().getLast();
        group.call(node, group.serverPort, List.of(group.password), "ACL", "SETUSER", "local", "on");
        group.call(node, group.serverPort, List.of(group.password), "CONFIG", "SET", "maxmemory-samples", "7");
        String problems = group.status(1).getJsonArray("problems").encode();
        assertTrue(problems.contains("ACL users: local") && problems.contains("maxmemory-samples"), problems);
    }

    /** A request through a proxy stands for one from another account. */
    private void assertConsoleNeedsPassword(int node, String password) {
        String other = "Via: proxy\r\n";
        Function<String, String> basic = text -> other + "Authorization: Basic "
                + Base64.getEncoder().encodeToString(("default:" + text).getBytes(UTF_8)) + "\r\n";
        Eventually.holds("the console lets the node's account and the password read keys", () -> {
            assertTrue(console(node, "POST /api/keys/browse", "").contains("numbers"));
            assertTrue(console(node, "POST /api/keys/browse", basic.apply(password))
                    .contains("numbers"));
            assertTrue(console(node, "GET /api/state", other).contains(" 200 "));
            assertTrue(console(node, "POST /api/keys/browse", other).contains(" 403 "));
            assertTrue(console(node, "POST /api/command", other).contains(" 403 "));
            assertTrue(
                    console(node, "POST /api/keys/browse", basic.apply(password.equals("second") ? "first" : "wrong"))
                            .contains(" 401 "));
        });
    }

    private String console(int node, String request, String headers) throws IOException {
        String body =
                JsonObject.of("node", group.host(node) + ":" + group.serverPort).encode();
        try (TestClient http = new TestClient(new Socket(group.host(node), group.consolePort))) {
            http.write((request + " HTTP/1.0\r\nHost: " + group.host(node)
                            + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n"
                            + headers + "\r\n" + body)
                    .getBytes(UTF_8));
            return http.readToEnd();
        }
    }
}
