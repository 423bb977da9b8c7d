package dev.vedette.client;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * The flag that turns on TLS for a connection. It explains the failures that occur when only one end uses TLS, because neither end can
 * read the other's error then.
 *
 * @param enable such as {@code --tls}
 * @param disable the advice for turning it off, such as {@code omit --from-tls}
 */
public record TlsOption(String enable, String disable) {

    public static final TlsOption MAIN =
            new TlsOption("--tls", "omit --tls, or override the environment with --no-tls");

    /** Returns the text to append to the failure of a plain connection that has ended before its first reply. */
    public String missing() {
        return " (likely cause: this port uses TLS; pass " + enable + ")";
    }

    /** Returns the failure of a handshake. If the server has sent no TLS record, it names this flag. */
    public IOException explainHandshake(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String advice = "this port does not use TLS; " + disable + ")";
        if (root instanceof TimeoutException
                || root instanceof SocketTimeoutException
                || root instanceof SslHandshakeTimeoutException) {
            return new IOException("the TLS handshake timed out (likely cause: the server is stalled, or " + advice);
        } else if (root instanceof NotSslRecordException
                || root instanceof EOFException
                || root instanceof SocketException
                || root instanceof ClosedChannelException
                // The JDK's sockets have no type for this.
                || (root instanceof SSLException
                        && String.valueOf(root.getMessage()).contains("nrecognized"))) {
            return new IOException("no TLS handshake (likely cause: " + advice);
        }
        return failure instanceof IOException known ? known : new IOException(failure.getMessage(), failure);
    }
}
