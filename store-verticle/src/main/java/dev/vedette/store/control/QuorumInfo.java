package dev.vedette.store.control;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.Blocker;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of quorum mode as clients and operators see it.
 *
 * @param map the map that the node obeys, or null
 * @param quorum the map's write quorum, or the directive if there is no map
 * @param serving whether commands that depend on data may run
 * @param committed the committed offset of a master, or -1
 */
record QuorumInfo(
        QuorumState state,
        @Nullable ClusterMap map,
        WriteQuorum quorum,
        boolean replica,
        boolean serving,
        long committed) {

    private static final String SLOW_CODE = "commit_timeout";
    private static final String SLOW_ADVICE =
            "Writes were not committed within write-quorum-timeout. Check this server's"
                    + " disk, and the replicas' load and network.";

    /** Returns the error for commands that are refused because the node is not serving. */
    String refusal() {
        return quorum.enabled()
                ? "NOREPLICAS Not enough good replicas to write. " + advice()
                : "CLUSTERDOWN The cluster is down";
    }

    private @Nullable Blocker blocker() {
        return map == null ? Blocker.NO_MAP : state.blocker();
    }

    private String advice() {
        Blocker blocker = blocker();
        return blocker == null ? SLOW_ADVICE : blocker.advice();
    }

    private String status(@Nullable Shard shard) {
        if (shard == null || !(state.role() instanceof Role.Leading)) {
            return !serving ? "waiting" : replica ? "replica" : "activating";
        }
        if (!serving || state.blocker() != null) {
            return "blocked";
        }
        return shard.phase() == Shard.Phase.ENFORCED ? "ok" : "activating";
    }

    /** Returns the fields of INFO replication; none while the mode is off. */
    Map<String, String> fields(int heldClients) {
        if (!quorum.enabled()) {
            return Map.of();
        }
        Shard shard = map == null ? null : map.sharded() ? state.shard() : map.onlyShard();
        String status = status(shard);
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("write_quorum", quorum.toString());
        fields.put("quorum_status", status);
        if (map != null && shard != null) {
            fields.put("quorum_cluster_id", map.clusterId());
            fields.put("quorum_epoch", Long.toString(shard.epoch()));
            fields.put("quorum_min_in_sync", Integer.toString(shard.minInSync()));
            fields.put("quorum_in_sync_count", Integer.toString(shard.inSync().size()));
            fields.put(
                    "quorum_in_sync",
                    shard.inSync().stream().map(copy -> address(map, copy)).collect(Collectors.joining(" ")));
            fields.put("quorum_in_sync_self", state.inSync() ? "1" : "0");
        }
        if (state.role() instanceof Role.Leading) {
            fields.put("quorum_committed_offset", Long.toString(Math.max(0, committed)));
        }
        fields.put("quorum_held_replies", Integer.toString(heldClients));
        if (status.equals("blocked") || status.equals("waiting")) {
            Blocker blocker = blocker();
            fields.put("quorum_blocked_reason", blocker == null ? SLOW_CODE : blocker.code());
            fields.put("quorum_blocked_advice", advice());
        }
        return fields;
    }

    /** Returns the address of the copy's node, or the node's id if the map no longer lists it. */
    static String address(ClusterMap map, Copy copy) {
        Node node = map.nodes().get(copy.nodeId());
        return node == null ? copy.nodeId() : node.endpoint().toString();
    }
}
