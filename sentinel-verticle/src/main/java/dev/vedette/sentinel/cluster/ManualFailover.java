package dev.vedette.sentinel.cluster;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.local.ToVoter.FailoverMode;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;

/**
 * CLUSTER FAILOVER. By default the replica has its master pause writes, catches up, and proposes its own promotion. FORCE
 * skips the master. TAKEOVER also works without a majority, by founding new voters.
 */
final class ManualFailover {

    record Pause(String clusterId, long epoch) {}

    record Paused(long offset) {}

    private static final Peers.Topic<Pause, Paused> PAUSE = new Peers.Topic<>("pause", Pause.class, Paused.class);

    /** As in Redis, the master pauses for twice as long as the replica tries. */
    private static final long TIMEOUT_MS = 5_000;

    private static final long TAKEOVER_TIMEOUT_MS = 30_000;

    /** TAKEOVER leaves this much time for an election before it replaces the voters. */
    private static final long ELECTION_MS = 2_000;

    private static final long CATCH_UP_CHECK_MS = 5;
    private static final long RETRY_MS = 100;

    private final ClusterNode node;
    private final Peers peers;
    private final Voters voters;
    private final Recovery recovery;
    private final Logger log;
    private long pausedEpoch;
    private long attempts;

    ManualFailover(ClusterNode node, Peers peers, Voters voters, Recovery recovery, Logger log) {
        this.node = node;
        this.peers = peers;
        this.voters = voters;
        this.recovery = recovery;
        this.log = log;
        peers.serve(PAUSE, (request, host) -> pause(request));
    }

    private Future<Paused> pause(Pause request) {
        NodeReport self = node.report();
        if (!self.clusterId().equals(request.clusterId()) || self.leadingEpoch() != request.epoch()) {
            return Future.failedFuture("it is not the master in epoch " + request.epoch());
        }
        log.log(Level.INFO, "Manual failover requested by a replica; pausing writes.");
        pausedEpoch = request.epoch();
        return node.pauseWrites(2 * TIMEOUT_MS).map(Paused::new);
    }

    /** Ends the pause once the master has been replaced, so that its waiting clients are redirected. */
    void onMap() {
        if (pausedEpoch != 0 && node.report().leadingEpoch() != pausedEpoch) {
            pausedEpoch = 0;
            node.resumeWrites();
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
            return Future.failedFuture("This replica is not in the in-sync set and may lack confirmed writes."
                    + " Choose another replica, or run CLUSTER RECOVER-SHARD if no in-sync copy is left");
        }
        Attempt attempt = new Attempt(mode, shard);
        if (mode == FailoverMode.DEFAULT) {
            log.log(Level.INFO, "Manual failover user request accepted.");
            peers.ask(Peers.addressOf(map.masterOf(shard)), PAUSE, new Pause(map.clusterId(), shard.epoch()))
                    .onSuccess(paused -> attempt.advance(paused.offset()))
                    .onFailure(failure ->
                            log.log(Level.WARNING, "Manual failover timed out. The master: " + failure.getMessage()));
        } else {
            log.log(
                    Level.INFO,
                    mode == FailoverMode.FORCE
                            ? "Forced failover user request accepted."
                            : "Taking over the master (user request).");
            attempt.advance(0);
        }
        return Future.succeededFuture("OK");
    }

    private final class Attempt {

        private final long number = ++attempts;
        private final long startedMs = Timing.nowMs();
        private final FailoverMode mode;
        private final Shard before;
        private Future<?> recovering = Future.succeededFuture();
        private String obstacle = "This replica has not caught up";

        Attempt(FailoverMode mode, Shard before) {
            this.mode = mode;
            this.before = before;
        }

        void advance(long masterOffset) {
            ClusterMap map = node.map();
            NodeReport self = node.report();
            Shard shard = map == null ? null : map.shardOf(self.nodeId());
            if (number != attempts || map == null || shard == null || shard.epoch() != before.epoch()) {
                return;
            }
            long elapsedMs = Timing.nowMs() - startedMs;
            if (elapsedMs > (mode == FailoverMode.TAKEOVER ? TAKEOVER_TIMEOUT_MS : TIMEOUT_MS)) {
                log.log(Level.WARNING, "Manual failover timed out. " + obstacle);
                return;
            }
            boolean planned = mode == FailoverMode.DEFAULT;
            if (self.loading() || (planned && (!node.isLinked() || self.offset() < masterOffset))) {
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
                            recovering = recovery.takeOver(map);
                        }
                        later(RETRY_MS, masterOffset);
                    });
        }

        private void later(long delayMs, long masterOffset) {
            node.context().owner().setTimer(delayMs, id -> advance(masterOffset));
        }
    }
}
