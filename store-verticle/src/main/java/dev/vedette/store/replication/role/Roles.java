package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ReplicaSocket;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore;
import dev.vedette.commands.CommandFlag;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.MasterAddress;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.Session;
import dev.vedette.syntax.RandomId;
import dev.vedette.topology.Lineage;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Switches this server between master and replica, and maintains its replication IDs.
 *
 * <pre>
 *   master --REPLICAOF host port--> replica   the ID and offset stay, so a partial resync is possible
 *   replica --REPLICAOF NO ONE--> master      a new ID; the old one stays valid up to the current offset
 * </pre>
 *
 * <p>A replica with local writes drops the old ID at promotion. Runs on the store's event loop.
 */
public final class Roles {

    /** Executes the master's stream. */
    public interface MasterFeed {
        /** Discards received but unapplied bytes: an incomplete command, or a transaction without its EXEC. */
        void reset();

        /** Called when the link to the master goes up or down. */
        void linked(boolean up);
    }

    static final String UNBLOCKED =
            "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)";

    private static final byte[] SENTINELS = "__sentinel__:hello".getBytes(StandardCharsets.US_ASCII);

    public final EmptyMasterPolicy emptyMaster;

    private final Instance instance;
    private final Dataset dataset;
    private final ClientState clients;
    private final Applications applications;
    private final FormerMaster formerMaster;
    private final ReplicationOutbox outbox;
    private final ReplicaLocalExpiry localExpiry;
    private final ProcessPauseGuard pauseGuard;
    private final MasterFeed feed;
    private final Consumer<Boolean> onRole;
    private Runnable cancelLoad = () -> {};
    /** The last master link known to be closed. Reports that were sent before it closed may still arrive. */
    private @Nullable NetSocket closedSocket;

