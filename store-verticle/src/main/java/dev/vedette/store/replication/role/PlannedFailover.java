package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.instance.Timers;
import dev.vedette.store.state.session.ClientOptions.Flag;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements FAILOVER: this master swaps roles with one of its replicas without losing a write.
 *
 * <pre>
 *   NONE --begin--> WAIT_FOR_SYNC                 writes pause until a replica has caught up
 *   WAIT_FOR_SYNC --acknowledged--> IN_PROGRESS   sends PSYNC ... FAILOVER to that replica
 *   IN_PROGRESS --accepted--> NONE                this server is now a replica
 *   any --abort, timeout, refusal--> NONE         this server stays the master
 * </pre>
 *
 * <p>In quorum mode, IN_PROGRESS proposes the promotion instead, and the map changes the roles. Writes resume if that
 * takes longer than {@code write-quorum-timeout}. The proposal may still be committed later, which loses no write.
 */
public final class PlannedFailover {

    /** Promotes a replica through the map. */
    public interface Promoter {
        boolean mayPromote(ReplicaProgress replica);

        /** Returns whether all in-sync replicas have the whole stream. */
        boolean isCommitted();

        /** {@code done} receives null once the roles have changed, or the reason for the refusal. */
        void promote(ReplicaProgress replica, Consumer<@Nullable String> done);
    }

    private enum State {
        NONE("no-failover"),
        WAIT_FOR_SYNC("waiting-for-sync"),
        IN_PROGRESS("failover-in-progress");

        /** The value of INFO master_failover_state. */
        final String word;

        State(String word) {
            this.word = word;
        }
    }

    /** How often to request acknowledgements while waiting for a replica to catch up. */
    private static final long ASK_EVERY_MILLIS = 100;

    /** The time for a worker to receive its last job, whose reply may be held, and to record it with another write. */
    static final long WORKERS_MILLIS = 750;

    /** A replica can announce any number as its port. */
    private static final int PORT_MAX = 65535;

    private final Instance instance;
    private final Dataset dataset;
    private final Pauses pauses;
    private final Roles roles;
    private final FailoverPreparation preparation;
    private @Nullable Promoter promoter;
    private State state = State.NONE;
    private boolean proposed;
    private boolean writesPaused;
    private long attempt;
    private @Nullable String targetHost;
    private int targetPort;
    private boolean force;
    private Timers.@Nullable Timer deadline;
    private Timers.@Nullable Timer asking;

    public PlannedFailover(
            Instance instance, Dataset dataset, Pauses pauses, Roles roles, FailoverPreparation preparation) {
        this.preparation = preparation;
        this.instance = instance;
        this.dataset = dataset;
        this.pauses = pauses;
        this.roles = roles;
    }

    /** Sets the promoter to use while the server's role comes from a map. */
    public void delegate(Promoter throughMap) {
        promoter = throughMap;
    }

    /** Returns whether the replica can be the target. */
    public boolean mayPromote(ReplicaProgress replica) {
        return !dataset.control.isManaged() || promoter != null && promoter.mayPromote(replica);
    }

    /** Returns whether a promotion has been proposed. The stream must not grow, or this server would need a full sync. */
    boolean awaitsMap() {
        return proposed;
    }

    /** Ends a failover that a new map has made pointless. */
    public void mapChanged() {
        if (isInProgress() && (dataset.replication.isReplica() || state == State.IN_PROGRESS && !proposed)) {
            end();
        }
    }

    public boolean isInProgress() {
        return state != State.NONE;
    }

    private void enter(State next) {
        state = next;
        dataset.replication.failoverEntered(next.word);
    }

    /**
     * Connects to the target, or to all online replicas if {@code host} is null, and then runs {@code then}. Writes continue
     * meanwhile. Of no use while the role comes from a map, because the target then does not receive PSYNC FAILOVER.
     */
    public void prepare(@Nullable String host, int port, Runnable then) {
        preparation.begin(
                dataset.replication.replicas().values().stream()
                        .filter(replica -> replica.status() == ReplicaStatus.ONLINE)
                        .filter(replica -> replica.port() > 0 && replica.port() <= PORT_MAX)
                        .filter(replica -> host == null || isAt(replica, host, port))
                        .toList(),
                then);
    }

    /** Ends the wait of {@link #prepare}, if there is one. */
    public void endPreparation() {
        preparation.end();
    }

    /**
     * Starts the failover. The caller has checked that this server is a master and that the target is valid.
     *
     * @param host the replica to promote, or null for the first one that catches up
     * @param timeoutMillis how long to wait for it, or 0 for no limit
     * @param forced whether to promote it at the timeout even if it has not caught up
     */
    public void begin(@Nullable String host, int port, long timeoutMillis, boolean forced) {
        targetHost = host;
        targetPort = port;
        force = forced;
        instance.log.log(Level.INFO, "FAILOVER requested to " + target() + ".");
        enter(State.WAIT_FOR_SYNC);
        writesPaused = false;
        if (timeoutMillis > 0) {
            deadline = instance.clock.after(timeoutMillis, this::timedOut);
        }
        if ((timeoutMillis == 0 || timeoutMillis > 2 * WORKERS_MILLIS)
                && roles.isMonitored()
                && roles.applications().registry().all().stream().anyMatch(Pauses::pops)) {
            stopWorkers();
        } else {
            pauseWrites();
        }
    }

