package dev.vedette.store.control;

import dev.vedette.bus.local.ToStore;
import dev.vedette.store.change.ReplicationState;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.instance.Instance;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the node's report, and wakes the voters that wait for a new one. */
final class Reporter {

    private final Instance instance;
    private final Dataset dataset;
    private final QuorumDriver driver;
    private final Promises promises;
    private final Proposer proposer;
    private final Set<Runnable> listeners = new LinkedHashSet<>();
    private @Nullable NodeReport lastReport;
    private long sequence;

    Reporter(Instance instance, Dataset dataset, QuorumDriver driver, Promises promises, Proposer proposer) {
        this.instance = instance;
        this.dataset = dataset;
        this.driver = driver;
        this.promises = promises;
        this.proposer = proposer;
    }

    /** Returns the node's current report for the voters. */
    NodeReport report() {
        long blockedMillis = driver.blockedMillis();
        ClusterMap map = driver.state().map();
        long version = map == null ? 0 : map.version();
        // In cluster mode, every change of the map would otherwise end all polls of all nodes.
        NodeReport comparable = report(0, map != null && map.sharded() ? 0 : version, 0, Math.min(1, blockedMillis));
        if (!comparable.equals(lastReport)) {
            lastReport = comparable;
            sequence++;
        }
        ReplicationState replication = dataset.replication;
        boolean damaged = replication.isEmptied() || replication.rejectedCommand != null;
        return report(sequence, version, damaged ? 0 : dataset.changes.offset(), blockedMillis);
    }

    private NodeReport report(long number, long mapVersion, long offset, long blockedMillis) {
        QuorumState state = driver.state();
        ClusterMap map = state.map(); // a released map too, for voters that missed the end of their group
        return new NodeReport(
                number,
                driver.state().self().nodeId(),
                state.self().startId(),
                state.self().copyId(),
                state.endpoint(),
                driver.wantedQuorum(),
                driver.map() == null
                        && driver.isStarted()
                        && !dataset.replication.isReplica()
                        && dataset.control.refusal == null,
                map == null ? "" : map.clusterId(),
                mapVersion,
                map == null ? 0 : state.fence(),
                driver.isStarted() && state.role() instanceof Role.Leading(long epoch) ? epoch : 0,
                offset,
                priority(),
                !driver.isStarted() || dataset.persistence.isLoading(),
                blockedMillis,
                promises.founding(),
                proposer.proposals(),
                isStale(),
                FeatureLevel.LATEST);
    }

    private int priority() {
        boolean excluded = dataset.replication.rejectedCommand != null
                || (instance.config.getBool("cluster-enabled")
                        && instance.config.getBool("cluster-replica-no-failover"));
        return excluded ? 0 : instance.config.getInt("replica-priority");
    }

    /** Applies Redis's limit on the age of a replica's data. The time to detect the failure does not count. */
    private boolean isStale() {
        ReplicationState replication = dataset.replication;
        int factor = instance.config.getInt("cluster-replica-validity-factor");
        if (!instance.config.getBool("cluster-enabled")
                || !replication.isReplica()
                || replication.link == ToStore.LinkState.CONNECTED) {
            return false;
        }
        if (factor == 0) {
            // Without a limit on its age, the data must still be known to contain the shard's imported slots.
            Shard shard = driver.state().shard();
            return replication.linkDownSinceMillis == 0 && shard != null && shard.minOffset() > 0;
        }
        double limitMillis = (factor + 1.0) * instance.config.getLong("cluster-node-timeout")
                + 1000.0 * instance.config.getInt("repl-ping-replica-period");
        return replication.linkDownSinceMillis == 0
                || instance.clock.nowMillis() - replication.linkDownSinceMillis > limitMillis;
    }

    /** Runs the listener whenever the report may have changed, until {@link #unwatch}. */
    void watch(Runnable listener) {
        listeners.add(listener);
    }

    void unwatch(Runnable listener) {
        listeners.remove(listener);
    }

    boolean isWatched() {
        return !listeners.isEmpty();
    }

    void changed() {
        if (!listeners.isEmpty()) {
            List.copyOf(listeners).forEach(Runnable::run);
        }
    }
}
