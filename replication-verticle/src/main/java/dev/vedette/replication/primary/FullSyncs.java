package dev.vedette.replication.primary;

import static dev.vedette.replication.node.ServerServices.reason;
import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication.SnapshotChunk;
import dev.vedette.bus.local.ToReplication.SnapshotDone;
import dev.vedette.bus.local.ToStore;
import dev.vedette.bus.local.ToStore.SnapshotTarget;
import dev.vedette.replication.backlog.Backlog;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.rdb.ReplicaProfile;
import dev.vedette.wire.rdb.ServerVersion;
import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs full syncs for replicas that cannot do a partial resync.
 *
 * <p>Only one {@link SyncSnapshot} runs at a time. It serves all replicas that are waiting for the same contents at its
 * snapshot point. Later replicas can join an unfinished disk snapshot; otherwise they wait for the next one. {@link
 * ServedReplica.State} tracks each replica's progress, and a backlog cursor retains its stream from the snapshot point on.
 */
final class FullSyncs {

    /**
     * The flow-control window: the maximum snapshot bytes in flight between the store and the slowest replica's socket.
     */
    private static final long WINDOW_BYTES = 1024 * 1024;

    private final ServerServices node;
    private final Replicas replicas;
    private final BacklogKeeper backlogs;
    private final Consumer<ServedReplica> online;
    private ReplicationConfig config;

    private boolean following;
    /** True while a request to open the change stream is pending. */
    private boolean opening;

    private @Nullable SyncSnapshot snapshot;
    private long lastSnapshotId;
    private long delayTimer = -1;

    /** @param online called when a replica is ready to receive the stream */
    FullSyncs(
            ServerServices node,
            Replicas replicas,
            BacklogKeeper backlogs,
            ReplicationConfig config,
            Consumer<ServedReplica> online) {
        this.node = node;
        this.replicas = replicas;
        this.backlogs = backlogs;
        this.config = config;
        this.online = online;
    }

    void configure(ReplicationConfig newConfig) {
        config = newConfig;
        startIfDue();
    }

    /** Sets whether this node is itself a replica. */
    void role(boolean nowFollowing) {
        following = nowFollowing;
    }

    /** Returns true while the change stream is being opened for a replica. */
    boolean isOpening() {
        return opening;
    }

    // ------------------------------------------------------------------ waiting replicas

    /**
     * Assigns a replica in state WAIT_START to the current or next snapshot. Opens the change stream first if
     * necessary.
     */
    void assignSnapshot(ServedReplica replica) {
        if (node.history().backlog() == null) {
            open();
            return;
        }
        if (replica.state() != ServedReplica.State.WAIT_START) {
            return;
        }
        SyncSnapshot current = snapshot;
        if (current == null) {
            if (config.disklessSync() && replica.link.eof() && config.disklessSyncDelaySeconds() > 0) {
                node.log().log(INFO, "Delay next BGSAVE for diskless SYNC");
                startIfDue();
            } else {
                start();
            }
        } else if (!current.isCut()) {
            node.log().log(DEBUG, "Replica " + replica.name + " is waiting for the snapshot that is starting");
        } else if (replica.link.counted() && current.replicas.stream().allMatch(other -> other.link.committedOnly())) {
            // Commits may be waiting for this replica, and a distant standby can be slow. The last close starts the
            // next snapshot.
            List.copyOf(current.replicas).forEach(replicas::close);
        } else if (current.target == SnapshotTarget.STREAM) {
            node.log().log(INFO, "Current BGSAVE has socket target. Waiting for next BGSAVE for SYNC");
        } else if (replica.link.contents() == current.contents && canJoin(current) && !replica.link.counted()) {
            // In quorum mode, the snapshot must have every write that was confirmed before the replica connected.
            join(current, replica);
            node.log().log(INFO, "Waiting for end of BGSAVE for SYNC");
        } else {
            node.log().log(INFO, "Can't attach the replica to the current BGSAVE. Waiting for next BGSAVE for SYNC");
        }
    }

