package dev.vedette.replication.replica;

import static dev.vedette.replication.node.ServerServices.reason;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication.Follow;
import dev.vedette.bus.local.ToStore;
import dev.vedette.bus.local.ToStore.LinkState;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.syntax.RandomId;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.resp.LineReader;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One connection to the master, from connect to close. Each reconnect creates a new instance.
 *
 * <pre>
 *   state      | meaning                                              | next
 *   -----------+------------------------------------------------------+-------------------------
 *   CONNECT    | not started, or closed                               | CONNECTING
 *   CONNECTING | the TCP connection is being established              | HANDSHAKE, CONNECT
 *   HANDSHAKE  | PING through PSYNC, and the {@link DataGuard} check  | SYNC, CONNECTED, CONNECT
 *   SYNC       | a {@link FullSync} is in progress                    | CONNECTED, CONNECT
 *   CONNECTED  | the stream is being passed to the store              | CONNECT
 * </pre>
 */
final class MasterLink implements FullSync.Link {

    /** The reason why a link closed. It determines the delay before the next attempt. */
    sealed interface Ending {
        /** The connection or handshake failed. The cause has been logged. */
        record NoLink() implements Ending {}

        /** The master does not lead this node's epoch. The reply has been logged. */
        record Fenced() implements Ending {}

        /** The connection broke in the given state. */
        record Lost(LinkState during, String reason) implements Ending {}

        /** The master sent nothing for repl-timeout in the given state. The timeout has been logged. */
        record Silent(LinkState during) implements Ending {}

        /** The master's snapshot could not be received or loaded. */
        record LoadFailed(String line) implements Ending {}

        /** The master was refused because it is empty. */
        record EmptyMaster(String line) implements Ending {}
    }

    /** The progress of the master's promotion by PSYNC FAILOVER. It outlasts a link. */
    enum Promotion {
        NONE,
        WANTED,
        /** Sent without a reply so far. A later link sends a plain PSYNC, whose reply shows the outcome. */
        SENT
    }

    /** Receives the link's lifecycle events. */
    interface Owner extends FullSync.LoadGate {
        /** Called when the command stream starts or stops. */
        void up(boolean up);

        /** Called when a full sync has completed. */
        void synced();

        /** Called when the link has closed. The store may still be loading its snapshot. */
        void ended(Ending ending);

        Promotion promotion();

        void promotionEntered(Promotion next);
    }

    private final ServerServices node;
    private final ReplicationConfig config;
    private final Follow to;
    private final DataGuard guard;
    private final Owner owner;
    private final Handshake handshake;
    private final LineReader lines = new LineReader();
    private final MasterSocket socket;
    private final MasterStream stream;

    private LinkState state = LinkState.CONNECT;
    private @Nullable FullSync sync;
    /** Buffers input while the full sync is being checked or loaded; null at other times. */
    private @Nullable Buffer held;

    /** True if the master supports only SYNC, and therefore no REPLCONF ACK. */
    private boolean bareSync;

    private boolean sentFailover;
    private long lastIoMillis;

    /** @param prepared a ready connection to the master, or null to open one */
    MasterLink(
            ServerServices node,
            ReplicationConfig config,
            Follow to,
            DataGuard guard,
            Owner owner,
            @Nullable PreparedLink prepared) {
        this.node = node;
        this.config = config;
        this.to = to;
        this.guard = guard;
        this.owner = owner;
        this.handshake = prepared == null ? new Handshake(config, to.fenced(), node.log()) : prepared.handshake;
        this.socket = prepared == null ? new MasterSocket(node.vertx()) : prepared.socket;
        this.stream = new MasterStream(node.store(), to.term());
        this.lastIoMillis = node.nowMillis();
    }

    private boolean isOver() {
        return state == LinkState.CONNECT;
    }

    LinkState state() {
        return state;
    }

    private static Set<LinkState> next(LinkState state) {
        return switch (state) {
            case CONNECT -> Set.of(LinkState.CONNECTING);
            case CONNECTING -> Set.of(LinkState.HANDSHAKE, LinkState.CONNECT);
            case HANDSHAKE -> Set.of(LinkState.SYNC, LinkState.CONNECTED, LinkState.CONNECT);
            case SYNC -> Set.of(LinkState.CONNECTED, LinkState.CONNECT);
            case CONNECTED -> Set.of(LinkState.CONNECT);
        };
    }

    private LinkState allowed(LinkState next) {
        if (!next(state).contains(next)) {
            throw new IllegalStateException("a master's link cannot go from " + state + " to " + next);
        }
        return next;
    }

