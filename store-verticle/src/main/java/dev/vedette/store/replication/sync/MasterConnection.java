package dev.vedette.store.replication.sync;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.feed.ClockAnnotation;
import dev.vedette.store.command.feed.CommandFeed;
import dev.vedette.store.command.feed.FailedCommand;
import dev.vedette.store.platform.heap.HeapLimit;
import dev.vedette.store.replication.role.ReplicationOutbox;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.change.ByteQueue;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger.Level;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The internal client that applies the master's replication stream and forwards it, byte for byte, to the change
 * stream. If the link breaks inside a transaction, none of it is applied, and the next PSYNC requests all of it again.
 */
public final class MasterConnection extends CommandFeed implements Roles.MasterFeed {

    /** The number of consecutive full syncs that unsupported commands may cause. */
    private static final int RESYNCS_MAX = 2;

    /** A link that has lasted this long resets that count. */
    private static final long STABLE_LINK_MILLIS = 300_000;

    private final Instance instance;
    private final Dataset dataset;
    private final ClientRegistry registry;
    private final ServerStats stats;
    private final ReplicationOutbox outbox;
    private final Runnable exit;
    private @Nullable Session session;
    private boolean linked;
    private long linkedAtMillis;
    private int resyncs;
    /** Set after a protocol error, so that the rest of that stream is ignored. */
    private boolean ignoring;

    /** The count of changes before the running command or transaction. */
    private long dirtyBefore;

    /** @param exit terminates the server, for {@code propagation-error-behavior panic} */
    public MasterConnection(
            Instance instance,
            Dataset dataset,
            ClientRegistry registry,
            ServerStats stats,
            Dispatcher dispatcher,
            ReplicationOutbox outbox,
            Runnable exit) {
        super(dataset.keyspace, dispatcher, false);
        this.instance = instance;
        this.dataset = dataset;
        this.registry = registry;
        this.stats = stats;
        this.outbox = outbox;
        this.exit = exit;
    }

    @Override
    public Session session() {
        Session present = session;
        if (present == null) {
            present = newSession();
            session = present;
        }
        return present;
    }

    private Session newSession() {
        Session fresh = new Session(registry.nextId(), this, instance.clock.nowMillis());
        fresh.becomeMaster();
        return fresh;
    }

    /** Applies the next bytes of the master's stream. */
    public void apply(Buffer bytes) {
        if (ignoring) {
            return;
        }
        add(bytes);
        instance.clock.tick();
        session().touch(instance.clock.nowMillis());
        resume();
    }

    @Override
    public void resume() {
        dirtyBefore = dataset.persistence.dirty();
        if (run()) {
            dataset.replication.receivedUpTo(dataset.changes.offset() + waitingBytes());
        }
        outbox.acknowledgeIfWanted();
    }

    @Override
    protected boolean takesMessage(Args args) {
        boolean confirm = args.count() == 3 && args.is(0, "replconf") && args.is(1, "confirm") && args.isInteger(2);
        if (confirm) {
            outbox.tellAtOnce(new ToReplication.Confirm(dataset.replication.term(), args.integer(2)));
        }
        return confirm;
    }

    @Override
    protected void ran(byte[] bytes, int from, int to) {
        dataset.changes.append(bytes, from, to - from);
        dirtyBefore = dataset.persistence.dirty();
    }

    @Override
    protected void ranLong(ByteQueue bytes, long count) {
        dataset.changes.append(bytes);
        dirtyBefore = dataset.persistence.dirty();
    }

    @Override
    public long writeTimeMillis(long nowMillis) {
        dataset.changes.annotate(ClockAnnotation.of(nowMillis));
        return nowMillis;
    }

    @Override
    protected boolean tolerates(FailedCommand failure) {
        stats.increment(Counter.UNEXPECTED_ERROR_REPLIES);
        String name = failure.isUnknown() ? "<unknown>" : failure.name().toLowerCase(Locale.ROOT);
        log("== CRITICAL == This replica is sending an error to its master: '" + Errors.withoutCode(failure.error())
                + "' after processing the command '" + name + "'");
        // Local writes make the data differ from the master's on purpose, so a full sync would only destroy them.
        boolean tolerated = failure.isUnderstood() && (failure.isScript() || dataset.changes.hasLocalWrites());
        if (tolerated) {
            dataset.changes.annotate(FailedCommand.EXPECTED);
        }
        return tolerated;
    }

