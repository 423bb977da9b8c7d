package dev.vedette.bus.local;

import dev.vedette.net.HostPort;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.rdb.RdbSource;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages from a replication verticle to its node's store verticle, sent to {@link NodeAddresses#store()}. They are
 * local records and arrive in order. Each request documents its reply; a failed request has the cause as its message.
 */
public sealed interface ToStore {

    /**
     * Request: opens the change stream, so that writes advance the offset and produce {@link ToReplication.ChangeBatch}
     * records. Reply: the {@link StreamIdentity} at which the stream opened.
     *
     * @param freshReplid true to generate a new replication ID first, as a master does when it creates a backlog
     */
    record OpenStream(boolean freshReplid) implements ToStore {}

    /**
     * Closes the change stream after repl-backlog-ttl has freed the backlog. The store generates a new replication ID.
     */
    record CloseStream() implements ToStore {}

    /** The destination of a requested snapshot. */
    enum SnapshotTarget {
        /** Diskless: {@link ToReplication.SnapshotChunk} records, limited by flow-control credit. */
        STREAM,
        /** The node's RDB file, as with BGSAVE. */
        FILE
    }

    /**
     * Request: starts a snapshot. The stream must be open. Reply: the {@link StreamIdentity} at the snapshot point. The
     * snapshot contains exactly the changes up to that offset. Later changes arrive as {@link
     * ToReplication.ChangeBatch} records, starting with a SELECT.
     *
     * @param snapshotId a unique ID chosen by the sender
     * @param contents the data to include; must be ALL for target FILE
     * @param creditBytes the initial flow-control credit for target STREAM (see {@link SnapshotCredit})
     */
    record SnapshotRequest(long snapshotId, SnapshotTarget target, SnapshotContents contents, long creditBytes)
            implements ToStore {}

    /** Grants {@code bytes} more flow-control credit to a diskless snapshot. */
    record SnapshotCredit(long snapshotId, long bytes) implements ToStore {}

    /** Cancels a snapshot and deletes its partial output. */
    record SnapshotCancel(long snapshotId) implements ToStore {}

    /**
     * Appends a control command, such as PING or REPLCONF GETACK, to the change stream. It advances the offset like a
     * write. Ignored unless the node is a master with an open stream.
     *
     * @param bytes complete RESP-encoded commands
     */
    record AppendToStream(Buffer bytes) implements ToStore {}

    /** Bytes from the master. The store applies them in order and then forwards them unchanged on its change stream. */
    record ApplyStream(long term, Buffer bytes) implements ToStore {}

    /**
     * Request: discards all {@link ApplyStream} bytes that have not been applied, such as a partial command, a MULTI
     * without EXEC, or input queued while the store is paused or busy. Sent before each PSYNC. Reply: the resulting
     * {@link StreamIdentity}. PSYNC requests the byte after that offset, so no command is applied twice or skipped.
     */
    record StopApplying(long term) implements ToStore {}

    /** Request: identifies this node to its master in quorum mode. Reply: a {@code CopyIdentity}. Fails in another term. */
    record Identify(long term) implements ToStore {}

    /**
     * Request: a barrier with an empty reply, which confirms that the store has received all earlier {@link
     * ApplyStream} messages. It provides backpressure, so that a master cannot flood the event bus.
     */
    record ApplyMark(long term) implements ToStore {}

    /**
     * Request: opens a direct path into the store for this term's stream. Reply: a {@link StreamFeed}. Use it only
     * after the reply to an {@link ApplyMark} that followed the last {@link ApplyStream}.
     */
    record OpenFeed(long term) implements ToStore {}

    /** The state of the link to the master. ROLE shows these names in lowercase. */
    enum LinkState {
        /** Disconnected and waiting to connect. */
        CONNECT,
        /** The TCP connection is being established. */
        CONNECTING,
        /** PING, AUTH, REPLCONF or PSYNC is in progress. */
        HANDSHAKE,
        /** A full sync is being received or loaded. */
        SYNC,
        /** The command stream is being received. INFO shows master_link_status:up. */
        CONNECTED
    }

