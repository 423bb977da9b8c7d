package dev.vedette.store.sharding;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;

/**
 * A slot that CLUSTER SETSLOT is moving key by key.
 *
 * @param finished false after MIGRATING or IMPORTING, true after NODE
 */
public record SlotMove(int slot, String sourceShardId, String targetShardId, boolean finished) {

    boolean involves(String shardId) {
        return sourceShardId.equals(shardId) || targetShardId.equals(shardId);
    }

    /** Returns the mark of the source or of the target. */
    SlotMark markOf(String shardId) {
        boolean importing = targetShardId.equals(shardId);
        return new SlotMark(slot, shardId, importing, importing ? sourceShardId : targetShardId);
    }

    /** Returns whether both shards exist and the source still owns the slot. */
    boolean appliesTo(ClusterMap map) {
        Shard source = map.shards().get(sourceShardId);
        return source != null && source.slots().contains(slot) && map.shards().containsKey(targetShardId);
    }
}
