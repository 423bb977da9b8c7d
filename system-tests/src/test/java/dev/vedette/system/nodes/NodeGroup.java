package dev.vedette.system.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Processes of {@code vedette node} on loopback addresses, and the commands that operate them. */
public final class NodeGroup implements AutoCloseable {

    /** On every node's command line, even after the group has retired it. */
    public static final String FIRST_PASSWORD = "first-password";

    /** The servers of a sharded node also use the next ports. */
    public final int serverPort = Ports.range(8);

    public final int sentinelPort = Ports.reserve();
    final int consolePort = Ports.reserve();
    public final int masterPort = Ports.reserve();
    private final Path root;
    private final String subnet;
    private final List<RunningProgram> started = new ArrayList<>();
    private final Map<Integer, Program> commandLines = new HashMap<>();
    private final Map<Integer, RunningProgram> running = new TreeMap<>();

    /** The operator's password. */
    String password = FIRST_PASSWORD;

    /** Variables for the nodes and the tools. */
    public Map<String, String> environment = Map.of();

    /** Adjusts the command lines of the nodes that start later. */
    UnaryOperator<Program> adjustment = UnaryOperator.identity();

    /** @param subnet the first three numbers of addresses that no other test uses, or the first label of host names */
    public NodeGroup(Path root, String subnet) throws IOException {
        this.root = root;
        this.subnet = subnet;
        Files.writeString(root.resolve("secret"), "s".repeat(40));
    }

    public String host(int node) {
        return subnet + "." + node;
    }

    public Path home(int node) {
        return root.resolve("node" + node);
    }

    public List<Integer> members() {
        return List.copyOf(running.keySet());
    }

    public void start(int node, List<Integer> peers, Object... more) throws IOException {
        String hosts = peers.stream().map(this::host).collect(Collectors.joining(","));
        commandLines.put(
                node,
                adjustment.apply(Program.bin(
                                "vedette",
                                "node",
                                List.of(
                                        "--dir",
                                        home(node),
                                        "--bind",
                                        host(node),
                                        "--peers",
                                        hosts,
                                        "--cluster-secret-file",
                                        "secret"),
                                List.of(
                                        "--port",
                                        serverPort,
                                        "--sentinel-port",
                                        sentinelPort,
                                        "--master-port",
                                        masterPort),
                                List.of(
                                        "--console-port",
                                        consolePort,
                                        "--requirepass",
                                        FIRST_PASSWORD,
                                        "--warm-up",
                                        "no"),
                                more)
                        .env(environment)
                        .in(root)));
        restart(node);
    }

    /** Uses the node's first command line. */
    public RunningProgram restart(int node) throws IOException {
        Path log = root.resolve(started.size() + "-node" + node + ".log");
        started.add(Objects.requireNonNull(commandLines.get(node)).start(log, log));
        running.put(node, started.getLast());
        return started.getLast();
    }

    public RunningProgram stop(int node, String signal) throws IOException {
        signal(node, signal);
        return awaitExit(node);
    }

    public void signal(int node, String signal) throws IOException {
        Objects.requireNonNull(running.get(node)).signal(signal);
    }

    public RunningProgram awaitExit(int node) throws IOException {
        RunningProgram process = Objects.requireNonNull(running.remove(node));
        process.awaitExit();
        return process;
    }

    /** Starts {@code vedette forward} for the current members, and returns its port. */
    public int forward(Object... login) throws IOException {
        int port = Ports.reserve();
        List<String> sentinels = members().stream()
                .map(node -> "--sentinel=" + host(node) + ":" + sentinelPort)
                .toList();
        started.add(Program.bin("vedette", "forward", "--port", port, sentinels, login)
                .in(root)
                .start());
        started.getLast().awaitOutput("Ready to accept connections");
        return port;
    }

    /** Runs a tool with the operator's password. */
    public Program.Result run(Object... arguments) throws IOException {
        return Program.bin("vedette", arguments)
                .in(root)
                .env(environment)
                .env("REDISCLI_AUTH", password)
                .run();
    }

    /** Runs {@code vedette group} at this node, and returns its output. */
    public String group(int status, int node, Object... arguments) throws IOException {
        Program.Result result = run("group", arguments, "--node", host(node) + ":" + sentinelPort);
        assertEquals(status, result.status(), result.output());
        return result.output();
    }

    /** Runs {@code vedette status --json} at the first member's master port. */
    public JsonObject status(int status, Object... options) throws IOException {
        Program.Result result = run("status", host(members().getFirst()) + ":" + masterPort, "--json", options);
        assertEquals(status, result.status(), result.output());
        return new JsonObject(result.out());
    }

    /** Waits until the status is healthy and lists exactly the running nodes, and returns it. */
    public JsonObject awaitHealthy() {
        return Eventually.match("a healthy group of " + members(), () -> status(0, "--wait", 100), status -> {
            List<JsonObject> rows = rows(status);
            return members().equals(nodesWhere(status, "role", "sentinel"))
                    && status.getBoolean("survivesHostLoss")
                    && rows.stream().noneMatch(row -> row.getString("state").equals("not in sync"))
                    && (nodesWhere(status, "voter", "leader").isEmpty()
                            || nodesWhere(status, "voter", "follower").size()
                                    == members().size() - 1);
        });
    }

    private static List<JsonObject> rows(JsonObject status) {
        return status.getJsonArray("members").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    /** Returns the numbers of the hosts whose server or sentinel has this value in the status. */
    public static List<Integer> nodesWhere(JsonObject status, String field, String value) {
        return rows(status).stream()
                .filter(row -> row.getString(field).equals(value))
                .map(row -> Integer.parseInt(row.getString("address").replaceAll(".*\\.|:.*", "")))
                .toList();
    }

    /** Returns the text of the last reply, or of the first error. */
    public String call(int node, int port, List<String> login, String... command) throws IOException {
        try (TestClient client = new TestClient(new Socket(host(node), port))) {
            Reply reply =
                    client.call(Stream.concat(Stream.of("AUTH"), login.stream()).toArray(String[]::new));
            reply = reply.isError() ? reply : client.call(command);
            return String.valueOf(
                    (reply.elements().isEmpty() ? reply : reply.elements().getLast()).text());
        }
    }

    @Override
    public void close() {
        started.forEach(RunningProgram::close);
    }
}