    /**
     * The server starts as a master without replicas.
     *
     * @param feed executes the master's stream
     * @param onRole called on each role change, with true for replica
     */
    public Roles(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            Dispatcher dispatcher,
            ReplicationOutbox outbox,
            ReplicaLocalExpiry localExpiry,
            ProcessPauseGuard pauseGuard,
            MasterFeed feed,
            Consumer<Boolean> onRole) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        applications = new Applications(clients.registry, dispatcher);
        formerMaster = new FormerMaster(instance, dataset, applications);
        emptyMaster = new EmptyMasterPolicy(instance, dataset, formerMaster, this::notifySentinels);
        clients.pubSub.onHello(formerMaster::hello);
        this.outbox = outbox;
        this.localExpiry = localExpiry;
        this.pauseGuard = pauseGuard;
        this.feed = feed;
        this.onRole = onRole;
        outbox.onHangUp(this::linkClosed);
    }

    /** Returns whether this is a master with clients that use blocking pops, and that can find its successor. */
    public boolean hasWorkers() {
        return !replication().isReplica()
                && !replication().replicas().isEmpty()
                && (dataset.control.isManaged() || formerMaster.isMonitored())
                && clients.registry.all().stream().anyMatch(client -> client.lastCommandHas(CommandFlag.BLOCKING_POP));
    }

    private ReplicationState replication() {
        return dataset.replication;
    }

    // ------------------------------------------------------------------ the role

    /**
     * Restores the replication position that was saved with the loaded data.
     *
     * @param localWrites whether the data includes writes that clients made on a replica
     * @param recent the stream bytes just before {@code offset}, which seed the backlog for lagging replicas
     */
    public void restore(String replid, long offset, boolean localWrites, byte[] recent) {
        dataset.changes.setLocalWrites(localWrites && instance.config.master() != null);
        if (instance.config.master() == null && localWrites) {
            replication().renew();
        } else if (instance.config.master() == null) {
            // Replicas up to this offset can resume. A new ID keeps replicas that are further ahead from doing so.
            replication().restore(RandomId.next(), replid, offset + 1);
        } else {
            replication().restore(replid, StreamIdentity.NO_REPLID, -1);
        }
        dataset.changes.open(offset - recent.length);
        replication().keepStream();
        outbox.sendIdentity(false, false);
        dataset.changes.append(recent, 0, recent.length);
        dataset.changes.forgetSelected();
        outbox.sendChanges();
    }

    /**
     * Publishes the replication position of the loaded data, and takes the configured role.
     *
     * @param connect false if a replica must not connect to its master yet
     */
    public void begin(boolean connect) {
        replication().setStartedEmpty(dataset.keyspace.size() == 0);
        emptyMaster.started();
        outbox.sendIdentity(replication().isStreamKept(), false);
        MasterAddress master = instance.config.master();
        if (master != null) {
            turnTo(master.host(), master.port());
            emptyMaster.resumeRefusal();
            onRole.accept(true);
            outbox.tell(
                    connect
                            ? new ToReplication.Follow(replication().term(), master.host(), master.port(), false)
                            : new ToReplication.Detach(replication().term()));
        }
    }

    /** Becomes a replica of the given master. With {@code byFailover}, PSYNC asks that server to promote itself. */
    public void follow(String host, int port, boolean byFailover) {
        becomeReplica(host, port, dataset.control.isManaged() || byFailover && formerMaster.isMonitored());
        outbox.tell(new ToReplication.Follow(replication().term(), host, port, byFailover));
    }

    /** Becomes a replica of the given master, as a client has requested with REPLICAOF. */
    public void followOnRequest(String host, int port, Session requester) {
        becomeReplica(host, port, requester.isSentinel());
        if (!requester.isSentinel()) {
            emptyMaster.masterChosenByClient();
        }
        outbox.tell(new ToReplication.Follow(replication().term(), host, port, false));
    }

    /**
     * Becomes a replica in quorum mode, which follows the given master only while that leads the map's epoch.
     *
     * @param mayLoseWrites false if no write that only this server has was ever confirmed to a client
     */
    public void followFenced(String host, int port, boolean mayLoseWrites) {
        becomeReplica(host, port, true);
        if (dataset.changes.hasLocalWrites()) {
            abandonHistory(); // this data is not a copy of the master's
        }
        outbox.tell(new ToReplication.SavedUpTo(dataset.appendOnly.progress.reportedOffset()));
        outbox.tell(new ToReplication.Follow(replication().term(), host, port, false, true, mayLoseWrites));
    }

    /** Closes a replica's link to its master, and opens no other. */
    public void detach() {
        String host = replication().masterHost();
        if (host != null) {
            turnTo(host, replication().masterPort());
            outbox.tell(new ToReplication.Detach(replication().term()));
        }
    }

    /** With {@code discoverable}, clients can find the new master through the sentinels or MOVED, and so get no error. */
    private void becomeReplica(String host, int port, boolean discoverable) {
        boolean wasMaster = !replication().isReplica();
        if (discoverable && wasMaster) {
            formerMaster.demoting(host, port);
        }
        applications.unblock(host, port, discoverable && (!wasMaster || dataset.keyspace.isBySlot()));
        turnTo(host, port);
        if (wasMaster) {
            onRole.accept(true);
            instance.log.log(
                    Level.INFO,
                    "Before turning into a replica, using my own master parameters to synthesize a cached master: I may"
                            + " be able to synchronize with the new master with just a partial transfer.");
            revertToPreviousReplid();
            notifySentinels();
        }
    }

    /**
     * Reverts to the previous replication ID if nothing was written under the current one, as after a restart or a
     * recent promotion. Other nodes know only the previous ID, so this allows a partial resync.
     */
    private void revertToPreviousReplid() {
        ReplicationState state = replication();
        if (state.secondOffset() == dataset.changes.offset() + 1
                && !state.isStreamBypassed()
                && state.replicas().isEmpty()
                && !state.replid2().equals(StreamIdentity.NO_REPLID)) {
            state.restore(state.replid2(), StreamIdentity.NO_REPLID, -1);
            outbox.sendIdentity(true, false);
        }
    }

    private void turnTo(String host, int port) {
        replication().follow(host, port, instance.clock.nowMillis());
        dataset.gate.newEpoch();
        dataset.changes.setReplica(true);
        pauseGuard.end();
        dataset.ackRequests.forget();
        instance.config.setMaster(new MasterAddress(host, port));
        cancelLoad.run();
        feed.reset();
        feed.linked(false);
    }

    public void lead() {
        if (!replication().isReplica()) {
            return;
        }
        if (replication().rejectedCommand() != null) {
            instance.log.log(
                    Level.WARNING,
                    "Promoting an outdated replica: it lacks its master's writes since the "
                            + replication().rejectedCommand() + " that it could not apply."
                            + (replication().isTorn() ? " Its data may hold a part of that transaction." : ""));
        }
        outbox.sendPersistedChanges();
        replication().lead(instance.clock.nowMillis());
        formerMaster.promoted();
        emptyMaster.settled();
        dataset.gate.newEpoch();
        dataset.changes.setReplica(false);
        instance.config.setMaster(null);
        cancelLoad.run();
        feed.reset();
        feed.linked(false);
        localExpiry.clear();
        newHistory();
        outbox.sendIdentity(true, true);
        outbox.tell(new ToReplication.Unfollow(replication().term()));
        onRole.accept(false);
        notifySentinels();
    }

    /** Announces the role on the hello channel. Our sentinels poll INFO at once; Redis's ignore the message. */
    public void notifySentinels() {
        String role = replication().isReplica() ? "slave" : "master";
        clients.pubSub.publish(SENTINELS, ("role:" + role).getBytes(StandardCharsets.US_ASCII));
    }

    private void newHistory() {
        ReplicationState state = replication();
        dataset.changes.forgetSelected();
        if (dataset.changes.hasLocalWrites()) {
            dataset.changes.setLocalWrites(false);
            state.renew();
            instance.log.log(
                    Level.WARNING,
                    "This server has local writes that its former master's other replicas lack, so they need a full sync."
                            + " New replication ID is " + state.replid());
            return;
        }
        String fresh = RandomId.next();
        state.shift(
                dataset.changes.offset(),
                dataset.control.isManaged() ? Lineage.successorId(state.replid(), fresh) : fresh);
        instance.log.log(
                Level.WARNING,
                "Setting secondary replication ID to " + state.replid2() + ", valid up to offset: "
                        + state.secondOffset() + ". New replication ID is " + state.replid());
    }

    // ------------------------------------------------------------------ the link to the master

    /**
     * Detects a closed master link before the replication verticle reports it. Call before showing the link's state.
     */
    public void checkMasterLink() {
        NetSocket socket = replication().masterSocket();
        if (socket != null && !ReplicaSocket.isOpen(socket)) {
            linkClosed(socket);
        }
    }

    private void linkClosed(NetSocket socket) {
        ReplicationState state = replication();
        if (state.isLinkUp()) {
            closedSocket = socket;
            masterLink(new ToStore.MasterLink(
                    state.term(), ToStore.LinkState.CONNECT, state.link().lastIoMillis(), 0, 0, null));
        }
    }

    /** Applies the replication verticle's report of the link state. */
    void masterLink(ToStore.MasterLink report) {
        ReplicationState state = replication();
        if (report.term() != state.term() || !state.isReplica()) {
            return;
        }
        boolean wasUp = state.isLinkUp();
        boolean isUp = report.state() == ToStore.LinkState.CONNECTED;
        if (isUp && closedSocket != null && closedSocket.equals(report.socket())) {
            return;
        }
        state.linkReported(report, instance.clock.nowMillis());
        if (isUp) {
            emptyMaster.settled();
        }
        if (wasUp != isUp) {
            feed.linked(isUp);
        }
    }

    // ------------------------------------------------------------------ the replication history

    /** Registers the action that cancels the current full sync if the role changes. */
    public void loading(Runnable cancel) {
        cancelLoad = cancel;
    }

    /** Opens the change stream for replication, with a new replication ID if requested, and returns the position. */
    public StreamIdentity open(boolean freshReplid) {
        if (!replication().isStreamKept()) {
            if (freshReplid) {
                replication().renew();
            }
            if (dataset.appendOnly.isEnabled()) {
                outbox.sendChanges(); // earlier changes go only to the AOF
            } else {
                dataset.changes.open(dataset.changes.offset());
            }
            replication().keepStream();
        }
        return outbox.identity();
    }

    /** Opens the stream of a master in quorum mode, and asks the replicas to acknowledge its end. */
    public void keepStream() {
        if (!replication().isStreamKept()) {
            open(true);
            outbox.sendIdentity(true, false);
        }
        dataset.ackRequests.askAgain();
    }

    /** Takes an unrelated replication ID and discards the backlog. The next sync is a full one, and reports no lost writes. */
    public void abandonHistory() {
        replication().renew();
        outbox.sendIdentity(false, true);
    }

    /** Gives up the replication history, because the dataset was dropped to make room for a full sync. */
    public void emptied() {
        outbox.sendChanges();
        localExpiry.clear();
        replication().empty();
        dataset.gate.newEpoch();
        outbox.sendIdentity(false, true);
    }

    /** Adopts the master's replication position after a full sync. */
    public StreamIdentity loaded(String replid, long offset, boolean localWrites) {
        outbox.sendChanges();
        localExpiry.clear();
        replication().adopt(replid);
        dataset.gate.newEpoch();
        dataset.changes.setLocalWrites(localWrites);
        dataset.changes.open(offset);
        replication().keepStream();
        outbox.sendIdentity(false, true);
        return outbox.identity();
    }

    /** Ends the replication history, because the backlog was freed after {@code repl-backlog-ttl}. */
    void closeStream() {
        if (dataset.control.hasWriteQuorum()) {
            return; // commits are offsets in the stream, so it must keep counting
        }
        outbox.sendChanges();
        if (!dataset.appendOnly.isEnabled()) {
            dataset.changes.close();
        }
        replication().dropStream();
        outbox.sendIdentity(false, false);
    }
}
