package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ReplicaSocket;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.store.state.change.ReplicationState;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Sends records to the replication verticle, in order with the changes made before them. Runs on the store's event
 * loop.
 */
public final class ReplicationOutbox {

    private final ReplicationState replication;
    private final ChangeStream changes;
    private final Consumer<ToReplication> out;
    private final LongPredicate isAhead;
    private final ChangeStream.Reader sendBatch;
    /** Changes that the AOF does not have yet, and the records queued after them. */
    private final Deque<ToReplication> held = new ArrayDeque<>();

    private boolean ackWanted;
    private Runnable onRejected = () -> {};
    private Consumer<NetSocket> onHangUp = socket -> {};

    /**
     * @param isAhead tests whether sending the stream up to an offset would put replicas ahead of this server's AOF
     * @param out delivers a record to the replication verticle
     */
    public ReplicationOutbox(
            ReplicationState replication, ChangeStream changes, LongPredicate isAhead, Consumer<ToReplication> out) {
        this.replication = replication;
        this.changes = changes;
        this.out = out;
        this.isAhead = isAhead;
        this.sendBatch = (start, bytes) -> {
            if (replication.isStreamKept()) {
                held.add(new ToReplication.ChangeBatch(start, bytes.retain()));
            }
        };
    }

    /** Sends all pending changes without waiting for the AOF. */
    public void sendChanges() {
        changes.take(sendBatch);
        while (!held.isEmpty()) {
            out.accept(held.remove());
        }
    }

    /** Sends the pending changes as soon as the AOF has them. */
    public void sendPersistedChanges() {
        changes.take(sendBatch);
        release();
    }

    /** Sends the held records that no longer have to wait for the AOF. */
    void release() {
        while (!held.isEmpty()
                && !(held.peek() instanceof ToReplication.ChangeBatch batch && isAhead.test(batch.endOffset()))) {
            out.accept(held.remove());
        }
    }

    /** Returns the sequence number at which the changes that wait for the AOF begin, or Long.MAX_VALUE if none wait. */
    long firstHeldSequence() {
        return held.peek() instanceof ToReplication.ChangeBatch batch
                ? changes.sequence() - (changes.offset() - batch.startOffset())
                : Long.MAX_VALUE;
    }

    /** Sends a record after all changes made so far. */
    public void tell(ToReplication record) {
        changes.take(sendBatch);
        held.add(record);
        release();
    }

    /** Sends a record ahead of the pending changes, which stay one batch for the AOF. */
    public void tellAtOnce(ToReplication record) {
        out.accept(record);
    }

    /**
     * Reports the fsynced offset. The report overtakes later changes, or the master would wait for their fsync too. It
     * stays behind any other record, which may change the history that the offset belongs to.
     */
    void tellSaved(long offset) {
        ToReplication saved = new ToReplication.SavedUpTo(offset);
        release();
        if (held.stream()
                .allMatch(record ->
                        record instanceof ToReplication.ChangeBatch || record instanceof ToReplication.AckNow)) {
            tellAtOnce(saved);
        } else {
            tell(saved);
        }
    }

    /** Returns the current replication IDs and offset. */
    public StreamIdentity identity() {
        return replication.identity(changes.offset());
    }

    /**
     * Sends the current replication IDs and offset.
     *
     * @param continues whether the existing backlog is valid under them
     * @param dropReplicas whether replicas must reconnect
     */
    public void sendIdentity(boolean continues, boolean dropReplicas) {
        tell(new ToReplication.IdentityChanged(identity(), continues, dropReplicas, replication.isStreamKept()));
    }

    /** Notes that the master sent REPLCONF GETACK. */
    public void acknowledgementWanted() {
        ackWanted = true;
    }

    /**
     * Requests the acknowledgement if the master asked for one. Call after the GETACK bytes are in the change stream.
     */
    public void acknowledgeIfWanted() {
        if (ackWanted) {
            ackWanted = false;
            tell(new ToReplication.AckNow(replication.term()));
        }
    }

    /**
     * Gives up the master's history because one of its commands could not be applied, and requests a full sync.
     *
     * @param partlyApplied whether the command or its transaction has changed data, which then matches no offset
     */
    public void rejectMasterStream(String command, boolean partlyApplied) {
        sendPersistedChanges();
        replication.reject(command, changes.offset(), partlyApplied);
        tell(new ToReplication.StreamRejected(replication.term(), replication.stoppedReason() == null));
        sendIdentity(false, true);
        onRejected.run();
    }

    /** Sets the action that runs after {@link #rejectMasterStream}. */
    public void onRejected(Runnable action) {
        onRejected = action;
    }

    /** Drops the link to the master, after a protocol error or CLIENT KILL. The replica then reconnects. */
    public void dropMasterLink(String reason) {
        NetSocket socket = replication.masterSocket();
        if (socket == null) {
            tell(new ToReplication.DropMasterLink(replication.term(), reason));
        } else {
            replication.forgetMasterSocket();
            ReplicaSocket.hangUp(socket); // close now, in case the next command blocks this server
            onHangUp.accept(socket);
        }
    }

    /** Sets the action that receives the socket that {@link #dropMasterLink} has closed. */
    void onHangUp(Consumer<NetSocket> action) {
        onHangUp = action;
    }
}
