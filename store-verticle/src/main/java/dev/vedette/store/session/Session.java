package dev.vedette.store.session;

import dev.vedette.bus.local.SnapshotContents;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The per-client state that commands use: identity, selected database, protocol, transaction and subscriptions.
 *
 * <p>The fields are unsynchronized and owned by the event loop. All output goes through the reply buffer.
 */
public final class Session {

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
    private final Connection connection;
    private final Replies replies = new Replies();

    /** Times of the connection's creation and (next field) its last command, in Unix milliseconds. */
    public final long createdMillis;

    public long lastInteractionMillis;

    public Kind kind = Kind.NORMAL;
    public String name = "";
    public String libraryName = "";
    public String libraryVersion = "";
    public int database;
    public boolean authenticated;
    /** The authenticated user. Null means unrestricted access, as for this node's master and internal sessions. */
    public @Nullable Account account;
    /** The full name of the last recognized command. */
    public String lastCommand = "NULL";

    /** For a script's internal session, the client that is running the script. Otherwise null. */
    public @Nullable Session caller;

    public boolean closing;
    public boolean noEvict;
    public boolean noTouch;
    public boolean monitor;
    /** CLIENT REPLY OFF: only out-of-band messages are sent. */
    public boolean replyOff;
    /** Whether the client connected through the Unix socket. */
    public boolean unixSocket;
    /** The replication offset after the client's last command. WAIT waits for this offset. */
    public long writeOffset;
    /** The change stream's sequence number after the client's last command. */
    public long seenSequence;
    /** The change stream's sequence number after the client's last command that may have written data. */
    public long changedSequence;
    /** SCRIPT DEBUG is on: the changes of the client's next script will be rolled back. */
    public boolean debugsScripts;
    /** CLIENT REPLY SKIP: mute the next command's reply. */
    public boolean skipNextReply;
    /** Whether the client's next command is waiting for CLIENT PAUSE to end. */
    public boolean postponed;

    /** Heap bytes held by the client's MULTI queue and (next two fields) its watched keys and subscriptions. */
    public long queuedBytes;

    public long watchedBytes;
    public long subscribedBytes;
    /** The client's memory usage at the last measurement. */
    public long countedBytes;
    /** The output buffer part of {@link #countedBytes}, if the client has CLIENT TRACKING on. */
    public long countedTrackedBytes;

    /** Commands queued since MULTI, or null outside of a transaction. */
    public @Nullable List<Args> transaction;
    /** The union and (next field) the intersection of the queued commands' {@code CommandFlag} bits. */
    public long transactionAnyFlags;

    public long transactionCommonFlags;
    /** A command could not be queued: EXEC must fail with EXECABORT. */
    public boolean transactionBroken;
    /** A watched key changed: EXEC must reply with null. */
    public boolean watchBroken;
    /** The watched keys, each with its database. */
    public final List<WatchedKey> watched = new ArrayList<>();
    /** Watched keys that had already expired at the time of WATCH and have not been removed since. */
    public final Set<WatchedKey> watchedExpired = new LinkedHashSet<>();

    public final Set<ByteKey> channels = new LinkedHashSet<>();
    public final Set<ByteKey> patterns = new LinkedHashSet<>();
    public final Set<ByteKey> shardChannels = new LinkedHashSet<>();

    /** The CLIENT TRACKING settings, or null if tracking is off. */
    public @Nullable TrackingMode tracking;

    /** The wait that blocks this client, or null. */
    public @Nullable Wait waiting;

    public final ReplicaDetails replica = new ReplicaDetails();

    /** A watched key in a database. */
    public record WatchedKey(int database, ByteKey key) {}

    /** The settings that a replica announced with REPLCONF before PSYNC. */
    public static final class ReplicaDetails {
        public int listeningPort;
        public @Nullable String announcedIp;
        public boolean eof;
        public boolean psync2;
        public boolean rdbOnly;
        public SnapshotContents contents = SnapshotContents.ALL;
    }

    /** The reason why a client is blocked. While it is set, the client's further commands are not processed. */
    public interface Wait {
        /** Returns the time at which the wait times out, in Unix milliseconds, or {@link Long#MAX_VALUE} for never. */
        long deadlineMillis();

        /** Writes the timeout reply. Called when the deadline has passed. */
        void timedOut(Session session);

        /** Deregisters the wait. Called when the client disconnects or is unblocked. */
        void cancel(Session session);

        /** Returns the heap bytes held by this wait. */
        default long heldBytes() {
            return 0;
        }
    }

    /** Creates a session. IDs must be unique and increasing. */
    public Session(long id, Connection connection, long nowMillis) {
        this.id = id;
        this.connection = connection;
        this.createdMillis = nowMillis;
        this.lastInteractionMillis = nowMillis;
    }

    /** Returns the ID, as reported by CLIENT ID. */
    public long id() {
        return id;
    }

    public Connection connection() {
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

    /** Returns the total number of channel, pattern and shard channel subscriptions. */
    public int subscriptions() {
        // Called for every request, so avoid touching the three sets (six objects) when there are no subscriptions.
        return subscribedBytes == 0 ? 0 : channels.size() + patterns.size() + shardChannels.size();
    }

    /** Returns whether the client is a RESP2 subscriber, which may send only pub/sub commands. */
    public boolean inPubSubMode() {
        return subscriptions() > 0 && replies.protocol() == 2;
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
        Account user = account;
        return user == null ? "(superuser)" : user.name();
    }
}
