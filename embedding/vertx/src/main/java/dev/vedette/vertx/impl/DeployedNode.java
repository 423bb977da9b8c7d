package dev.vedette.vertx.impl;

import dev.vedette.net.LocalPorts;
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
import org.jspecify.annotations.Nullable;

/** A server or sentinel of a deployment: its port and files, and its process while it runs. Not thread-safe. */
final class DeployedNode {

    private static final int ID_BYTES = 20;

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
    private @Nullable NodeProcess process;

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
        process = NodeProcess.start(new NodeTransport(port(), shared.partitions), shared.failureClock, this::verticle);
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
            running().awaitStarted(deadline);
        } catch (IOException e) {
            kill();
            throw new IOException("The " + this + " cannot start: " + e.getMessage(), e);
        }
    }

    /** Returns the process, which may have exited in the meantime. */
    NodeProcess running() throws IOException {
        if (process == null) {
            throw new IOException("it is not running");
        }
        return process;
    }

    boolean isRunning() {
        return process != null && process.isRunning();
    }

    /** Returns whether the node is running and not paused. */
    boolean isActive() {
        return process != null && process.isRunning() && !process.isPaused();
    }

    void pause(Deadline deadline) throws IOException {
        if (!isRunning()) {
            throw new IllegalStateException("Cannot pause the " + this + " because it is not running");
        }
        try {
            running().pause(deadline);
        } catch (IOException e) {
            resume();
            throw new IOException("The " + this + " is busy and cannot be paused: " + e.getMessage(), e);
        }
    }

    void resume() {
        if (process != null) {
            process.resume();
        }
    }

    void shutdown(Deadline deadline) throws IOException {
        try {
            if (isRunning()) {
                running().shutdown(deadline);
            }
        } catch (IOException e) {
            throw new IOException("The " + this + " cannot shut down: " + e.getMessage(), e);
        }
        kill();
        awaitEnded(deadline);
    }

    /** Kills the node without waiting for its resources to be freed. */
    void kill() {
        if (process != null) {
            process.kill();
        }
    }

    void awaitEnded(Deadline deadline) throws IOException {
        if (process != null) {
            try {
                process.awaitEnded(deadline);
            } catch (IOException e) {
                throw new IOException("The " + this + " has not stopped: " + e.getMessage(), e);
            }
            process = null;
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
