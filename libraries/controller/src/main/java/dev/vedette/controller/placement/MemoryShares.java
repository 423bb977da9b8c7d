package dev.vedette.controller.placement;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.ShardingProgress;
import dev.vedette.topology.SlotSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Divides a host's {@code maxmemory} among its servers. */
public final class MemoryShares {
    private MemoryShares() {}

    /**
     * Returns the part of the limit that each copy of a shard may use. It follows the shard's slots, and the host with the most slots, so that
     * all copies have the same limit. A shard that is being filled has its final share already.
     */
    public static double of(ClusterMap map, Shard shard) {
        Map<String, Integer> slotsByHost = new HashMap<>();
        for (Node node : map.nodes().values()) {
            slotsByHost.merge(
                    node.endpoint().host(),
                    Objects.requireNonNull(map.shardOf(node.id())).slots().size(),
                    Integer::sum);
        }
        int slots = Math.max(
                shard.slots().size(),
                SlotSet.SLOTS / ShardingProgress.of(map).wanted().shards());
        return (double) slots / Math.max(slots, Collections.max(slotsByHost.values()));
    }
}
