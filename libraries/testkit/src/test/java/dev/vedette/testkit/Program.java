package dev.vedette.testkit;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The tests' process runner: a command line with its directory, environment and input. Output goes to files, so a
 * process never blocks on a full pipe, and every wait is bounded by {@link Eventually#LIMIT}. Starting a program
 * skips the test if the {@link Need} that provides it is not met; a shell script's needs must be declared.
 */
public final class Program {

    private static final String JAVA_OPTIONS = "VEDETTE_JAVA_OPTS";
    /**
     * A short-lived program spends much of its CPU time optimizing, verifying and relocating its classes, and gains nothing from that. A server's
     * delay before compiling is only meant for the optimizing compiler.
     */
    private static final String QUICK_START =
            "-XX:TieredStopAtLevel=1 -XX:-BytecodeVerificationRemote -XX:ArchiveRelocationMode=0"
                    + " -XX:Tier0InvokeNotifyFreqLog=7 -XX:Tier0BackedgeNotifyFreqLog=10";

    /** The outcome of a process that has exited. */
    public record Result(int status, String out, String err) {

        /** Returns standard output followed by standard error. */
        public String output() {
            return out + err;
        }
    }

    private final List<String> command = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable Path directory;
    private String javaOptions = QUICK_START + " -Dvedette.audit=true";
    private String input = "";

    private Program(Object... arguments) {
        append(Arrays.asList(arguments));
    }

    private void append(Iterable<?> arguments) {
        for (Object argument : arguments) {
            switch (argument) {
                case Object[] array -> append(Arrays.asList(array));
                case List<?> list -> append(list);
                default -> command.add(argument.toString());
            }
        }
    }

    /** Describes a command. Arrays and lists are flattened; other arguments are converted to strings. */
    public static Program of(Object program, Object... arguments) {
        return new Program(program, arguments);
    }

    /** Describes a program in the checkout's bin/. */
    public static Program bin(String program, Object... arguments) {
        return of(Checkout.bin(program), arguments);
    }

    /** Describes a shell script that stops at its first error. The arguments are {@code $1} and following. */
    public static Program shell(String script, Object... arguments) {
        return of("sh", "-ec", script, "sh", arguments);
    }

    /** Describes a JVM that runs a class from the test's class path. */
    public static Program java(Class<?> main, String... jvmOptions) {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        return of(java, jvmOptions, "-cp", System.getProperty("java.class.path"), main.getName());
    }

    /** Sets the working directory. It also holds a Vedette program's temporary files, which a kill leaves behind. */
    public Program in(Path workingDirectory) {
        directory = workingDirectory;
        return this;
    }

    public Program env(String name, String value) {
        environment.put(name, value);
        return this;
    }

    public Program env(Map<String, String> variables) {
        environment.putAll(variables);
        return this;
    }

    /** Sets JVM options for a program in bin/, in place of the one that turns off the optimizing compiler. */
    public Program javaOptions(String options) {
        javaOptions = options;
        return this;
    }

    /** Sets the standard input, which is empty by default. It must fit into a pipe's buffer. */
    public Program input(String text) {
        input = text;
        return this;
    }

    /** Runs the program until it exits. */
    public Result run() throws IOException {
        Path out = Files.createTempFile("vedette-test", ".out");
        Path err = Files.createTempFile("vedette-test", ".err");
        try (RunningProgram running = start(out, err)) {
            return new Result(running.awaitExit(), running.out(), running.err());
        } finally {
            Files.delete(out);
            Files.delete(err);
        }
    }

    /** Runs the program, asserts that it succeeds, and returns its standard output and error. */
    public String output() throws IOException {
        Result result = run();
        if (result.status != 0) {
            throw new AssertionError(command + " exited with status " + result.status + ": " + result.output());
        }
        return result.output();
    }

    /** Starts the program, replacing the files {@code stdout} and {@code stderr} in its working directory. */
    public RunningProgram start() throws IOException {
        Path home = Objects.requireNonNull(directory, "start() needs a working directory");
        return start(Files.writeString(home.resolve("stdout"), ""), Files.writeString(home.resolve("stderr"), ""));
    }

    /** Starts the program and appends its standard output and error to these files, which may be the same. */
    public RunningProgram start(Path out, Path err) throws IOException {
        Process process = builder()
                .redirectOutput(Redirect.appendTo(out.toFile()))
                .redirectError(Redirect.appendTo(err.toFile()))
                .start();
        try (var writer = process.outputWriter()) {
            writer.write(input);
        }
        return new RunningProgram(process, out, err);
    }

    /** Starts the program with pipes for its standard input and output. The caller must stop it. */
    public Process startPiped(Path err) throws IOException {
        return builder().redirectError(Redirect.appendTo(err.toFile())).start();
    }

    private ProcessBuilder builder() throws IOException {
        Need.of(command.getFirst()).require();
        // If the tests run in the background, SIGINT is ignored, and the process would inherit that.
        ProcessBuilder builder = new ProcessBuilder(new Program("env", "--default-signal=INT", command).command);
        String options = javaOptions;
        if (directory != null) {
            builder.directory(directory.toFile());
            options += " -Djava.io.tmpdir=" + directory.toAbsolutePath();
        }
        builder.environment().put(JAVA_OPTIONS, options);
        builder.environment().put("VEDETTE_NO_BUILD", "1");
        builder.environment().put("VEDETTE_NO_CACHE_BUILD", "1");
        builder.environment().putAll(environment);
        return builder;
    }
}
