package dev.vedette.replication.primary;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.ToStore;
import dev.vedette.net.VertxInternals;
import dev.vedette.replication.backlog.Backlog;
import dev.vedette.replication.node.ServerServices;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The set of connected replicas. Writes to them, disconnects them and reports their status to the store. */
final class Replicas {

    /** Notified when a replica disconnects. */
    interface Listener {
        void gone(ServedReplica replica, ServedReplica.State before);
    }

    private final ServerServices node;
    private final List<ServedReplica> all = new ArrayList<>();
    private Listener listener = (replica, before) -> {};
    private boolean closing;
    private long noneSinceMillis;

    Replicas(ServerServices node) {
        this.node = node;
        this.noneSinceMillis = node.nowMillis();
    }

    /** Sets the disconnect listener. */
    void onGone(Listener newListener) {
        listener = newListener;
    }

    /**
     * Returns the live list in connection order. Do not modify it; use {@link #copy} if the loop may close a replica.
     */
    List<ServedReplica> all() {
        return all;
    }

    /** Returns a copy of the list that is safe to iterate while replicas disconnect. */
    List<ServedReplica> copy() {
        return List.copyOf(all);
    }

    void add(ServedReplica replica) {
        all.add(replica);
        report(replica);
    }

    /** Returns when the last replica disconnected, as Unix time in milliseconds. */
    long noneSinceMillis() {
        return noneSinceMillis;
    }

    /** Restarts the repl-backlog-ttl timer, for example after a promotion. */
    void restartBacklogTtl() {
        noneSinceMillis = node.nowMillis();
    }

    // ------------------------------------------------------------------ writing

    Future<Void> send(ServedReplica replica, String line) {
        return send(replica, Buffer.buffer(line.getBytes(StandardCharsets.ISO_8859_1)));
    }

    Future<Void> send(ServedReplica replica, Buffer bytes) {
        return send(replica, VertxInternals.byteBuf(bytes));
    }

    /** Sends and releases the bytes. Disconnects the replica if the write fails. */
    Future<Void> send(ServedReplica replica, ByteBuf bytes) {
        return replica.write(bytes, node.nowMillis()).onComplete(sent -> {
            if (sent.failed()) {
                close(replica);
            } else {
                replica.recordProgress(node.nowMillis());
            }
        });
    }

    /** Sends an error to a replica that has not been added, and closes its connection. */
    void refuse(ServedReplica replica, String error) {
        replica.write(error, node.nowMillis()).onComplete(sent -> replica.hangUp());
    }

    // ------------------------------------------------------------------ disconnecting

    /** Stops logging disconnects, because the node is shutting down. */
    void closing() {
        closing = true;
    }

    /** Disconnects a replica. The caller logs the reason. */
    void close(ServedReplica replica) {
        gone(replica);
        replica.hangUp();
    }

    void closeAll() {
        copy().forEach(this::close);
    }

    /** Removes a replica whose connection is closed, and notifies the store and the listener. Idempotent. */
    void gone(ServedReplica replica) {
        if (replica.isGone()) {
            return;
        }
        ServedReplica.State before = replica.state();
        replica.enter(ServedReplica.State.GONE);
        node.store().tell(new ToStore.ReplicaGone(replica.link.clientId()));
        if (!all.remove(replica)) {
            return;
        }
        if (!closing) {
            node.log().log(WARNING, "Connection with replica " + replica.name + " lost.");
        }
        if (all.isEmpty()) {
            noneSinceMillis = node.nowMillis();
        }
        listener.gone(replica, before);
    }

    // ------------------------------------------------------------------ reports

    /** Reports a replica's status to the store. */
    void report(ServedReplica replica) {
        if (replica.isGone() || replica.link.committedOnly()) {
            return;
        }
        Backlog backlog = node.history().backlog();
        long pending = backlog == null ? 0 : backlog.end() - replica.neededFrom(backlog.end());
        node.store()
                .tell(new ToStore.ReplicaProgress(
                        replica.link.clientId(),
                        replica.link.host(),
                        replica.link.listeningPort(),
                        replica.state().status(),
                        replica.ackOffset,
                        replica.savedOffset,
                        replica.ackMillis,
                        pending,
                        replica.confirmations.confirmed(),
                        replica.promotable));
    }
}
