package dev.vedette.store.state.session;

import dev.vedette.acl.User;
import dev.vedette.commands.CommandFlag;
import dev.vedette.controller.agent.ReplyRounds;
import dev.vedette.store.state.reply.Replies;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The per-client state that commands use: identity, selected database, protocol, transaction and subscriptions.
 *
 * <p>Owned by the event loop. All output goes through the reply buffer.
 */
public final class Session implements ReplyRounds.Output {
    private static final Pattern SENTINEL_NAME = Pattern.compile("sentinel-\\S{8}-(cmd|pubsub)");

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

    /** The time of the connection's creation, in Unix milliseconds. */
    public final long createdMillis;

    private long lastInteractionMillis;
    private Kind kind = Kind.NORMAL;
    private int database;
    private int slot = -1;
    private boolean authenticated;
    private @Nullable User account;
    private String lastCommand = "NULL";
    private long lastFlags;
    private @Nullable Session caller;
    private boolean closing;
    private boolean unixSocket;
    private long writeOffset;
    private long changedSequence;
    private long commitRound;
    private long confirmation;
    /** The number of uncommitted changes of the map for which the client's output waits. */
    private int outputHolds;

    private SessionObserver observer = SessionObserver.NONE;
    private boolean settled = true;
    private boolean postponed;
    private @Nullable Object progress;
    private @Nullable TrackingMode tracking;
    private @Nullable Wait waiting;
    private @Nullable Transaction transaction;
    private @Nullable WatchList watched;
    /** The subscriptions, or null if there are none. */
    private @Nullable Subscriptions subscriptions;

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

