package dev.vedette.wire.tls;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Adds TLS to the JDK's blocking client sockets. It verifies servers as {@link Encryption#ofClient} describes. Thread-safe. */
public final class BlockingTls {

    private final JdkEngine engine;
    private final @Nullable HostNameCheck names;

    private BlockingTls(JdkEngine engine, @Nullable HostNameCheck names) {
        this.names = names;
        this.engine = engine;
    }

    /** Uses the current certificates of an encryption for outgoing connections. */
    public static BlockingTls of(Encryption client) {
        client.reloadIfDue();
        return new BlockingTls(client.blocking(), client.names());
    }

    /** Runs the handshake and returns the encrypted socket. The host is sent as SNI unless it is an IP address. */
    public Socket handshake(Socket plain, String host) throws IOException {
        SSLSocket socket = engine.clientSocket(plain, host);
        try {
            socket.startHandshake();
            if (names != null) {
                names.verify(socket.getSession(), host);
            }
            return socket;
        } catch (SocketTimeoutException late) {
            throw late;
        } catch (IOException failure) {
            throw new TlsException(Encryption.reason(failure), failure);
        }
    }
}
