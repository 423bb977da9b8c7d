package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore.FailoverPrepared;
import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.controller.Handover;
import dev.vedette.controller.Handover.State;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Scripts;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link Handover} of FAILOVER to this master's replicas. The switch sends PSYNC FAILOVER, or in quorum mode proposes
 * the promotion. A proposal may still be committed after an abort, which loses no write.
 */
public final class PlannedFailover implements Handover.Successor {

    /** Promotes a replica through the map. */
    public interface Promoter {
        boolean mayPromote(ReplicaProgress replica);

        /** Returns whether all in-sync replicas have the whole stream. */
        boolean isCommitted();

        /** {@code done} receives null once the roles have changed, or the reason for the refusal. */
        void promote(ReplicaProgress replica, Consumer<@Nullable String> done);
    }

    /** The longest delay of the command's reply that an unresponsive replica causes. */
    private static final long PROBE_MILLIS = 200;

    private final Instance instance;
    private final Dataset dataset;
    private final Roles roles;
    private final ReplicationOutbox outbox;
    private final Handover handover;
    private final Set<HostPort> candidates = new HashSet<>();
    private final Set<HostPort> proven = new HashSet<>();
    private @Nullable Promoter promoter;
    private boolean throughMap;
    private long attempt;
    private boolean skipsIndexWait;
    private long readyTimeoutMillis;
    private String name = "";
    private @Nullable Runnable reply;

    public PlannedFailover(
            Instance instance, Dataset dataset, Pauses pauses, Scripts scripts, Roles roles, ReplicationOutbox outbox) {
        this.instance = instance;
        this.dataset = dataset;
        this.roles = roles;
        this.outbox = outbox;
        handover = new Handover(
                instance.clock::tick,
                (delayMillis, task) -> instance.clock.after(delayMillis, () -> scripts.afterwards(task)),
                new HandoverPause(pauses, Pauses.Purpose.FAILOVER, roles),
                this);
    }

    /** Sets the promoter to use while the server's role comes from a map. */
    public void delegate(Promoter mapPromoter) {
        promoter = mapPromoter;
    }

    public boolean mayPromote(ReplicaProgress replica) {
        return !dataset.control.isManaged() || promoter != null && promoter.mayPromote(replica);
    }

    /** Returns whether a promotion has been proposed. The stream must not grow, or this server would need a full sync. */
    boolean awaitsMap() {
        return throughMap && handover.state() == State.SWITCHING;
    }

    /** Ends a failover that a new map has completed or made pointless. */
    public void mapChanged() {
        if (dataset.replication.isReplica() || throughMap != dataset.control.isManaged()) {
            handover.end();
        }
    }

    public boolean isInProgress() {
        return handover.state() != State.IDLE;
    }

    public Handover handover() {
        return handover;
    }

    /**
     * Starts a failover to the first of the targets that qualifies. None may be in progress.
     *
     * @param timeoutMillis how long to wait for a target, or 0 for {@code repl-timeout}
     * @param afterProbe runs when the pause begins, or the failover is aborted; null to pause at once
     */
    public void begin(List<ReplicaProgress> targets, long timeoutMillis, boolean force, @Nullable Runnable afterProbe) {
        targets.forEach(target -> candidates.add(address(target)));
        throughMap = dataset.control.isManaged();
        reply = afterProbe;
        name = candidates.size() == 1 ? address(targets.getFirst()).toString() : "any replica";
        instance.log.log(Level.INFO, "FAILOVER requested to " + name + ".");
        long longestMillis = instance.config.getLong("repl-timeout") * 1000;
        long psyncMillis = force ? longestMillis : Handover.SWITCH_MS;
        skipsIndexWait = force;
        readyTimeoutMillis =
                timeoutMillis == 0 ? dataset.extensions.indexLoad.timeoutMillis() + longestMillis : timeoutMillis;
        handover.begin(new Handover.Limits(
                afterProbe == null ? 0 : PROBE_MILLIS,
                timeoutMillis == 0 ? longestMillis : timeoutMillis,
                throughMap ? instance.config.getLong("write-quorum-timeout") : psyncMillis,
                force));
    }

