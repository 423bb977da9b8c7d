package dev.vedette.controller.sharding;

import dev.vedette.controller.Handover;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.agent.Store;
import dev.vedette.net.HostPort;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.local.ToVoter.FailoverMode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;

/**
 * CLUSTER FAILOVER. By default the replica has its master run a {@link Handover}, catches up, and
 * proposes its own promotion. FORCE skips the master. TAKEOVER also works without a majority, by founding new voters.
 */
final class ManualFailover implements Handover.Successor {

    /** @param replicaId the sender */
    record Pause(String clusterId, long epoch, String replicaId) {}

    record Paused(long offset) {}

    private static final Topic<Pause, Paused> PAUSE = new Topic<>("pause", Pause.class, Paused.class);

    /** As in Redis, the master pauses for twice as long as the replica tries. */
    private static final long TIMEOUT_MS = 5_000;

    /** Shorter than the transport's timeout, so that the replica receives the outcome. */
    private static final long DRAIN_MS = 2_500;

    private static final long TAKEOVER_TIMEOUT_MS = 30_000;

    /** TAKEOVER leaves this much time for an election before it replaces the voters. */
    private static final long ELECTION_MS = 3_000;

    private static final long CATCH_UP_CHECK_MS = 5;
    private static final long RETRY_MS = 100;

    private final LocalNode node;
    private final ClusterMembers voters;
    private final Handover handover;
    private Promise<Void> released = Promise.promise();
    private Future<Boolean> drained = Future.succeededFuture(false);
    private long pausedEpoch;
    private long attempts;

    ManualFailover(LocalNode node, ClusterMembers voters) {
        this.node = node;
        this.voters = voters;
        Store store = node.agent().store();
        handover = new Handover(
                node::nowMs,
                (delayMs, task) -> node.platform().after(delayMs, () -> store.betweenScripts(task)),
                store.replication().failoverPause(),
                this);
        node.transport()
                .serve(
                        PAUSE,
                        (request, host) ->
                                logIn(request.replicaId()).compose(_ -> node.betweenScripts(() -> pause(request))));
    }

    /** With a write quorum, the successor may be unable to commit until this node replicates from it. */
    private Future<Void> logIn(String replicaId) {
        ClusterMap map = node.map();
        Node replica = map == null ? null : map.nodes().get(replicaId);
        if (map == null || replica == null || !map.writeQuorum().enabled()) {
            return Future.succeededFuture();
        }
        Store.Replication replication = node.agent().store().replication();
        HostPort address = new HostPort(replica.endpoint().host(), replication.portOf(replica.endpoint()));
        Promise<Boolean> accepted = Promise.promise();
        replication.siblings().query(address, map.clusterId(), position -> accepted.complete(position != null));
        String refusal = "it could not query this replica; check its masteruser and masterauth, and retry";
        return accepted.future().compose(ok -> ok ? Future.succeededFuture() : Future.failedFuture(refusal));
    }

    private Future<Paused> pause(Pause request) {
        NodeReport self = node.report();
        if (!self.clusterId().equals(request.clusterId()) || self.leadingEpoch() != request.epoch()) {
            return Future.failedFuture("it is not the master in epoch " + request.epoch());
        }
        node.platform().info("Manual failover requested by a replica; pausing writes.");
        onMap();
        pausedEpoch = request.epoch();
        handover.begin(new Handover.Limits(0, DRAIN_MS, 2 * TIMEOUT_MS, false));
        return released.future().map(_ -> new Paused(node.agent().store().offset()));
    }

    /** The replica compares the offsets itself, before it proposes its promotion. */
    @Override
    public boolean isCurrent() {
        return drained.succeeded() && drained.result();
    }

    @Override
    public void entered(Handover.State state) {
        switch (state) {
            case PROBING -> released = Promise.promise();
            case POSTPONED, STOPPING_POPS -> {}
            case CATCHING_UP -> {
                drained = node.agent().drain(DRAIN_MS);
                drained.onSuccess(_ -> handover.advance());
            }
            case SWITCHING -> released.complete();
            case IDLE -> released.tryFail("its last writes were not committed in time; check its replicas and retry");
        }
    }

    @Override
    public void aborted(String reason) {
        node.platform().warn("Manual failover aborted: " + reason);
    }

    /** Ends the pause once the master has been replaced, so that its waiting clients are redirected. */
    void onMap() {
        if (handover.state() != Handover.State.IDLE && node.report().leadingEpoch() != pausedEpoch) {
            handover.end();
        }
    }

