package dev.vedette.tools.cli;

import dev.vedette.socket.Frame;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.wire.tls.BlockingTls;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsSettings.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a server, and the authenticated connections to it. Names follow redis-cli. */
final class TargetOptions {

    private static final int DEFAULT_PORT = 6379;
    private static final int DEFAULT_SENTINEL_PORT = 26379;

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
            description = "Find the master through these sentinels, tried in order.")
    private List<String> sentinels = List.of();

    @Option(names = "--master-name", paramLabel = "NAME", description = "Its name there. Default: ${DEFAULT-VALUE}")
    private String masterName = "mymaster";

    @Option(names = "--user", paramLabel = "USER", description = "ACL user.")
    private @Nullable String user;

    @Option(
            names = {"-a", "--pass", "--password"},
            paramLabel = "PASSWORD",
            description = "Password. Other users can see arguments, so prefer the environment variable REDISCLI_AUTH.")
    private @Nullable String password;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose first line is the password.")
    private @Nullable Path passwordFile;

    @Option(names = "--sentinel-user", paramLabel = "USER", description = "ACL user on the sentinels.")
    private @Nullable String sentinelUser;

    @Option(
            names = "--sentinel-password",
            paramLabel = "PASSWORD",
            description = "Password on the sentinels. Default: the server's, if they require one")
    private @Nullable String sentinelPassword;

    @Option(names = "--tls", description = "Connect over TLS. As in redis-cli, the host name is not verified.")
    private boolean tls;

    @Option(names = "--cacert", paramLabel = "FILE", description = "CA certificates (PEM). Default: the system's")
    private @Nullable Path caFile;

    @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate (PEM).")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Its private key (PEM). If it is encrypted, set VEDETTE_KEY_PASS.")
    private @Nullable Path key;

    @Option(names = "--key-password-file", paramLabel = "FILE", description = "File with the password of that key.")
    private @Nullable Path keyPasswordFile;

    private @Nullable String keyPassword;

    @Option(
            names = {"-t", "--timeout"},
            paramLabel = "SECONDS",
            description = "Time limit for connecting. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds = 10;

    /** Reads the password files. Throws {@link IllegalArgumentException} if the options are invalid or contradict each other. */
    void validate() {
        int targets = (host != null || port != null ? 1 : 0) + (socket != null ? 1 : 0) + (sentinels.isEmpty() ? 0 : 1);
        require(targets <= 1, "use only one of --host/--port, --socket and --sentinel");
        require(timeoutSeconds > 0, "--timeout must be positive");
        require(tls || (caFile == null && certificate == null), "--cacert and --cert need --tls");
        require(!tls || socket == null, "a Unix socket does not use TLS");
        require((certificate == null) == (key == null), "--cert and --key must be used together");
        sentinels.forEach(sentinel -> ServerAddress.parse(sentinel, DEFAULT_SENTINEL_PORT));
        server();
        try {
            password = CredentialOptions.secret(password, passwordFile);
            keyPassword = keyPasswordFile == null
                    ? System.getenv("VEDETTE_KEY_PASS")
                    : CredentialOptions.secret(null, keyPasswordFile);
        } catch (ToolException unreadable) {
            throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    private ServerAddress server() {
        return socket != null
                ? new ServerAddress(socket.toAbsolutePath().toString(), 0)
                : ServerAddress.tcp(
                        Objects.requireNonNullElse(host, "127.0.0.1"), Objects.requireNonNullElse(port, DEFAULT_PORT));
    }

    /** Connects to the selected server. With sentinels, each call looks up the current master. */
    CliConnection connect() throws IOException {
        if (sentinels.isEmpty()) {
            return connect(server());
        }
        List<String> failures = new ArrayList<>();
        for (String address : sentinels) {
            try (CliConnection sentinel = open(ServerAddress.parse(address, DEFAULT_SENTINEL_PORT))) {
                return connectToMaster(lookUpMaster(sentinel));
            } catch (IOException failure) {
                failures.add(failure.getMessage());
            }
        }
        throw new IOException("cannot find the master '" + masterName + "': " + String.join("; ", failures));
    }

    /** Connects to the given server, with the credentials and TLS settings of the options. */
    CliConnection connect(ServerAddress endpoint) throws IOException {
        CliConnection connection = open(endpoint);
        connection.login(user, serverPassword());
        return connection;
    }

    private @Nullable String serverPassword() {
        String inherited = System.getenv().getOrDefault("REDISCLI_AUTH", "");
        return password != null || inherited.isEmpty() ? password : inherited;
    }

    private ServerAddress lookUpMaster(CliConnection sentinel) throws IOException {
        sentinel.login(sentinelUser, sentinelPassword);
        List<String> query = List.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", ByteText.encode(masterName));
        Frame reply = sentinel.call(query);
        if (reply.text().startsWith("NOAUTH")) {
            sentinel.login(user, serverPassword());
            reply = sentinel.call(query);
        }
        if (!reply.textAt(1).matches("\\d{1,5}")) {
            throw new IOException(sentinel.endpoint() + ": "
                    + (reply.isError() ? reply.text() : "no master of that name is monitored"));
        }
        return new ServerAddress(reply.textAt(0), Integer.parseInt(reply.textAt(1)));
    }

    private CliConnection connectToMaster(ServerAddress endpoint) throws IOException {
        CliConnection master = connect(endpoint);
        // A sentinel's view can be outdated. An ACL user without ROLE gets an error here, which is ignored.
        Frame role = master.call(List.of("ROLE"));
        if (!role.isError() && !role.textAt(0).equals("master")) {
            master.close();
            throw new IOException("a sentinel reports " + endpoint + ", which is not a master");
        }
        return master;
    }

    private CliConnection open(ServerAddress endpoint) throws IOException {
        return new CliConnection(endpoint, tls ? readTlsFiles()::handshake : null, Duration.ofSeconds(timeoutSeconds));
    }

    private BlockingTls readTlsFiles() throws IOException {
        Identity identity = certificate == null ? null : new Identity(certificate, key, keyPassword);
        try {
            return BlockingTls.read(caFile, identity);
        } catch (TlsException invalid) {
            throw new IOException("cannot set up TLS: " + invalid.getMessage(), invalid);
        }
    }
}