    private void open() {
        if (opening) {
            return;
        }
        opening = true;
        node.store().<StreamIdentity>ask(new ToStore.OpenStream(!following)).onComplete(answer -> {
            opening = false;
            if (answer.failed()) {
                node.log().log(
                        WARNING, "Could not open the replication stream for a full sync: " + reason(answer.cause()));
                failWaiting();
                return;
            }
            StreamIdentity at = answer.result();
            node.history().open(at);
            node.log().log(
                    INFO,
                    "Replication backlog created, my new replication IDs are '" + at.replid() + "' and '" + at.replid2()
                            + "'");
            backlogs.report();
            replicas.copy().forEach(this::assignSnapshot);
        });
    }

    /** Returns true if the replica is waiting for a snapshot with these contents. */
    private static boolean waitsFor(SnapshotContents contents, ServedReplica replica) {
        return replica.state() == ServedReplica.State.WAIT_START && replica.link.contents() == contents;
    }

    /** Returns the contents that the longest-waiting replica requested, or null if no replica is waiting. */
    private @Nullable SnapshotContents nextContents() {
        for (ServedReplica replica : replicas.all()) {
            if (replica.state() == ServedReplica.State.WAIT_START) {
                return replica.link.contents();
            }
        }
        return null;
    }

    /**
     * Returns true if the backlog still contains the stream since the snapshot point, under the same replication ID.
     */
    private boolean canJoin(SyncSnapshot current) {
        Backlog backlog = node.history().backlog();
        return backlog != null
                && backlog.covers(current.cutOffset() + 1)
                && current.replid().equals(node.history().identity().replid());
    }

    private void failWaiting() {
        for (ServedReplica replica : replicas.copy()) {
            if (replica.state() == ServedReplica.State.WAIT_START) {
                replicas.send(replica, "-ERR BGSAVE failed, replication can't continue\r\n");
                replicas.close(replica);
            }
        }
    }

    // ------------------------------------------------------------------ starting a snapshot

    /**
     * Starts a snapshot if repl-diskless-sync-delay has elapsed or enough replicas are waiting; otherwise sets a timer.
     */
    void startIfDue() {
        if (snapshot != null || opening || node.history().backlog() == null) {
            return;
        }
        SnapshotContents contents = nextContents();
        if (contents == null) {
            return;
        }
        int waiting = 0;
        boolean urgent = false;
        long firstMillis = Long.MAX_VALUE;
        for (ServedReplica replica : replicas.all()) {
            if (waitsFor(contents, replica)) {
                waiting++;
                urgent |= replica.link.counted() || replica.link.committedOnly();
                firstMillis = Math.min(firstMillis, replica.sinceMillis);
            }
        }
        long dueMillis = firstMillis + config.disklessSyncDelaySeconds() * 1000L - node.nowMillis();
        int enough = config.disklessSyncMaxReplicas();
        if (!config.disklessSync() || urgent || (enough > 0 && waiting >= enough) || dueMillis <= 0) {
            start();
            return;
        }
        if (delayTimer >= 0) {
            node.vertx().cancelTimer(delayTimer);
        }
        delayTimer = node.vertx().setTimer(dueMillis, id -> {
            delayTimer = -1;
            startIfDue();
        });
    }

    private void start() {
        Backlog backlog = node.history().backlog();
        SnapshotContents contents = nextContents();
        if (snapshot != null || backlog == null || contents == null) {
            return;
        }
        boolean allTakeEof = true;
        for (ServedReplica replica : replicas.all()) {
            allTakeEof &= !waitsFor(contents, replica) || replica.link.eof();
        }
        // Stream a filtered snapshot, because the node's own RDB file must stay complete.
        boolean stream = (config.disklessSync() || contents != SnapshotContents.ALL) && allTakeEof;
        node.log().log(INFO, "Starting BGSAVE for SYNC with target: " + (stream ? "replicas sockets" : "disk"));
        SnapshotTarget target = stream ? SnapshotTarget.STREAM : SnapshotTarget.FILE;
        SyncSnapshot next = new SyncSnapshot(++lastSnapshotId, target, contents);
        snapshot = next;
        backlogs.pin(backlog.end());
        long credit = stream ? WINDOW_BYTES : 0;
        node.store()
                .<StreamIdentity>ask(new ToStore.SnapshotRequest(next.id, target, contents, credit))
                .onComplete(answer -> {
                    if (snapshot != next) {
                        return; // already cancelled, and the store has been notified
                    }
                    if (answer.failed()) {
                        over(next);
                        node.log().log(WARNING, "BGSAVE for replication failed: " + reason(answer.cause()));
                        failWaiting();
                    } else {
                        cut(next, answer.result());
                    }
                });
    }

