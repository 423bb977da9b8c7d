package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.LinkId.Channel;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An input to the state machine. The caller converts socket activity, timers, client commands and bus messages into
 * events and passes them to {@link Sentinel#step} one at a time, on one event loop.
 *
 * <p>After {@link Effect.Disconnect} or {@link LinkDown}, the caller must drop late replies from that connection.
 * Events for an unknown link are ignored. A request carries an ID chosen by the caller, which the same step returns in
 * {@link Effect.Reply} or {@link Effect.AnswerMasterDown}.
 */
public sealed interface Event {

    /** Returns the time of the event. */
    Moment at();

    // ------------------------------------------------------------------ lifecycle

    /** The first event after {@link Persisted#restore} or {@link Persisted#fresh}. Reports +monitor for each master. */
    record Started(Moment at) implements Event {}

    /** The timer set by {@link Effect.ScheduleTick} fired. */
    record Tick(Moment at) implements Event {}

    // ------------------------------------------------------------------ observations

    /** A connection requested by {@link Effect.Connect} is open and, for PUBSUB, has subscribed. */
    record LinkUp(Moment at, LinkId link, Channel channel) implements Event {}

    /**
     * A connection attempt failed, or an open connection was lost.
     *
     * @param reason the text for the log, without a leading #
     * @param refused true if the host refused the connection because no process listens on the port
     */
    record LinkDown(Moment at, LinkId link, Channel channel, String reason, boolean refused) implements Event {}

    /**
     * A data node's process left the Hazelcast cluster.
     *
     * @param address the address that the node listens on
     */
    record MemberLeft(Moment at, Address address) implements Event {}

    /**
     * The node's host name now resolves to a different IP. Raised instead of {@link LinkUp}, without connecting.
     *
     * @param moved the same host name with its new IP
     */
    record HostMoved(Moment at, LinkId.ToNode link, Address moved) implements Event {}

    /** The reply to {@link Effect.SendPing}. */
    record Ponged(Moment at, LinkId link, Pong answer) implements Event {}

    /** The kind of a PING reply, determined by its prefix. */
    enum Pong {
        /** The normal PONG reply. */
        PONG,
        /** LOADING or MASTERDOWN: the node is alive but not serving. */
        ALIVE,
        /** BUSY: a script has exceeded its time limit. */
        BUSY,
        /** MISCONF: the master cannot persist its data and rejects writes. */
        MISCONF,
        /** NOAUTH, WRONGPASS or NOPERM: the node rejects this sentinel's credentials. */
        DENIED,
        /** Any other reply. It does not count as a valid PING reply. */
        OTHER
    }

    /** The reply to {@link Effect.SendInfo}. An error reply raises no event. */
    record InfoArrived(Moment at, LinkId.ToNode link, Info info) implements Event {}

    /**
     * The reply to {@link Effect.PublishHello}.
     *
     * @param accepted false if the reply was an error
     */
    record HelloPublished(Moment at, LinkId link, String master, boolean accepted) implements Event {}

    /**
     * A hello arrived on a subscription or in another sentinel's PUBLISH command. This includes this sentinel's own
     * hellos. Every other message on a subscription, including the SUBSCRIBE reply, raises {@link PubsubHeard}.
     *
     * @param via the data node whose subscription delivered the hello, or null for a direct PUBLISH
     */
    record HelloReceived(Moment at, LinkId.@Nullable ToNode via, Hello hello) implements Event {}

    /** A message other than a valid hello arrived on a subscription. It shows that the connection is alive. */
    record PubsubHeard(Moment at, LinkId.ToNode link) implements Event {}

    // ------------------------------------------------------------------ agreement

    /**
     * The reply to {@link Effect.AskMasterDown}. An error reply raises no event.
     *
     * @param sentinel the run ID of the replying sentinel
     * @param leader the run ID that it voted for, or null for {@code *}
     */
    record MasterDownAnswered(
            Moment at,
            String master,
            String sentinel,
            boolean down,
            @Nullable String leader,
            long leaderEpoch) implements Event {}

    /**
     * A client sent SENTINEL is-master-down-by-addr. The step replies with {@link Effect.AnswerMasterDown}.
     *
     * @param candidate the run ID that requests this sentinel's vote, or null for {@code *}
     */
    record MasterDownAsked(
            Moment at,
            long requestId,
            Address address,
            long epoch,
            @Nullable String candidate) implements Event {}

    /**
     * A ballot, possibly this sentinel's own, was read from the Hazelcast map or received on the bus. Duplicate and
     * stale ballots are harmless, so the caller may replay the whole map after a split-brain merge.
     */
    record BallotSeen(Moment at, String master, long epoch, String voter, String leader) implements Event {}

    /** The master has carried out {@link Effect.PauseWrites}. All writes that it has accepted precede this replication offset. */
    record WritesPaused(Moment at, LinkId.ToNode link, long offset) implements Event {}

    /** The master replied to {@link Effect.Handover} or {@link Effect.PauseWrites} with an error. */
    record HandoverRefused(Moment at, LinkId.ToNode link, String reason) implements Event {}

    /** A failover leader announced the new master on the bus ({@code MasterSwitched}). */
    record SwitchAnnounced(Moment at, String master, long epoch, String sentinel, Address address) implements Event {}

    // ------------------------------------------------------------------ quorum mode

    /**
     * The map or the state of the master's Raft group changed.
     *
     * @param view null when quorum mode ends
     */
    record QuorumChanged(Moment at, String master, @Nullable QuorumView view) implements Event {}

    /**
     * Another sentinel reported its SDOWN state in quorum mode.
     *
     * @param sentinel its run ID
     * @param address the master's address in its configuration
     */
    record OpinionReceived(Moment at, String master, String sentinel, Address address, boolean down) implements Event {}

    // ------------------------------------------------------------------ commands, each producing an Effect.Reply

    /** A SENTINEL MONITOR command with validated arguments. */
    record Monitor(Moment at, long requestId, String name, Address address, int quorum) implements Event {}

    /** A SENTINEL REMOVE command. */
    record Remove(Moment at, long requestId, String name) implements Event {}

    /**
     * A SENTINEL SET command. The caller has validated the values, including script paths. If an option is invalid, the
     * caller passes the preceding options with {@link #NO_REPLY} and sends the error itself.
     */
    record SetOptions(Moment at, long requestId, String name, List<Setting> settings) implements Event {
        public SetOptions {
            settings = List.copyOf(settings);
        }
    }

    /**
     * A SENTINEL RESET command.
     *
     * @param names the masters that match the pattern
     */
    record Reset(Moment at, long requestId, List<String> names) implements Event {
        public Reset {
            names = List.copyOf(names);
        }
    }

    /**
     * Removes the sentinel and the replica of a host that has left the group. Unlike {@link Reset}, it keeps the other members.
     *
     * @param sentinel its run ID
     * @param server null if the host has none
     */
    record HostRemoved(
            Moment at,
            String name,
            String sentinel,
            @Nullable Address server) implements Event {}

    /** A SENTINEL FAILOVER command. See {@link Failover#coordinated} and {@link Failover#targets}. */
    record FailoverRequested(Moment at, long requestId, String name, boolean coordinated, List<Address> targets)
            implements Event {

        public FailoverRequested {
            targets = List.copyOf(targets);
        }

        public FailoverRequested(Moment at, long requestId, String name) {
            this(at, requestId, name, false, List.of());
        }
    }

    /** A SENTINEL SIMULATE-FAILURE command. The set replaces any failures requested earlier. */
    record SimulateFailure(Moment at, long requestId, Set<State.SimulatedFailure> failures) implements Event {
        public SimulateFailure {
            failures = Set.copyOf(failures);
        }
    }

    /**
     * {@link Effect.Persist} failed. The caller keeps retrying and raises {@link SaveWorks} when a write succeeds.
     *
     * @param reason a human-readable cause
     */
    record SaveFailed(Moment at, String reason) implements Event {}

    /** {@link Effect.Persist} succeeded after an earlier failure; the current state is on disk. */
    record SaveWorks(Moment at) implements Event {}

    /** A SENTINEL FLUSHCONFIG command. */
    record FlushConfig(Moment at, long requestId) implements Event {}

    /** SENTINEL CONFIG SET changed sentinel-user or sentinel-pass. All links to other sentinels must reconnect. */
    record PeerCredentialsChanged(Moment at) implements Event {}

    /** The {@code requestId} of a request that needs no reply. */
    long NO_REPLY = -1;

    /** One validated option of SENTINEL SET. */
    sealed interface Setting {

        /** Sets down-after-milliseconds; must be positive. */
        record DownAfter(long ms) implements Setting {}

        /** Sets failover-timeout; must be positive. */
        record FailoverTimeout(long ms) implements Setting {}

        /** Sets parallel-syncs; must be positive. */
        record ParallelSyncs(int count) implements Setting {}

        /** Sets the quorum; must be positive. */
        record Quorum(int count) implements Setting {}

        /** Sets master-reboot-down-after-period; 0 disables it. */
        record RebootDownAfter(long ms) implements Setting {}

        /** Sets down-after-hint-milliseconds; 0 disables it. */
        record DownAfterHint(long ms) implements Setting {}

        /** Sets failover-emptied-master. */
        record FailoverEmptied(boolean on) implements Setting {}

        /** Sets notification-script; an empty path removes it. */
        record NotificationScript(String path) implements Setting {}

        /** Sets client-reconfig-script; an empty path removes it. */
        record ClientReconfigScript(String path) implements Setting {}

        /** Sets auth-user; an empty name removes it. */
        record AuthUser(String user) implements Setting {}

        /** Sets auth-pass; an empty password removes it. */
        record AuthPass(String password) implements Setting {}

        /** Sets a rename-command entry; renaming a command to its own name removes the entry. */
        record RenameCommand(String from, String to) implements Setting {}
    }
}
