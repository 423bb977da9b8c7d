package dev.vedette.system.inprocess;

import dev.vedette.launcher.config.CommandLine;
import dev.vedette.net.NodeProcess;
import dev.vedette.net.NodeProcess.Program;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.LogWriter;
import dev.vedette.process.log.ServerLog;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.server.HostedSentinel;
import dev.vedette.server.HostedServer;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Runner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the launcher's server or sentinel in a {@link NodeProcess}, and maps signals and output files to it. */
public final class NodeRun implements Runner.Run {

    /** The exit status after SIGKILL. */
    public static final int KILLED = 128 + 9;

    private final AtomicBoolean exiting = new AtomicBoolean();
    private final ServerLog log = new ServerLog("server");
    private final NodeProcess process;
    private volatile Supplier<Future<Void>> halt = Future::succeededFuture;
    /** 0 once the port is closed, or if the start failed, perhaps because another server has the port. */
    private volatile int openPort;

    /** See {@link Runner#start}. */
    public NodeRun(Node node, List<String> arguments) throws IOException {
        append(node.file("log"), "");
        append(node.file("stderr"), "");
        log.writeTo(node.file("log"));
        process = new NodeProcess(threadGroup(node.file("stderr"), exiting));
        process.started().onFailure(this::reportFailedStart);
        CommandLine commandLine = CommandLine.of(arguments.toArray(String[]::new));
        Path file = node.file(Objects.requireNonNull(commandLine.file()));
        String directives = commandLine.directives(log);
        try {
            Function<Vertx, Program> main = node.kind() == Node.Kind.SERVER
                    ? server(ServerConfig.parse(file, directives, node.file(""), false))
                    : sentinel(SentinelConfigReader.load(file, directives, node.file("")), file);
            process.start(() -> ProcessVertx.start(1, log), main);
        } catch (FatalConfigException e) {
            throw new IOException(e.text(), e);
        }
    }

    private Function<Vertx, Program> server(ServerConfig config) {
        openPort = config.getInt("port");
        log.configure(config::getString);
        return vertx -> {
            HostedServer server = HostedServer.of(vertx, config, log, status -> exit(vertx, status));
            halt = server::halt;
            return new Program(deploy(vertx, server::start), () -> server.shutdown("TERM"));
        };
    }

    private Function<Vertx, Program> sentinel(SentinelConfig config, Path file) {
        openPort = config.anyPort();
        log.setLevel(config.logLevel());
        return vertx -> {
            HostedSentinel sentinel = new HostedSentinel(vertx, config, file, log, status -> exit(vertx, status));
            return new Program(deploy(vertx, sentinel::start), sentinel::shutdown);
        };
    }

    /** As in a process, an uncaught exception goes to standard error, and none is reported after the exit. */
    private static ThreadGroup threadGroup(Path standardError, AtomicBoolean exiting) {
        return new ThreadGroup("server") {
            @Override
            public void uncaughtException(Thread thread, Throwable failure) {
                if (!exiting.get()) {
                    StringWriter trace = new StringWriter();
                    failure.printStackTrace(new PrintWriter(trace));
                    append(standardError, thread.getName() + ": " + trace);
                }
            }
        };
    }

    private static void append(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the node on its event loop. Delays a failure until the exit, so that the node is halted first. */
    private Future<Void> deploy(Vertx vertx, Supplier<Future<Void>> start) {
        vertx.exceptionHandler(failure -> log.log(Level.ERROR, "Unhandled exception", failure));
        Promise<Void> started = Promise.promise();
        vertx.runOnContext(_ -> start.get().onSuccess(started::complete).onFailure(cause -> {
            reportFailedStart(cause);
            exit(vertx, 1);
            process.closed().onComplete(_ -> started.fail(cause));
        }));
        return started.future();
    }

    private void reportFailedStart(Throwable cause) {
        if (!exiting.get()) {
            openPort = 0;
            log.log(Level.WARNING, "The server cannot start", cause);
        }
    }

    /** Runs on the event loop and closes Vert.x there, so that it cannot race with a start in progress. */
    private void exit(Vertx vertx, int status) {
        if (!exiting.compareAndSet(false, true)) {
            return;
        }
        log.setLevel("nothing");
        Future<Void> halted = halt.get();
        // Vert.x warns about messages for a verticle that has stopped, so drop new ones and drain the rest.
        vertx.eventBus().addOutboundInterceptor(_ -> {});
        halted.transform(_ -> vertx.timer(1))
                .compose(_ -> halt.get()) // A drained message may have started a snapshot.
                .onComplete(_ -> vertx.close().onComplete(_ -> process.exit(status)));
    }

    /** Returns a future that completes when the node has loaded its data. */
    public CompletableFuture<Void> started() {
        return process.started().toCompletionStage().toCompletableFuture();
    }

    @Override
    public boolean isAlive() {
        return !process.hasExited();
    }

    @Override
    public void signal(String name) {
        switch (name) {
            case "KILL" -> {
                process.execute(vertx -> exit(vertx, KILLED));
                process.resume();
            }
            case "STOP" -> Eventually.equal("the node's pause", true, process.pause()::succeeded);
            case "CONT" -> process.resume();
            case "TERM" -> process.shutdown().onSuccess(_ -> process.execute(vertx -> exit(vertx, 0)));
            default -> throw new IllegalArgumentException("SIG" + name + " needs a process");
        }
    }

    @Override
    public int awaitExit() {
        awaitThreads();
        int port = openPort;
        if (port != 0) {
            // The kernel tears an io_uring down in the background, and keeps its listening socket until then.
            Eventually.holds("the port is closed", () -> Ports.assertClosed(port));
            openPort = 0;
        }
        return process.exitStatus();
    }

    private void awaitThreads() {
        Eventually.equal("the server's exit", true, process::hasExited);
        Eventually.equal("the list of the server's threads", List.of(), process::threads);
        LogWriter.flush();
    }

    @Override
    public void close() {
        try {
            signal("KILL");
        } catch (RejectedExecutionException exited) {
            // The event loop has already terminated.
        }
        awaitThreads();
    }
}
