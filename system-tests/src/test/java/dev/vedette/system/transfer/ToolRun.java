package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Program;
import dev.vedette.tools.cluster.ClusterCommand;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.transfer.ImportCommand;
import dev.vedette.tools.transfer.RestoreCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** One run of {@code vedette}, in this JVM or as a process, with a listener for its lines of output. */
final class ToolRun {
    /** The exit status which promises that nothing was changed. */
    static final int REFUSED = 4;

    static final String IN_SYNC = "In sync";
    static final String PUT_BACK = "put the previous data back";
    static final String UNFENCE = "undo the fence";
    static final String END_IMPORT_MODE = "turn import mode off";
    static final String TRY_AGAIN = "try again";

    /** Ends a run with {@code --follow} as soon as it is in sync. */
    static final Listener FINISH = (run, line) -> {
        if (line.startsWith(IN_SYNC)) {
            run.signal("INT");
        }
    };

    /** Receives each line. In this JVM, the tool's printing thread waits until the listener returns. */
    @FunctionalInterface
    interface Listener {
        void printed(ToolRun run, String line) throws IOException;
    }

    private static final String SHELL = "sh";

    private final boolean asProcess;
    private final Listener listener;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private volatile Consumer<String> signalHandler = name -> fail("the tool has no handler for SIG" + name);
    private volatile @Nullable Process process;

    ToolRun(boolean asProcess, Listener listener) {
        this.asProcess = asProcess;
        this.listener = listener;
    }

    /** Runs the tool in this JVM, and asserts that it succeeds. */
    static void succeed(Object... arguments) {
        new ToolRun(false, FINISH).expect(0, arguments);
    }

    ToolRun expect(int expectedStatus, Object... arguments) {
        assertEquals(expectedStatus, run(arguments), this::output);
        return this;
    }

    /**
     * Runs the tool and returns its exit status. Lists among the arguments are flattened. A transfer gets {@code --allow-memory-only},
     * because the fixtures' servers have no persistence by default.
     */
    int run(Object... arguments) {
        List<String> words = Stream.of(arguments)
                .flatMap(argument -> argument instanceof List<?> list ? list.stream() : Stream.of(argument))
                .map(String::valueOf)
                .toList();
        boolean transfers = String.join(" ", words).matches("(?s)(cluster )?(restore|import|export) .*");
        return runExactly(
                transfers
                        ? Stream.concat(words.stream(), Stream.of("--allow-memory-only"))
                                .toList()
                        : words);
    }

    private int runExactly(List<String> words) {
        lines.add("$ vedette " + String.join(" ", words));
        Thread tool = Thread.ofPlatform()
                .daemon()
                .uncaughtExceptionHandler((_, failure) -> status.completeExceptionally(failure))
                .start(() -> status.complete(asProcess ? runProcess(words) : runInThisJvm(words)));
        try {
            return status.get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | InterruptedException | TimeoutException failure) {
            tool.interrupt();
            Optional.ofNullable(process).ifPresent(Process::destroyForcibly);
            throw new AssertionError(failure + "\n" + output(), failure);
        }
    }

    private int runInThisJvm(List<String> words) {
        PrintWriter out = new PrintWriter(new LineSplitter(), true);
        List<String> arguments = words.subList(1, words.size());
        if (words.getFirst().equals("cluster")) {
            return ClusterCommand.execute(arguments, out, handler -> signalHandler = handler);
        }
        Tool tool = switch (words.getFirst()) {
            case "restore" -> new RestoreCommand();
            case "import" -> new ImportCommand();
            default -> throw new AssertionError("needs a process: " + words);
        };
        tool.useSignals(handler -> signalHandler = handler);
        return new CommandLine(tool).setOut(out).setErr(out).execute(arguments.toArray(String[]::new));
    }

    private int runProcess(List<String> words) {
        try {
            List<Path> program = words.getFirst().equals(SHELL) ? List.of() : List.of(Checkout.bin("vedette"));
            // Under nohup, the tool would inherit an ignored SIGHUP.
            Process started = Program.shell("exec env --default-signal=HUP \"$@\" 2>&1", program, words)
                    .startPiped(Path.of("/dev/null"));
            process = started;
            started.getOutputStream().close();
            try (BufferedReader output = started.inputReader()) {
                output.lines().forEach(this::deliver);
            }
            return started.onExit().join().exitValue();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Runs the listener on another thread, because a signal interrupts the tool's. */
    private void deliver(String line) {
        lines.add(line);
        CompletableFuture.runAsync(
                        () -> {
                            try {
                                listener.printed(this, line);
                            } catch (IOException | RuntimeException | AssertionError failure) {
                                status.completeExceptionally(failure);
                            }
                        },
                        Thread.ofPlatform()::start)
                .join();
    }

    /** Sends a signal, unless the tool has exited. KILL needs a process. */
    void signal(String name) throws IOException {
        Process running = process;
        if (running == null) {
            signalHandler.accept(name);
        } else if (running.isAlive()) {
            Program.shell("kill -" + name + " " + running.pid()).run();
        }
    }

    String output() {
        return String.join("\n", lines);
    }

    boolean printed(String lineStart) {
        return lines.stream().anyMatch(line -> line.startsWith(lineStart));
    }

    /** Returns the last shell command that the tool has printed for this purpose. */
    Optional<String> advice(String purpose) {
        String label = "To " + purpose + ", run: ";
        return lines.stream()
                .filter(line -> line.startsWith(label))
                .map(line -> line.substring(label.length()))
                .reduce((_, last) -> last);
    }

    /**
     * Runs the printed command, which must succeed. After a run in this JVM, the shell only splits it into words, and redis-cli
     * takes the place of {@code vedette cli}, which would need a new JVM.
     *
     * @return the last run of the tool, or this one if there was none
     */
    ToolRun follow(String purpose) throws IOException {
        String script = advice(purpose).orElseThrow(() -> new AssertionError("no command to " + purpose));
        if (asProcess) {
            // The command that tries again is a single one, and may need a signal.
            return new ToolRun(true, FINISH)
                    .expect(0, SHELL, "-ec", purpose.equals(TRY_AGAIN) ? "exec " + script : script);
        }
        String calls = Program.shell("vedette() { printf '%s\\t' \"$@\"; echo; }; " + script)
                .output();
        ToolRun last = this;
        for (String call : calls.lines().toList()) {
            List<String> words = List.of(call.substring(0, call.length() - 1).split("\t", -1));
            if (words.getFirst().equals("cli")) {
                Program.of("redis-cli", "-e", words.subList(1, words.size())).output();
            } else {
                last = new ToolRun(false, FINISH);
                assertEquals(0, last.runExactly(words), last::output);
            }
        }
        return last;
    }

    void followIfPrinted(String purpose) throws IOException {
        if (advice(purpose).isPresent()) {
            follow(purpose);
        }
    }

    private final class LineSplitter extends Writer {
        private final StringBuilder pending = new StringBuilder();

        @Override
        public void write(char[] text, int offset, int length) {
            pending.append(text, offset, length);
            for (int end = pending.indexOf("\n"); end >= 0; end = pending.indexOf("\n")) {
                deliver(pending.substring(0, end));
                pending.delete(0, end + 1);
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
