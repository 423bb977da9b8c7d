package dev.vedette.vertx.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.file.Directories;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** In-process servers and sentinels whose members and files a test changes freely, with one log for all of them. */
final class QuorumDeployment implements AutoCloseable {

    static final String NAME = "group";

    private static final Duration LIMIT = Duration.ofSeconds(60);

    final Partitions partitions = new Partitions();
    final List<DeployedNode> servers = new ArrayList<>();
    final List<DeployedNode> sentinels = new ArrayList<>();

    private final Path directory;
    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private final List<DeployedNode> all = new ArrayList<>();
    private final Map<DeployedNode, String> configs = new HashMap<>();
    private int confirmedWrites;

    QuorumDeployment(Path directory) {
        this.directory = directory;
    }

    /** Starts three servers and three sentinels, with these lines in their configuration. */
    QuorumDeployment(Path directory, String serverLine, String sentinelLines) throws IOException {
        this(directory);
        DeployedNode master = addServer(serverLine);
        for (int i = 0; i < 2; i++) {
            addServer(serverLine + "\nreplicaof 127.0.0.1 " + master.port());
        }
        List<DeployedNode> first = List.of(create(true), create(true), create(true));
        for (DeployedNode sentinel : first) {
            // Listing the others saves the seconds that discovery takes.
            StringBuilder known = new StringBuilder();
            first.forEach(other -> known.append(
                    "sentinel known-sentinel %s 127.0.0.1 %d %s\n".formatted(NAME, other.port(), other.sentinelId())));
            startSentinel(sentinel, master, "sentinel myid " + sentinel.sentinelId() + "\n" + known + sentinelLines);
        }
    }

    private DeployedNode create(boolean sentinel) throws IOException {
        DeployedNode node = new DeployedNode(
                sentinel,
                new ReservedPort(0),
                directory.resolve("node" + all.size()),
                new DeployedNode.Shared(partitions, Log::new, () -> 0, new DeploymentClock()));
        all.add(node);
        return node;
    }

    DeployedNode addServer(String lines) throws IOException {
        DeployedNode server = create(false);
        servers.add(server);
        configs.put(server, "save \"\"\nio-threads 1\nrepl-diskless-sync-delay 0\n" + lines);
        startEmpty(server);
        return server;
    }

    DeployedNode addSentinel(DeployedNode master) throws IOException {
        return startSentinel(create(true), master, "");
    }

    private DeployedNode startSentinel(DeployedNode sentinel, DeployedNode master, String lines) throws IOException {
        sentinels.add(sentinel);
        configs.put(sentinel, "sentinel monitor %s 127.0.0.1 %d 2\n%s".formatted(NAME, master.port(), lines));
        startEmpty(sentinel);
        return sentinel;
    }

    /** Starts a stopped node with an empty directory and its original configuration. */
    void startEmpty(DeployedNode node) throws IOException {
        Directories.delete(node.directory());
        configure(node, "");
        start(node);
    }

