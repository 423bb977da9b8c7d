package dev.vedette.tools.connection;

import static dev.vedette.tools.connection.CredentialOptions.require;

import dev.vedette.client.Endpoint;
import dev.vedette.net.HostPort;
import dev.vedette.tools.command.ToolException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Adds redis-cli's spellings of an address, for the commands that have no port of their own. */
public final class ConnectionOptions extends DeploymentOptions {

    public static final String LOCALHOST = "127.0.0.1";

    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.+]|[^:]+)(?::(\\d{1,5}))?");

    @Option(
            names = {"-h", "--host"},
            paramLabel = "HOST",
            description = "The host of --node, as in redis-cli.")
    private @Nullable String host;

    @Option(
            names = {"-p", "--port"},
            paramLabel = "PORT",
            description = "Its port.")
    private @Nullable Integer port;

    @Option(
            names = {"-s", "--socket"},
            paramLabel = "PATH",
            description = "Unix socket, instead of host and port.")
    private @Nullable Path socket;

    /** Creates the options for picocli to fill. */
    public ConnectionOptions() {}

    ConnectionOptions(CredentialOptions access) {
        super(access);
    }

    /** Makes {@code -h} without a host show the help. */
    public static final class ShortHelp implements CommandLine.IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's signature
        public boolean preprocess(
                Stack<String> arguments,
                CommandSpec command,
                CommandLine.Model.ArgSpec option,
                Map<String, Object> info) {
            if (arguments.indexOf("-h") == 0) {
                arguments.set(0, "--help");
            }
            return false;
        }
    }

    @Override
    public boolean isGiven() {
        return super.isGiven() || host != null || port != null || socket != null;
    }

    @Override
    public void resolve(Environment variables, List<String> operands) throws ToolException {
        long kinds = Stream.of(host != null || port != null, socket != null, !nodes.isEmpty(), !sentinels.isEmpty())
                .filter(given -> given)
                .count();
        require(kinds <= 1, "use only one of --node, --host/--port, --socket and --sentinel");
        require(port == null || (port > 0 && port <= 65535), "--port must be between 1 and 65535");
        require(!access.tls || socket == null, "a Unix socket does not use TLS");
        if (host != null || port != null) {
            String name = Objects.requireNonNullElse(host, LOCALHOST);
            name = HostPort.isIp(name) && name.contains(":") && !name.startsWith("[") ? "[" + name + "]" : name;
            nodes = List.of(port == null ? name : name + ":" + port);
        }
        boolean namesMaster = masterName != null;
        super.resolve(variables, socket == null ? operands : List.of(LOCALHOST));
        require(!namesMaster || !sentinels.isEmpty(), "--master-name needs --sentinel");
    }

    /** Like {@link #resolve(List)}, for a command that also takes {@code --node} as a parameter. */
    public void resolveWithNodes(List<String> parameters) throws ToolException {
        resolveWithNodes(Environment.ofProcess(), parameters);
    }

    public void resolveWithNodes(Environment variables, List<String> parameters) throws ToolException {
        require(parameters.isEmpty() || !isGiven(), "specify the address either as a parameter or with an option");
        nodes = parameters.isEmpty() ? nodes : parameters;
        resolve(variables, List.of());
    }

    @Override
    boolean allowsTls() {
        return socket == null;
    }

    /** Throws if the options select a Unix socket, through which the other servers cannot be reached. */
    public void requireTcp() throws ToolException {
        require(socket == null, "this command needs a TCP address, not --socket");
    }

    /** Parses HOST, HOST:PORT or [IPv6]:PORT. */
    public static Endpoint parse(String address, int defaultPort) throws ToolException {
        Matcher parts = HOST_AND_PORT.matcher(address);
        require(parts.matches(), "invalid address '" + address + "': use HOST:PORT or [IPv6]:PORT");
        int port = parts.group(2) == null ? defaultPort : Integer.parseInt(parts.group(2));
        require(port > 0 && port <= 65535, "invalid port in '" + address + "'");
        return Endpoint.of(parts.group(1).replaceAll("[\\[\\]]", ""), port);
    }

    /** Parses the address of a server. */
    public static Endpoint parse(String address) throws ToolException {
        return parse(address, DEFAULT_PORT);
    }

    /** Parses the addresses of servers. */
    public static List<Endpoint> parse(List<String> addresses) throws ToolException {
        return parse(addresses, DEFAULT_PORT);
    }

    public static List<Endpoint> parse(List<String> addresses, int defaultPort) throws ToolException {
        List<Endpoint> parsed = new ArrayList<>();
        for (String address : addresses) {
            parsed.add(parse(address, defaultPort));
        }
        return parsed;
    }

    /** Returns the servers that the options select without a sentinel. */
    public List<Endpoint> endpoints(int defaultPort) throws ToolException {
        return socket != null
                ? List.of(new Endpoint.Unix(socket))
                : parse(nodes.isEmpty() ? List.of(LOCALHOST) : nodes, defaultPort);
    }

    /** Returns the server for a command that reads or writes the data of exactly one. */
    public Endpoint endpoint() throws ToolException {
        require(
                nodes.size() <= 1,
                "this command needs one server, not " + String.join(", ", nodes)
                        + "; name one, or find the master with --sentinel");
        return endpoints(DEFAULT_PORT).getFirst();
    }
}
