package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteException;
import dev.vedette.embedded.impl.Frames.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A node host in a child JVM, reached through its standard input and output. See {@link ChildMain}. */
final class ChildHost implements Host {

    /** Added to the deployment's timeout, so that the host can report its own timeouts first. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private static final int OUTPUT_CHARS_MAX = 4000;

    /** Limits the wait for the end of standard error, which a descendant of the child may keep open. */
    private static final long LAST_OUTPUT_MILLIS = 2000;

    private static final String LOGGER = "dev.vedette.embedded";

    /** These variables are meant for the parent's JDK, and often name agents or debug ports. */
    private static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private final Process process;
    private final Duration replyTimeout;
    private final Thread errorReader;
    /** The child's replies, then an empty list when its output has ended. */
    private final BlockingQueue<List<String>> replies = new LinkedBlockingQueue<>();
    /** The start of the child's output other than messages. */
    private volatile String output = "";

    private ChildHost(Process process, Duration timeout) {
        this.process = process;
        // A reset may wait for a recovery, for the nodes to stop, and for them to start.
        this.replyTimeout = timeout.multipliedBy(3).plus(GRACE);
        this.errorReader = thread("errors", () -> readLines(process.getErrorStream(), this::logOutput));
    }

    /** Starts the child with the given {@code java} executable. */
    static ChildHost start(Path java, Duration timeout) {
        ProcessBuilder builder = new ProcessBuilder(
                java.toString(),
                // The process is short-lived and shares the CPU with the tests.
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-Dstderr.encoding=UTF-8",
                // The JVM's own output could otherwise land inside a long message.
                "-XX:+DisplayVMOutputToStderr",
                "-Xlog:disable",
                "-Xlog:all=warning:stderr",
                "-Djava.io.tmpdir=" + Path.of(System.getProperty("java.io.tmpdir")),
                "-cp",
                ownJar().toString(),
                ChildMain.class.getName());
        JVM_VARIABLES.forEach(builder.environment()::remove);
        ChildHost host;
        try {
            host = new ChildHost(builder.start(), timeout);
        } catch (IOException e) {
            throw new VedetteException("Cannot run " + java + ": " + e.getMessage(), e);
        }
        host.errorReader.start();
        host.thread("messages", host::readMessages).start();
        return host;
    }

    private Thread thread(String name, Runnable task) {
        Thread thread = new Thread(task, "vedette-child-" + process.pid() + "-" + name);
        thread.setDaemon(true);
        return thread;
    }

    private static Path ownJar() {
        CodeSource source = ChildMain.class.getProtectionDomain().getCodeSource();
        URL location = source == null ? null : source.getLocation();
        String problem = "A child process needs vedette-embedded as a plain jar, but it was loaded from " + location
                + ". Unpack it from the application's archive, or run the application on JDK 25.";
        if (location == null || !location.getProtocol().equals("file")) {
            throw new VedetteException(problem);
        }
        try {
            return Path.of(location.toURI());
        } catch (URISyntaxException e) {
            throw new VedetteException(problem, e);
        }
    }

    private void readMessages() {
        try {
            readLines(process.getInputStream(), this::receive);
            errorReader.join(LAST_OUTPUT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            replies.add(List.of());
        }
    }

    private static void readLines(InputStream stream, Consumer<String> consumer) {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (!line.isEmpty()) {
                    consumer.accept(line);
                }
            }
        } catch (IOException e) {
            System.getLogger(LOGGER).log(Level.DEBUG, "Cannot read from the child process", e);
        }
    }

    private void receive(String line) {
        List<String> message = Frames.decode(line);
        if (message == null) {
            logOutput(line);
        } else if (Kind.valueOf(message.get(0)) == Kind.LOG) {
            System.getLogger(message.get(1)).log(Level.valueOf(message.get(2)), message.get(3));
        } else {
            replies.add(message);
        }
    }

    private synchronized void logOutput(String line) {
        System.getLogger(LOGGER).log(Level.WARNING, line);
        if (output.length() < OUTPUT_CHARS_MAX) {
            output += "\n" + line;
        }
    }

    @Override
    public List<String> call(List<String> request) {
        try {
            OutputStream out = process.getOutputStream();
            out.write((Frames.encode(request) + "\n").getBytes(StandardCharsets.US_ASCII));
            out.flush();
        } catch (IOException exited) {
            // The reader reports the exit, with the child's last output.
        }
        List<String> reply = nextReply();
        if (reply.isEmpty()) {
            replies.add(reply);
            throw new VedetteException("Vedette's child process " + process.pid() + " has exited." + output);
        }
        List<String> fields = reply.subList(1, reply.size());
        return switch (Kind.valueOf(reply.get(0))) {
            case REPLY -> fields;
            case ILLEGAL_ARGUMENT -> throw new IllegalArgumentException(fields.get(0));
            case ILLEGAL_STATE -> throw new IllegalStateException(fields.get(0));
            case FAILED, LOG -> throw new VedetteException(fields.get(0));
        };
    }

    /** Waits despite interrupts, because a reply that is left in the queue would answer the next request. */
    private List<String> nextReply() {
        long deadline = System.nanoTime() + replyTimeout.toNanos();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    List<String> reply = replies.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                    if (reply != null) {
                        return reply;
                    }
                    process.destroyForcibly();
                    throw new VedetteException("Killed Vedette's child process " + process.pid()
                            + " because it did not reply within " + replyTimeout.toSeconds() + " s.");
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        try {
            if (process.isAlive()) {
                call(List.of("close"));
            }
        } finally {
            // The nodes have stopped, so nothing is lost.
            process.destroyForcibly();
            closeInput();
            awaitExit();
        }
    }

    /** On Windows, killing a process leaves its pipes open. */
    private void closeInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException exited) {
            // Only an unsent request is lost.
        }
    }

    private void awaitExit() {
        boolean interrupted = Thread.interrupted();
        try {
            process.waitFor(GRACE.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
