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
import org.jspecify.annotations.Nullable;

/**
 * A server or a sentinel with a home of its own: its configuration file, its data, its log. May be started, ended and
 * started again; the log goes on in the same file.
 */
public final class Node implements AutoCloseable {

    /** What a node is. */
    public enum Kind {
        SERVER,
        SENTINEL
    }

    private final Maker maker;
    private String program;
    private final Kind kind;
    private final Path home;
    private final int port;
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable RunningProgram process;

    /** A node that is not configured and does not run yet. */
    public Node(Maker maker, Kind kind, Path home, int port) {
        this.maker = maker;
        this.program = maker.program(kind);
        this.kind = kind;
        this.home = home;
        this.port = port;
    }

    /** A server that runs and answers, in {@code home} on a port of its own. */
    public static Node server(Maker maker, Path home, String... config) throws IOException {
        return server(maker, maker.program(Kind.SERVER), home, config);
    }

    /** Starts a server from a particular program, such as a {@link Peer}'s. */
    static Node server(Maker maker, String program, Path home, String... config) throws IOException {
        Node node = new Node(maker, Kind.SERVER, home, Ports.reserve());
        node.program = program;
        node.configure(List.of(config));
        node.start();
        node.awaitServing();
        return node;
    }

    /** Writes the configuration file anew: port, address and home, then these lines. */
    public void configure(List<String> lines) throws IOException {
        Files.createDirectories(home);
        List<String> all = new ArrayList<>(List.of("port " + port, "bind 127.0.0.1", "dir " + home));
        all.addAll(lines);
        if (maker == Maker.VEDETTE && kind == Kind.SERVER) {
            // Tests ask what servers do, not how fast. The last line, since errors name lines by number.
            all.add("warm-up no");
        }
        Files.write(file("node.conf"), all);
    }

    /** Sets an environment variable for later starts. Setting VEDETTE_JAVA_OPTS also turns the full JIT back on. */
    public void setVariable(String name, String value) {
        environment.put(name, value);
    }

    /** Starts the process; it may not answer yet. */
    public void start(String... arguments) throws IOException {
        if (process != null && process.isAlive()) {
            throw new IllegalStateException(this + " runs already");
        }
        process = Program.of(program, "node.conf", List.of(arguments))
                .in(home)
                .env(environment)
                .start(file("log"), file("stderr"));
    }

    /** Waits until the node answers PING and has loaded its data. */
    public void awaitServing() {
        Eventually.match(
                this + " answers and has loaded its data",
                () -> {
                    checkAlive();
                    try (TestClient client = connect()) {
                        return client.call("PING");
                    }
                },
                reply -> !String.valueOf(reply.text()).startsWith("LOADING"));
    }

    private void checkAlive() throws IOException {
        if (!process().isAlive()) {
            throw process().exited();
        }
    }

    /** A new connection. */
    public TestClient connect() throws IOException {
        return new TestClient(port);
    }

    /** One field of INFO. */
    public String info(String section, String field) throws IOException {
        try (TestClient client = connect()) {
            return client.info(section, field);
        }
    }

    /** Waits until a field of INFO has that value; not answering is not having it. */
    public void awaitInfo(String section, String field, String value) {
        Eventually.equal(field + " of " + this, value, () -> {
            checkAlive();
            return info(section, field);
        });
    }

    /** Makes this server a replica of that one. */
    public void follow(Node master) throws IOException {
        try (TestClient client = connect()) {
            client.text("REPLICAOF", "127.0.0.1", Integer.toString(master.port()));
        }
    }

    /** Waits until the link to the master works. */
    public void awaitUp() {
        awaitInfo("replication", "master_link_status", "up");
    }

    /** Waits until this replica has all that its master has. */
    public void awaitSynced(Node master) {
        awaitUp();
        Eventually.holds(this + " is where " + master + " is", () -> {
            checkAlive();
            assertEquals(master.info("replication", "master_repl_offset"), info("replication", "master_repl_offset"));
        });
    }

    public int port() {
        return port;
    }

    public Maker maker() {
        return maker;
    }

    public Kind kind() {
        return kind;
    }

    /** A file in the node's home. */
    public Path file(String name) {
        return home.resolve(name);
    }

    /** What the node has logged since its first start. */
    public String log() throws IOException {
        return Files.readString(file("log"), StandardCharsets.UTF_8);
    }

    /** What the node has written to standard error since its first start. */
    public String standardError() throws IOException {
        return Files.readString(file("stderr"), StandardCharsets.UTF_8);
    }

    /** Waits until the log holds a text. */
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

    /** Waits for the end of the process; its exit status. */
    public int awaitExit() throws IOException {
        return process().awaitExit();
    }

    private RunningProgram process() {
        return Objects.requireNonNull(process, "never started");
    }

    /** Ends the process at once, if it runs. */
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