    @Override
    protected void rejected(FailedCommand failure) {
        reset();
        ignoring = true;
        if (!failure.explanation().isEmpty()) {
            log(failure.explanation());
        }
        if (instance.settings().replicaReadOnly
                && !instance.config.getString("propagation-error-behavior").equals("ignore")) {
            log("Exiting, because propagation-error-behavior is set to panic.");
            exit.run();
            return;
        }
        log("This replica could not apply its master's stream at offset "
                + dataset.changes.offset()
                + ". It stops acknowledging and cannot be promoted until a full sync succeeds.");
        boolean partlyApplied = dataset.persistence.dirty() != dirtyBefore;
        if (partlyApplied) {
            log("A part of a transaction has been applied, so reads are refused until then.");
        }
        if (failure.isHeapFull()) {
            // A full sync would drop this copy for one that does not fit either.
            dataset.replication.stop(failure.cause());
            log("Replication is stopped, because " + failure.cause() + ". This replica's data is outdated. "
                    + HeapLimit.REMEDY);
        } else if (isResyncFutile(failure)) {
            resyncs = 0;
            dataset.replication.stop(failure.cause());
            log("Replication is stopped, because Vedette cannot apply " + failure.name()
                    + ". This replica's data is outdated. Stop using that command on the master, then run REPLICAOF "
                    + dataset.replication.masterHost() + " " + dataset.replication.masterPort() + " here.");
        }
        outbox.rejectMasterStream(failure.name(), partlyApplied);
    }

    /**
     * A full sync repairs diverged data, and gets past a rare unknown command, but cannot supply a missing type or index.
     * A node under a controller always resyncs: its master is Vedette, and it refuses REPLICAOF.
     */
    private boolean isResyncFutile(FailedCommand failure) {
        if (failure.isUnderstood() || dataset.control.isManaged()) {
            return false;
        }
        boolean wasStable = linked && instance.clock.nowMillis() - linkedAtMillis > STABLE_LINK_MILLIS;
        resyncs = wasStable ? 1 : resyncs + 1;
        return !failure.explanation().isEmpty() || resyncs > RESYNCS_MAX;
    }

    private void log(String warning) {
        instance.log.log(Level.WARNING, warning);
    }

    @Override
    protected void broken(String error) {
        log("Protocol error from the master (" + error + "); reconnecting");
        reset();
        ignoring = true;
        outbox.dropMasterLink(error);
    }

    @Override
    public void reset() {
        forget();
        dataset.replication.receivedUpTo(dataset.changes.offset());
    }

    /** Discards unapplied input, and returns the replication ID and offset reached. */
    public StreamIdentity stop() {
        reset();
        ignoring = false;
        outbox.sendChanges();
        return outbox.identity();
    }

    @Override
    public void linked(boolean up) {
        if (up == linked) {
            return;
        }
        linked = up;
        if (up) {
            linkedAtMillis = instance.clock.nowMillis();
            int database = session().database();
            Session fresh = newSession();
            fresh.select(database);
            session = fresh;
            registry.add(fresh);
        } else {
            dispatcher().forget(session());
        }
    }

    /** Sets the stream's selected database, as recorded in a snapshot. */
    public void select(int database) {
        session().select(database);
    }

    /** Returns the database that the master's stream has selected. */
    public int database() {
        return session().database();
    }

    // ------------------------------------------------------------------ Connection methods

    @Override
    public void closeNow() {
        outbox.dropMasterLink("closed by a client");
    }

    @Override
    public String remoteAddress() {
        NetSocket socket = dataset.replication.masterSocket();
        return socket == null
                ? dataset.replication.masterHost() + ":" + dataset.replication.masterPort()
                : HostPort.of(socket.remoteAddress()).bracketed();
    }

    @Override
    public String localAddress() {
        NetSocket socket = dataset.replication.masterSocket();
        return socket == null ? "" : HostPort.of(socket.localAddress()).bracketed();
    }
}
