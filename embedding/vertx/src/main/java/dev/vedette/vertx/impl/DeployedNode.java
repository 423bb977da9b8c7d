package dev.vedette.vertx.impl;

import dev.vedette.net.LocalPorts;
import dev.vedette.net.NodeProcess;
import dev.vedette.net.NodeProcess.Program;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A server or sentinel of a deployment: its port and files, and its process while it runs. Not thread-safe. */
final class DeployedNode {

    private static final int ID_BYTES = 20;

    /** The threads that end with a node, unlike those that it starts for a shared pool or the application's logging. */
    private static final Pattern OWN_THREADS =
            Pattern.compile("vert.*|vedette-(start|dump|lua|unlink|names|sentinel).*");

    record Run(NodeProcess process, NodeTransport transport, EmbeddedNode verticle) {}

    /** The services that all nodes of a deployment share. */
    record Shared(
            Partitions partitions,
            Function<String, System.Logger> loggers,
            LongSupplier clockOffsetMillis,
            DeploymentClock failureClock) {
        Shared(Partitions partitions, Function<String, System.Logger> loggers, LongSupplier clockOffsetMillis) {
            this(partitions, loggers, clockOffsetMillis, new DeploymentClock());
        }
    }

    private final boolean sentinel;
    private final ReservedPort port;
    private final Path directory;
    private final Shared shared;
    private final String sentinelId;
    private @Nullable ReservedPort clusterPort;
    private @Nullable Run run;

    DeployedNode(boolean sentinel, ReservedPort port, Path directory, Shared shared) {
        this.sentinel = sentinel;
        this.port = port;
        this.directory = directory;
        this.shared = shared;
        byte[] id = new byte[ID_BYTES];
        ThreadLocalRandom.current().nextBytes(id);
        this.sentinelId = HexFormat.of().formatHex(id);
    }

    int port() {
        return port.port();
    }

    /** Reserves the port on which a server's voter listens in cluster mode. */
    void reserveClusterPort() throws IOException {
        clusterPort = new ReservedPort(0);
        shared.partitions.addPort(port(), clusterPort.port());
    }

    int clusterPort() {
        return Objects.requireNonNull(clusterPort, "not in cluster mode").port();
    }

    Path directory() {
        return directory;
    }

    String sentinelId() {
        return sentinelId;
    }

    private Path configFile() {
        return directory.resolve(sentinel ? "sentinel.conf" : "redis.conf");
    }

    void writeConfig(String text) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(configFile(), text);
    }

    /** Deletes the snapshots that FLUSHALL leaves without save points, so that a restart cannot load old keys. */
    void deleteDumps() throws IOException {
        try (DirectoryStream<Path> dumps = Files.newDirectoryStream(directory, "*.rdb")) {
            for (Path dump : dumps) {
                if (!dump.getFileName().toString().startsWith("temp-")) {
                    Files.deleteIfExists(dump);
                }
            }
        }
    }

    /** Starts the node without waiting for it. The previous process must have ended. */
    void start() throws IOException {
        port.beforeListening();
        if (clusterPort != null) {
            clusterPort.beforeListening();
        }
        NodeProcess process = new NodeProcess(port());
        NodeTransport transport = new NodeTransport(port(), shared.partitions);
        EmbeddedNode verticle = verticle(() -> process.exit(0));
        verticle.use(shared.failureClock);
        process.start(transport::newVertx, vertx -> new Program(vertx.deployVerticle(verticle), verticle::shutdown));
        run = new Run(process, transport, verticle);
    }

    private EmbeddedNode verticle(Runnable exited) {
        return sentinel
                ? new EmbeddedSentinel(configFile(), shared.loggers, exited)
                : new EmbeddedServer(
                        () -> ServerConfig.parse(configFile(), "", directory, false),
                        shared.loggers,
                        shared.clockOffsetMillis,
                        exited);
    }

    void awaitStarted(Deadline deadline) throws IOException {
        try {
            deadline.await(running().process.started());
        } catch (IOException e) {
            kill();
            throw new IOException("The " + this + " cannot start: " + e.getMessage(), e);
        }
    }

    /** Returns the current run, which may have ended in the meantime. */
    Run running() throws IOException {
        if (run == null) {
            throw new IOException("it is not running");
        }
        return run;
    }

    boolean isRunning() {
        return run != null && !run.verticle.isKilled();
    }

    /** Returns whether the node is running and not paused. */
    boolean isActive() {
        return run != null && run.verticle.isActive();
    }

    void pause(Deadline deadline) throws IOException {
        if (!isRunning()) {
            throw new IllegalStateException("Cannot pause the " + this + " because it is not running");
        }
        try {
            running().verticle.pause(deadline);
        } catch (IOException e) {
            resume();
            throw new IOException("The " + this + " is busy and cannot be paused: " + e.getMessage(), e);
        }
    }

    void resume() {
        if (run != null) {
            run.verticle.resume();
        }
    }

    void shutdown(Deadline deadline) throws IOException {
        try {
            if (isRunning()) {
                resume();
                deadline.await(running().process.shutdown());
            }
        } catch (IOException e) {
            throw new IOException("The " + this + " cannot shut down: " + e.getMessage(), e);
        }
        kill();
        awaitEnded(deadline);
    }

    /** Kills the node without waiting for its resources to be freed. */
    void kill() {
        if (run != null) {
            run.transport.kill();
            run.verticle.markKilled();
            resume();
            NodeProcess process = run.process;
            process.started().onComplete(_ -> process.exit(1));
        }
    }

    /** Waits until a killed node has released its ports and can write no more files. */
    void awaitEnded(Deadline deadline) throws IOException {
        if (run != null) {
            try {
                deadline.await(run.process.closed());
                for (Thread thread : run.process.threads()) {
                    if (OWN_THREADS.matcher(thread.getName()).matches()) {
                        deadline.join(thread);
                    }
                }
            } catch (IOException e) {
                throw new IOException("The " + this + " has not stopped: " + e.getMessage(), e);
            }
            run.verticle.release();
            run = null;
            LocalPorts.awaitRelease(Plan.HOST, port());
            if (clusterPort != null) {
                LocalPorts.awaitRelease(Plan.HOST, clusterPort.port());
            }
        }
    }

    void releasePort() throws IOException {
        port.close();
        if (clusterPort != null) {
            clusterPort.close();
        }
    }

    @Override
    public String toString() {
        return (sentinel ? "sentinel " : "server ") + Plan.HOST + ":" + port();
    }
}
