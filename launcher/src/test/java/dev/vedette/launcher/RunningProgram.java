package dev.vedette.launcher;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A program of bin/, run as a process of its own, with what it writes in files. */
public final class RunningProgram implements AutoCloseable {

    /** How long tests wait; new ones leave that to {@link Eventually}. */
    static final Duration PATIENCE = Eventually.LIMIT;

    private static final int ANSWER_MILLIS_MAX = (int) Eventually.LIMIT.toMillis();

    private final Path out;
    private final Path err;
    private final Process process;
    private boolean startedOthers;
    private @Nullable ProcessHandle daemon;

    private RunningProgram(Path directory, Process process) {
        this.out = directory.resolve("stdout");
        this.err = directory.resolve("stderr");
        this.process = process;
    }

    /** bin/ of this checkout. */
    public static Path bin() {
        return Path.of("..", "bin").toAbsolutePath().normalize();
    }

    /** A cluster configuration as it is shipped but for the name, in {@code directory}. */
    static Path clusterConfig(Path directory, String name) throws IOException {
        return Files.writeString(
                directory.resolve("cluster.xml"),
                Files.readString(bin().resolveSibling("cluster.xml"))
                        .replace("<cluster-name>vedette<", "<cluster-name>" + name + "<"));
    }

    /** A program of this machine. */
    public static Path installed(String name) {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .map(place -> Path.of(place, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is not installed; scripts/install-test-tools.sh"));
    }

    /**
     * Starts a program in {@code directory}, as from a terminal: where the tests run in the background, SIGINT is ignored,
     * and every process that they start would inherit that.
     */
    public static RunningProgram start(Path directory, Path program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "--default-signal=INT", program.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(directory.resolve("stdout").toFile())
                .redirectError(directory.resolve("stderr").toFile());
        keepTemporaryFiles(builder, directory);
        return new RunningProgram(directory, builder.start());
    }

    /** Has a program keep its temporary files below {@code directory}: one that is killed leaves them behind. */
    public static void keepTemporaryFiles(ProcessBuilder program, Path directory) throws IOException {
        Path temporary = Files.createDirectories(directory.resolve("temporary"));
        program.environment().put("VEDETTE_JAVA_OPTS", "-Djava.io.tmpdir=" + temporary.toAbsolutePath());
    }

    static RunningProgram server(Path directory, String... arguments) throws IOException {
        return start(directory, bin().resolve("vedette-server"), arguments);
    }

    static RunningProgram sentinel(Path directory, String... arguments) throws IOException {
        return start(directory, bin().resolve("vedette-sentinel"), arguments);
    }

    /** The same as {@link Ports#reserve}, which new tests use. */
    public static int freePort() {
        return Ports.reserve();
    }

    /** Sends bytes on a new connection and returns what comes back until {@code end}. */
    static String ask(int port, String request, String end) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(ANSWER_MILLIS_MAX);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            InputStream in = socket.getInputStream();
            StringBuilder answer = new StringBuilder();
            while (!answer.toString().contains(end)) {
                int next = in.read();
                if (next < 0) {
                    break;
                }
                answer.append((char) next);
            }
            return answer.toString();
        }
    }

    /** Waits until the program answers PING, sent as Redis's test suites send it. */
    public void awaitPong(int port) {
        awaitAnswer(port, "+PONG\r\n");
    }

    /** Waits until the answer to PING begins with {@code start}: one that asks for a password answers too. */
    void awaitAnswer(int port, String start) {
        Eventually.match(
                "the answer to PING at " + port + " begins with " + start,
                () -> {
                    // One that ended well may have left a daemon.
                    if (!process.isAlive() && process.exitValue() != 0) {
                        throw new Eventually.Hopeless("it has ended:\n" + out() + err());
                    }
                    return ask(port, "PING\r\n\n", "\r\n");
                },
                answer -> answer.startsWith(start));
    }

    /** Waits until standard output holds the text. */
    public void awaitOutput(String text) {
        Eventually.match(
                "standard output holds '" + text + "'",
                () -> {
                    boolean running = process.isAlive();
                    String out = out();
                    if (!running && !out.contains(text)) {
                        throw new Eventually.Hopeless("it has ended:\n" + out + err());
                    }
                    return out;
                },
                out -> out.contains(text));
    }

    /** Waits for the end of the process; its exit status. */
    public int awaitExit() throws InterruptedException, IOException {
        if (!process.waitFor(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("still running:\n" + out() + err());
        }
        return process.exitValue();
    }

    /** Waits for the process whose id the program leaves in a file; it ends with this one at the latest. */
    public ProcessHandle awaitDaemon(Path pidFile) {
        ProcessHandle found = Eventually.match(
                        "a process runs whose id is in " + pidFile,
                        () -> ProcessHandle.of(
                                Long.parseLong(Files.readString(pidFile).strip())),
                        Optional::isPresent)
                .orElseThrow();
        daemon = found;
        return found;
    }

    public long pid() {
        return process.pid();
    }

    public void signal(String name) throws IOException, InterruptedException {
        int status = new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid())
                .start()
                .waitFor();
        if (status != 0) {
            throw new IllegalStateException("kill -" + name + " gave " + status);
        }
    }

    public String out() throws IOException {
        return Files.readString(out, StandardCharsets.UTF_8);
    }

    public String err() throws IOException {
        return Files.readString(err, StandardCharsets.UTF_8);
    }

    /** For one that starts others: it is given the time to end them before it is ended itself. */
    public RunningProgram startingOthers() {
        startedOthers = true;
        return this;
    }

    @Override
    public void close() {
        if (startedOthers) {
            process.destroy();
            process.onExit()
                    .completeOnTimeout(process, Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }
        process.destroyForcibly();
        process.onExit().join();
        if (daemon != null) {
            daemon.destroyForcibly();
            daemon.onExit().join();
        }
    }
}
