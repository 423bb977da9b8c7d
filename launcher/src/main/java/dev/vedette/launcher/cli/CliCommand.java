package dev.vedette.launcher.cli;

import dev.vedette.launcher.config.RawArguments;
import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.log.ProcessLog;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Words;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code vedette cli} command. */
@Command(
        name = "cli",
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 100,
        description = "Sends a command to a server or sentinel. Without one, reads commands from a prompt or from"
                + " standard input.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {"0:Success", "1:A reply was an error, or the connection failed", "2:Invalid arguments"})
public final class CliCommand implements Callable<Integer> {

    private static final int FAILED = 1;
    private static final int USAGE = 2;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private Target target = new Target();

    @Option(names = "-n", paramLabel = "DB", description = "Database number.")
    private int database;

    @Option(names = "-c", description = "Follow the MOVED and ASK redirections of cluster mode.")
    private boolean followsRedirects;

    @Option(names = "-x", description = "Read the last argument from standard input.")
    private boolean lastFromInput;

    @Option(
            names = "--raw",
            negatable = true,
            description = "Print bare values, one per line. Default: unless the output is a terminal")
    private @Nullable Boolean raw;

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    private boolean unusedHelp;

    @Parameters(paramLabel = "COMMAND", description = "The command and its arguments.")
    private List<String> command = List.of();

    /** The whole command line, one byte per char. It ends with {@link #command}. */
    private List<String> exactArguments = List.of();

    /** Instantiated by picocli. */
    public CliCommand() {}

    /**
     * Runs the command and returns its exit status. Unlike in other subcommands, everything after the first positional
     * argument is data, which may start with a dash or {@code @} and need not be valid UTF-8.
     *
     * @param arguments the arguments of main, starting with {@code cli}
     */
    public static int execute(String... arguments) {
        CliCommand cli = new CliCommand();
        cli.exactArguments = RawArguments.of(arguments);
        return new CommandLine(cli)
                .setCommandName("vedette cli")
                .setStopAtPositional(true)
                .setExpandAtFiles(false)
                .setAllowOptionsAsOptionParameters(true)
                .registerConverter(Path.class, name -> BytePath.of(ByteText.encode(name)))
                .execute(cli.exactArguments.stream()
                        .skip(1)
                        .map(ByteText::decode)
                        .toArray(String[]::new));
    }

    @Override
    public Integer call() {
        try {
            target.validate();
            if (lastFromInput && command.isEmpty()) {
                throw new IllegalArgumentException("-x needs a command");
            }
        } catch (IllegalArgumentException invalid) {
            report(invalid);
            return USAGE;
        }
        NodeLog log = new NodeLog("cli");
        log.setLevel("nothing");
        ProcessLog.install(log);
        // The JDK's resolver follows the system's configuration, as the servers do.
        System.setProperty("vertx.disableDnsResolver", "true");
        Vertx vertx = Vertx.vertx(NodeVertx.options(1));
        boolean terminal = Boolean.getBoolean("vedette.terminal");
        Session session = new Session(
                vertx, target, System.out, Objects.requireNonNullElse(raw, !terminal), followsRedirects, database);
        try {
            session.connection();
            boolean succeeded = command.isEmpty() ? runLines(session) : session.run(exactCommand());
            return succeeded ? 0 : FAILED;
        } catch (IOException failure) {
            report(failure);
            return FAILED;
        }
    }

    private List<String> exactCommand() throws IOException {
        int end = exactArguments.size();
        List<String> exact = new ArrayList<>(exactArguments.subList(end - command.size(), end));
        if (lastFromInput) {
            exact.add(ByteText.of(System.in.readAllBytes()));
        }
        return exact;
    }

    /** Runs each line of standard input. A script stops at a lost connection; the prompt continues. */
    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 there is no console without a terminal.
    private boolean runLines(Session session) throws IOException {
        boolean interactive = System.console() != null;
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.ISO_8859_1));
        boolean succeeded = true;
        while (true) {
            if (interactive) {
                System.out.print(session.prompt());
                System.out.flush();
            }
            String line = input.readLine();
            if (line == null || List.of("quit", "exit").contains(ByteText.lower(line.strip()))) {
                return interactive || succeeded;
            }
            List<String> words = Words.split(line);
            try {
                if (words == null) {
                    report(new IllegalArgumentException("unbalanced quotes"));
                    succeeded = false;
                } else if (!words.isEmpty()) {
                    succeeded &= session.run(words);
                }
            } catch (IOException lost) {
                if (!interactive) {
                    throw lost;
                }
                report(lost);
            }
        }
    }

    private void report(Exception failure) {
        Objects.requireNonNull(spec, "injected by picocli")
                .commandLine()
                .getErr()
                .println("vedette cli: " + failure.getMessage());
    }
}
