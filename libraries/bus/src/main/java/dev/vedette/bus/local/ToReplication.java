package dev.vedette.bus.local;

import dev.vedette.net.HostPort;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.rdb.ReplicaProfile;
import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages from a store verticle to its node's replication verticle, sent to {@link NodeAddresses#replication()}. They
 * are local records and arrive in order.
 *
 * <p>The <em>term</em> is a counter of the node's role changes. Every message about the master link carries its term,
 * and both sides ignore messages from older terms. Bytes from a former master are therefore never applied after a role
 * change.
 */
public sealed interface ToReplication {

    /**
     * The bytes that one event-loop iteration appended to the change stream. Batches are contiguous and are sent only
     * while the stream is open ({@link ToStore.OpenStream}). On a replica, a batch contains the master's bytes after
     * they were applied, so its end is the offset to acknowledge.
     *
     * @param startOffset the stream position before the first byte
     * @param bytes complete RESP-encoded commands; the receiver must release them
     */
    record ChangeBatch(long startOffset, StreamBytes bytes) implements ToReplication {
        /** Returns the stream position after the last byte. */
        public long endOffset() {
            return startOffset + bytes.length();
        }
    }

    /**
     * Sets the node's replication identity. This is the store's first message. It is sent again after a promotion, a
     * new replication ID, a full sync or a load from disk.
     *
     * @param continues true if the backlog remains valid under the new identity (a promotion, or +CONTINUE with a new
     *     ID); false if it must be discarded
     * @param dropReplicas true if connected replicas must reconnect and send PSYNC again
     * @param open true if the stream is open; a missing backlog is then created at the identity's offset
     */
    record IdentityChanged(StreamIdentity identity, boolean continues, boolean dropReplicas, boolean open)
            implements ToReplication {}

    /**
     * Hands over the socket of a client that sent PSYNC or SYNC, with its REPLCONF options. The store has removed its
     * handlers and has not replied. It keeps the client in CLIENT LIST until {@link ToStore.ReplicaGone}, and may close
     * the socket for CLIENT KILL.
     *
     * @param clientId the client's ID in CLIENT LIST
     * @param socket now owned by the receiver; its callbacks still run on the store's event loop
     * @param unread any bytes that followed the PSYNC command in the same read
     * @param host the replica's address in INFO: REPLCONF ip-address if given, otherwise the peer address
     * @param listeningPort REPLCONF listening-port, or 0 if not given
     * @param eof REPLCONF capa eof: the replica supports diskless transfers
     * @param psync2 REPLCONF capa psync2: the replica supports +CONTINUE with a replication ID
     * @param bareSync true for the SYNC command, which gets no +FULLRESYNC line and sends no REPLCONF ACK
     * @param replid the requested replication ID; {@code ?} for a first sync
     * @param offset the first byte needed (the replica's offset + 1); -1 for a first sync
     * @param rdbOnly REPLCONF rdb-only 1: close the connection after the RDB transfer
     * @param contents the selection made by REPLCONF rdb-filter-only; anything but ALL is sent diskless and requires
     *     {@code eof}
     * @param profile the replica's version, and the features that it needs for a full sync
     * @param counted REPLCONF QUORUM: the replica gets each {@link RequestConfirmation}. Clients may be waiting for it,
     *     so nothing is delayed to save bandwidth
     * @param mayHoldLostData true if this master has just started empty, and the replica has another replication history
     * @param committedOnly true for a reader that gets the stream only up to {@link Committed}. It is not reported as a replica
     */
    record ReplicaLink(
            long clientId,
            NetSocket socket,
            Buffer unread,
            String host,
            int listeningPort,
            boolean eof,
            boolean psync2,
            boolean bareSync,
            String replid,
            long offset,
            boolean rdbOnly,
            SnapshotContents contents,
            ReplicaProfile profile,
            boolean counted,
            boolean mayHoldLostData,
            boolean committedOnly)
            implements ToReplication {}

    /**
     * Starts replicating from this master and closes any previous master link. If sub-replicas must be disconnected, a
     * preceding {@link IdentityChanged} does that.
     *
     * @param term the new term
     * @param failover true to send PSYNC with the FAILOVER argument; the result arrives as {@link
     *     ToStore.FailoverAnswered}
     * @param fenced true in quorum mode: the master must accept this node's {@code CopyIdentity} before PSYNC
     * @param savesLostWrites false if the master is known to have every write that was confirmed to a client
     */
    record Follow(long term, String host, int port, boolean failover, boolean fenced, boolean savesLostWrites)
            implements ToReplication {
        /** Follows a master by plain replication. */
        public Follow(long term, String host, int port, boolean failover) {
            this(term, host, port, failover, false, true);
        }
    }

