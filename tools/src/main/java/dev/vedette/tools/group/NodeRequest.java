package dev.vedette.tools.group;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** A subcommand that sends one SENTINEL NODE command. */
@Command(mixinStandardHelpOptions = true, modelTransformer = NodeRequest.DashedValues.class)
abstract class NodeRequest extends Tool {

    private static final int SENTINEL_PORT = 26379;
    private static final int REDIRECTS_MAX = 3;
    private static final String REDIRECT = "REDIRECT ";
    private static final String REFUSED = "REFUSED ";

    @Option(
            names = "--node",
            paramLabel = "HOST[:PORT]",
            description = "Any running node, with its --sentinel-port if that is not 26379. Default: ${DEFAULT-VALUE}")
    private String node = "127.0.0.1";

    @Mixin
    private CredentialOptions access = new CredentialOptions();

    /** Takes a rule such as {@code -append} for a parameter, instead of for {@code -a} with a password. */
    static final class DashedValues implements CommandLine.IModelTransformer {

        @Override
        public CommandSpec transform(CommandSpec command) {
            command.parser().posixClusteredShortOptionsAllowed(false).unmatchedOptionsArePositionalParams(true);
            return command;
        }
    }

    /** A subcommand that changes the group. */
    abstract static class Change extends NodeRequest {
        @Option(names = "--dry-run", description = "Check the change and print its effect, but change nothing.")
        private boolean dryRun;

        @Override
        List<String> prefix() {
            return dryRun ? List.of("SENTINEL", "NODE", "DRYRUN") : super.prefix();
        }
    }

    List<String> prefix() {
        return List.of("SENTINEL", "NODE");
    }

    /** Returns the arguments after SENTINEL NODE. */
    abstract List<String> request() throws ToolException;

    @Override
    public String commandName() {
        return "group " + super.commandName();
    }

    @Override
    protected int run(PrintWriter out) throws ToolException {
        Endpoint first = ConnectionOptions.parse(node, SENTINEL_PORT);
        byte[][] command = Stream.concat(prefix().stream(), request().stream())
                .map(word -> ByteText.bytes(ByteText.encode(word)))
                .toArray(byte[][]::new);
        Connector.logOnlyWarnings();
        try (Connector connector = new Connector(access)) {
            Reply reply = call(connector, first, command);
            for (int hops = 0;
                    hops < REDIRECTS_MAX
                            && reply instanceof Reply.Error(String error)
                            && error.startsWith(REDIRECT)
                            && first instanceof Endpoint.Tcp tcp;
                    hops++) {
                reply = call(connector, Endpoint.of(error.substring(REDIRECT.length()), tcp.port()), command);
            }
            if (reply instanceof Reply.Error(String error)) {
                throw failure(first, error);
            }
            (reply instanceof Reply.Array(List<Reply> lines) ? lines : List.of(reply))
                    .forEach(line -> out.println(line.text()));
            return 0;
        }
    }

    private static Reply call(Connector connector, Endpoint node, byte[][] command) throws ToolException {
        try (BlockingConnection connection = connector.open(node)) {
            return connection.call(command);
        } catch (IOException lost) {
            throw ToolException.failed(node + " did not reply (" + lost.getMessage()
                    + "). The outcome is unknown; repeating the command is safe");
        }
    }

    private static ToolException failure(Endpoint node, String error) {
        if (error.startsWith(REFUSED)) {
            return ToolException.refused(error.substring(REFUSED.length()));
        } else if (error.startsWith("ERR unknown command")) {
            return ToolException.usage(node + " is a server. Pass the host alone, or with the node's --sentinel-port");
        } else if (error.startsWith("ERR unknown subcommand")) {
            return ToolException.refused(
                    node + " is not a node of a version with 'vedette group'. Upgrade all nodes first");
        }
        return ToolException.failed(error.replaceFirst("^ERR ", ""));
    }
}