    /**
     * Reports the master link's state and the progress of a full sync.
     *
     * @param lastIoMillis the Unix time in milliseconds of the last byte from the master; 0 if never
     * @param syncTotalBytes the size of the transfer; 0 if unknown (diskless)
     * @param syncReadBytes the number of bytes received so far
     * @param socket the link's socket, which the store may only close ({@link ReplicaSocket#hangUp}); null if
     *     disconnected
     */
    record MasterLink(
            long term,
            LinkState state,
            long lastIoMillis,
            long syncTotalBytes,
            long syncReadBytes,
            @Nullable NetSocket socket)
            implements ToStore {}

    /**
     * Reports that the master's snapshot is being received into a file. The store may start parsing it early, but must
     * not expose the data. If the transfer completes, a {@link LoadSnapshot} with the same path follows.
     *
     * @param path the file's absolute path
     * @param source reads the file as it grows. Reads block, so they need a dedicated thread. The source reaches EOF
     *     when the transfer completes and throws an {@link java.io.IOException} if it fails. The reader must close it
     */
    record SnapshotArrives(long term, String path, RdbSource source) implements ToStore {}

    /**
     * Request: replaces the dataset with a snapshot from the master. Reply: the new {@link StreamIdentity}, at which
     * the stream is now open. An {@link ToReplication.IdentityChanged} (continues=false, dropReplicas=true) precedes
     * the reply.
     *
     * <p>The store loads into a separate keyspace and swaps atomically, so a failure preserves the old data. If the
     * file's checksum has been verified, the store may instead free the old data first. It reports this with an extra
     * {@code IdentityChanged} that has a new replication ID.
     *
     * <p>Exactly one of {@code path} and {@code source} is non-null.
     *
     * @param path the absolute path of a complete RDB file, which the store now owns
     * @param source a transfer in progress (repl-diskless-load). Reads block, so they need a dedicated thread, and they
     *     throw an {@link java.io.IOException} if the link breaks
     * @param replid the master's replication ID; if it equals the current one, the load may be asynchronous (INFO
     *     async_loading)
     * @param offset the master's offset at the snapshot point
     */
    record LoadSnapshot(
            long term, @Nullable String path, @Nullable RdbSource source, String replid, long offset)
            implements ToStore {}

    /**
     * Adopts the new replication ID from the master's +CONTINUE reply; the current ID becomes replid2. The store
     * responds with {@link ToReplication.IdentityChanged}.
     */
    record AdoptReplid(long term, String replid) implements ToStore {}

    /** Request: counts the keys in all databases. Reply: a {@link Long}. */
    record CountKeys() implements ToStore {}

    /**
     * Request: the master with this replication ID offers a full sync, and may have restarted without its data. Reply: a {@link Long}, the
     * number of keys that the sync must not replace, or 0 if it may start.
     */
    record MasterLostData(long term, String replid, Evidence evidence) implements ToStore {

        /** The evidence that the master has restarted empty less than a minute ago. */
        public enum Evidence {
            /** Only a refusal that has already begun applies. */
            NONE,
            /** Its offsets have restarted, which is too little to justify a failover. */
            SUSPECTED,
            CERTAIN
        }
    }

    /** This master has restarted empty, and a Redis or Valkey replica has no keys at this offset of its replication history. */
    record EmptyCopyFound(String replid, long offset) implements ToStore {}

    /** This master has restarted empty, and a Redis or Valkey replica with this replication ID has data that sentinels can promote. */
    record LastCopyFound(String replid) implements ToStore {}

    /**
     * Request: a full sync is about to replace data that the master may lack. The store replies once it has saved the data or has no need to, and fails
     * the request if the sync must wait.
     *
     * @param tailSaved true if a lost-writes file has every write that the master lacks
     */
    record KeepData(boolean tailSaved) implements ToStore {}

    /** Asks whether the settings and the free disk space allow a lost-writes file of this size. The reply is a {@link Boolean}. */
    record MayKeepWrites(long bytes) implements ToStore {}

    /**
     * Reports that writes missing from the new master were saved to a file before the full sync.
     *
     * @param file the file's name in the node's directory
     * @param writes the number of commands saved
     */
    record LostWrites(String file, long writes) implements ToStore {}

    /**
     * A replica sent a command other than an acknowledgement. The store runs it as that client, and closes the link if
     * the command produces a reply.
     *
     * @param words the command name and arguments, with one byte per char; never empty
     */
    record ReplicaSaid(long clientId, List<String> words) implements ToStore {}