    /**
     * Connects to the possible targets of a planned failover, and runs the handshake up to PSYNC. The next {@link Follow} with
     * {@code failover} uses its target's connection if that is ready. Each result arrives as {@link ToStore.FailoverPrepared}.
     * Closes the connections of an earlier request.
     */
    record PrepareFailover(List<HostPort> targets) implements ToReplication {}

    /** Closes the master link. The node stays a replica, and has no master until the next {@link Follow}. */
    record Detach(long term) implements ToReplication {}

    /** Sets whether REPLCONF ACK covers only the fsynced part of the stream, because the copy must survive a crash. */
    record AckFsynced(boolean required) implements ToReplication {}

    /** Closes the master link, because the node is a master from this term on. */
    record Unfollow(long term) implements ToReplication {}

    /** Closes the master link and reconnects, after CLIENT KILL TYPE master or a protocol error in the stream. */
    record DropMasterLink(long term, String reason) implements ToReplication {}

    /** The store could not apply a command from the master: drop the link, and with {@code resyncs} reconnect with back-off. */
    record StreamRejected(long term, boolean resyncs) implements ToReplication {}

    /**
     * Retries immediately if the replica is backing off after a failed or refused full sync. Sent when REPLICAOF names
     * the current master.
     */
    record AskMasterNow(long term) implements ToReplication {}

    /**
     * Requests an immediate acknowledgement for REPLCONF GETACK. Sent right after the {@link ChangeBatch} that contains
     * the GETACK.
     */
    record AckNow(long term) implements ToReplication {}

    /** Sets whether this node, as a replica in quorum mode, sends PROMOTABLE in its ACKs. */
    record Promotable(boolean allowed) implements ToReplication {}

    /** Sends REPLCONF CONFIRM to the replicas of a master in quorum mode. The numbers grow, and a later request may replace this one. */
    record RequestConfirmation(long number) implements ToReplication {}

    /** No failover can lose this master's stream up to the offset. Sent only while a reader needs it, and void after a change of role. */
    record Committed(long offset) implements ToReplication {}

    /** Sets whether the backlog keeps all that its limit allows, for readers that may continue at any server. */
    record RetainBacklog(boolean all) implements ToReplication {}

    /** Replies to REPLCONF CONFIRM, which the store has received as a replica in this term. */
    record Confirm(long term, long number) implements ToReplication {}

    /** Reports the last offset that the AOF has fsynced, for REPLCONF ACK's FACK field; -1 if the AOF is off or never fsynced. */
    record SavedUpTo(long offset) implements ToReplication {}

    /**
     * The next chunk of a diskless snapshot ({@link ToStore.SnapshotRequest} with target STREAM).
     *
     * @param bytes an off-heap buffer that the receiver must release
     */
    record SnapshotChunk(long snapshotId, ByteBuf bytes) implements ToReplication {}

    /**
     * Reports that a snapshot completed or failed.
     *
     * @param error the cause of the failure, or null on success
     * @param path the finished RDB file for target FILE, otherwise null
     */
    record SnapshotDone(
            long snapshotId,
            @Nullable String error,
            @Nullable String path) implements ToReplication {}

    /** A restarted master, connected as this client, requests the stream after this offset to recover its AOF tail. */
    record TailWanted(long clientId, String replid, long offset) implements ToReplication {}

    /** The complete replication settings, sent at startup and after each CONFIG SET. */
    record ConfigChanged(ReplicationConfig config) implements ToReplication {}

    /** The node is shutting down: flush the remaining stream to the replicas, then close all links. */
    record Closing() implements ToReplication {}

    /** Replaces the output limits of {@linkplain ReplicaLink#counted counted} replicas with one hard limit; 0 restores them. */
    record LagLimit(long bytes) implements ToReplication {}

    /**
     * The machine's memory is running out, so the backlog must shrink. Repeated while that lasts.
     *
     * @param lagBytesMax how far a replica may stay behind, unless repl-backlog-size is larger
     * @param exhausted true if the stream has grown beyond the limit; false if a cache is about to reject writes
     */
    record MemoryShort(long lagBytesMax, boolean exhausted) implements ToReplication {}
}
