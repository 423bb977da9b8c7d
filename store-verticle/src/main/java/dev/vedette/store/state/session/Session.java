package dev.vedette.store.state.session;

import dev.vedette.acl.User;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The per-client state that commands use: identity, selected database, protocol, transaction and subscriptions.
 *
 * <p>The fields are unsynchronized and owned by the event loop. All output goes through the reply buffer.
 */
public final class Session {
    private static final Pattern SENTINEL_NAME = Pattern.compile("sentinel-\\p{XDigit}{8}-(cmd|pubsub)");

    /** The client type, as used by CLIENT LIST and CLIENT KILL TYPE. */
    public enum Kind {
        /** An ordinary client, subscribed or not. */
        NORMAL,
        /** A replica of this node. The replication verticle owns its socket. */
        REPLICA,
        /** The internal client that executes commands from this node's master. */
        MASTER
    }

    private final long id;
    private final SessionTransport connection;
    private final Replies replies = new Replies();

    /** Times of the connection's creation and (next field) its last command, in Unix milliseconds. */
    public final long createdMillis;

    public long lastInteractionMillis;

    public Kind kind = Kind.NORMAL;
    public int database;

    /** In cluster mode, the hash slot of the current command's keys, or -1 if it has none. */
    public int slot = -1;

    public boolean authenticated;
    /** The authenticated user. Null means unrestricted access, as for this node's master and internal sessions. */
    public @Nullable User account;
    /** The full name of the last recognized command. */
    public String lastCommand = "NULL";

    /** For a script's internal session, the client that is running the script. Otherwise null. */
    public @Nullable Session caller;

    public boolean closing;
    /** Whether the client connected through the Unix socket. */
    public boolean unixSocket;
    /** The replication offset after the client's last command. WAIT waits for this offset. */
    public long writeOffset;
    /** The change stream's sequence number after the client's last command. */
    public long seenSequence;
    /** The change stream's sequence number after the client's last command that may have written data. */
    public long changedSequence;

    /** In quorum mode, the round that must be committed before the client's buffered output is sent; 0 for none. */
    public long commitRound;
    /** The number of uncommitted changes of the map for which the client's output waits. */
    public int outputHolds;
    /** Whether the client's next command is waiting for CLIENT PAUSE to end. */
    public boolean postponed;

    /** The CLIENT TRACKING settings, or null if tracking is off. */
    public @Nullable TrackingMode tracking;

    /** The wait that blocks this client, or null. */
    public @Nullable Wait waiting;

    /** The open transaction, or null outside of MULTI. */
    public @Nullable Transaction transaction;
    /** The watched keys, or null if there are none. */
    public @Nullable WatchList watched;
    /** The subscriptions, or null if there are none. */
    public @Nullable Subscriptions subscriptions;

    public final ClientOptions options = new ClientOptions();
    public final ClientTotals traffic = new ClientTotals();
    public final CountedBytes counted = new CountedBytes();
    public final ReplicaDetails replica = new ReplicaDetails();

    /** The reason why a client is blocked. While it is set, the client's further commands are not processed. */
    public interface Wait {
        /** Returns the time at which the wait times out, in Unix milliseconds, or {@link Long#MAX_VALUE} for never. */
        long deadlineMillis();

        /** Writes the timeout reply. Called when the deadline has passed. */
        void timedOut(Session session);

        /** Deregisters the wait. Called when the client disconnects or is unblocked. */
        void cancel(Session session);

        /** Returns whether the wait continues when the server becomes a replica. */
        default boolean survivesRoleChange() {
            return false;
        }

        /** Returns the heap bytes held by this wait. */
        default long heldBytes() {
            return 0;
        }
    }

    /** Creates a session. IDs must be unique and increasing. */
    public Session(long id, SessionTransport connection, long nowMillis) {
        this.id = id;
        this.connection = connection;
        this.createdMillis = nowMillis;
        this.lastInteractionMillis = nowMillis;
    }

    /** Returns the ID, as reported by CLIENT ID. */
    public long id() {
        return id;
    }

    public SessionTransport connection() {
        return connection;
    }

    /**
     * Returns the reply buffer. Code that writes to it outside the session's own command must also call {@link #push}.
     */
    public Replies replies() {
        return replies;
    }

    /**
     * Flushes output written outside the session's own command, such as a pub/sub message or the reply to a blocked
     * command.
     */
    public void push() {
        connection.flushSoon();
    }

    /** Returns whether the session is inside MULTI. */
    public boolean inTransaction() {
        return transaction != null;
    }

    /** Returns whether a watched key has changed, so that EXEC must reply with null. */
    public boolean isWatchBroken() {
        return watched != null && watched.broken;
    }

    public boolean isSubscribed() {
        return subscriptions != null;
    }

    /** Returns whether the client is a RESP2 subscriber, which may send only pub/sub commands. */
    public boolean inPubSubMode() {
        return isSubscribed() && replies.protocol() == 2;
    }

    /** Returns whether the client is connected through loopback or the Unix socket. */
    public boolean isLocal() {
        String address = connection.remoteAddress();
        return unixSocket || address.startsWith("127.") || address.startsWith("[::1]") || address.startsWith("::1");
    }

    public boolean isBlocked() {
        return waiting != null;
    }

    /** Returns the authenticated user's name, or {@code (superuser)} for an unrestricted session. */
    public String userName() {
        User user = account;
        return user == null ? "(superuser)" : user.name();
    }

    /** Returns whether the client has the name that a sentinel gives to its links. */
    public boolean isSentinel() {
        return SENTINEL_NAME.matcher(options.name).matches();
    }
}