    /** Starts a failover to this replica, replacing one in progress. The outcome is logged. */
    Future<String> start(FailoverMode mode) {
        ClusterMap map = node.map();
        NodeReport self = node.report();
        Shard shard = map == null ? null : map.shardOf(self.nodeId());
        if (map == null || shard == null || shard.ledBy(self.nodeId())) {
            return Future.failedFuture("You should send CLUSTER FAILOVER to a replica");
        }
        if (mode != FailoverMode.DEFAULT
                && shard.phase() == Shard.Phase.ENFORCED
                && !shard.inSync().contains(self.copy())) {
            node.platform().warn("Not promoting this replica by CLUSTER FAILOVER: it is not in the in-sync set");
            return Future.failedFuture("This replica is not in the in-sync set and may lack confirmed writes."
                    + " Choose another replica, or run CLUSTER RECOVER-SHARD if no in-sync copy is left");
        }
        if (map.writeQuorum().enabled() && !self.isQuorumMember()) {
            return Future.failedFuture("This replica has write-quorum-member no, so it cannot be promoted");
        }
        Attempt attempt = new Attempt(mode, shard);
        if (mode == FailoverMode.DEFAULT && node.agent().store().resources().isLoadingIndexes()) {
            node.platform().info("Manual failover waits until this replica has built its search indexes.");
            attempt.awaitIndexes();
        } else if (mode == FailoverMode.DEFAULT) {
            node.platform().info("Manual failover user request accepted.");
            node.transport()
                    .request(
                            map.masterOf(shard).endpoint().clusterAddress(),
                            PAUSE,
                            new Pause(map.clusterId(), shard.epoch(), self.nodeId()))
                    .onSuccess(paused -> attempt.advance(paused.offset()))
                    .onFailure(failure ->
                            node.platform().warn("Manual failover timed out. The master: " + failure.getMessage()));
        } else {
            node.platform()
                    .info(
                            mode == FailoverMode.FORCE
                                    ? "Forced failover user request accepted."
                                    : "Taking over the master (user request).");
            attempt.advance(0);
        }
        return Future.succeededFuture("OK");
    }

    private final class Attempt {

        private final long number = ++attempts;
        private final long startedMs = node.nowMs();
        private final FailoverMode mode;
        private final Shard before;
        private Future<?> recovering = Future.succeededFuture();
        private String obstacle = "This replica has not caught up";

        Attempt(FailoverMode mode, Shard before) {
            this.mode = mode;
            this.before = before;
        }

        /** Starts again once the indexes are built, unless another request or failover comes first. */
        void awaitIndexes() {
            Shard shard = node.agent().state().shard();
            if (number != attempts || shard == null || shard.epoch() != before.epoch()) {
                return;
            }
            if (node.agent().store().resources().isLoadingIndexes()) {
                node.platform().after(RETRY_MS, this::awaitIndexes);
            } else {
                start(mode).onFailure(refusal -> aborted(String.valueOf(refusal.getMessage())));
            }
        }

        void advance(long masterOffset) {
            ClusterMap map = node.map();
            NodeReport self = node.report();
            Shard shard = map == null ? null : map.shardOf(self.nodeId());
            if (number != attempts || map == null || shard == null || shard.epoch() != before.epoch()) {
                return;
            }
            long elapsedMs = node.nowMs() - startedMs;
            if (elapsedMs > (mode == FailoverMode.TAKEOVER ? TAKEOVER_TIMEOUT_MS : TIMEOUT_MS)) {
                node.platform().warn("Manual failover timed out. " + obstacle);
                return;
            }
            boolean planned = mode == FailoverMode.DEFAULT;
            if (self.loading()
                    || (planned && (!node.agent().store().condition().linked() || self.offset() < masterOffset))) {
                later(CATCH_UP_CHECK_MS, masterOffset);
                return;
            }
            boolean guaranteed = shard.phase() == Shard.Phase.ENFORCED;
            voters.propose(new MapChange.Promote(
                            shard.id(),
                            shard.version(),
                            self.asLeader(),
                            self.offset(),
                            planned ? List.of() : List.of(shard.leader().copy()),
                            !planned && !guaranteed))
                    .onComplete(result -> {
                        obstacle = String.valueOf(
                                result.succeeded()
                                        ? result.result().refusal()
                                        : result.cause().getMessage());
                        // With a write quorum, new voters could lose confirmed writes: that needs RECOVER-VOTERS.
                        if (result.failed()
                                && mode == FailoverMode.TAKEOVER
                                && !map.writeQuorum().enabled()
                                && elapsedMs > ELECTION_MS
                                && recovering.isComplete()) {
                            recovering = voters.takeOver(map);
                        }
                        later(RETRY_MS, masterOffset);
                    });
        }

        private void later(long delayMs, long masterOffset) {
            node.platform().after(delayMs, () -> advance(masterOffset));
        }
    }
}