    private void enter(LinkState next) {
        state = allowed(next);
        progressed();
        if (next == LinkState.CONNECTED) {
            owner.up(true);
        }
    }

    @Override
    public void progressed() {
        FullSync current = sync;
        long total = current == null ? 0 : current.sizeBytes();
        long read = current == null ? 0 : current.readBytes();
        node.store().tell(new ToStore.MasterLink(to.term(), state, lastIoMillis, total, read, socket.socket()));
    }

    // ------------------------------------------------------------------ the connection

    void connect() {
        stream.onDrained(this::resume);
        enter(LinkState.CONNECTING);
        node.log().log(INFO, "MASTER <-> REPLICA sync started");
        if (socket.socket() == null) {
            socket.connect(config, to.host(), to.port(), new Connection());
        } else {
            socket.redirect(new Connection());
            enter(LinkState.HANDSHAKE);
            askPosition();
        }
    }

    private final class Connection implements MasterSocket.Listener {
        @Override
        public void connected() {
            node.log().log(INFO, "Non blocking connect for SYNC fired the event.");
            enter(LinkState.HANDSHAKE);
            socket.send(handshake.begin());
        }

        @Override
        public void notConnected(String reason) {
            node.log().log(WARNING, "Error condition on socket for SYNC: " + reason);
            end(new Ending.NoLink());
        }

        @Override
        public void refused(String reason) {
            if (owner.promotion() == Promotion.SENT) {
                owner.promotionEntered(Promotion.WANTED); // the target has exited, so the failover is aborted
            }
            notConnected(reason);
        }

        @Override
        public void read(Buffer bytes) {
            lastIoMillis = node.nowMillis();
            take(bytes);
        }

        @Override
        public boolean consumesAtOnce() {
            return state == LinkState.CONNECTED && held == null && stream.isDirect();
        }

        @Override
        public void broken(String reason) {
            FullSync current = sync;
            if (current == null || !current.hasAll()) { // a complete snapshot is loaded before reconnecting
                // Input is held only after +FULLRESYNC, so the handshake is over.
                end(new Ending.Lost(held != null && state == LinkState.HANDSHAKE ? LinkState.SYNC : state, reason));
            }
        }
    }

    private void end(Ending ending) {
        boolean wasUp = state == LinkState.CONNECTED;
        end();
        progressed();
        if (wasUp) {
            owner.up(false);
        }
        owner.ended(ending);
    }

    /** Closes the link and aborts any sync, without notifying the owner or the store. Idempotent. */
    void end() {
        if (isOver()) {
            return;
        }
        FullSync current = sync;
        sync = null;
        socket.close();
        stream.end();
        state = allowed(LinkState.CONNECT);
        if (current != null) {
            current.end();
        }
    }

    /** Closes the link and reports it as lost. */
    void drop(String reason) {
        if (!isOver()) {
            end(new Ending.Lost(state, reason));
        }
    }

    // ------------------------------------------------------------------ input

    private void take(Buffer bytes) {
        int at = 0;
        while (at < bytes.length()) {
            Buffer waiting = held;
            if (waiting != null) {
                waiting.appendBuffer(bytes, at, bytes.length() - at);
                return;
            }
            switch (state) {
                case HANDSHAKE -> at = readLine(bytes, at);
                case SYNC -> at += readSnapshot(at == 0 ? bytes : bytes.slice(at, bytes.length()));
                case CONNECTED -> {
                    node.traffic().received(bytes.length() - at);
                    apply(at == 0 ? bytes : bytes.slice(at, bytes.length()));
                    return;
                }
                case CONNECT -> {
                    return; // earlier bytes in this chunk closed the link
                }
                case CONNECTING ->
                    throw new IllegalStateException("received bytes before the connection was established");
            }
        }
    }

    private int readLine(Buffer bytes, int at) {
        String line = lines.next(bytes, at);
        int next = lines.consumed();
        if (lines.overflown()) {
            node.log().log(WARNING, "The master's handshake reply is too long; check that it is a Redis server");
            end(new Ending.NoLink());
        } else if (line != null) {
            step(line);
        }
        return next;
    }

    private int readSnapshot(Buffer bytes) {
        FullSync current = sync;
        if (current == null) {
            throw new IllegalStateException("a snapshot outside of a full synchronization");
        }
        int taken = current.receive(bytes);
        node.traffic().received(taken);
        if (current.hasAll()) {
            hold(); // buffer the stream until the store has loaded the snapshot
        }
        return taken;
    }