    /** Stops handing out jobs before the pause, because Celery drops a popped job if its next write fails. */
    private void stopWorkers() {
        Applications applications = roles.applications();
        pauses.pausePops(true);
        applications.disconnect(
                client -> client.isBlocked() && Pauses.pops(client) && !client.options.has(Flag.FOLLOWS_REDIRECTS));
        asking = instance.clock.after(
                WORKERS_MILLIS, () -> applications.dispatcher().scripts().afterwards(this::pauseWrites));
    }

    private void pauseWrites() {
        if (state == State.WAIT_FOR_SYNC) {
            writesPaused = true;
            pauses.begin(Pauses.Purpose.FAILOVER, Long.MAX_VALUE, false);
            ask();
        }
    }

    private void ask() {
        if (state == State.WAIT_FOR_SYNC) {
            replicaMoved();
        }
        if (state == State.WAIT_FOR_SYNC) {
            dataset.ackRequests.ask();
            asking = instance.clock.after(ASK_EVERY_MILLIS, this::ask);
        }
    }

    private void timedOut() {
        deadline = null;
        if (state == State.NONE) {
            return;
        }
        if (proposed) {
            abort("The sentinels have not committed the promotion in time");
        } else if (state == State.WAIT_FOR_SYNC && writesPaused && force && targetHost != null) {
            instance.log.log(Level.INFO, "FAILOVER to " + target() + " time out exceeded, failing over.");
            proceed(targetHost, targetPort);
        } else if (state == State.WAIT_FOR_SYNC) {
            abort("Replica never caught up before timeout");
        }
    }

    /** Called when a replica acknowledges, connects or disconnects. */
    void replicaMoved() {
        if (state != State.WAIT_FOR_SYNC || !writesPaused) {
            return;
        }
        if (dataset.control.isManaged() && promoter != null && !promoter.isCommitted()) {
            return;
        }
        long wanted = dataset.changes.offset();
        for (ReplicaProgress replica : dataset.replication.replicas().values()) {
            boolean isTarget = targetHost == null || isAt(replica, targetHost, targetPort);
            if (isTarget
                    && replica.status() == ReplicaStatus.ONLINE
                    && replica.ackOffset() == wanted
                    && mayPromote(replica)) {
                instance.log.log(
                        Level.INFO,
                        "Failover target " + replica.host() + ":" + replica.port() + " is synced, failing over.");
                proceed(replica.host(), replica.port());
                return;
            }
        }
    }

    /** Returns whether the replica has the given address. */
    public static boolean isAt(ReplicaProgress replica, String host, int port) {
        return replica.port() == port && replica.host().equalsIgnoreCase(host);
    }

    private void proceed(String host, int port) {
        cancelTimers();
        enter(State.IN_PROGRESS);
        if (dataset.control.isManaged() && promoter != null) {
            propose(promoter, host, port);
        } else {
            roles.follow(host, port, true);
        }
    }

    private void propose(Promoter throughMap, String host, int port) {
        proposed = true;
        long mine = ++attempt;
        deadline = instance.clock.after(instance.config.getLong("write-quorum-timeout"), this::timedOut);
        for (ReplicaProgress replica : dataset.replication.replicas().values()) {
            if (isAt(replica, host, port) && throughMap.mayPromote(replica)) {
                throughMap.promote(replica, refusal -> {
                    if (refusal != null && proposed && attempt == mine) {
                        abort(refusal);
                    }
                });
                return;
            }
        }
        abort("The target is not a connected in-sync replica");
    }

    /** Handles the replica's reply to PSYNC ... FAILOVER. */
    void answered(boolean accepted, String answer) {
        if (state != State.IN_PROGRESS) {
            return;
        }
        if (accepted) {
            end();
        } else {
            abort("Failover target rejected psync request: " + answer);
        }
    }

    /** Aborts the failover. This server stays, or becomes again, the master. */
    public void abort(String reason) {
        instance.log.log(Level.INFO, "FAILOVER to " + target() + " aborted: " + reason);
        boolean followsAlready = state == State.IN_PROGRESS && !proposed;
        end();
        if (followsAlready) {
            roles.lead();
        }
    }

    private void end() {
        cancelTimers();
        proposed = false;
        targetHost = null;
        enter(State.NONE);
        pauses.end(Pauses.Purpose.FAILOVER);
        pauses.pausePops(false);
    }

    private String target() {
        return targetHost == null ? "any replica" : targetHost + ":" + targetPort;
    }

    private void cancelTimers() {
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
        if (asking != null) {
            asking.cancel();
            asking = null;
        }
    }
}