    /** Restores a node's original configuration, followed by these lines. */
    void configure(DeployedNode node, String lines) throws IOException {
        node.writeConfig(
                "bind 127.0.0.1\nport " + node.port() + "\nloglevel verbose\n" + configs.get(node) + "\n" + lines);
    }

    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted(Comparator.naturalOrder()).toList();
        }
    }

    void start(DeployedNode node) throws IOException {
        log.add("=== start " + node + "\n");
        node.start();
        node.awaitStarted(deadline());
    }

    void kill(DeployedNode... nodes) throws IOException {
        for (DeployedNode node : nodes) {
            log.add("=== kill " + node + "\n");
            node.kill();
        }
        for (DeployedNode node : nodes) {
            node.awaitEnded(deadline());
        }
    }

    static Deadline deadline() {
        return new Deadline(LIMIT.toMillis());
    }

    /** Sends a command, and returns its reply or error as text. */
    static String send(DeployedNode node, String command) throws IOException {
        try (TestClient client = new TestClient(node.port())) {
            return String.valueOf(client.call(command.split(" ", -1)).text());
        }
    }

    static Map<String, String> status(DeployedNode sentinel) {
        return TestClient.fields(sentinel.port(), "SENTINEL", "QUORUM", "STATUS", NAME);
    }

    private static List<DeployedNode> running(List<DeployedNode> nodes) {
        return nodes.stream().filter(DeployedNode::isActive).toList();
    }

    /** Waits for a claim. A failure shows the log. */
    void await(String what, Eventually.Claim claim) {
        try {
            Eventually.holds(LIMIT, what, claim);
        } catch (AssertionError failed) {
            throw new AssertionError(failed.getMessage() + "\n" + log(), failed);
        }
    }

    void awaitStatus(DeployedNode sentinel, String field, String value) {
        await(
                field + " of " + sentinel,
                () -> assertEquals(value, status(sentinel).get(field), "" + status(sentinel)));
    }

    /** Returns the master on which all running sentinels agree, or fails an assertion. */
    DeployedNode master() {
        List<String> ports = running(sentinels).stream()
                .map(sentinel -> TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", NAME)
                        .get("port"))
                .distinct()
                .toList();
        return running(servers).stream()
                .filter(server -> ports.equals(List.of(String.valueOf(server.port()))))
                .findAny()
                .orElseThrow(() -> new AssertionError("the sentinels name the masters " + ports));
    }

    DeployedNode raftLeader() {
        return running(sentinels).stream()
                .filter(sentinel -> "leader".equals(status(sentinel).get("role")))
                .findAny()
                .orElseThrow(() -> new AssertionError("no Raft leader"));
    }

    /** Waits until every running server is in sync, and every running sentinel is one of this many voters. */
    DeployedNode awaitHealthy(int voters) {
        await("the group is healthy", () -> {
            String count = String.valueOf(running(sentinels).size());
            for (DeployedNode sentinel : running(sentinels)) {
                Map<String, String> status = status(sentinel);
                assertEquals(
                        "ok " + voters + " " + count,
                        status.get("state") + " " + status.get("voters") + " " + status.get("voters-reachable"),
                        sentinel + ": " + status);
            }
            Map<String, String> info = TestClient.info(master().port(), "replication");
            assertEquals(
                    "ok " + running(servers).size(),
                    info.get("quorum_status") + " " + info.get("quorum_in_sync_count"),
                    info.toString());
            for (DeployedNode server : running(servers)) {
                assertEquals("1", TestClient.info(server.port(), "replication").get("quorum_in_sync_self"));
            }
        });
        return master();
    }

    /** Waits until the master confirms a write, and checks that it has all earlier ones. Returns that master. */
    DeployedNode write() throws IOException {
        String key = "key" + confirmedWrites;
        await("the master confirms a write", () -> assertEquals("OK", send(master(), "SET " + key + " value")));
        confirmedWrites++;
        await("no write is missing", () -> assertEquals(String.valueOf(confirmedWrites), send(master(), "DBSIZE")));
        return master();
    }

    String log() {
        return String.join("", log);
    }

    @Override
    public void close() throws IOException {
        kill(all.toArray(DeployedNode[]::new));
        for (DeployedNode node : all) {
            node.releasePort();
        }
    }

    private final class Log implements System.Logger {
        private final String name;

        Log(String name) {
            this.name = name;
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
            if (!message.startsWith("Accepted ") && !message.startsWith("Client closed")) {
                log.add(LocalTime.now(ZoneOffset.UTC) + " " + name + " " + message
                        + (thrown == null ? "" : ": " + thrown) + "\n");
            }
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... arguments) {
            log(
                    level,
                    bundle,
                    arguments == null || arguments.length == 0 ? format : MessageFormat.format(format, arguments),
                    (Throwable) null);
        }
    }

    /** Shuts nodes down as on SIGTERM. */
    void stop(DeployedNode... nodes) throws IOException {
        for (DeployedNode node : nodes) {
            log.add("=== stop " + node + "\n");
            node.shutdown(deadline());
        }
    }
}
