package dev.vedette.controller.agent;

import dev.vedette.controller.Handover;
import dev.vedette.net.HostPort;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Impairment;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.ReplicaLimits;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The server that an agent controls. */
public interface Store {
    /**
     * The store's part of a {@link NodeReport}.
     *
     * @param offset the replication offset, or 0 if the data does not match it
     * @param linked true for a replica that is synchronized with its master and connected to it
     * @param zone the {@code availability-zone} directive
     */
    record Condition(
            long offset,
            long keys,
            int priority,
            boolean loading,
            boolean linked,
            boolean stale,
            boolean diskFailing,
            boolean autoRecover,
            String zone) {}

    /**
     * The replication position of the data that was loaded at start-up.
     *
     * @param verified false for an AOF whose end matches no checkpoint; the offset is then an estimate
     */
    record Loaded(String replid, long offset, boolean fromAof, boolean verified) {}

    /** The server's role and replication links. */
    interface Replication {
        boolean isReplica();

        /** Returns the port at which this server would replicate from the master. */
        int portOf(Endpoint master);

        /** Replaces {@code replicaof} before the data is loaded. */
        void configure(@Nullable HostPort master);

        /** Takes the configured role after the load. */
        void begin(boolean connect);

        Siblings siblings();

        void lead();

        /**
         * Closes the master link and opens a new one.
         *
         * @param fenced true if the master must accept {@link ControlAgent#identity} first
         * @param mayLoseWrites true if writes that a full sync discards could have been confirmed
         */
        void follow(HostPort master, boolean fenced, boolean mayLoseWrites);

        /** Closes the master link, and opens no other. */
        void detach();

        /** Stops or resumes all changes of the data, including expiry. */
        void freeze(boolean frozen);

        /** Closes the links of the replicas that have sent an identity. */
        void closeReplicas();

        /** Disconnects the applications, which check the role only when they connect. */
        void closeClients();

        /** Returns the clients that a planned failover pauses. */
        Handover.Clients failoverPause();
    }

    /** A master's replies that wait for their offset to be committed. */
    interface Replies {
        boolean areHeld();

        /** Holds every reply that depends on data from now on. */
        void hold();

        /** Sends the replies up to this offset, and the reads up to this {@linkplain ReplyRounds confirmation}. */
        void release(long committedOffset, long confirmed);

        /** Returns the last confirmation that was requested from the replicas, or 0. The numbers grow across epochs. */
        long requestedConfirmation();

        /** Returns the newest confirmation that reads wait for, even if it has not been requested yet, or 0. */
        long awaitedConfirmation();

        /** Returns whether the confirmation has neither passed nor timed out. */
        boolean awaits(long confirmation);

        /** Stops holding replies. Those that still wait are discarded with their connections, or else sent. */
        void stop(boolean discard);

        /** Closes the connections whose replies have waited for {@link #timeoutMs}. */
        void expire(long nowMs);

        /** Returns for how long a reply that has expired has been uncommitted, or 0. */
        long overdueMs(long nowMs);

        long timeoutMs();
    }

    /** The limits on a server's work, other than {@link Condition#diskFailing}. */
    interface Resources {
        /** Returns the impairment that clients have caused, or null. */
        @Nullable
        Impairment overload();

        /** Returns the impairments that a few more writes could cause. */
        Set<Impairment> shortages();

        /** Returns true, for a bounded time after a load, while searches would have to wait. */
        boolean isLoadingIndexes();

        /** Returns the number of its MOVED replies. */
        long redirections();
    }

    Resources resources();

    Replication replication();

    Replies replies();

    boolean isSharded();

    /** Returns the ID of the group of nodes that this server belongs to, or an empty string. It then obeys only that group's map. */
    String groupId();

    /** Returns the {@code write-quorum} directive. */
    WriteQuorum wantedQuorum();

    /** Returns the {@code write-quorum-member} directive. */
    boolean isQuorumMember();

    ReplicaLimits replicaLimits();

    Path stateFile();

    Path aofDirectory();

    /** Returns the address to announce. {@code host} applies unless a directive overrides it. */
    Endpoint endpoint(String host);

    Condition condition();

    /** Returns the current replication ID. */
    String replid();

    /** Returns the end of the replication stream. */
    long offset();

    /** Returns the last fsynced offset, or -1. */
    long fsyncedOffset();

    /** Returns true if the configuration asks for an fsync of each write. */
    boolean wantsFsync();

    /** Returns true while {@code appendfsync always} is in force and the AOF works. */
    boolean fsyncsEveryWrite();

    /** Sets whether this server, as a replica, acknowledges only fsynced offsets. */
    void acknowledgeFsynced(boolean required);

    /** Sets the map that restricts commands such as REPLICAOF, or null. */
    void obey(@Nullable ClusterMap map, @Nullable Shard own);

    /** Sets the error for commands that depend on data, or null to serve them. */
    void refuse(@Nullable String error);

    /** Called last for each new map, when the commands that waited for it have their outcome. */
    void mapSettled(ClusterMap map);

    /** Runs the task now, or after the running script. */
    void betweenScripts(Runnable task);
}
