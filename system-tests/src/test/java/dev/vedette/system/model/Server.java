package dev.vedette.system.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.system.inprocess.NodeRun;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An in-process server with its data on a {@link Host}'s disk. It can be started, stopped and killed repeatedly. */
final class Server implements AutoCloseable {

    private record Run(NodeRun process, Client client) {}

    private final Host host;
    private final Node node;
    private final String logLevel;
    private final Path directory;
    private @Nullable Run run;

    /** @param home the directory of the configuration and the log, which a full disk must not affect */
    Server(Host host, Path home, String logLevel) throws IOException {
        this.host = host;
        this.node = new Node(Maker.VEDETTE, Node.Kind.SERVER, home, host.port());
        this.logLevel = logLevel;
        this.directory = Files.createTempDirectory(host.disk(), "server");
    }

    Path directory() {
        return directory;
    }

    boolean isRunning() {
        return run != null;
    }

    Client client() {
        return Objects.requireNonNull(run, "the server is not running").client();
    }

    /** Returns once the server has loaded its data, and throws if it cannot. */
    void start(List<String> directives) throws Exception {
        String config = """
                dir %s
                loglevel %s
                save ""
                enable-debug-command yes
                repl-diskless-sync-delay 0
                """.formatted(directory, logLevel);
        node.configure(List.of(config, String.join("\n", directives)));
        NodeRun process = new NodeRun(node, List.of("node.conf"));
        try {
            process.started().get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
            run = new Run(process, new Client(host.port()));
        } finally {
            if (run == null) {
                process.close();
            }
        }
    }

    /** Shuts down cleanly. */
    void stop(boolean saveDump) throws IOException {
        client().run("CONFIG SET shutdown-on-sigterm " + (saveDump ? "save" : "default"));
        end("TERM", 0);
    }

    /**
     * Simulates {@code kill -9}: disconnects all peers and keeps them out, takes an image of the files, and puts that image back
     * after the server has gone. Nothing that the shutdown writes or sends survives.
     */
    void kill() throws IOException {
        client().run("CONFIG SET requirepass killed", "CLIENT KILL TYPE normal", "CLIENT KILL TYPE replica");
        DirectoryImage image = DirectoryImage.of(directory());
        end("KILL", NodeRun.KILLED);
        boolean wasFull = host.free();
        image.writeTo(directory());
        if (wasFull) {
            host.fill();
        }
    }

    private void end(String signal, int status) throws IOException {
        Run ending = Objects.requireNonNull(run, "the server is not running");
        run = null;
        try (NodeRun process = ending.process();
                Client _ = ending.client()) {
            process.signal(signal);
            assertEquals(status, process.awaitExit(), "exit status");
        }
        assertEquals("", Files.readString(node.file("stderr")), "a server thread crashed");
        String log = node.log();
        assertFalse(log.contains("Unhandled exception"), log);
    }

    @Override
    public void close() throws IOException {
        if (isRunning()) {
            end("KILL", NodeRun.KILLED);
        }
        host.free();
        Eventually.holds("the files are deleted", () -> DirectoryImage.delete(directory));
    }
}
