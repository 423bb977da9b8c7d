package dev.vedette.tools.connection;

import static dev.vedette.tools.connection.CredentialOptions.require;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.tools.command.ToolException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a server and specify credentials. Names follow redis-cli where it has the option. */
public final class ConnectionOptions {

    public static final int DEFAULT_PORT = 6379;
    static final int DEFAULT_SENTINEL_PORT = 26379;
    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.+]|[^:]+)(?::(\\d{1,5}))?");

    @Option(
            names = {"-h", "--host"},
            paramLabel = "HOST",
            description = "Server host. Default: 127.0.0.1")
    private @Nullable String host;

    @Option(
            names = {"-p", "--port"},
            paramLabel = "PORT",
            description = "Server port. Default: 6379")
    private @Nullable Integer port;

    @Option(
            names = {"-s", "--socket"},
            paramLabel = "PATH",
            description = "Unix socket, instead of host and port.")
    private @Nullable Path socket;

    @Option(
            names = "--sentinel",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Find the master through these sentinels. Needs --master-name.")
    List<String> sentinels = List.of();

    @Option(
            names = "--master-name",
            paramLabel = "NAME",
            description = "The name under which the sentinels monitor it.")
    @Nullable
    String masterName;

    @Option(names = "--sentinel-user", paramLabel = "USER", description = "ACL user on the sentinels.")
    private @Nullable String sentinelUser;

    @Option(names = "--sentinel-password", paramLabel = "PASSWORD", description = "Password on the sentinels.")
    private @Nullable String sentinelPassword;

    @Option(names = "--sentinel-password-file", paramLabel = "FILE", description = "File with that password.")
    private @Nullable Path sentinelPasswordFile;

    @Mixin
    public final CredentialOptions access;

    /** Creates the options for picocli to fill. */
    public ConnectionOptions() {
        this(new CredentialOptions());
    }

    ConnectionOptions(CredentialOptions access) {
        this.access = access;
    }

    /** Returns whether an option selects the server, instead of the default address. */
    public boolean isGiven() {
        return host != null || port != null || socket != null || masterName != null || !sentinels.isEmpty();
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

    private static List<Endpoint> parse(List<String> addresses, int defaultPort) throws ToolException {
        List<Endpoint> parsed = new ArrayList<>();
        for (String address : addresses) {
            parsed.add(parse(address, defaultPort));
        }
        return parsed;
    }

    public List<Endpoint> sentinels() throws ToolException {
        return parse(sentinels, DEFAULT_SENTINEL_PORT);
    }

    public String masterNameOr(String fallback) {
        return Objects.requireNonNullElse(masterName, fallback);
    }

    /** Throws if the options contradict each other. */
    public void validate() throws ToolException {
        validateExceptMasterName();
        require(sentinels.isEmpty() == (masterName == null), "--sentinel and --master-name must be used together");
    }

    /** Like {@link #validate}, for a command that has a default master name. */
    public void validateExceptMasterName() throws ToolException {
        int targets = (host != null || port != null ? 1 : 0) + (socket != null ? 1 : 0) + (sentinels.isEmpty() ? 0 : 1);
        require(targets <= 1, "use only one of --host/--port, --socket and --sentinel");
        require(port == null || (port > 0 && port <= 65535), "--port must be between 1 and 65535");
        access.validate();
        require(!access.tls || socket == null, "a Unix socket does not use TLS");
    }

    public Login sentinelLogin() throws ToolException {
        return CredentialOptions.login(sentinelUser, sentinelPassword, sentinelPasswordFile);
    }

    /** Returns the server that the options select without a sentinel. */
    public Endpoint endpoint() {
        return socket != null
                ? new Endpoint.Unix(socket)
                : Endpoint.of(
                        Objects.requireNonNullElse(host, "127.0.0.1"), Objects.requireNonNullElse(port, DEFAULT_PORT));
    }
}
