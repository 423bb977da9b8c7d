package dev.vedette.controller.agent;

import dev.vedette.controller.QuorumAdvice;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Impairment;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.Blocker;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of quorum mode as clients and operators see it on one node. */
public final class QuorumInfo {
    private static final String SLOW_ADVICE =
            "Writes were not committed within write-quorum-timeout. Check this server's"
                    + " disk, and the replicas' load and network.";

    private final QuorumDriver driver;
    private final Store store;
    private final QuorumState state;
    private final @Nullable ClusterMap map;
    private final WriteQuorum quorum;
    private final @Nullable Blocker blocker;

    QuorumInfo(QuorumDriver driver, Store store) {
        this.driver = driver;
        this.store = store;
        state = driver.state();
        map = driver.map();
        quorum = map == null ? store.wantedQuorum() : map.writeQuorum();
        blocker = map == null ? Blocker.NO_MAP : state.blocker();
    }

    /** Returns the error for commands that are refused because the node is not serving. */
    String refusal() {
        return quorum.enabled() || !store.isSharded()
                ? "NOREPLICAS Not enough good replicas to write. " + advice()
                : "CLUSTERDOWN The cluster is down";
    }

    private String advice() {
        if (blocker != null) {
            return blocker.advice(store.isSharded());
        }
        Impairment impairment = impairment();
        return impairment == null ? SLOW_ADVICE : impairment.advice("This server") + ".";
    }

    private @Nullable Impairment impairment() {
        return state.role() instanceof Role.Leading ? FitnessMonitor.impairmentOf(store) : null;
    }

    private boolean isBlocked() {
        return !driver.isServing()
                || (state.role() instanceof Role.Leading && (blocker != null || impairment() != null));
    }

    private String status(@Nullable Shard shard) {
        if (map == null || shard == null || !(state.role() instanceof Role.Leading)) {
            return isBlocked() ? "waiting" : store.replication().isReplica() ? "replica" : "activating";
        }
        String enforced = new QuorumAdvice(map, shard).unmetQuorum() == null ? "ok" : "degraded";
        return isBlocked() ? "blocked" : shard.phase() == Shard.Phase.ENFORCED ? enforced : "activating";
    }

    /** Returns the fields of INFO replication; none while the mode is off. */
    public Map<String, String> fields(int heldClients) {
        if (!quorum.enabled()) {
            return Map.of();
        }
        Shard shard = map == null ? null : map.sharded() ? state.shard() : map.onlyShard();
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("write_quorum", quorum.toString());
        fields.put("quorum_status", status(shard));
        if (map != null && shard != null) {
            fields.put("quorum_cluster_id", map.clusterId());
            fields.put("quorum_epoch", Long.toString(shard.epoch()));
            fields.put("quorum_min_in_sync", Integer.toString(shard.minInSync()));
            fields.put("quorum_in_sync_count", Integer.toString(shard.inSync().size()));
            fields.put("quorum_in_sync", new QuorumAdvice(map, shard).addresses(shard.inSync()));
            fields.put("quorum_in_sync_self", state.inSync() ? "1" : "0");
        }
        if (map != null && shard != null && state.role() instanceof Role.Leading) {
            fields.put("quorum_committed_offset", Long.toString(Math.max(0, driver.committed())));
            QuorumAdvice advice = new QuorumAdvice(map, shard);
            List<Copy> slow = state.leadership().slowReplicas();
            List<Copy> nonMembers = driver.links.nonMembers();
            fields.put("quorum_slow_replicas", advice.addresses(slow));
            fields.put("quorum_non_members", advice.addresses(nonMembers));
            Optional.ofNullable(advice.text(slow, nonMembers))
                    .ifPresent(text -> fields.put("quorum_advice", text + "."));
        }
        fields.put("quorum_held_replies", Integer.toString(heldClients));
        if (isBlocked()) {
            Impairment impairment = impairment();
            String other = impairment == null ? "commit_timeout" : impairment.code;
            fields.put("quorum_blocked_reason", blocker == null ? other : blocker.code());
            fields.put("quorum_blocked_advice", advice());
        }
        return fields;
    }

    /** Returns why this node's shard, or else any shard, cannot commit writes to its slots. Returns null without a write quorum. */
    public @Nullable String clusterObstacle(boolean anyShard) {
        Shard own = state.shard();
        if (map == null || own == null || !quorum.enabled()) {
            return null;
        }
        // An overloaded master must stay in the cluster, to receive the commands that relieve it.
        boolean onlyOverloaded = driver.isServing() && blocker == null && impairment() != Impairment.DISK;
        if (!own.slots().isEmpty() && isBlocked() && !onlyOverloaded) {
            return advice();
        }
        for (Shard shard : anyShard && obstacle(map, own) == null ? map.shards().values() : List.of(own)) {
            String obstacle = obstacle(map, shard);
            if (obstacle != null) {
                return obstacle;
            }
        }
        boolean awaited = state.role() instanceof Role.Following
                && !own.slots().isEmpty()
                && own.inSyncCopyOf(state.self().nodeId()) != null;
        return awaited && !store.condition().linked()
                ? "Writes wait for this in-sync replica, which has no link to its master. Check the master and CLUSTER VOTERS."
                : null;
    }

    private @Nullable String obstacle(ClusterMap map, Shard shard) {
        if (shard.slots().isEmpty() || shard.leader().equals(state.self())) {
            return null;
        }
        Node master = map.masterOf(shard);
        if (master.failed() || !master.startId().equals(shard.leader().startId())) {
            return "The master " + master.endpoint() + " has failed and has no successor yet. Start the nodes of its"
                    + " shard. If no in-sync copy is left, run CLUSTER RECOVER-SHARD on one of them, first with DRYRUN.";
        }
        long usable = shard.inSync().stream()
                .map(copy -> map.nodes().get(copy.nodeId()))
                .filter(node -> node != null && node.shardId().equals(shard.id()))
                .filter(node -> !node.failed() && !node.endpoint().loading())
                .count();
        return usable >= shard.minInSync() || shard.phase() == Shard.Phase.ACTIVATING
                ? null
                : "The master " + master.endpoint() + " cannot commit. " + Blocker.TOO_FEW_COPIES.advice(true);
    }
}
