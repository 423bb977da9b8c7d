package dev.vedette.vertx.impl;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.PrivateFiles;
import dev.vedette.net.LocalPorts;
import dev.vedette.net.NodeProcess;
import dev.vedette.net.NodeProcess.Program;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.RandomId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A server or sentinel of a deployment: its port and files, and its process while it runs. Not thread-safe. */
final class DeployedNode {

    record Run(NodeProcess process, NodeTransport transport, EmbeddedNode verticle) {
        boolean isActive() {
            return !verticle.isKilled() && !process.isPaused();
        }
    }

    /** The services that all nodes of a deployment share. */
    record Shared(
            Partitions partitions,
            Function<String, System.Logger> loggers,
            LongSupplier clockOffsetMillis,
            DeploymentClock failureClock) {}

    private final boolean sentinel;
    private final List<ReservedPort> ports = new ArrayList<>();
    private final Path directory;
    private final Shared shared;
    private final String sentinelId = RandomId.next();
    private @Nullable Run run;

    DeployedNode(boolean sentinel, ReservedPort port, Path directory, Shared shared) {
        this.sentinel = sentinel;
        this.ports.add(port);
        this.directory = directory;
        this.shared = shared;
    }

    int port() {
        return ports.getFirst().port();
    }

    /** Reserves the port on which a server's voter listens in cluster mode. */
    void reserveClusterPort() throws IOException {
        ports.add(new ReservedPort(0));
        shared.partitions.addPort(port(), clusterPort());
    }

    int clusterPort() {
        return ports.get(1).port();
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
        try (FileChannel file = PrivateFiles.open(
                configFile(),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
            AtomicFile.writeFully(file, StandardCharsets.UTF_8.encode(text));
        }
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
        for (ReservedPort port : ports) {
            port.beforeListening();
        }
        NodeProcess process = new NodeProcess(new ThreadGroup("vedette-" + port()));
        NodeTransport transport = new NodeTransport(port(), shared.partitions);
        EmbeddedNode verticle = verticle(() -> process.exit(0));
        Run starting = new Run(process, transport, verticle);
        verticle.beforeStart(context -> shared.failureClock.join(context, starting::isActive));
        process.start(transport::newVertx, vertx -> new Program(vertx.deployVerticle(verticle), verticle::shutdown));
        run = starting;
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
        return run != null && run.isActive();
    }

    void pause(Deadline deadline) throws IOException {
        if (!isRunning()) {
            throw new IllegalStateException("Cannot pause the " + this + " because it is not running");
        }
        try {
            deadline.await(running().process.pause());
        } catch (IOException e) {
            resume();
            throw new IOException("The " + this + " is busy and cannot be paused: " + e.getMessage(), e);
        }
    }

    void resume() {
        if (run != null) {
            run.process.resume();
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
                deadline.join(run.process);
            } catch (IOException e) {
                throw new IOException("The " + this + " has not stopped: " + e.getMessage(), e);
            }
            run.verticle.release();
            run = null;
            ports.forEach(port -> LocalPorts.awaitRelease(Plan.HOST, port.port()));
        }
    }

    void releasePort() throws IOException {
        for (ReservedPort port : ports) {
            port.close();
        }
    }

    @Override
    public String toString() {
        return (sentinel ? "sentinel " : "server ") + Plan.HOST + ":" + port();
    }
}
