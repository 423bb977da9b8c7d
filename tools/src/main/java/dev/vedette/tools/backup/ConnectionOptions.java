package dev.vedette.tools.backup;

import static dev.vedette.tools.backup.CredentialOptions.require;
import static dev.vedette.tools.backup.CredentialOptions.secret;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a server and specify credentials. Names follow redis-cli where it has the option. */
public final class ConnectionOptions {

    @Option(
            names = {"-h", "--host"},
            paramLabel = "HOST",
            description = "Server host. Default: 127.0.0.1")
    @Nullable
    String host;

    @Option(
            names = {"-p", "--port"},
            paramLabel = "PORT",
            description = "Server port. Default: 6379")
    @Nullable
    Integer port;

    @Option(
            names = {"-s", "--socket"},
            paramLabel = "PATH",
            description = "Unix socket, instead of host and port.")
    @Nullable
    Path socket;

    @Option(
            names = "--sentinel",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Find the master through these sentinels, tried in order. Needs --master-name.")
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
    CredentialOptions access = new CredentialOptions();

    /** Creates the options for picocli to fill. */
    public ConnectionOptions() {}

    /** Returns whether an option selects the server, instead of the default address. */
    public boolean isGiven() {
        return host != null || port != null || socket != null || masterName != null || !sentinels.isEmpty();
    }

    /** Returns the options for one server, given as HOST, HOST:PORT or [IPv6]:PORT. */
    static ConnectionOptions of(String address, CredentialOptions access) throws ToolException {
        Matcher parts = Connector.HOST_AND_PORT.matcher(address);
        require(parts.matches(), "invalid address '" + address + "': use HOST:PORT or [IPv6]:PORT");
        ConnectionOptions options = new ConnectionOptions();
        options.host = parts.group(1).replaceAll("[\\[\\]]", "");
        options.port = parts.group(2) == null ? null : Integer.valueOf(parts.group(2));
        options.access = access;
        return options;
    }

    /** Throws if the options contradict each other. */
    void validate() throws ToolException {
        int targets = (host != null || port != null ? 1 : 0) + (socket != null ? 1 : 0) + (sentinels.isEmpty() ? 0 : 1);
        require(targets <= 1, "use only one of --host/--port, --socket and --sentinel");
        require(sentinels.isEmpty() == (masterName == null), "--sentinel and --master-name must be used together");
        require(port == null || (port > 0 && port <= 65535), "--port must be between 1 and 65535");
        access.validate();
        require(!access.tls || socket == null, "a Unix socket does not use TLS");
    }

    Login sentinelLogin() throws ToolException {
        return Login.ofText(sentinelUser, secret(sentinelPassword, sentinelPasswordFile));
    }

    /** Returns the server that the options select without a sentinel. */
    Endpoint endpoint() {
        return socket != null
                ? new Endpoint.Unix(socket)
                : Endpoint.of(
                        Objects.requireNonNullElse(host, "127.0.0.1"),
                        Objects.requireNonNullElse(port, Connector.DEFAULT_PORT));
    }
}
