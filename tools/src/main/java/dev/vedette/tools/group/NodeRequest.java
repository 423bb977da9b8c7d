package dev.vedette.tools.group;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** A subcommand that sends one SENTINEL NODE command. */
@Command(
        preprocessor = ConnectionOptions.ShortHelp.class,
        modelTransformer = NodeRequest.DashedValues.class,
        footer = "%nGive --node any running node, with its --sentinel-port if that is not 26379.")
abstract class NodeRequest extends Tool {

    private static final int REDIRECTS_MAX = 3;
    private static final String REDIRECT = "REDIRECT ";
    private static final String REFUSED = "REFUSED ";

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print version information and exit.")
    boolean version;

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

        boolean isDryRun() {
            return dryRun;
        }

        @Override
        List<String> prefix() {
            return dryRun ? List.of("SENTINEL", "NODE", "DRYRUN") : super.prefix();
        }
    }

    List<String> prefix() {
        return List.of("SENTINEL", "NODE");
    }

    /** Returns the reason why the reply may take long, or null. */
    @Nullable
    String waitsFor() {
        return null;
    }

    /** Returns the arguments after SENTINEL NODE. */
    abstract List<String> request() throws ToolException;

    @Override
    public String commandName() {
        return "group " + super.commandName();
    }

    @Override
    protected int run(PrintWriter out) throws ToolException {
        connection.resolve(List.of());
        connection.requireTcp();
        List<Endpoint> nodes = connection.isGiven()
                ? connection.sentinelsOrNodes()
                : connection.endpoints(ConnectionOptions.DEFAULT_SENTINEL_PORT);
        byte[][] command = Stream.concat(prefix().stream(), request().stream())
                .map(word -> ByteText.bytes(ByteText.encode(word)))
                .toArray(byte[][]::new);
        try (Connector connector = new Connector(connection, true)) {
            BlockingConnection opened = connector.openSentinel(nodes);
            Endpoint first = opened.endpoint();
            if (waitsFor() != null && !PendingChange.isSharded(opened)) {
                err().println(ServerConnections.WAITING + waitsFor());
            }
            Reply reply = call(opened, command);
            for (int hops = 0;
                    hops < REDIRECTS_MAX && reply instanceof Reply.Error(String error) && error.startsWith(REDIRECT);
                    hops++) {
                Endpoint next = Endpoint.of(error.substring(REDIRECT.length()), first.port());
                reply = call(connector.openSentinel(List.of(next)), command);
            }
            if (reply instanceof Reply.Error(String error)) {
                throw failure(first, error);
            }
            PendingChange pending = PendingChange.of(reply, first);
            if (pending != null) {
                out.println(pending.await(connector, err()));
                return 0;
            }
            (reply instanceof Reply.Array(List<Reply> lines) ? lines : List.of(reply))
                    .forEach(line -> out.println(line.text()));
            return 0;
        }
    }

    private static Reply call(BlockingConnection connection, byte[][] command) throws ToolException {
        try (connection) {
            return connection.call(command);
        } catch (IOException lost) {
            throw ToolException.failed(connection.endpoint() + " did not reply (" + lost.getMessage()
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
