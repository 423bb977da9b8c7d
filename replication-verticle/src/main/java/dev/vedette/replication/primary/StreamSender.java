package dev.vedette.replication.primary;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.replication.backlog.Backlog;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.rdb.Requirement;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends the stream from the backlog to online replicas, and disconnects those that exceed their output limits. */
final class StreamSender {

    /** The maximum number of bytes queued in one replica's channel. */
    private static final long WINDOW_BYTES = 1024 * 1024;

    private static final int SLICE_BYTES_MAX = 256 * 1024;

    private final ServerServices node;
    private final Replicas replicas;
    private final Compatibility compatibility;
    /** The names of the replicas that were disconnected for lack of memory, until they are online again. */
    private final Set<String> syncsGivenUp = new HashSet<>();

    private ReplicationConfig config;
    /** The backlog's end position at the last check of the output limits. */
    private long limitedEnd;

    private long lagLimitBytes;
    private long newestConfirmation;
    private long committedOffset;

    StreamSender(ServerServices node, Replicas replicas, Compatibility compatibility, ReplicationConfig config) {
        this.compatibility = compatibility;
        this.node = node;
        this.replicas = replicas;
        this.config = config;
    }

    void configure(ReplicationConfig newConfig) {
        config = newConfig;
    }

    void setLagLimit(long bytes) {
        lagLimitBytes = bytes;
    }

    /** Sends REPLCONF CONFIRM to the replicas that support it, after the bytes that are in the backlog now. */
    void requestConfirmation(long number) {
        newestConfirmation = number;
        sendToAll();
    }

    /** Lets the readers of committed changes have the stream up to this offset. */
    void committed(long offset) {
        committedOffset = offset;
        sendToAll();
    }

    /** Sends new backlog bytes to all replicas and checks their output limits. */
    void sendToAll() {
        for (int i = 0; i < replicas.all().size(); i++) {
            send(replicas.all().get(i));
        }
        enforceLimits();
    }

    /** Sends as much as the replica's window allows. Write completions send the rest. */
    void send(ServedReplica replica) {
        Backlog.Cursor cursor = replica.cursor;
        if (cursor == null
                || replica.state() != ServedReplica.State.ONLINE
                || replica.link.rdbOnly()
                || replica.pumping) {
            return;
        }
        syncsGivenUp.remove(replica.name);
        replica.pumping = true;
        while (mayQueue(replica, cursor)) {
            do {
                queue(replica, cursor);
            } while (mayQueue(replica, cursor));
            replica.flush(); // may complete writes and reopen the window
        }
        replica.pumping = false;
        stopAtObstacle(replica, cursor);
    }

    private void stopAtObstacle(ServedReplica replica, Backlog.Cursor cursor) {
        StreamGate gate = replica.gate;
        Requirement obstacle = gate == null || replica.stopped ? null : gate.obstacleAt(cursor.position());
        if (obstacle != null) {
            replica.stopped = true;
            compatibility.stopped(replica, cursor.position(), obstacle, () -> {
                replica.gate = null; // scan the command again, now with the results of the probe
                replica.stopped = false;
                send(replica);
            });
        }
    }

    /** Returns the number of unsent bytes that the replica can apply. */
    private long sendable(ServedReplica replica, Backlog.Cursor cursor) {
        if (replica.link.committedOnly()) {
            return Math.clamp(committedOffset - cursor.position(), 0, cursor.remaining());
        }
        Backlog backlog = node.history().backlog();
        if (replica.meetsAll() || cursor.remaining() == 0 || backlog == null) {
            return cursor.remaining();
        }
        StreamGate gate = replica.gate;
        if (gate == null) {
            gate = new StreamGate(backlog.cursorAt(cursor.position()), replica::meets);
            replica.gate = gate;
        }
        return gate.sendable(cursor.position());
    }

    /** Queues the replica's entire remaining stream, ignoring the window. Used at shutdown. */
    void queueAll(ServedReplica replica) {
        Backlog.Cursor cursor = replica.cursor;
        if (cursor != null && replica.state() == ServedReplica.State.ONLINE) {
            while (sendable(replica, cursor) > 0) {
                queue(replica, cursor);
            }
        }
    }

    private boolean mayQueue(ServedReplica replica, Backlog.Cursor cursor) {
        long beforeRequest = bytesBeforeRequest(replica, cursor);
        return replica.unsentBytes() < WINDOW_BYTES && (beforeRequest == 0 || sendable(replica, cursor) > 0);
    }

