package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.connection.Environment;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** A cluster command whose first parameter is the seed node, through which it finds the others. */
@Command(preprocessor = SeededTool.OmittedSeed.class)
abstract class SeededTool extends ClusterTool {

    @Parameters(
            index = "0",
            paramLabel = "HOST:PORT",
            description = "Any node of the cluster. Omit it to use --node or VEDETTE_NODE.")
    private String seed = "";

    /** Inserts an empty seed if an option gives the address, or if the environment does and a parameter is missing. */
    static final class OmittedSeed implements CommandLine.IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's signature
        public boolean preprocess(
                Stack<String> arguments, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
            new ConnectionOptions.ShortHelp().preprocess(arguments, command, unused, info);
            int parameters = 0;
            boolean hasAddress = false;
            boolean optionsEnded = false;
            for (Iterator<String> rest = arguments.reversed().iterator(); rest.hasNext(); ) {
                String argument = rest.next();
                if (optionsEnded || !argument.startsWith("-")) {
                    parameters++;
                    continue;
                }
                optionsEnded = argument.equals("--");
                hasAddress |= argument.matches("(?s)-[hp].*|--(node|host|port)(=.*)?");
                OptionSpec option = command.optionsMap().get(argument);
                if (option != null && option.arity().min() > 0 && rest.hasNext()) {
                    rest.next();
                }
            }
            long required = command.positionalParameters().stream()
                    .filter(parameter -> parameter.arity().min() > 0)
                    .count();
            if (hasAddress || (parameters < required && Environment.ofProcess().namesNode())) {
                arguments.push("");
            }
            return false;
        }
    }

    @Override
    final void resolve(Environment environment) throws ToolException {
        connection.resolveWithNodes(environment, seed.isEmpty() ? List.of() : List.of(seed));
        if (seed.isEmpty()) {
            CredentialOptions.require(!connection.nodeAddresses().isEmpty(), "specify a node of the cluster");
            try (Connector connector = new Connector(access)) {
                seed = connector
                        .reachable(connection.endpoints(ConnectionOptions.DEFAULT_PORT))
                        .toString();
            }
        }
    }

    final Endpoint seed() throws ToolException {
        return ConnectionOptions.parse(seed);
    }
}
