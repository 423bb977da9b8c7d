package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A server or a sentinel with its own directory for the configuration file, the data and the log. It can be stopped and
 * restarted; all runs append to the same log.
 */
public final class Node implements AutoCloseable {

    public enum Kind {
        SERVER,
        SENTINEL
    }

    private static final Pattern REQUIREPASS = Pattern.compile("(?m)^requirepass \"?([^\"\\s]+)\"?$");

    private final Maker maker;
    private final Kind kind;
    private final Path home;
    private final int port;
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable Runner runner;
    private @Nullable Peer peer;
    private Runner.@Nullable Run process;

    /** Creates a node, without configuring or starting it. */
    public Node(Maker maker, Kind kind, Path home, int port) {
        this.maker = maker;
        this.kind = kind;
        this.home = home;
        this.port = port;
    }

    /** Starts a server in {@code home} on a reserved port, and waits until it serves. */
    public static Node server(Maker maker, Path home, String... config) throws IOException {
        return server(null, maker, home, config);
    }

    /** Starts a server with {@code runner} if it is Vedette's, and otherwise as a process. */
    public static Node server(@Nullable Runner runner, Maker maker, Path home, String... config) throws IOException {
        Node node = new Node(maker, Kind.SERVER, home, Ports.reserve());
        node.runWith(runner, null);
        node.configure(List.of(config));
        node.start();
        node.awaitServing();
        return node;
    }

    /** Selects the runner if this node is Vedette's, or else the version of Redis or Valkey. */
    void runWith(@Nullable Runner newRunner, @Nullable Peer newPeer) {
        runner = maker == Maker.VEDETTE ? newRunner : null;
        peer = newPeer;
    }

    /** Replaces the configuration file with the port, address and directory, followed by these lines. */
    public void configure(List<String> lines) throws IOException {
        Files.createDirectories(home);
        List<String> all = new ArrayList<>(List.of("port " + port, "bind 127.0.0.1", "dir " + home));
        all.addAll(Roughness.directives(this));
        all.addAll(lines);
        if (maker == Maker.VEDETTE && kind == Kind.SERVER) {
            // Tests need no warm-up. The line comes last, because error messages have line numbers.
            all.add("warm-up no");
        }
        Files.write(file("node.conf"), all);
    }

    /** Sets an environment variable for later starts. Setting VEDETTE_JAVA_OPTS also turns the full JIT back on. */
    public void setVariable(String name, String value) {
        environment.put(name, value);
    }

    /** Starts the node without waiting until it serves. */
    public void start(String... arguments) throws IOException {
        if (process != null && process.isAlive()) {
            throw new IllegalStateException(this + " is already running");
        }
        List<String> all = new ArrayList<>(List.of("node.conf"));
        all.addAll(List.of(arguments));
        all.addAll(Roughness.beforeStart(this));
        if (peer != null && kind == Kind.SENTINEL) {
            all.add("--sentinel");
        }
        String program = peer == null ? maker.program(kind) : peer.program();
        process = runner != null
                ? runner.start(this, all)
                : Program.of(program, all).in(home).env(environment).start(file("log"), file("stderr"));
    }

    /** Waits until the node replies to PING and has loaded its data. */
    public void awaitServing() {
        Eventually.match(
                this + " replies and has loaded its data",
                () -> {
                    checkAlive();
                    try (TestClient client = connect()) {
                        return ping(client);
                    }
                },
                reply -> !reply.startsWith("LOADING"));
    }

    /** Returns the reply to PING. NOAUTH hides LOADING, so this logs in if the file sets {@code requirepass}. */
    private String ping(TestClient client) throws IOException {
        String reply = String.valueOf(client.call("PING").text());
        if (kind != Kind.SERVER || !reply.startsWith("NOAUTH")) {
            return reply;
        }
        List<String> passwords = REQUIREPASS
                .matcher(lossy("node.conf"))
                .results()
                .map(line -> line.group(1))
                .toList();
        if (passwords.isEmpty()) {
            return reply;
        }
        client.call("AUTH", passwords.getLast());
        return String.valueOf(client.call("PING").text());
    }

    private void checkAlive() throws IOException {
        if (!process().isAlive()) {
            throw new Eventually.Hopeless("the process has exited:\n" + lossy("log") + lossy("stderr"));
        }
    }

    /** Reads a file as UTF-8, replacing invalid bytes. */
    private String lossy(String name) throws IOException {
        return new String(Files.readAllBytes(file(name)), StandardCharsets.UTF_8);
    }

    public TestClient connect() throws IOException {
        return new TestClient(port);
    }

    /** Returns an INFO field, and asserts that it exists. */
    public String info(String section, String field) throws IOException {
        try (TestClient client = connect()) {
            return client.info(section, field);
        }
    }

    /** Waits until an INFO field has this value. Retries if the node is unreachable. */
    public void awaitInfo(String section, String field, String value) {
        Eventually.equal(field + " of " + this, value, () -> {
            checkAlive();
            return info(section, field);
        });
    }

    /** Makes this server a replica of {@code master}. */
    public void follow(Node master) throws IOException {
        try (TestClient client = connect()) {
            client.text("REPLICAOF", master.host(), Integer.toString(master.port()));
        }
    }

    /** Waits until the link to the master is up. */
    public void awaitUp() {
        awaitInfo("replication", "master_link_status", "up");
    }

    /** Waits until this replica has reached its master's offset. */
    public void awaitSynced(Node master) {
        awaitUp();
        Eventually.holds(this + " has the offset of " + master, () -> {
            checkAlive();
            assertEquals(master.info("replication", "master_repl_offset"), info("replication", "master_repl_offset"));
        });
    }

    public int port() {
        return port;
    }

    /** Returns the host under which the other nodes know this one. */
    public String host() {
        return Environment.CURRENT.host(1, port);
    }

    public String address() {
        return (host().contains(":") ? "[" + host() + "]" : host()) + ":" + port;
    }

    public Maker maker() {
        return maker;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the path of a file in the node's directory. */
    public Path file(String name) {
        return home.resolve(name);
    }

    /** Returns the log of all runs. */
    public String log() throws IOException {
        return Files.readString(file("log"), StandardCharsets.UTF_8);
    }

    /** Returns the standard error of all runs. */
    public String standardError() throws IOException {
        return process == null ? "" : Files.readString(file("stderr"), StandardCharsets.UTF_8);
    }

    /** Waits until the log contains the text. */
    public void awaitLog(String text) {
        Eventually.match(this + " logs '" + text + "'", this::log, log -> log.contains(text));
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Sends a signal: KILL, STOP, CONT, TERM, INT. */
    public void signal(String name) throws IOException {
        process().signal(name);
        if (name.equals("KILL")) {
            awaitExit();
        }
    }

    /** Waits until the node exits, and returns its status. */
    public int awaitExit() throws IOException {
        return process().awaitExit();
    }

    private Runner.Run process() {
        return Objects.requireNonNull(process, "never started");
    }

    /** Kills the node if it is running. */
    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }

    @Override
    public String toString() {
        return maker + " " + kind + " at " + port;
    }
}