    /** Returns how many bytes of the stream precede the replica's next REPLCONF CONFIRM, or a huge number if none is due. */
    private long bytesBeforeRequest(ServedReplica replica, Backlog.Cursor cursor) {
        long newest = replica.link.counted() ? newestConfirmation : 0;
        return replica.confirmations.dueAt(newest, cursor.position() + cursor.remaining()) - cursor.position();
    }

    private void queue(ServedReplica replica, Backlog.Cursor cursor) {
        Consumer<@Nullable Throwable> then = failure -> sent(replica, cursor, failure);
        long beforeRequest = bytesBeforeRequest(replica, cursor);
        if (beforeRequest == 0) {
            replica.writeMessage(replica.confirmations.take(newestConfirmation), node.nowMillis(), then);
            return;
        }
        ByteBuf slice =
                cursor.next((int) Math.min(Math.min(SLICE_BYTES_MAX, beforeRequest), sendable(replica, cursor)));
        if (slice != null) {
            replica.writeStream(slice, node.nowMillis(), then);
        }
    }

    private void sent(ServedReplica replica, Backlog.Cursor cursor, @Nullable Throwable failure) {
        if (failure != null) {
            replicas.close(replica);
            return;
        }
        replica.recordProgress(node.nowMillis());
        if (cursor.remaining() > 0 || bytesBeforeRequest(replica, cursor) == 0) {
            send(replica);
        }
    }

    /**
     * Disconnects replicas whose unsent stream exceeds client-output-buffer-limit. Bytes appended since the previous
     * call are not counted yet, so a single value larger than the limit does not disconnect a fast replica.
     */
    void enforceLimits() {
        Backlog backlog = node.history().backlog();
        if (backlog == null || (config.replicaBufferHardBytes() == 0 && config.replicaBufferSoftBytes() == 0)) {
            return;
        }
        long counted = Math.min(limitedEnd, backlog.end());
        limitedEnd = backlog.end();
        List<ServedReplica> over = null;
        for (int i = 0; i < replicas.all().size(); i++) {
            ServedReplica replica = replicas.all().get(i);
            if (isOver(replica, counted - replica.neededFrom(backlog.end()))) {
                over = over == null ? new ArrayList<>() : over;
                over.add(replica);
            }
        }
        if (over != null) {
            for (ServedReplica replica : over) {
                node.log().log(
                        WARNING,
                        "Client id=" + replica.link.clientId() + " addr=" + replica.name
                                + " closed for overcoming of output buffer limits.");
                replicas.close(replica);
            }
        }
    }

    /**
     * Disconnects replicas whose unsent stream exceeds both the given size and repl-backlog-size, and returns whether there were
     * any. Unless the memory is exhausted, it only gives up a replica's first attempt at a full sync: writes are then rejected
     * during the next one, so that it can finish. Writes already slow down for the replicas of a quorum group.
     */
    boolean disconnectLagging(long lagBytesMax, boolean exhausted) {
        Backlog backlog = node.history().backlog();
        if (backlog == null) {
            return false;
        }
        boolean any = false;
        for (ServedReplica replica : List.copyOf(replicas.all())) {
            long lag = backlog.end() - replica.neededFrom(backlog.end());
            boolean spared = replica.state().hasData() || replica.link.counted() || syncsGivenUp.contains(replica.name);
            if (lag > Math.max(lagBytesMax, config.backlogSizeBytes()) && (exhausted || !spared)) {
                node.log().log(
                        WARNING,
                        "Disconnecting replica " + replica.name + ": the " + (lag >> 20)
                                + " MB that it is behind do not fit in memory. Give this server more memory.");
                syncsGivenUp.add(replica.name);
                replicas.close(replica);
                any = true;
            }
        }
        return any;
    }

    private boolean isOver(ServedReplica replica, long pending) {
        if (lagLimitBytes > 0 && replica.link.counted()) {
            return pending >= lagLimitBytes;
        }
        // A limit below the backlog size would disconnect a replica right after its partial resync was accepted.
        long hard = Math.max(config.replicaBufferHardBytes(), config.backlogSizeBytes());
        boolean over = config.replicaBufferHardBytes() > 0 && pending >= hard;
        if (config.replicaBufferSoftBytes() == 0 || pending < config.replicaBufferSoftBytes()) {
            replica.softLimitSinceMillis = 0;
            return over;
        }
        long now = node.nowMillis();
        if (replica.softLimitSinceMillis == 0) {
            replica.softLimitSinceMillis = now;
        }
        return over || now - replica.softLimitSinceMillis > config.replicaBufferSoftSeconds() * 1000L;
    }
}
