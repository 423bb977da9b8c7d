package dev.vedette.system.inprocess;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.vedette.launcher.config.CommandLine;
import dev.vedette.launcher.log.LogWriter;
import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.launcher.node.SentinelNode;
import dev.vedette.launcher.node.ServerNode;
import dev.vedette.sentinel.config.ConfigFile;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Runner;
import io.vertx.core.Future;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One run of a server or sentinel inside the test JVM, with its own event loop and thread group. */
final class NodeRun implements Runner.Run {

    private static final int KILLED = 128 + 9;

    /** The threads that may write a server's files. Its group also has the threads that it has started for shared pools. */
    private static final Pattern FILE_THREADS = Pattern.compile("vert.*|vedette-(dump|unlink|sentinel.*)");

    /** The life cycle of either kind of node. */
    private record Verticles(
            Supplier<Future<Void>> start, Supplier<Future<Void>> shutdown, Supplier<Future<Void>> halt) {}

    private final ThreadGroup threads;
    private final AtomicBoolean exiting;
    private final NodeLog log = new NodeLog("server");
    private final Vertx vertx;
    private final Verticles verticles;
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final int port;
    /** Blocks the event loop from SIGSTOP until SIGCONT. */
    private volatile CompletableFuture<Boolean> resumed = CompletableFuture.completedFuture(true);
    /** False once the port is closed, or if the start failed, perhaps because another server has the port. */
    private volatile boolean mayListen = true;

    private NodeRun(Node node, List<String> arguments, AtomicBoolean exiting) throws IOException, FatalConfigException {
        this.threads = Thread.currentThread().getThreadGroup();
        this.exiting = exiting;
        CommandLine commandLine = CommandLine.of(arguments.toArray(String[]::new));
        Path home = node.file("");
        Path file = node.file(Objects.requireNonNull(commandLine.file()));
        String directives = commandLine.directives(log);
        log.writeTo(node.file("log"));
        if (node.kind() == Node.Kind.SERVER) {
            ServerConfig config = ServerConfig.parse(file, directives, home, false);
            port = config.getInt("port");
            log.configure(config::getString);
            vertx = NodeVertx.start(1, log);
            ServerNode server = ServerNode.of(vertx, config, log, this::exit);
            verticles = new Verticles(server::start, () -> server.shutdown("TERM"), server::halt);
        } else {
            var outcome = SentinelConfigReader.read(new ConfigFile(file).read(), directives, home);
            SentinelConfig config = assertInstanceOf(
                            SentinelConfigReader.Outcome.Read.class, outcome, outcome::toString)
                    .config();
            port = config.anyPort();
            log.setLevel(config.logLevel());
            vertx = NodeVertx.start(1, log);
            SentinelNode sentinel = new SentinelNode(vertx, config, file, log, this::exit);
            verticles = new Verticles(sentinel::start, sentinel::shutdown, Future::succeededFuture);
        }
        vertx.exceptionHandler(failure -> log.log(Level.ERROR, "Unhandled exception", failure));
    }

    static NodeRun start(Node node, List<String> arguments) throws IOException {
        Path home = node.file("");
        append(home.resolve("log"), "");
        append(home.resolve("stderr"), "");
        AtomicBoolean exiting = new AtomicBoolean();
        FutureTask<NodeRun> starting = new FutureTask<>(() -> new NodeRun(node, arguments, exiting).deploy());
        // All threads of the server descend from this one, and so inherit its group.
        new Thread(threadGroup(home.resolve("stderr"), exiting), starting, "start").start();
        try {
            return starting.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IOException("Cannot start the server in " + home, e);
        }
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

    private NodeRun deploy() {
        // Starts the event loop's thread from this one.
        vertx.runOnContext(_ -> verticles.start.get().onFailure(cause -> {
            if (!exiting.get()) {
                mayListen = false;
                log.log(Level.WARNING, "The server cannot start", cause);
                exit(1);
            }
        }));
        return this;
    }

    /** Runs on the event loop. */
    private void exit(int exitStatus) {
        if (!exiting.compareAndSet(false, true)) {
            return;
        }
        log.setLevel("nothing");
        Future<Void> halted = verticles.halt.get();
        // Vert.x warns about messages for a verticle that has stopped, so drop new ones and drain the rest.
        vertx.eventBus().addOutboundInterceptor(_ -> {});
        halted.onComplete(_ -> vertx.setTimer(1, _ -> vertx.close().onComplete(_ -> status.complete(exitStatus))));
    }

    @Override
    public boolean isAlive() {
        return !status.isDone();
    }

    @Override
    public void signal(String name) {
        switch (name) {
            case "KILL" -> {
                vertx.runOnContext(_ -> exit(KILLED));
                resumed.complete(true);
            }
            case "STOP" -> pause();
            case "CONT" -> resumed.complete(true);
            case "TERM" -> verticles.shutdown.get().onSuccess(_ -> vertx.runOnContext(_ -> exit(0)));
            default -> throw new IllegalArgumentException("SIG" + name + " needs a process");
        }
    }

    private void pause() {
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        AtomicBoolean blocked = new AtomicBoolean();
        resumed = pause;
        vertx.runOnContext(_ -> {
            blocked.set(true);
            pause.join();
        });
        Eventually.equal("the node's pause", true, blocked::get);
    }

    @Override
    public int awaitExit() {
        int exitStatus = awaitThreads();
        if (mayListen && port != 0) {
            // The kernel tears an io_uring down in the background, and keeps its listening socket until then.
            Eventually.holds("the port is closed", () -> Ports.assertClosed(port));
            mayListen = false;
        }
        return exitStatus;
    }

    private int awaitThreads() {
        Eventually.equal("the server's exit", true, status::isDone);
        Eventually.equal("the list of the server's threads", List.of(), this::fileThreads);
        LogWriter.flush();
        return status.join();
    }

    private List<String> fileThreads() {
        Thread[] alive = new Thread[2 * threads.activeCount() + 1];
        return Stream.of(alive)
                .limit(threads.enumerate(alive))
                .map(Thread::getName)
                .filter(FILE_THREADS.asMatchPredicate())
                .toList();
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