    /** Pauses the socket and buffers any further input until {@link #release}. */
    private void hold() {
        if (held == null) {
            held = Buffer.buffer();
            socket.pause();
        }
    }

    private void release() {
        Buffer early = held;
        held = null;
        if (early != null && early.length() > 0) {
            take(early);
        }
        resume();
    }

    @Override
    public void pause() {
        socket.pause();
    }

    @Override
    public void resume() {
        if (held == null && !stream.isFull()) {
            socket.resume();
        }
    }

    // ------------------------------------------------------------------ the handshake

    private void step(String line) {
        handshake.repliedAt(node.nowMillis());
        boolean answersFailover = owner.promotion() == Promotion.SENT && handshake.expectsPsyncAnswer();
        Handshake.Step step = handshake.line(line);
        if (answersFailover) {
            // A keepalive precedes +FULLRESYNC, which may take longer than the handover waits.
            boolean syncs =
                    line.isEmpty() || step instanceof Handshake.Step.Continue || step instanceof Handshake.Step.Full;
            // Only a promoted node continues this history under a new ID. A full sync may come from a restarted one.
            boolean promoted = step instanceof Handshake.Step.Continue next && next.replid() != null;
            boolean accepted = sentFailover ? syncs : promoted;
            owner.promotionEntered(Promotion.NONE);
            node.store().tell(new ToStore.FailoverAnswered(to.term(), accepted, line));
            if (!accepted) {
                end(new Ending.NoLink()); // the store will send the node's new role
                return;
            }
        }
        switch (step) {
            case Handshake.Step.Wait wait -> {}
            case Handshake.Step.Send send -> socket.send(send.bytes());
            case Handshake.Step.AskIdentity ask -> askIdentity();
            case Handshake.Step.Fenced fenced -> end(new Ending.Fenced());
            case Handshake.Step.AskPosition ask -> askPosition();
            case Handshake.Step.Continue go -> continueStream(go.replid());
            case Handshake.Step.Full full -> considerSync(full);
            case Handshake.Step.OldSync old -> {
                bareSync = true;
                socket.send(old.bytes());
                startSync(RandomId.next(), 0); // SYNC provides no replication ID, so generate one
            }
            case Handshake.Step.Retry retry -> end(new Ending.NoLink());
        }
    }

    private void askIdentity() {
        node.store().<CopyIdentity>ask(new ToStore.Identify(to.term())).onComplete(answer -> {
            if (isOver()) {
                return;
            }
            if (answer.succeeded()) {
                socket.send(handshake.identify(answer.result()));
            } else {
                end(new Ending.NoLink()); // the store will send the node's new role
            }
        });
    }

    private void askPosition() {
        node.store().<StreamIdentity>ask(new ToStore.StopApplying(to.term())).onComplete(answer -> {
            if (isOver()) {
                return;
            }
            if (answer.failed()) {
                node.log().log(
                        WARNING, "Could not get the replication offset from the store: " + reason(answer.cause()));
                end(new Ending.NoLink());
                return;
            }
            StreamIdentity mine = answer.result();
            boolean known = mine.offset() > 0 || node.history().everOpen();
            StreamIdentity from = known ? mine : null;
            sentFailover = owner.promotion() == Promotion.WANTED;
            if (sentFailover) {
                owner.promotionEntered(Promotion.SENT);
            }
            socket.send(sentFailover ? handshake.psyncFailover(from, node.nowMillis()) : handshake.psync(from));
        });
    }

    private void continueStream(@Nullable String newReplid) {
        node.log().log(INFO, "MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.");
        if (node.history().backlog() == null) {
            // The data was loaded from disk, so there is no backlog yet. Create one for sub-replicas.
            node.store().<StreamIdentity>ask(new ToStore.OpenStream(false)).onSuccess(at -> {
                if (node.history().backlog() == null) {
                    node.history().open(at);
                }
            });
        }
        if (newReplid != null) {
            node.store().tell(new ToStore.AdoptReplid(to.term(), newReplid));
        }
        enter(LinkState.CONNECTED);
        stream.openFeed();
        if (to.fenced()) {
            acknowledge(); // the master commits nothing until each in-sync copy has acknowledged in this epoch
        }
    }

    // ------------------------------------------------------------------ full sync