    private void cut(SyncSnapshot current, StreamIdentity at) {
        current.cut(at);
        if (current.target == SnapshotTarget.STREAM) {
            node.log().log(
                    INFO,
                    "Background RDB transfer started by pid "
                            + ProcessHandle.current().pid());
        }
        if (!canJoin(current)) {
            node.log().log(
                    WARNING,
                    "The replication history changed while a snapshot for replicas was starting; restarting the snapshot");
            cancel(current);
            startIfDue();
            return;
        }
        for (ServedReplica replica : replicas.copy()) {
            boolean fits = current.target == SnapshotTarget.FILE || replica.link.eof();
            if (waitsFor(current.contents, replica) && fits) {
                join(current, replica);
            }
        }
        backlogs.unpin();
        if (current.replicas.isEmpty()) {
            cancel(current);
            startIfDue();
            return;
        }
        while (!current.early.isEmpty() && snapshot == current) {
            relay(current, current.early.remove());
        }
    }

    private void join(SyncSnapshot current, ServedReplica replica) {
        Backlog backlog = node.history().backlog();
        if (backlog == null) {
            throw new IllegalStateException("a snapshot without a backlog");
        }
        boolean streamed = current.target == SnapshotTarget.STREAM;
        replica.enter(streamed ? ServedReplica.State.STREAMED : ServedReplica.State.WAIT_FILE);
        replica.cursor = backlog.cursorAt(current.cutOffset());
        current.replicas.add(replica);
        if (!replica.link.bareSync()) {
            boolean warns = replica.link.mayHoldLostData()
                    && ServerVersion.VEDETTE.equals(replica.link.profile().announced());
            String warning = warns ? " " + ReplicaProfile.STARTED_EMPTY : "";
            replicas.send(replica, "+FULLRESYNC " + current.replid() + " " + current.cutOffset() + warning + "\r\n");
        }
        if (streamed) {
            replicas.send(replica, "$EOF:" + current.mark + "\r\n");
        }
        replicas.report(replica);
    }

    private void cancel(SyncSnapshot current) {
        node.store().tell(new ToStore.SnapshotCancel(current.id));
        over(current);
    }

    private void over(SyncSnapshot current) {
        current.over();
        snapshot = null;
        backlogs.unpin();
    }

    // ------------------------------------------------------------------ diskless transfer

    /** Relays a snapshot chunk from the store, or queues it until the snapshot point is known. */
    void chunk(SnapshotChunk chunk) {
        SyncSnapshot current = snapshot;
        if (current == null || current.id != chunk.snapshotId()) {
            chunk.bytes().release(); // belongs to a cancelled snapshot
        } else if (current.isCut()) {
            relay(current, chunk.bytes());
        } else {
            current.early.add(chunk.bytes());
        }
    }

    /** Sends a chunk to all replicas. Its credit returns to the store once every replica's write has completed. */
    private void relay(SyncSnapshot current, ByteBuf bytes) {
        SyncSnapshot.Chunk chunk = new SyncSnapshot.Chunk(current, bytes.readableBytes(), current.replicas.size());
        for (ServedReplica replica : current.replicas.toArray(ServedReplica[]::new)) {
            replica.chunks.add(chunk);
            replicas.send(replica, bytes.retainedDuplicate()).onSuccess(sent -> {
                SyncSnapshot.Chunk taken = replica.chunks.poll(); // null if the replica has disconnected
                if (taken != null) {
                    chunkWritten(taken);
                }
            });
        }
        bytes.release();
    }

    /** Records that one more replica no longer needs the chunk, and returns the credit after the last one. */
    private void chunkWritten(SyncSnapshot.Chunk chunk) {
        if (--chunk.pendingWrites == 0 && snapshot == chunk.snapshot) {
            node.store().tell(new ToStore.SnapshotCredit(chunk.snapshot.id, chunk.bytes));
        }
    }

