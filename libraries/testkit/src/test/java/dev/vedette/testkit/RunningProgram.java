package dev.vedette.testkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A started {@link Program}. Closing it kills the process and its descendants. */
public final class RunningProgram implements Runner.Run {

    private final Process process;
    private final Path out;
    private final Path err;
    private boolean graceful;
    private @Nullable ProcessHandle daemon;

    RunningProgram(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** Starts bin/vedette-server with exactly these arguments. {@link Node} also writes a configuration. */
    public static RunningProgram server(Path directory, String... arguments) throws IOException {
        return Program.bin("vedette-server", List.of(arguments)).in(directory).start();
    }

    /** Starts bin/vedette-sentinel with exactly these arguments. */
    public static RunningProgram sentinel(Path directory, String... arguments) throws IOException {
        return Program.bin("vedette-sentinel", List.of(arguments)).in(directory).start();
    }

    /** Waits until the program replies to PING, sent as Redis's test suites send it. */
    public void awaitPong(int port) {
        awaitPingReply(port, "+PONG\r\n");
    }

    /** Waits until the reply to PING starts with {@code prefix}. */
    public void awaitPingReply(int port, String prefix) {
        Eventually.match(
                "the reply to PING on port " + port + " starts with " + prefix,
                () -> {
                    // After a successful exit, a daemon may still be starting.
                    if (!process.isAlive() && process.exitValue() != 0) {
                        throw exited();
                    }
                    return TestClient.exchange(port, "PING\r\n\n", "\r\n");
                },
                reply -> reply.startsWith(prefix));
    }

    /** Waits until standard output contains the text. */
    public void awaitOutput(String text) {
        Eventually.match(
                "standard output contains '" + text + "'",
                () -> {
                    boolean running = process.isAlive();
                    String output = out();
                    if (!running && !output.contains(text)) {
                        throw exited();
                    }
                    return output;
                },
                output -> output.contains(text));
    }

    /** Returns the exception that ends a wait because the process has exited. */
    private Eventually.Hopeless exited() throws IOException {
        return new Eventually.Hopeless("the process has exited:\n" + out() + err());
    }

    /** Waits until the process exits, and returns its status. */
    @Override
    public int awaitExit() throws IOException {
        if (!exitsInTime()) {
            throw new AssertionError("The process is still running:\n" + out() + err());
        }
        return process.exitValue();
    }

    private boolean exitsInTime() {
        try {
            return process.waitFor(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Waits for the process named in a PID file. {@link #close} kills it too. */
    public ProcessHandle awaitDaemon(Path pidFile) {
        ProcessHandle found = Eventually.match(
                        "the process in " + pidFile + " runs",
                        () -> Files.readString(pidFile)
                                .lines()
                                .findFirst()
                                .map(Long::valueOf)
                                .flatMap(ProcessHandle::of),
                        Optional::isPresent)
                .orElseThrow();
        daemon = found;
        return found;
    }

    public long pid() {
        return process.pid();
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends a signal, such as TERM, STOP or CONT. */
    @Override
    public void signal(String name) throws IOException {
        Program.shell("kill -" + name + " " + pid()).output();
    }

    /** Returns the standard output so far. Invalid UTF-8 is replaced. */
    public String out() throws IOException {
        return new String(Files.readAllBytes(out), StandardCharsets.UTF_8);
    }

    /** Returns the standard error so far. */
    public String err() throws IOException {
        return new String(Files.readAllBytes(err), StandardCharsets.UTF_8);
    }

    /** Makes {@link #close} send SIGTERM first and wait for the exit. */
    public RunningProgram stopGracefully() {
        graceful = true;
        return this;
    }

    @Override
    public void close() {
        if (graceful) {
            process.destroy();
            exitsInTime();
        }
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
        if (daemon != null) {
            daemon.destroyForcibly();
            daemon.onExit().join();
        }
    }
}
