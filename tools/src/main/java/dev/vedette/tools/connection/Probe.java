package dev.vedette.tools.connection;

import dev.vedette.client.Endpoint;
import dev.vedette.client.ReplyLimits;
import dev.vedette.info.InfoFields;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands that a server may lack or forbid, and finds out by the outcome whether it does. It has a connection of its own,
 * because some services close the connection on such a command. Commands must be repeatable, and have one byte per char. One thread.
 */
public final class Probe implements AutoCloseable {

    /** A key that no server is expected to have. */
    public static final String KEY = "vedette-probe";

    private static final long PAUSE_MILLIS = 50;

    /** An unfamiliar refusal must occur this often in a row, on a server that replies to PING in between. */
    private static final int CONFIRMATIONS = 3;

    private final Connector connector;
    private final Endpoint server;
    private final long timeoutMillisMax;
    private boolean queues;
    private boolean acceptsOutage;
    private @Nullable RawConnection connection;

    public Probe(Connector connector, Endpoint server) {
        this(connector, server, Long.MAX_VALUE);
    }

    /** Like {@link #Probe(Connector, Endpoint)}, with an upper bound on the configured timeout for one reply. */
    public Probe(Connector connector, Endpoint server, long timeoutMillisMax) {
        this.connector = connector;
        this.server = server;
        this.timeoutMillisMax = timeoutMillisMax;
    }

    /** Makes the server queue all further commands in a transaction that is never executed. */
    public void queueOnly() {
        close();
        queues = true;
    }

    /** Returns errors of {@link ErrorKind#OUTAGE} at once from now on, for a server that is known to have one. */
    public void acceptOutage() {
        acceptsOutage = true;
    }

    private boolean isAcceptedOutage(ErrorKind kind) {
        return acceptsOutage && kind == ErrorKind.OUTAGE;
    }

    /**
     * Returns the reply. An error is a redirection, a confirmed refusal or one of {@link ErrorKind#STATE}. An error that may be
     * temporary is retried until the timeout.
     *
     * @throws ToolException if the server is unreachable, unresponsive, unavailable for too long, or needs a login
     */
    public Reply send(List<String> command) throws ToolException {
        long deadlineNanos =
                System.nanoTime() + TimeUnit.SECONDS.toNanos(connector.access().timeoutSeconds());
        for (int refusals = 0; ; connector.pause(PAUSE_MILLIS)) {
            Reply reply = exchange(command);
            if (reply != null && !reply.isError()) {
                return reply;
            }
            String error = reply == null ? "ERR the server closes the connection" : String.valueOf(reply.text());
            ErrorKind kind = ErrorKind.of(error);
            if (kind == ErrorKind.LOGIN) {
                throw ToolException.permanent(
                        server + " requires authentication (" + error + "). " + ErrorKind.LOGIN_ADVICE);
            }
            // Like a redirection, this error shows that the command is available. The probe key's slot may never get an
            // owner.
            boolean unserved = error.startsWith("CLUSTERDOWN") && command.contains(KEY);
            if (unserved
                    || isAcceptedOutage(kind)
                    || kind == ErrorKind.REDIRECT
                    || kind == ErrorKind.STATE
                    || ErrorKind.isStandardRefusal(error)) {
                return new Reply.Error(error);
            }
            refusals = kind == ErrorKind.REFUSAL && isServing() ? refusals + 1 : 0;
            if (refusals == CONFIRMATIONS) {
                return new Reply.Error(error);
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw ToolException.failed("gave up after " + connector.access().timeoutSeconds() + " s: " + server
                        + " keeps failing on " + command.getFirst() + ": " + error);
            }
        }
    }

    /** Like {@link #send}, but every returned error means that the command is not available. */
    public Reply query(List<String> command) throws ToolException {
        Reply reply = send(command);
        if (reply instanceof Reply.Error(String error)
                && ErrorKind.of(error) != ErrorKind.REFUSAL
                && !isAcceptedOutage(ErrorKind.of(error))) {
            throw ToolException.failed(server + " refused " + command.getFirst() + ": " + error);
        }
        return reply;
    }

    /** Returns whether the server runs the command. Any key in it should be {@link #KEY}. */
    public boolean works(List<String> command) throws ToolException {
        if (!(send(command) instanceof Reply.Error(String error))) {
            return true;
        }
        // A user with key patterns may still run the command on the keys that exist.
        return ErrorKind.of(error) != ErrorKind.REFUSAL || ErrorKind.isKeyDenial(error);
    }

    /** Returns whether the server sends snapshots with PSYNC. */
    public boolean permitsPsync() throws ToolException {
        try {
            // A server that runs PSYNC rejects this offset, which saves it the work of a snapshot.
            List<String> invalid = List.of("PSYNC", "?", "probe");
            if (rejectsOffset(exchange(invalid))) {
                return true;
            }
            Reply reply = send(invalid);
            if (!reply.isError() || rejectsOffset(reply)) {
                return true;
            }
            // An unfamiliar error may be a service's wording for the offset, so only a real request is conclusive.
            return !ErrorKind.isStandardRefusal(String.valueOf(reply.text())) && works(List.of("PSYNC", "?", "-1"));
        } finally {
            close();
        }
    }

    private static boolean rejectsOffset(@Nullable Reply reply) {
        return reply instanceof Reply.Error(String error) && error.contains("not an integer");
    }

    /** Returns false only if the server forbids PSYNC, or the REPLCONF that keeps its stream open. */
    public boolean permitsReplication() throws ToolException {
        return works(List.of("REPLCONF", "capa", "eof")) && permitsPsync();
    }

    /** Returns false if PING fails too, so that an error was not about its command. */
    private boolean isServing() throws ToolException {
        Reply pong = exchange(List.of("PING"));
        if (pong == null) {
            throw ToolException.failed(server + " closes every connection" + connector.explainEarlyEnd(server));
        }
        return !(pong instanceof Reply.Error(String error))
                || ErrorKind.isStandardRefusal(error)
                || ErrorKind.of(error) == ErrorKind.STATE;
    }

    /** Returns null if the server has closed the connection instead of replying. */
    private @Nullable Reply exchange(List<String> command) throws ToolException {
        boolean reusable = false;
        try {
            RawConnection current = connection;
            if (current == null) {
                connection = current = connector.openRaw(server, timeoutMillisMax);
                current.limitReplies(ReplyLimits.DEFAULT.bulkBytes());
                // Without the transaction, the command would run.
                if (queues && convert(current.call("MULTI")) instanceof Reply.Error refused) {
                    return refused;
                }
            }
            current.send(command);
            Reply reply = convert(current.reply());
            // A service may close the connection right after its error.
            reusable = !reply.isError();
            return reply;
        } catch (InterruptedIOException | ClosedByInterruptException noReply) {
            throw ToolException.failed(server + " sent no reply to " + command.getFirst() + ": "
                    + Objects.requireNonNullElse(noReply.getMessage(), "interrupted"));
        } catch (IOException closed) {
            return null;
        } finally {
            if (!reusable) {
                close();
            }
        }
    }

    private static Reply convert(Frame frame) {
        return switch (frame.type()) {
            case '-' -> new Reply.Error(frame.text());
            case '+' -> new Reply.Simple(frame.text());
            case ':' -> new Reply.Int(InfoFields.whole(frame.text(), 0));
            case '_' -> new Reply.Null(false);
            case '*' ->
                new Reply.Array(frame.elements().stream().map(Probe::convert).toList());
            default -> new Reply.Bulk(ByteText.bytes(frame.text()));
        };
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