    /** The state of a connected replica. INFO's slaveN lines show these names in lowercase. */
    enum ReplicaStatus {
        /** Waiting for a snapshot, or receiving a diskless one. */
        WAIT_BGSAVE,
        /** Receiving the RDB file. */
        SEND_BULK,
        /** Receiving the stream. */
        ONLINE
    }

    /**
     * Reports a replica's status after it connects, changes state or sends an acknowledgement.
     *
     * @param clientId the ID from {@link ToReplication.ReplicaLink}
     * @param ackOffset the last acknowledged offset; 0 before the first ACK
     * @param savedOffset the offset that the replica's AOF has fsynced, or -1 if it did not report one
     * @param ackMillis the Unix time in milliseconds of the last ACK; before the first ACK, the time it went online
     * @param confirmation the last {@link ToReplication.RequestConfirmation} that the replica has replied to, or 0
     * @param promotable whether the replica's last ACK stated that the voters may promote it
     */
    record ReplicaProgress(
            long clientId,
            String host,
            int port,
            ReplicaStatus status,
            long ackOffset,
            long savedOffset,
            long ackMillis,
            long outputBytes,
            long confirmation,
            boolean promotable)
            implements ToStore {
        /** Reports a replica that takes no part in quorum mode. */
        public ReplicaProgress(
                long clientId,
                String host,
                int port,
                ReplicaStatus status,
                long ackOffset,
                long savedOffset,
                long ackMillis,
                long outputBytes) {
            this(clientId, host, port, status, ackOffset, savedOffset, ackMillis, outputBytes, 0, false);
        }
    }

    /**
     * The response to {@link ToReplication.TailWanted}.
     *
     * @param bytes the missing stream; empty if this node is not ahead, and null if the backlog cannot supply it
     */
    record Tail(long clientId, @Nullable Buffer bytes) implements ToStore {}

    /** Reports that a replica's connection is closed. */
    record ReplicaGone(long clientId) implements ToStore {}

    /**
     * Reports the backlog's state after it was created, trimmed, resized or freed. INFO's repl_backlog_histlen is
     * {@code master_repl_offset - firstByteOffset + 1}.
     *
     * @param active true if a backlog exists
     * @param firstByteOffset repl_backlog_first_byte_offset; 0 without a backlog
     * @param memoryBytes the memory of the backlog, which all replicas share
     * @param retainedBytes the part of that memory kept only for possible partial resyncs, beyond repl-backlog-size and
     *     the unsent bytes
     * @param roomUntil the offset up to which the stream fits into {@code memoryBytes}
     * @param blockBytes the allocation granularity for growth beyond {@code roomUntil}
     */
    record BacklogState(
            boolean active, long firstByteOffset, long memoryBytes, long retainedBytes, long roomUntil, int blockBytes)
            implements ToStore {
        /** The state without a backlog. */
        public static final BacklogState NONE = new BacklogState(false, 0, 0, 0, 0, 1);

        /** Estimates the backlog's memory at {@code offset}, including batches that it has not received yet. */
        public long memoryBytesAt(long offset) {
            long beyond = active ? Math.max(0, offset - roomUntil) : 0;
            return memoryBytes + (beyond + blockBytes - 1) / blockBytes * blockBytes;
        }
    }

    /** The totals for sync_full, sync_partial_ok and sync_partial_err in INFO stats. */
    record SyncCounts(long full, long partialOk, long partialErr) implements ToStore {}

    /**
     * The snapshot and stream bytes transferred since the previous report, for INFO stats.
     *
     * @param receivedBytes bytes received from the master
     * @param sentBytes bytes sent to replicas
     */
    record Traffic(long receivedBytes, long sentBytes) implements ToStore {}

    /** Reports that a target of {@link ToReplication.PrepareFailover} would accept its promotion, or why it would not. */
    record FailoverPrepared(HostPort target, @Nullable String refusal) implements ToStore {
        /** A temporary refusal, after which the target is probed again. The target appends it to its reply. */
        public static final String LOADING_INDEXES = " The search indexes are still being built.";
    }

    /** Reports the other node's reply to {@code PSYNC ... FAILOVER}. */
    record FailoverAnswered(long term, boolean accepted, String answer) implements ToStore {}
}
