package dev.vedette.launcher;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.file.PrivateFiles;
import dev.vedette.launcher.config.RawArguments;
import dev.vedette.net.ToolVariables;
import dev.vedette.node.NodeOptions;
import dev.vedette.node.NodeTls;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.connection.Environment;
import dev.vedette.wire.tls.TlsSettings;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Divides the arguments of {@code vedette node} among the node, its console and its server. */
final class NodeArguments {

    private static final String CONSOLE_PREFIX = "--console-";

    final NodeFlags flags = new NodeFlags();
    final ConsoleMain console = new ConsoleMain();
    final picocli.CommandLine nodeParser = RawArguments.parser(flags);
    final picocli.CommandLine consoleParser = RawArguments.parser(console);

    /** One byte per char. */
    final List<String> ofServer = new ArrayList<>();

    /** Throws picocli's {@code ParameterException} for an invalid flag of the node or the console. */
    NodeArguments(List<String> arguments) {
        List<String> ofNode = new ArrayList<>();
        List<String> ofConsole = new ArrayList<>();
        Deque<String> rest = new ArrayDeque<>(arguments);
        while (!rest.isEmpty()) {
            String argument = rest.remove();
            if (argument.matches("(?s)--console-(set-user|cluster-|help|version).*")) {
                throw new ParameterException(
                        consoleParser, argument + " does not apply to a node. Run vedette-console.");
            } else if (argument.equals("--console-anonymous") && !isValue(rest.peek())) {
                ofConsole.add("--anonymous=administrator");
            } else if (argument.startsWith(CONSOLE_PREFIX)) {
                take(consoleParser, "--" + argument.substring(CONSOLE_PREFIX.length()), rest, ofConsole);
            } else if (option(nodeParser, argument) != null) {
                take(nodeParser, argument, rest, ofNode);
            } else if (argument.matches("--(?!save$)[\\w-]+") && !rest.isEmpty()) {
                // A directive's first value may look like a flag or a file.
                ofServer.addAll(List.of(argument, rest.remove()));
            } else if (argument.matches("[^-].*\\.conf")) {
                ofServer.addFirst(argument);
            } else {
                ofServer.addAll(
                        argument.matches("(?s)--[\\w-]+=.*") ? List.of(argument.split("=", 2)) : List.of(argument));
            }
        }
        nodeParser.parseArgs(ofNode.toArray(String[]::new));
        consoleParser.parseArgs(ofConsole.toArray(String[]::new));
    }

    private static boolean isValue(@Nullable String argument) {
        return argument != null && !argument.startsWith("-") && !argument.endsWith(".conf");
    }

    private static void take(picocli.CommandLine parser, String flag, Deque<String> rest, List<String> taken) {
        OptionSpec option = option(parser, flag);
        taken.add(ByteText.decode(flag));
        if (option != null && option.arity().max() > 0 && !flag.contains("=") && !rest.isEmpty()) {
            taken.add(ByteText.decode(rest.remove()));
        }
    }

    private static @Nullable OptionSpec option(picocli.CommandLine parser, String flag) {
        return parser.getCommandSpec().optionsMap().get(flag.split("=", 2)[0]);
    }

    /** Returns the names of the directives on the command line. */
    Set<String> flagged() {
        return ofServer.stream()
                .filter(argument -> argument.startsWith("--"))
                .map(argument -> ByteText.lower(argument.substring(2).split(" ", 2)[0]))
                .collect(Collectors.toSet());
    }

    /** Returns whether the console has its own credentials for the servers. */
    boolean hasConsoleLogin() {
        return Stream.of("--password", "--password-file", "--logins", "--user")
                .anyMatch(consoleParser.getParseResult()::hasMatchedOption);
    }

    /**
     * Gives the console's flags the defaults that follow from the node's. Returns those of the connection options, which replace the
     * process's environment: that may describe another deployment.
     */
    Environment completeConsole(ServerConfig config, NodeOptions node) throws IOException {
        Predicate<String> given = consoleParser.getParseResult()::hasMatchedOption;
        if (!given.test("--dir") && !flags.noConsole) {
            console.files.directory =
                    PrivateFiles.createDirectories(config.directory().resolve("console"));
            PrivateFiles.restrict(console.files.directory);
        }
        if (!given.test("--host") && node.peers().ownAddress().isLoopbackAddress()) {
            console.web.host = node.peers().ownAddress().getHostAddress();
        }
        Map<String, String> defaults = new HashMap<>();
        String password = hasConsoleLogin()
                ? System.getenv(ToolVariables.PASSWORD)
                : ByteText.decode(config.getString("requirepass"));
        put(defaults, ToolVariables.PASSWORD, password);
        put(defaults, ToolVariables.KEY_PASSWORD, System.getenv(ToolVariables.KEY_PASSWORD));
        if (!given.test("--sentinel")) {
            // As on the event bus, an IPv6 address has no brackets. Otherwise each sentinel would be listed twice.
            console.nodes.useSentinels(node.peers().hosts().stream()
                    .map(host -> host + ":" + node.sentinelPort())
                    .toList());
        }
        if (!given.test("--tls") && config.getBool("tls-replication")) {
            TlsSettings tls = config.tls();
            TlsSettings.Identity identity = Objects.requireNonNullElse(tls.asClient(), tls.own());
            console.nodes.access.useTls(tls.caFile(), identity);
            put(
                    defaults,
                    ToolVariables.KEY_PASSWORD,
                    identity.password() == null ? null : ByteText.decode(identity.password()));
        }
        if (NodeTls.isAutomatic(config)
                && !given.test("--https-cert")
                && !ConsoleOptions.isLoopback(console.web.host)) {
            TlsSettings.Identity own = config.tls().own();
            console.web.certificate = own.certificate();
            console.web.key = own.key();
            put(
                    console.keyPasswords,
                    "VEDETTE_HTTPS_KEY_PASS",
                    own.password() == null ? null : ByteText.decode(own.password()));
        }
        return new Environment(defaults);
    }

    private static void put(Map<String, String> variables, String name, @Nullable String value) {
        if (value != null) {
            variables.put(name, value);
        }
    }
}
