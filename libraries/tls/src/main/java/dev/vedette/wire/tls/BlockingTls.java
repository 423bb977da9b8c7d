package dev.vedette.wire.tls;

import dev.vedette.wire.tls.TlsSettings.Identity;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Adds TLS to the JDK's blocking client sockets. As in {@link Encryption}, host names are not checked. Thread-safe. */
public final class BlockingTls {

    private final JdkEngine engine;

    private BlockingTls(JdkEngine engine) {
        this.engine = engine;
    }

    /** Uses the current certificates of an encryption that {@link Encryption#ofClient} has created. */
    public static BlockingTls of(Encryption client) {
        return new BlockingTls((JdkEngine) client.outgoing());
    }

    /** Reads the files. Without a CA file, it trusts the {@linkplain TrustedCas system's CAs}. */
    public static BlockingTls read(@Nullable Path caFile, @Nullable Identity identity) throws IOException {
        if (caFile != null) {
            return of(Encryption.ofClient(caFile, identity));
        }
        JdkPolicy.beforeTlsUse();
        TrustManager system =
                TrustedCas.load(List.of(), System.getenv(), skipped -> {}).getTrustManagers()[0];
        KeyMaterial key = identity == null ? null : KeyMaterial.read(identity, List.of());
        return new BlockingTls(
                new JdkEngine(key, system, HandshakePolicy.defaults(), AcceptPolicy.UNUSED, Runnable::run));
    }

    /** Runs the handshake and returns the encrypted socket. The host is sent as SNI unless it is an IP address. */
    public Socket handshake(Socket plain, String host) throws IOException {
        SSLSocket socket = engine.clientSocket(plain, host);
        try {
            socket.startHandshake();
            return socket;
        } catch (SocketTimeoutException late) {
            throw late;
        } catch (IOException failure) {
            throw new TlsException(Encryption.reason(failure), failure);
        }
    }
}
