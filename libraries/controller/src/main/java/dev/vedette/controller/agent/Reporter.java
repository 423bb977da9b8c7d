package dev.vedette.controller.agent;

import dev.vedette.controller.Clock;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Zones;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the node's report, and replies to the voters that wait for a new one. */
final class Reporter {
    private static final long STEADY_MS = 2000;

    /** The longest poll of a node that is blocked or impaired. Voters act on the duration, whose growth ends no poll. */
    private static final long TROUBLED_POLL_MS = 500;

    private final Clock clock;
    private final Store store;
    private final QuorumDriver driver;
    private final Promises promises;
    private final Proposer proposer;
    private final LineageKeeper lineage;
    private final List<Promise<NodeReport>> polls = new ArrayList<>();
    private @Nullable NodeReport lastEssentials;
    private @Nullable String zonesDigest;
    private boolean wasLinked;
    private long sequence;
    private long polledSequence;
    private long changedMs;

    Reporter(
            Clock clock,
            Store store,
            QuorumDriver driver,
            Promises promises,
            Proposer proposer,
            LineageKeeper lineage) {
        this.clock = clock;
        this.store = store;
        this.driver = driver;
        this.promises = promises;
        this.proposer = proposer;
        this.lineage = lineage;
    }

    NodeReport report() {
        return build(updateSequence(), true);
    }

    /** A lost master link counts as a change, so that the voters rank the replicas by their final offsets. */
    private Store.Condition updateSequence() {
        Store.Condition condition = store.condition();
        NodeReport essentials = build(condition, false);
        if (!essentials.equals(lastEssentials) || condition.linked() != wasLinked) {
            sequence++;
            changedMs = clock.nowMs();
        }
        lastEssentials = essentials;
        wasLinked = condition.linked();
        return condition;
    }

    /** @param whole false to leave out the fields that change constantly */
    private NodeReport build(Store.Condition condition, boolean whole) {
        QuorumState state = driver.state();
        ClusterMap map = state.map(); // a released map too, for voters that missed the end of their group
        boolean newcomer = driver.isNewcomer();
        return new NodeReport(
                whole ? sequence : 0,
                state.self().nodeId(),
                state.self().startId(),
                state.self().copyId(),
                state.endpoint(),
                store.wantedQuorum(),
                driver.map() == null
                        && driver.isStarted()
                        && !store.replication().isReplica()
                        && driver.isServing(),
                map == null ? "" : map.clusterId(),
                // In cluster mode, every change of the map would otherwise end all polls of all nodes.
                map == null || (map.sharded() && !whole) ? 0 : map.version(),
                map == null ? 0 : state.fence(),
                driver.isStarted() && state.role() instanceof Role.Leading(long epoch) ? epoch : 0,
                whole && !newcomer ? condition.offset() : 0,
                condition.priority(),
                !driver.isStarted() || condition.loading(),
                whole ? driver.blockedMs() : Math.min(1, driver.blockedMs()),
                promises.founding(),
                proposer.proposals(),
                condition.stale() || newcomer,
                FeatureLevel.LATEST,
                whole && !newcomer ? condition.keys() : 0,
                condition.diskFailing(),
                condition.autoRecover(),
                driver.copies.claimedIds(),
                lineage.report(condition.linked() || state.role() instanceof Role.Leading),
                driver.fitness.report(
                        whole, state.leadership().slowReplicas(), store.wantsFsync() && !driver.copies.isClaimed()),
                condition.zone().isEmpty() ? null : condition.zone(),
                zonesDigest);
    }

    void zonesReceived(Zones zones) {
        zonesDigest = zones.digest();
        changed();
    }

    Future<NodeReport> poll(long knownSequence, long timeoutMs) {
        changed();
        NodeReport now = report();
        if (timeoutMs <= 0 || now.sequence() != knownSequence) {
            return Future.succeededFuture(now);
        }
        Promise<NodeReport> poll = Promise.promise();
        polls.add(poll);
        polledSequence = knownSequence;
        Runnable cancel = clock.after(now.isTroubled() ? Math.min(timeoutMs, TROUBLED_POLL_MS) : timeoutMs, () -> {
            polls.remove(poll);
            poll.tryComplete(report());
        });
        return poll.future().andThen(_ -> cancel.run());
    }

    /** Returns whether the report has been healthy and unchanged for a while. */
    boolean isSteady() {
        return lastEssentials != null && !lastEssentials.isTroubled() && clock.nowMs() - changedMs >= STEADY_MS;
    }

    boolean isPolled() {
        return !polls.isEmpty();
    }

    /** Ends the waiting polls if the report has changed. */
    void changed() {
        Store.Condition condition = isPolled() ? updateSequence() : null;
        if (condition != null && sequence != polledSequence) {
            NodeReport report = build(condition, true);
            List<Promise<NodeReport>> waiting = List.copyOf(polls);
            polls.clear();
            waiting.forEach(poll -> poll.tryComplete(report));
        }
    }
}
