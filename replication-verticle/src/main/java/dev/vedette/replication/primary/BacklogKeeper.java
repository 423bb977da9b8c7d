package dev.vedette.replication.primary;

import static java.lang.System.Logger.Level.INFO;

import dev.vedette.bus.local.ToStore;
import dev.vedette.replication.backlog.Backlog;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.wire.bus.ReplicationConfig;

/** Decides how much of the stream the backlog retains, and reports its memory use to the store. */
final class BacklogKeeper {

    /** For how many seconds a promoted replica keeps the recent stream for the other replicas. */
    private static final int RECONNECT_TICKS = 5;

    private final ServerServices node;
    private final Replicas replicas;
    private final DepartedReplicas departed = new DepartedReplicas();
    /** The stream's end offset in each of the last four seconds in which it grew, oldest first. */
    private final long[] recentEnds = new long[4];

    private ReplicationConfig config;
    private boolean following;
    private boolean retainsAll;
    private int ticksSincePromotion;
    /** The position to retain for a requested snapshot, whose snapshot point will be here or later; -1 if unused. */
    private long pinned = -1;

    private boolean reportedActive;
    private long reportedFirst = -1;
    private long reportedMemory = -1;
    private long reportedRetained = -1;

    BacklogKeeper(ServerServices node, Replicas replicas, ReplicationConfig config) {
        this.node = node;
        this.replicas = replicas;
        this.config = config;
    }

    void configure(ReplicationConfig newConfig) {
        config = newConfig;
        node.history().resize(newConfig.backlogSizeBytes());
        trim();
    }

    /** Sets whether this node is itself a replica. */
    void role(boolean nowFollowing) {
        following = nowFollowing;
        ticksSincePromotion = 0;
    }

    void retainAll(boolean all) {
        retainsAll = all;
        trim();
    }

    /** Retains the stream from this position onwards until {@link #unpin}. */
    void pin(long position) {
        pinned = position;
    }

    void unpin() {
        pinned = -1;
    }

    // ------------------------------------------------------------------ disconnected replicas

    void left(ServedReplica replica) {
        departed.left(replica.name, replica.ackOffset, node.nowMillis());
    }

    void returned(ServedReplica replica) {
        departed.returned(replica.name);
    }

    /** Forgets all disconnected replicas, because they cannot resume after a change of replication history. */
    void forgetDeparted() {
        departed.clear();
    }

    // ------------------------------------------------------------------ retention

    void trim() {
        trimTo(Long.MAX_VALUE);
    }

    /** Trims the backlog. For partial resyncs, it keeps at most this many bytes, within repl-backlog-size and repl-backlog-max-size. */
    void trimTo(long retainedBytesMax) {
        Backlog backlog = node.history().backlog();
        if (backlog != null) {
            long wanted =
                    Math.max(wantedFrom(backlog), backlog.end() - Math.min(retainedBytesMax, config.backlogMaxBytes()));
            backlog.trim(Math.min(neededFrom(backlog), wanted));
        }
        report();
    }

    /** Returns the earliest position that a connected replica or a pending snapshot still needs. */
    private long neededFrom(Backlog backlog) {
        long needed = pinned >= 0 ? Math.min(pinned, backlog.end()) : backlog.end();
        for (int i = 0; i < replicas.all().size(); i++) {
            needed = Math.min(needed, replicas.all().get(i).neededFrom(backlog.end()));
        }
        return needed;
    }

    /**
     * Returns the earliest position worth retaining beyond repl-backlog-size. This covers
     * bytes that connected replicas have not acknowledged, bytes that disconnected replicas would need to resume, and
     * writes that no other node has received.
     */
    private long wantedFrom(Backlog backlog) {
        long end = backlog.end();
        if (config.backlogMaxBytes() <= config.backlogSizeBytes()) {
            return end;
        }
        long wanted = retainsAll ? 0 : departed.neededFrom(end);
        for (int i = 0; i < replicas.all().size(); i++) {
            ServedReplica replica = replicas.all().get(i);
            if (replica.state().hasData() && replica.ackOffset > 0) {
                wanted = Math.min(wanted, replica.ackOffset);
            }
        }
        if (!following && node.history().sharedOffset() >= 0) {
            wanted = Math.min(wanted, node.history().sharedOffset());
        }
        if (following && node.history().savedOffset() >= 0) {
            // After a power failure, the master's AOF may lack its last two seconds. Keep them so that it can recover
            // them.
            wanted = Math.min(wanted, recentEnds[0]);
        }
        if (node.history().isQuorumMember() && ticksSincePromotion < RECONNECT_TICKS) {
            // After a failover, another node may lack the last writes, and its full sync would block all commits.
            wanted = Math.min(wanted, recentEnds[0]);
        }
        return wanted;
    }

    /**
     * Runs once per second. Forgets replicas that have been disconnected for longer than repl-backlog-ttl, and frees
     * the backlog of a master that has had no replicas for that long.
     *
     * @param mayFree false if a full sync is about to need the backlog
     */
    void tick(boolean mayFree) {
        if (!following && ticksSincePromotion < RECONNECT_TICKS) {
            ticksSincePromotion++;
        }
        int last = recentEnds.length - 1;
        if (recentEnds[last] != node.history().offset()) {
            System.arraycopy(recentEnds, 1, recentEnds, 0, last);
            recentEnds[last] = node.history().offset();
        }
        long ttlMillis = config.backlogTtlSeconds() * 1000L;
        if (ttlMillis == 0) {
            return;
        }
        long now = node.nowMillis();
        departed.forget(now - ttlMillis);
        if (mayFree
                && !following
                && replicas.all().isEmpty()
                && node.history().backlog() != null
                && now - replicas.noneSinceMillis() > ttlMillis) {
            node.history().free();
            node.store().tell(new ToStore.CloseStream());
            node.log().log(
                    INFO,
                    "Replication backlog freed after " + config.backlogTtlSeconds()
                            + " seconds without connected replicas.");
            report();
        }
    }

    // ------------------------------------------------------------------ reports

    /** Reports the backlog's state to the store if it has changed. */
    void report() {
        Backlog backlog = node.history().backlog();
        boolean active = backlog != null;
        long first = backlog == null ? 0 : backlog.firstByteOffset();
        long memory = backlog == null ? 0 : backlog.memoryBytes();
        long retained = backlog == null ? 0 : backlog.bytesBefore(neededFrom(backlog));
        if (active != reportedActive
                || first != reportedFirst
                || memory != reportedMemory
                || retained != reportedRetained) {
            reportedActive = active;
            reportedFirst = first;
            reportedMemory = memory;
            reportedRetained = retained;
            node.store()
                    .tell(
                            backlog == null
                                    ? ToStore.BacklogState.NONE
                                    : new ToStore.BacklogState(
                                            true,
                                            first,
                                            memory,
                                            retained,
                                            backlog.roomUntil(),
                                            Backlog.BLOCK_BYTES_MIN));
        }
    }
}
