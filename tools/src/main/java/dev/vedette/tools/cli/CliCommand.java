package dev.vedette.tools.cli;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.TerminalText;
import dev.vedette.syntax.Words;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.host.ToolProcess;
import java.io.IOException;
import java.io.InputStream;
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
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code vedette cli} command. */
@Command(
        name = "cli",
        modelTransformer = CliCommand.OwnDefaults.class,
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 100,
        description = "Sends a command to a server or sentinel. Without one, reads commands from a prompt or from"
                + " standard input.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {"0:Success", "1:A reply was an error, or the connection failed", "2:Invalid arguments"})
public final class CliCommand implements Callable<Integer> {

    private static final int FAILED = 1;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Option(names = "-n", paramLabel = "DB", description = "Database number.")
    private int database;

    @Option(names = "-c", description = "Follow the MOVED and ASK redirections of cluster mode.")
    private boolean followsRedirects;

    @Option(names = "-2", description = "Use RESP2, the default.")
    private boolean resp2;

    @Option(names = "-3", description = "Use RESP3.")
    private boolean resp3;

    @Option(names = "-x", description = "Read the last argument from standard input.")
    private boolean lastFromInput;

    @Option(
            names = "--raw",
            negatable = true,
            description = "Print bare values, one per line. Default: unless the output is a terminal")
    private @Nullable Boolean raw;

    @Option(
            names = {"-e", "--no-auth-warning"},
            description = "Accepted for scripts that were written for redis-cli; no effect.")
    private boolean[] unusedCompatibility = {};

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    private boolean unusedHelp;

    @Parameters(paramLabel = "COMMAND", description = "The command and its arguments.")
    private List<String> command = List.of();

    /** The whole command line, one byte per char. It ends with {@link #command}. */
    private List<String> exactArguments = List.of();

    /**
     * Runs the command and returns its exit status. Unlike in other subcommands, everything after the first positional
     * argument is data, which may start with a dash or {@code @} and need not be valid UTF-8.
     *
     * @param arguments the arguments of main, starting with {@code cli}, with one byte per char
     */
    public static int execute(List<String> arguments) {
        CliCommand cli = new CliCommand();
        cli.exactArguments = arguments;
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
        ToolProcess.get().installLog("cli", "nothing");
        CliTarget target;
        try {
            target = new CliTarget(connection);
            CredentialOptions.require(!resp2 || !resp3, "use only one of -2 and -3");
            CredentialOptions.require(!lastFromInput || !command.isEmpty(), "-x needs a command");
        } catch (ToolException invalid) {
            report(invalid);
            return ToolException.USAGE;
        } catch (IOException unusable) {
            report(unusable);
            return FAILED;
        }
        boolean terminal = Boolean.getBoolean("vedette.terminal");
        CliSession.Options options = new CliSession.Options(
                Objects.requireNonNullElse(raw, !terminal), terminal, resp3, followsRedirects, command.isEmpty());
        CliSession session = new CliSession(target, System.out, options, database);
        try {
            session.connection();
            boolean succeeded = command.isEmpty() ? runLines(session) : session.run(exactCommand());
            if (!command.isEmpty()) {
                session.printMessages(InputStream.nullInputStream());
            }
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
    private boolean runLines(CliSession session) throws IOException {
        boolean interactive = System.console() != null;

        boolean succeeded = true;
        while (true) {
            if (interactive) {
                System.out.print(TerminalText.escapeLine(session.prompt()));
                System.out.flush();
            }
            String line = readLine(System.in);
            List<String> words = line == null ? List.of("quit") : Words.split(line);
            if (words != null && !words.isEmpty() && words.getFirst().matches("(?i)quit|exit")) {
                return interactive || succeeded;
            }
            try {
                succeeded &= runLine(session, words);
                session.printMessages(System.in);
            } catch (IOException lost) {
                if (!interactive) {
                    throw lost;
                }
                session.disconnect();
                report(lost);
            }
        }
    }

    /** Returns the bytes up to the next line feed, or null at the end. A carriage return does not end a line. */
    private static @Nullable String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                return line.isEmpty() ? null : line.toString();
            }
            line.append((char) next);
        }
        return line.toString();
    }

    /**
     * Runs a command, which a leading number repeats. The messages for invalid lines are redis-cli's, and replace the reply.
     *
     * @param words null if the line has unbalanced quotes
     */
    private static boolean runLine(CliSession session, @Nullable List<String> words) throws IOException {
        if (words == null) {
            System.out.println("Invalid argument(s)");
            return false;
        }
        if (words.size() == 3 && words.getFirst().equalsIgnoreCase("connect")) {
            session.connectTo(endpoint(words.get(1), words.get(2)));
            return true;
        }
        if (words.size() < 2 || !words.getFirst().matches("([+-]?\\d+)?")) {
            return words.isEmpty() || session.run(words);
        }
        long times = InfoFields.whole(words.getFirst(), 0);
        boolean succeeded = times > 0;
        if (!succeeded) {
            System.out.println("Invalid redis-cli repeat command option value.");
        }
        for (long i = 0; i < times; i++) {
            succeeded &= session.run(words.subList(1, words.size()));
        }
        return succeeded;
    }

    private static Endpoint endpoint(String host, String port) throws IOException {
        long number = InfoFields.whole(port, 0);
        if (number < 1 || number > 65535) {
            throw new IOException("cannot connect to " + ByteText.decode(host) + ": invalid port '" + port + "'");
        }
        return Endpoint.of(ByteText.decode(host), (int) number);
    }

    private void report(Exception failure) {
        Objects.requireNonNull(spec, "injected by picocli")
                .commandLine()
                .getErr()
                .println(TerminalText.escape("vedette cli: " + failure.getMessage()));
    }

    /** Gives {@code --timeout} the meaning that it has in redis-cli. */
    static final class OwnDefaults implements CommandLine.IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec cli) {
            OptionSpec timeout = cli.findOption("--timeout");
            return cli.remove(timeout)
                    .addOption(timeout.toBuilder()
                            .names("-t", "--timeout")
                            .defaultValue("10")
                            .description("Time limit for connecting. Default: 10")
                            .build());
        }
    }
}
