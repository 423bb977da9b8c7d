package dev.vedette.replication.primary;

import static java.lang.System.Logger.Level.INFO;

import dev.vedette.replication.backlog.Backlog;
import dev.vedette.replication.node.NodeServices;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.bus.ToStore;

/** Decides how much of the stream stays in the backlog, and tells the store what that takes. */
final class BacklogKeeper {

    private final NodeServices node;
    private final Replicas replicas;
    private final DepartedReplicas departed = new DepartedReplicas();
    /** Where the stream ended in each of the last seconds in which it grew, oldest first. */
    private final long[] recentEnds = new long[4];

    private ReplicationConfig config;
    private boolean following;
    /** Position to keep because a snapshot that was asked for will be cut there or later; -1 for none. */
    private long pinned = -1;

    private boolean reportedActive;
    private long reportedFirst = -1;
    private long reportedMemory = -1;
    private long reportedRetained = -1;

    BacklogKeeper(NodeServices node, Replicas replicas, ReplicationConfig config) {
        this.node = node;
        this.replicas = replicas;
        this.config = config;
    }

    void configure(ReplicationConfig newConfig) {
        config = newConfig;
        node.history().resize(newConfig.backlogSizeBytes());
        trim();
    }

    /** Whether the node follows a master itself. */
    void role(boolean nowFollowing) {
        following = nowFollowing;
    }

    /** Keeps everything from that position on until {@link #unpin}. */
    void pin(long position) {
        pinned = position;
    }

    void unpin() {
        pinned = -1;
    }

    // ------------------------------------------------------------------ replicas that may come back

    void left(Replica replica) {
        departed.left(replica.name, replica.ackOffset, node.nowMillis());
    }

    void returned(Replica replica) {
        departed.returned(replica.name);
    }

    /** The data belongs to another history: nobody can go on from where they were. */
    void forgetDeparted() {
        departed.clear();
    }

    // ------------------------------------------------------------------ what stays

    void trim() {
        Backlog backlog = node.history().backlog();
        if (backlog != null) {
            backlog.trim(Math.min(neededFrom(backlog), wantedFrom(backlog)));
        }
        report();
    }

    /** Position of the first byte that has still to be sent, or may have to be when the snapshot under way is over. */
    private long neededFrom(Backlog backlog) {
        long needed = pinned >= 0 ? Math.min(pinned, backlog.end()) : backlog.end();
        for (int i = 0; i < replicas.all().size(); i++) {
            needed = Math.min(needed, replicas.all().get(i).neededFrom(backlog.end()));
        }
        return needed;
    }

    /**
     * Position of the first byte worth keeping beyond repl-backlog-size, as far as repl-backlog-max-size allows: for
     * replicas whose link may be cut before what was sent has arrived, for those that may come back, and for writes that
     * no other node has.
     */
    private long wantedFrom(Backlog backlog) {
        long end = backlog.end();
        if (config.backlogMaxBytes() <= config.backlogSizeBytes()) {
            return end;
        }
        long wanted = departed.neededFrom(end);
        for (int i = 0; i < replicas.all().size(); i++) {
            Replica replica = replicas.all().get(i);
            if (replica.state().hasData() && replica.ackOffset > 0) {
                wanted = Math.min(wanted, replica.ackOffset);
            }
        }
        if (!following && node.history().sharedOffset() >= 0) {
            wanted = Math.min(wanted, node.history().sharedOffset());
        }
        if (following && node.history().savedOffset() >= 0) {
            // In a family with append-only files a power cut may take the last two seconds from the master's.
            wanted = Math.min(wanted, recentEnds[0]);
        }
        return Math.max(wanted, end - config.backlogMaxBytes());
    }

    /**
     * Forgets replicas that left longer ago than repl-backlog-ttl, and frees the backlog of a master that has had none for
     * that time. To be called each second.
     *
     * @param mayFree whether nobody is about to need the backlog
     */
    void tick(boolean mayFree) {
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

    /** Tells the store how the backlog is, when that has changed. */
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
