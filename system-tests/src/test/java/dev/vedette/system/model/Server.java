package dev.vedette.system.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.launcher.node.ServerNode;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A real server inside the test JVM, with real files and sockets. It can be started, stopped and killed repeatedly. */
final class Server implements AutoCloseable {

    private record Run(Vertx vertx, ServerNode node, Client client) {}

    private final Host host;
    private final NodeLog log = new NodeLog("model");
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final Path home;
    private int runs;
    private @Nullable Run run;

    Server(Host host, Path logFile, String logLevel) throws IOException {
        this.host = host;
        this.home = Files.createTempDirectory(host.disk(), "server");
        Files.createDirectory(directory());
        log.writeTo(logFile);
        log.setLevel(logLevel);
    }

    /** Returns the data directory. It is renamed after each run, out of reach of that run's remaining threads. */
    Path directory() {
        return home.resolve("run" + runs);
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
                port %d
                bind 127.0.0.1
                save ""
                shutdown-on-sigterm save
                shutdown-on-sigint nosave now force
                enable-debug-command yes
                repl-diskless-sync-delay 0
                """.formatted(host.port()) + String.join("\n", directives);
        Vertx vertx = NodeVertx.start(1, log).exceptionHandler(uncaught::add);
        try {
            ServerNode node = ServerNode.of(
                    vertx,
                    ServerConfig.parse(null, config, directory(), false),
                    log,
                    status -> uncaught.add(new AssertionError("the server exited with status " + status)));
            await(node.start());
            run = new Run(vertx, node, new Client(host.port()));
        } finally {
            if (run == null) {
                await(vertx.close());
            }
        }
    }

    /** Shuts down cleanly. */
    void stop(boolean saveDump) throws Exception {
        shutDown(saveDump ? "TERM" : "");
    }

    /**
     * Simulates {@code kill -9}: disconnects all peers and keeps them out, takes an image of the files, and puts that image back
     * after the server has gone. Nothing that the shutdown writes or sends survives.
     */
    void kill() throws Exception {
        client().run("CONFIG SET requirepass killed", "CLIENT KILL TYPE normal", "CLIENT KILL TYPE replica");
        DirectoryImage image = DirectoryImage.of(directory());
        abort();
        boolean wasFull = host.free();
        image.writeTo(directory());
        if (wasFull) {
            host.fill();
        }
    }

    private void abort() throws Exception {
        client().run("CONFIG SET appendonly no"); // ends the AOF writer thread in every state
        shutDown("INT");
    }

    private void shutDown(String signal) throws Exception {
        Run ending = Objects.requireNonNull(run, "the server is not running");
        run = null;
        try (Client _ = ending.client()) {
            await(ending.node().shutdown(signal));
            assertEquals(List.of(), uncaught, "uncaught exceptions");
        } finally {
            await(ending.vertx().close());
        }
        Path old = directory();
        runs++;
        Files.move(old, directory());
    }

    private static void await(Future<?> future) throws Exception {
        future.toCompletionStage().toCompletableFuture().get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() throws IOException {
        try {
            if (isRunning()) {
                abort();
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
        host.free();
        Eventually.holds("the files are deleted", () -> DirectoryImage.delete(home));
    }
}
