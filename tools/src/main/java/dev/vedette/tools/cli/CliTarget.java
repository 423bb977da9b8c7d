package dev.vedette.tools.cli;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.socket.Frame;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.wire.tls.BlockingTls;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsSettings.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
        List<String> failures = new ArrayList<>();
        for (Endpoint address : sentinels) {
            try (CliConnection sentinel = open(address)) {
                return connectToMaster(lookUpMaster(sentinel));
            } catch (IOException failure) {
                failures.add(failure.getMessage());
            }
        }
        throw new IOException("cannot find the master '" + masterName + "': " + String.join("; ", failures));
    }

    /** Connects to the given server, with the credentials and TLS settings of the options. */
    CliConnection connect(Endpoint endpoint) throws IOException {
        CliConnection connection = open(endpoint);
        connection.login(serverLogin);
        return connection;
    }

    private Endpoint lookUpMaster(CliConnection sentinel) throws IOException {
        sentinel.login(sentinelLogin);
        List<String> query = List.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", ByteText.encode(masterName));
        Frame reply = sentinel.call(query);
        if (reply.text().startsWith("NOAUTH")) {
            sentinel.login(serverLogin);
            reply = sentinel.call(query);
        }
        if (!reply.textAt(1).matches("\\d{1,5}")) {
            throw new IOException(sentinel.endpoint() + ": "
                    + (reply.isError() ? reply.text() : "no master of that name is monitored"));
        }
        return Endpoint.of(reply.textAt(0), Integer.parseInt(reply.textAt(1)));
    }

    private CliConnection connectToMaster(Endpoint endpoint) throws IOException {
        CliConnection master = connect(endpoint);
        // A sentinel's view can be outdated. An ACL user without ROLE gets an error here, which is ignored.
        Frame role = master.call(List.of("ROLE"));
        if (!role.isError() && !role.textAt(0).equals("master")) {
            master.close();
            throw new IOException("a sentinel reports " + endpoint + ", which is not a master");
        }
        return master;
    }

    private CliConnection open(Endpoint endpoint) throws IOException {
        Duration timeout = Duration.ofSeconds(options.access.timeoutSeconds());
        return new CliConnection(endpoint, options.access.usesTls() ? readTlsFiles()::handshake : null, timeout);
    }

    private BlockingTls readTlsFiles() throws IOException {
        try {
            return BlockingTls.of(Encryption.ofClient(options.access.caFile(), identity));
        } catch (TlsException invalid) {
            throw new IOException(options.access.explainTls("cannot set up TLS: " + invalid.getMessage()), invalid);
        }
    }
}