    /** Lets the failover in progress, if any, promote a replica that is still building its indexes. */
    public void skipIndexWait() {
        skipsIndexWait = true;
    }

    private static HostPort address(ReplicaProgress replica) {
        return new HostPort(replica.host(), replica.port());
    }

    /** Handles the result of a probe. {@code refusal} is null if the target would accept PSYNC FAILOVER. */
    void probed(HostPort target, @Nullable String refusal) {
        if (handover.state() == State.SWITCHING || !candidates.contains(target)) {
            return;
        }
        boolean loading = FailoverPrepared.LOADING_INDEXES.equals(refusal);
        if (refusal == null || loading && skipsIndexWait) {
            proven.add(target);
            handover.advance();
            return;
        }
        proven.remove(target);
        if (loading) {
            if (proven.isEmpty()) {
                handover.postpone(readyTimeoutMillis);
            }
            return;
        }
        candidates.remove(target);
        if (candidates.isEmpty()) {
            rejected(refusal);
        }
    }

    /** Handles the outcome of PSYNC FAILOVER. */
    void answered(boolean accepted, String answer) {
        if (accepted) {
            handover.end();
        } else {
            rejected(answer);
        }
    }

    private void rejected(String cause) {
        handover.abort(
                "Failover target rejected psync request: " + cause
                        + " (check masteruser, masterauth and tls-replication here, and the target's ACL and announced address)");
    }

    @Override
    public boolean isReachable() {
        return !proven.isEmpty();
    }

    @Override
    public boolean isCurrent() {
        boolean current = currentTarget().isPresent() && (!throughMap || promoter != null && promoter.isCommitted());
        if (!current) {
            dataset.ackRequests.ask();
        }
        return current;
    }

    private Stream<ReplicaProgress> targets() {
        return dataset.replication.replicas().values().stream()
                .filter(replica -> proven.contains(address(replica)))
                .filter(replica -> replica.status() == ReplicaStatus.ONLINE && mayPromote(replica));
    }

    private Optional<ReplicaProgress> currentTarget() {
        long offset = dataset.changes.offset();
        return targets().filter(replica -> replica.ackOffset() == offset).findFirst();
    }

    @Override
    public void entered(State state) {
        dataset.replication.failoverEntered(
                switch (state) {
                    case IDLE -> "no-failover";
                    case PROBING, POSTPONED, STOPPING_POPS, CATCHING_UP -> "waiting-for-sync";
                    case SWITCHING -> "failover-in-progress";
                });
        if (state == State.IDLE) {
            attempt++;
            candidates.clear();
            proven.clear();
        }
        if (state == State.SWITCHING) {
            promote();
        } else if (state == State.POSTPONED) {
            instance.log.log(Level.INFO, "FAILOVER waits until " + name + " has built its search indexes.");
        } else if (state == State.PROBING || state == State.IDLE) {
            outbox.tell(new ToReplication.PrepareFailover(List.copyOf(candidates)));
        }
        Runnable waiting = reply;
        if (waiting != null && state != State.PROBING) {
            reply = null;
            waiting.run();
        }
    }

    private void promote() {
        Optional<ReplicaProgress> current = currentTarget();
        ReplicaProgress replica = current.or(() -> targets().findFirst()).orElse(null);
        HostPort target = replica == null ? candidates.iterator().next() : address(replica);
        String progress = current.isPresent() ? "Failover target %s is synced" : "FAILOVER to %s time out exceeded";
        instance.log.log(Level.INFO, progress.formatted(target) + ", failing over.");
        if (!throughMap) {
            roles.follow(target.host(), target.port(), true);
        } else if (replica == null || promoter == null) {
            handover.abort("The target is not a connected in-sync replica");
        } else {
            long mine = attempt;
            promoter.promote(replica, refusal -> {
                if (refusal != null && attempt == mine) {
                    handover.abort(refusal);
                }
            });
        }
    }

    @Override
    public void aborted(String reason) {
        instance.log.log(Level.WARNING, "FAILOVER to " + name + " aborted: " + reason);
        if (!throughMap) {
            roles.lead();
        }
    }
}
