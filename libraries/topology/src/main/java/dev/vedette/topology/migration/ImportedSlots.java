package dev.vedette.topology.migration;

import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;

/** Keeps a failover without a write quorum from losing the slots that a shard has imported. */
public final class ImportedSlots {

    private ImportedSlots() {}

    /**
     * Returns whether the replica's offset can be compared with {@link Shard#minOffset}. An offset from a deposed master's
     * replication history can be higher without containing the import, so the replica must know the current master and must
     * have synchronized with it.
     */
    public static boolean isOffsetComparable(Shard shard, NodeReport replica) {
        return shard.minOffset() == 0
                || shard.phase() == Shard.Phase.ENFORCED
                || (!replica.stale() && replica.mapVersion() >= shard.version());
    }
}