        /** Returns whether the client waits for its own command's work, where Redis would simply run the command. */
        default boolean isForOwnWork() {
            return false;
        }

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
        unsettle();
        connection.flushSoon();
    }

    /** Returns whether the session is inside MULTI. */
    public boolean inTransaction() {
        return transaction != null;
    }

    /** Returns whether a watched key has changed, so that EXEC must reply with null. */
    public boolean isWatchBroken() {
        return watched != null && watched.isBroken();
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

    /** Returns whether the client is blocked as it would be in Redis: by a command such as BLPOP or WAIT. */
    public boolean isWaitingForOthers() {
        return waiting != null && !waiting.isForOwnWork();
    }

    /** Returns the authenticated user's name, or {@code (superuser)} for an unrestricted session. */
    public String userName() {
        User user = account;
        return user == null ? "(superuser)" : user.name();
    }

    /** Returns whether the client has the name that a sentinel gives to its links. */
    public boolean isSentinel() {
        return SENTINEL_NAME.matcher(options.name()).matches();
    }

    public Kind kind() {
        return kind;
    }

    public int database() {
        return database;
    }

    /** In cluster mode, the hash slot of the current command's keys, or -1 if it has none. */
    public int slot() {
        return slot;
    }

    public boolean isAuthenticated() {
        return authenticated;
    }

    /** The authenticated user. Null means unrestricted access, as for this node's master and internal sessions. */
    public @Nullable User account() {
        return account;
    }

    /** The full name of the last recognized command. */
    public String lastCommand() {
        return lastCommand;
    }

    public boolean lastCommandHas(CommandFlag flag) {
        return flag.isIn(lastFlags);
    }

    public long lastInteractionMillis() {
        return lastInteractionMillis;
    }

    /** For a script's internal session, the client that is running the script. Otherwise null. */
    public @Nullable Session caller() {
        return caller;
    }

    public boolean isClosing() {
        return closing;
    }

    /** Whether the client connected through the Unix socket. */
    public boolean isUnixSocket() {
        return unixSocket;
    }

    /** The replication offset after the client's last command. WAIT waits for this offset. */
    public long writeOffset() {
        return writeOffset;
    }

    /** The change stream's sequence number after the client's last command that may have written data. */
    public long changedSequence() {
        return changedSequence;
    }

    /** In quorum mode, the round that must be committed before the client's buffered output is sent; 0 for none. */
    public long commitRound() {
        return commitRound;
    }

    /** In quorum mode, the confirmation of the master's role that the client's buffered reads wait for; 0 for none. */
    public long confirmation() {
        return confirmation;
    }

    public boolean awaitsQuorum() {
        return commitRound != 0 || confirmation != 0;
    }

    /** Whether the client's next command is waiting for CLIENT PAUSE to end. */
    public boolean isPostponed() {
        return postponed;
    }

    /** The CLIENT TRACKING settings, or null if tracking is off. */
    public @Nullable TrackingMode tracking() {
        return tracking;
    }

    /** The wait that blocks this client, or null. */
    public @Nullable Wait waiting() {
        return waiting;
    }

    /** The open transaction, or null outside of MULTI. */
    public @Nullable Transaction transaction() {
        return transaction;
    }

    /** The watched keys, or null if there are none. */
    public @Nullable WatchList watched() {
        return watched;
    }

    /** Returns the client that runs this session's script, or else this session. */
    public Session client() {
        return caller == null ? this : caller;
    }

    public boolean isOutputHeld() {
        return outputHolds > 0;
    }

    public Set<ByteKey> subscriptions(Subscriptions.Kind type) {
        return subscriptions == null ? Set.of() : subscriptions.of(type);
    }

    /** Returns the heap bytes held for MULTI, WATCH, subscriptions, blocking and tracking. */
    public long heldBytes() {
        return (transaction == null ? 0 : transaction.heldBytes())
                + (watched == null ? 0 : watched.heldBytes())
                + (subscriptions == null ? 0 : subscriptions.heldBytes())
                + (waiting == null ? 0 : waiting.heldBytes())
                + (tracking == null ? 0 : tracking.heldBytes());
    }

    // ------------------------------------------------------------------ accounting

    public void observe(SessionObserver next) {
        observer = next;
        settled = true;
        unsettle();
    }

    /** Notes that {@link #counted} may be outdated. */
    public void unsettle() {
        if (settled) {
            settled = false;
            observer.unsettled(this);
        }
    }

    /** Notes that {@link #counted} is current, and stays so until the client is used again. */
    public void settle() {
        settled = true;
    }

    // ------------------------------------------------------------------ identity

    public void assignUser(User user, boolean loggedIn) {
        account = user;
        authenticated = loggedIn;
    }

    /** Lets an internal client run commands without a login. */
    public void trust() {
        authenticated = true;
    }

    /** Makes this the client that applies a master's stream, an AOF or an imported slot. */
    public void becomeMaster() {
        kind = Kind.MASTER;
        trust();
    }

    public void becomeReplica() {
        kind = Kind.REPLICA;
        unsettle();
    }

    /** Gives a script's internal session the identity and database of the client that runs the script. */
    public void actFor(Session client) {
        caller = client;
        kind = client.kind;
        account = client.account;
        database = client.database;
    }

    public void markUnixSocket() {
        unixSocket = true;
    }

    /** Stops the processing of the client's commands. It cannot be undone. */
    public void markClosing() {
        closing = true;
    }

    // ------------------------------------------------------------------ commands

    public void touch(long nowMillis) {
        lastInteractionMillis = nowMillis;
    }

    /** Does not store an unchanged name again, which saves the GC write barrier. */
    public void noteCommand(String fullName, long flags) {
        lastFlags = flags;
        if (!fullName.equals(lastCommand)) {
            lastCommand = fullName;
        }
    }

    public void select(int number) {
        database = number;
    }

    public void routeTo(int hashSlot) {
        slot = hashSlot;
    }

    public void postpone() {
        setPostponed(true);
    }

    /** The state of a command that runs in slices, or null. */
    public @Nullable Object progress() {
        return progress;
    }

    public void setProgress(@Nullable Object state) {
        progress = state;
    }

    public void endPostponement() {
        setPostponed(false);
    }

    private void setPostponed(boolean value) {
        if (postponed != value) {
            postponed = value;
            observer.postponementChanged(this);
            unsettle();
        }
    }

    public void block(Wait wait) {
        waiting = wait;
        unsettle();
    }

    public void unblock() {
        waiting = null;
        unsettle();
    }

    public void beginTransaction() {
        transaction = new Transaction();
    }

    public void endTransaction() {
        if (transaction != null) {
            transaction.release();
        }
        transaction = null;
    }

    /** Returns the watch list, which the first call creates. */
    public WatchList beginWatching() {
        if (watched == null) {
            watched = new WatchList();
            unsettle();
        }
        return watched;
    }

    public void endWatching() {
        watched = null;
        unsettle();
    }

    /** Replaces the CLIENT TRACKING settings. Null turns tracking off. */
    public void track(@Nullable TrackingMode mode) {
        tracking = mode;
    }

    /** Returns false if the client was already subscribed. */
    public boolean subscribe(Subscriptions.Kind type, ByteKey name) {
        if (subscriptions == null) {
            subscriptions = new Subscriptions();
            unsettle();
        }
        return subscriptions.add(type, name);
    }

    /** Returns false if the client was not subscribed. */
    public boolean unsubscribe(Subscriptions.Kind type, ByteKey name) {
        if (subscriptions == null || !subscriptions.remove(type, name)) {
            return false;
        }
        if (subscriptions.heldBytes() == 0) {
            subscriptions = null;
            unsettle();
        }
        return true;
    }

    // ------------------------------------------------------------------ reply gate

    public void commandEndedAt(long offset) {
        writeOffset = offset;
    }

    public void mayHaveWritten(long sequence, boolean isWrite) {
        changedSequence = sequence;
        if (isWrite) {
            traffic.wrote();
        }
    }

    @Override
    public void awaitRound(long round) {
        commitRound = Math.max(commitRound, round);
    }

    @Override
    public void awaitConfirmation(long number) {
        confirmation = Math.max(confirmation, number);
    }

    public void forgetRound() {
        confirmation = 0;
        commitRound = 0;
    }

    public void holdOutput() {
        outputHolds++;
    }

    public void releaseOutput() {
        outputHolds--;
    }
}
