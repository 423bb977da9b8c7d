package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.LinkId.Channel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An action that the caller of {@link Sentinel#step} must execute. The effects of a step run in order, and {@link
 * Persist} blocks later effects, except reports and probes, until the file is fsynced. A command for a closed connection is dropped silently; a
 * pending {@link Event.LinkDown} reports the closed connection.
 */
public sealed interface Effect {

    // ------------------------------------------------------------------ local effects

    /**
     * Writes sentinel.conf atomically and fsyncs it. If the write fails, the caller logs a warning, raises {@link
     * Event.SaveFailed} and filters the remaining effects through {@link FailedSaveFilter}.
     */
    record Persist(Persisted persisted) implements Effect {}

    /**
     * Reports a sentinel event: logs {@code type text}, publishes {@code text} on the Pub/Sub channel {@code type} and
     * sends a bus record. At {@link Level#DEBUG}, the event is only logged.
     */
    record Report(Level level, String type, String text) implements Effect {}

    /** Writes a log line without publishing an event. */
    record LogLine(Level level, String text) implements Effect {}

    /** Redis's log levels, each with its marker in the log. */
    enum Level {
        /** {@code .} */
        DEBUG,
        /** {@code -} */
        VERBOSE,
        /** {@code *} */
        NOTICE,
        /** {@code #} */
        WARNING
    }

    /** Queues a notification or client-reconfig script for execution. */
    record RunScript(String path, List<String> arguments) implements Effect {
        public RunScript {
            arguments = List.copyOf(arguments);
        }
    }

    /** Schedules an {@link Event.Tick} after {@code afterMs}, replacing any pending tick. */
    record ScheduleTick(long afterMs) implements Effect {}

    /** Logs the simulated failure and exits with status 99 (SENTINEL SIMULATE-FAILURE). Later effects do not run. */
    record Crash() implements Effect {}

    /** Replies to a client's command. */
    record Reply(long requestId, Outcome outcome) implements Effect {}

    /** The content of a {@link Reply}. */
    sealed interface Outcome {
        /** The reply {@code +OK}. */
        record Ok() implements Outcome {}

        /** An integer reply. */
        record Count(long value) implements Outcome {}

        /**
         * An error reply.
         *
         * @param text the line without the leading dash, for example {@code INPROG Failover already in progress}
         */
        record Failed(String text) implements Outcome {}
    }

    // ------------------------------------------------------------------ connections

    /** Opens a connection. The result is an {@link Event.LinkUp} or an {@link Event.LinkDown}. */
    record Connect(LinkId link, Address address, Channel channel) implements Effect {}

    /** Closes a connection without raising {@link Event.LinkDown}. */
    record Disconnect(LinkId link, Channel channel) implements Effect {}

    // ------------------------------------------------------------------ probes

    /** Sends PING. The reply arrives as {@link Event.Ponged}. */
    record SendPing(LinkId link) implements Effect {}

    /**
     * Sends INFO, pipelined after earlier commands. The reply arrives as {@link Event.InfoArrived}.
     *
     * @param brief whether the reply may omit the sections that no decision reads, because a decision waits for it
     */
    record SendInfo(LinkId.ToNode link, boolean brief) implements Effect {}

    /** Publishes a hello on {@code __sentinel__:hello}. The reply arrives as {@link Event.HelloPublished}. */
    record PublishHello(LinkId link, Hello hello) implements Effect {}

    /**
     * Sends SENTINEL is-master-down-by-addr. The reply arrives as {@link Event.MasterDownAnswered}.
     *
     * @param candidate this sentinel's run ID to request a vote, or null to send {@code *}
     */
    record AskMasterDown(
            LinkId.ToPeer link,
            String master,
            Address address,
            long epoch,
            @Nullable String candidate) implements Effect {}

    // ------------------------------------------------------------------ votes and announcements

