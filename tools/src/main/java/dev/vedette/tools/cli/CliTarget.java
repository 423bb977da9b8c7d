package dev.vedette.tools.cli;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CliConnection;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.SentinelLookup;
import dev.vedette.tools.connection.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Opens authenticated connections to the server that the options select. */
final class CliTarget {

    private final ConnectionOptions options;
    private final Login login;
    private final Transport transport;
    private final Duration timeout;
    private final @Nullable SentinelLookup lookup;
    private final @Nullable Endpoint server;

    /** False after the user has switched to a host for which the login is not meant. */
    private boolean logsIn = true;

    /** Validates the options and reads the password files. Throws an IOException for unusable TLS files. */
    CliTarget(ConnectionOptions options) throws ToolException, IOException {
        options.resolve(List.of());
        this.options = options;
        login = options.access.serverLogin();
        timeout = Duration.ofSeconds(options.access.timeoutSeconds());
        try {
            transport = Transport.of(options.access);
        } catch (ToolException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
        lookup = options.sentinels().isEmpty() ? null : SentinelLookup.of(options, login, transport, timeout);
        server = lookup == null ? options.endpoint() : null;
    }

    /** Connects to the selected server. With sentinels, each call looks up the current master. */
    CliConnection connect() throws IOException {
        return switch (server) {
            case null -> Objects.requireNonNull(lookup).openMaster(login, timeout);
            case Endpoint.Unix(Path socket) -> connect(new Endpoint.Unix(socket.toAbsolutePath()));
            case Endpoint.Tcp tcp -> connect(tcp);
        };
    }

    /** Connects to a server that the user has named in a {@code connect} line. */
    CliConnection connectOnRequest(Endpoint endpoint) throws IOException {
        logsIn = options.hasOwnPassword() || options.mayInheritLogin(List.of(endpoint.toString()));
        return connect(endpoint);
    }

    /** Connects to the given server, with the credentials and TLS settings of the options. */
    CliConnection connect(Endpoint endpoint) throws IOException {
        CliConnection connection = new CliConnection(endpoint, transport, timeout);
        connection.login(logsIn ? login : Login.NONE);
        return connection;
    }
}