    // ------------------------------------------------------------------ finishing a snapshot

    /** Handles the completion or failure of the snapshot. */
    void done(SnapshotDone done) {
        SyncSnapshot current = snapshot;
        if (current == null || current.id != done.snapshotId()) {
            return;
        }
        boolean wasCut = current.isCut();
        over(current);
        String error = done.error();
        if (error != null || !wasCut) {
            fail(current, wasCut, error);
        } else if (current.target == SnapshotTarget.STREAM) {
            sendMark(current);
        } else {
            sendFile(current, done.path());
        }
        startIfDue();
    }

    private void fail(SyncSnapshot ended, boolean wasCut, @Nullable String error) {
        node.log().log(WARNING, "Background transfer error: " + error);
        for (ServedReplica replica : ended.replicas.toArray(ServedReplica[]::new)) {
            node.log().log(WARNING, "SYNC failed. BGSAVE child returned an error");
            replicas.close(replica);
        }
        if (!wasCut) {
            failWaiting();
        }
    }

    private void sendMark(SyncSnapshot ended) {
        node.log().log(
                WARNING,
                "Diskless rdb transfer, done reading from pipe, " + ended.replicas.size() + " replicas still up.");
        node.log().log(INFO, "Background RDB transfer terminated with success");
        Buffer mark = Buffer.buffer(ended.mark.getBytes(StandardCharsets.US_ASCII));
        for (ServedReplica replica : ended.replicas.toArray(ServedReplica[]::new)) {
            replicas.send(replica, mark).onSuccess(sent -> markSent(replica));
        }
    }

    private void markSent(ServedReplica replica) {
        if (replica.state() != ServedReplica.State.STREAMED) {
            return; // the replica has disconnected
        }
        node.log().log(
                INFO,
                "Streamed RDB transfer with replica " + replica.name
                        + " succeeded (socket). Waiting for REPLCONF ACK from slave to enable streaming");
        // If an ACK has already arrived, it must be for this transfer, so do not wait for another.
        synced(replica, replica.ackOffset == 0 ? ServedReplica.State.WAIT_ACK : ServedReplica.State.ONLINE);
    }

    private void sendFile(SyncSnapshot ended, @Nullable String path) {
        for (ServedReplica replica : ended.replicas.toArray(ServedReplica[]::new)) {
            if (path == null) {
                node.log().log(WARNING, "SYNC failed. Can't open/stat DB after BGSAVE: no file");
                replicas.close(replica);
            } else {
                replica.enter(ServedReplica.State.SEND_FILE);
                replicas.report(replica);
                new FileTransfer(node, replicas, replica, done -> synced(done, ServedReplica.State.ONLINE)).begin(path);
            }
        }
    }

    private void synced(ServedReplica replica, ServedReplica.State next) {
        if (replica.link.rdbOnly()) {
            node.log().log(
                    INFO,
                    "RDB transfer completed, rdb only replica (" + replica.name + ") should be disconnected asap");
            replicas.close(replica);
            return;
        }
        replica.enter(next);
        replica.ackMillis = node.nowMillis();
        replicas.report(replica);
        node.log().log(INFO, "Synchronization with replica " + replica.name + " succeeded");
        if (next == ServedReplica.State.ONLINE) {
            online.accept(replica);
        }
    }

    /** Removes a disconnected replica, and cancels the snapshot if no other replica needs it. */
    void gone(ServedReplica replica) {
        SyncSnapshot current = snapshot;
        if (current != null) {
            current.replicas.remove(replica);
            boolean wanted = current.isCut()
                    ? !current.replicas.isEmpty()
                    : replicas.all().stream().anyMatch(other -> waitsFor(current.contents, other));
            if (!wanted) {
                if (current.target == SnapshotTarget.STREAM) {
                    node.log().log(WARNING, "Diskless rdb transfer, last replica dropped, killing fork child.");
                }
                cancel(current);
                startIfDue();
            }
        }
        // Writes to this replica may never complete, so stop waiting for them.
        while (!replica.chunks.isEmpty()) {
            chunkWritten(replica.chunks.remove());
        }
    }
}