    /** Stores the ballot in the Hazelcast map, then publishes {@code BallotCast}. No-op without a Hazelcast cluster. */
    record CastBallot(String master, long epoch, String voter, String leader) implements Effect {}

    /**
     * Replies to SENTINEL is-master-down-by-addr.
     *
     * @param leader the run ID that this sentinel voted for, or null to send {@code *}
     */
    record AnswerMasterDown(
            long requestId, boolean down, @Nullable String leader, long leaderEpoch) implements Effect {}

    /** Publishes {@code MasterSwitched} on the event bus. No-op without a Hazelcast cluster. */
    record AnnounceSwitch(String master, long epoch, String sentinel, Address address) implements Effect {}

    // ------------------------------------------------------------------ commands to nodes

    /**
     * Sends MULTI, SLAVEOF, CLIENT KILL TYPE normal, CLIENT KILL TYPE pubsub and EXEC, then CONFIG REWRITE, applying
     * the master's rename-command settings. Replies are ignored; the {@link SendInfo} that follows shows the result.
     *
     * @param master the master to replicate from, or null for NO ONE
     */
    record SlaveOf(LinkId.ToNode link, @Nullable Address master) implements Effect {}

    /**
     * Sends CLIENT KILL TYPE normal and CLIENT KILL TYPE pubsub. It depends on no saved state, and does not wait for {@link
     * Persist}.
     */
    record DisconnectClients(LinkId.ToNode link) implements Effect {}

    /** Sends {@code SLAVEOF source CATCHUP}, which briefly delays the link's later commands. The reply is ignored. */
    record CatchUp(LinkId.ToNode link, Address source) implements Effect {}

    /** Sends {@code SLAVEOF replid ACCEPT}, which ends the refusal of a full sync from that emptied master. The reply is ignored. */
    record AcceptMaster(LinkId.ToNode link, String replid) implements Effect {}

    /** Sends {@code SLAVEOF replid REFUSE}, so that an emptied master and a replica do not sync. The ID is that of the other server. */
    record RefuseSync(LinkId.ToNode link, String replid) implements Effect {}

    /** Disconnects the replicas of a Redis or Valkey master, which restarts its delay before a full sync. */
    record DisconnectReplicas(LinkId.ToNode link) implements Effect {}

    /** Sends CONFIG REWRITE. */
    record RewriteConfig(LinkId.ToNode link) implements Effect {}

    /**
     * Sends {@code FAILOVER TO replica TIMEOUT timeoutMs}. The master pauses writes, waits for the replica to catch up
     * and swaps roles with it. An error reply arrives as {@link Event.HandoverRefused}.
     *
     * @param replica the address as the master lists it, because the master compares hosts as text
     * @param holdClients whether to pause writes and disconnect the blocked clients first. Redis would otherwise reply UNBLOCKED
     *     to them, and READONLY to those that reconnect. The pause ends with {@link Unpause} or the timeout
     */
    record Handover(LinkId.ToNode link, Address replica, long timeoutMs, boolean holdClients) implements Effect {}

    /** Sends CLIENT PAUSE with WRITE, and reads the offset. The result is {@link Event.WritesPaused} or {@link Event.HandoverRefused}. */
    record PauseWrites(LinkId.ToNode link, long ms) implements Effect {}

    /** Sends CLIENT UNPAUSE. */
    record Unpause(LinkId.ToNode link) implements Effect {}

    /** Sends FAILOVER ABORT. */
    record AbortHandover(LinkId.ToNode link) implements Effect {}

    /**
     * Proposes the replica's promotion to the master's Raft group. The outcome arrives as {@link Event.QuorumChanged}.
     *
     * @param epoch the epoch that the promotion starts; the proposal is dropped if the map has reached it
     */
    record Promote(String master, Address replica, long epoch) implements Effect {}

    /** Sends SCRIPT KILL. */
    record ScriptKill(LinkId.ToNode link) implements Effect {}
}
