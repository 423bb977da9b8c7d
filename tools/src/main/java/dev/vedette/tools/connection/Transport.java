package dev.vedette.tools.connection;

import dev.vedette.client.Endpoint;
import dev.vedette.client.TlsOption;
import dev.vedette.net.HostNames;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.tls.BlockingTls;
import dev.vedette.wire.tls.Encryption;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Opens blocking connections, whose failures name the flag for TLS if only one end uses it.
 *
 * @param encryption null for plain text
 */
public record Transport(@Nullable Encryption encryption, TlsOption flag) {

    public static final Transport PLAIN = new Transport(null, TlsOption.MAIN);

    /** Reads the TLS files. */
    public static Transport of(CredentialOptions access) throws ToolException {
        return new Transport(access.encryption(), access.tlsOption());
    }

    RawConnection open(Endpoint server, Duration timeout) throws IOException {
        if (server instanceof Endpoint.Unix unix) {
            return RawConnection.unix(unix.path(), timeout);
        }
        try {
            RawConnection opened = RawConnection.open(
                    server.host(), server.port(), encryption == null ? null : this::handshake, timeout);
            opened.explainEarlyEnd(encryption == null ? flag.missing() : "");
            return opened;
        } catch (IOException failure) {
            HostNames.SHARED.suspect(server.host());
            throw failure;
        }
    }

    private Socket handshake(Socket plain, String host) throws IOException {
        try {
            return BlockingTls.of(Objects.requireNonNull(encryption)).handshake(plain, host);
        } catch (IOException failure) {
            throw flag.explainHandshake(failure);
        }
    }
}
