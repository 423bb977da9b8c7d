package dev.vedette.health.view;

import dev.vedette.client.topology.ShardMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a server that INFO does not show, as queried by separate commands.
 *
 * @param settings the CONFIG values that decide whether writes are accepted; empty if they were not needed or not readable
 * @param clusterState the {@code cluster_state} of CLUSTER INFO; empty if it is unknown
 * @param shards the reply to CLUSTER SHARDS; null unless this node supplies the map
 * @param migrations the slot migrations in progress on this node
 * @param voters known only for the node that supplies the shards
 * @param clusterEpoch the {@code cluster_current_epoch} of CLUSTER INFO, which every failover raises; 0 if it is unknown
 */
public record Probed(
        Map<String, String> settings,
        String clusterState,
        @Nullable ShardMap shards,
        List<SlotMigration> migrations,
        ClusterVoters voters,
        long clusterEpoch) {

    public Probed(
            Map<String, String> settings,
            String clusterState,
            @Nullable ShardMap shards,
            List<SlotMigration> migrations) {
        this(settings, clusterState, shards, migrations, ClusterVoters.UNKNOWN, 0);
    }

    public static final Probed NOTHING = new Probed(Map.of(), "", null, List.of());

    /** Returns a setting's value, or an empty string if it is unknown. */
    public String setting(String name) {
        return settings.getOrDefault(name, "");
    }
}
