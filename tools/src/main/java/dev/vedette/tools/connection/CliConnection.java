package dev.vedette.tools.connection;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;

/** A connection to one server or sentinel that needs no Vert.x, for the CLI and lookups. Its failures name the address. */
public final class CliConnection implements AutoCloseable {

    /** The shortest wait that a socket supports. */
    private static final Duration PROBE = Duration.ofMillis(1);
    /** A connection that has replied this recently is not probed, because that would slow down scripts. */
    private static final Duration RECENT = Duration.ofMillis(10);

    private final Endpoint endpoint;
    private final RawConnection socket;
    private final Duration setupTimeout;
    private long repliedNanos = System.nanoTime();

    /** Connects. The timeout also applies to replies, until {@link #endSetup}. */
    public CliConnection(Endpoint endpoint, Transport transport, Duration setupTimeout) throws IOException {
        this.endpoint = endpoint;
        this.setupTimeout = setupTimeout;
        try {
            socket = transport.open(endpoint, setupTimeout);
        } catch (IOException failure) {
            throw new IOException("cannot connect to " + named(failure).getMessage(), failure);
        }
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    public void login(Login login) throws IOException {
        try {
            socket.login(login.user(), login.password());
        } catch (RawConnection.LoginException rejected) {
            throw new IOException(endpoint + ": " + login.explain(rejected.getMessage()), rejected);
        } catch (IOException failure) {
            throw named(failure);
        }
    }

    /** Removes the timeout, because the user's commands may block for any time. */
    public void endSetup() {
        socket.setTimeout(RawConnection.NO_TIMEOUT);
    }

    /** Sends a command and returns the next reply, which may be an error or a message. */
    public Frame call(List<String> command) throws IOException {
        try {
            socket.send(command);
        } catch (IOException closed) {
            // The server may have sent an error before it closed the connection. If not, the read fails too.
        }
        return next();
    }

    public Frame next() throws IOException {
        try {
            Frame reply = socket.reply();
            repliedNanos = System.nanoTime();
            return reply;
        } catch (IOException failure) {
            throw named(failure);
        }
    }

    /** Returns whether a reply begins to arrive within the time limit. */
    public boolean awaitInput(Duration limit) throws IOException {
        try {
            return socket.awaitInput(limit);
        } catch (IOException failure) {
            throw named(failure);
        }
    }

    private IOException named(IOException failure) {
        String reason = failure instanceof SocketTimeoutException
                ? "no reply within " + setupTimeout.toSeconds() + " s"
                : failure.getMessage();
        return new IOException(endpoint + ": " + reason, failure);
    }

    public boolean isOpen() {
        try {
            if (System.nanoTime() - repliedNanos > RECENT.toNanos()) {
                socket.checkOpen(PROBE);
            }
            return true;
        } catch (IOException ended) {
            return false;
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
