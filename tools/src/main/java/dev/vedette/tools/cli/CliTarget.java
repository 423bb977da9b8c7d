package dev.vedette.tools.cli;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CliConnection;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.SentinelLookup;
import dev.vedette.wire.tls.BlockingTls;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsSettings.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens authenticated connections to the server that the options select. */
final class CliTarget {

    private final ConnectionOptions options;
    private final List<Endpoint> sentinels;
    private final String masterName;
    private final Login serverLogin;
    private final Login sentinelLogin;
    private final @Nullable Identity identity;

    /** Validates the options and reads the password files. */
    CliTarget(ConnectionOptions options) throws ToolException {
        options.validateExceptMasterName();
        this.options = options;
        sentinels = options.sentinels();
        masterName = options.masterNameOr("mymaster");
        serverLogin = options.access.serverLogin();
        sentinelLogin = options.sentinelLogin();
        identity = options.access.identity(System.getenv("VEDETTE_KEY_PASS"));
    }

    /** Connects to the selected server. With sentinels, each call looks up the current master. */
    CliConnection connect() throws IOException {
        if (sentinels.isEmpty()) {
            return connect(
                    options.endpoint() instanceof Endpoint.Unix(Path socket)
                            ? new Endpoint.Unix(socket.toAbsolutePath())
                            : options.endpoint());
        }
        return new SentinelLookup(sentinels, masterName, List.of(sentinelLogin, serverLogin), tls(), timeout())
                .openMaster(serverLogin, timeout());
    }

    /** Connects to the given server, with the credentials and TLS settings of the options. */
    CliConnection connect(Endpoint endpoint) throws IOException {
        CliConnection connection = new CliConnection(endpoint, tls(), timeout());
        connection.login(serverLogin);
        return connection;
    }

    private Duration timeout() {
        return Duration.ofSeconds(options.access.timeoutSeconds());
    }

    private RawConnection.@Nullable Tls tls() throws IOException {
        try {
            return options.access.usesTls()
                    ? BlockingTls.of(Encryption.ofClient(options.access.caFile(), identity))::handshake
                    : null;
        } catch (TlsException invalid) {
            throw new IOException(options.access.explainTls("cannot set up TLS: " + invalid.getMessage()), invalid);
        }
    }
}