    /** Handles +FULLRESYNC. The socket stays paused until {@link DataGuard} allows the sync. */
    private void considerSync(Handshake.Step.Full offer) {
        Future<Void> admitted = guard.admit(config, to, offer);
        if (admitted.succeeded()) {
            startSync(offer.replid(), offer.offset());
            return;
        }
        hold();
        admitted.onComplete(answer -> {
            if (isOver()) {
                return;
            }
            if (answer.succeeded()) {
                startSync(offer.replid(), offer.offset());
            } else if (answer.cause() instanceof DataGuard.EmptyMasterException) {
                end(new Ending.EmptyMaster(reason(answer.cause())));
            } else {
                end(new Ending.LoadFailed(reason(answer.cause())));
            }
        });
    }

    /** Starts the sync as a diskless load or through a file, according to repl-diskless-load. */
    private void startSync(String replid, long offset) {
        if (!"on-empty-db".equals(config.disklessLoad())) {
            sync(replid, offset, !"disabled".equals(config.disklessLoad()));
            return;
        }
        hold();
        node.store().<Long>ask(new ToStore.CountKeys()).onComplete(keys -> {
            if (!isOver()) {
                sync(replid, offset, keys.succeeded() && keys.result() == 0);
            }
        });
    }

    private void sync(String replid, long offset, boolean withoutFile) {
        sync = new FullSync(node, config, to.term(), replid, offset, withoutFile, this, owner);
        enter(LinkState.SYNC);
        release();
    }

    @Override
    public void synced() {
        sync = null;
        owner.synced();
        enter(LinkState.CONNECTED);
        stream.openFeed();
        if (socket.socket() == null) {
            end(new Ending.Lost(state, "connection lost"));
            return;
        }
        acknowledge(); // after a diskless transfer, the master waits for this ACK
        release();
    }

    @Override
    public void loadFailed(String line) {
        if (!isOver()) {
            end(new Ending.LoadFailed(line));
        }
    }

    // ------------------------------------------------------------------ the stream

    private void apply(Buffer bytes) {
        stream.take(bytes);
        if (stream.isFull()) {
            socket.pause();
        }
    }

    /** Sends REPLCONF ACK with the applied offset and, if there is one, the fsynced offset. */
    void acknowledge() {
        if (state == LinkState.CONNECTED && !bareSync) {
            String offset = Long.toString(node.history().acknowledgeableOffset());
            long saved = node.history().savedOffset();
            if (saved < 0) {
                socket.send(Handshake.command("REPLCONF", "ACK", offset));
            } else if (to.fenced() && node.history().isPromotable()) {
                socket.send(Handshake.command("REPLCONF", "ACK", offset, "FACK", Long.toString(saved), "PROMOTABLE"));
            } else {
                socket.send(Handshake.command("REPLCONF", "ACK", offset, "FACK", Long.toString(saved)));
            }
        }
    }

    /** Replies to REPLCONF CONFIRM. The master ignores a number that it has not sent on this link. */
    void confirm(long number) {
        if (state == LinkState.CONNECTED && to.fenced()) {
            socket.send(Handshake.command("REPLCONF", "CONFIRM", Long.toString(number)));
        }
    }

    /** Checks timeouts and sends the periodic ACK or keepalive. Called once per second, with the current repl-timeout. */
    void tick(long timeoutSeconds) {
        long limitMillis =
                owner.promotion() == Promotion.SENT ? Handshake.FAILOVER_VALID_MILLIS : timeoutSeconds * 1000;
        boolean silent = node.nowMillis() - lastIoMillis > limitMillis;
        switch (state) {
            case CONNECT -> {}
            case CONNECTING, HANDSHAKE -> {
                if (silent) {
                    node.log().log(WARNING, "Timeout connecting to the MASTER...");
                    end(new Ending.Silent(state));
                }
            }
            case SYNC -> {
                if (socket.isPaused() || held != null) {
                    // The delay is on this side, so reset the timeout and send a keepalive to the master.
                    lastIoMillis = node.nowMillis();
                    socket.send(Buffer.buffer("\n"));
                } else if (silent) {
                    node.log().log(
                            WARNING,
                            "Timeout receiving bulk data from MASTER... If the problem persists try to set the"
                                    + " 'repl-timeout' parameter in redis.conf to a larger value.");
                    end(new Ending.Silent(state));
                }
            }
            case CONNECTED -> {
                if (silent && !socket.isPaused()) {
                    node.log().log(WARNING, "MASTER timeout: no data nor PING received...");
                    end(new Ending.Lost(state, "timeout"));
                    return;
                }
                acknowledge();
                progressed();
                stream.openFeed();
            }
        }
    }
}
