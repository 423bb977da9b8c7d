package dev.vedette.topology.migration;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;

/**
 * Decides from the map alone which keys a node hides and which its master deletes. A migration therefore needs no state on
 * disk: whatever part of a slot a restarted or promoted node holds, the map says whether it is data or a leftover.
 *
 * @param hidden the slots whose keys are invisible to clients, and neither expire nor are evicted. If a target expired a key
 *     during an import, the source's PERSIST of that key could arrive too late.
 * @param obsolete those of them whose keys the master deletes: all but the ones being imported
 */
public record SlotCustody(SlotSet hidden, SlotSet obsolete) {

    public static SlotCustody of(ClusterMap map, String nodeId) {
        Shard shard = map.shardOf(nodeId);
        if (shard == null) {
            return new SlotCustody(SlotSet.EMPTY, SlotSet.EMPTY);
        }
        SlotSet obsolete = shard.leftovers();
        for (Migration migration : map.migrations()) {
            if (migration.targetShardId().equals(shard.id())) {
                obsolete = obsolete.minus(migration.slots());
            }
        }
        return new SlotCustody(shard.leftovers(), obsolete);
    }
}
