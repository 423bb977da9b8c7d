package dev.vedette.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a node's data. Offsets are comparable only within one replication history, so the voters use this to order the histories by epoch.
 *
 * @param replid the replication ID under which the data was written
 * @param epochs the last epochs in which the node has led or replicated its shard, oldest first
 * @param complete true if the node has recorded its epochs since it joined the shard, so that none is missing because of an earlier version
 * @param shardId the shard that these epochs belong to; null outside cluster mode, and from a version that does not report it
 */
public record Lineage(
        String replid,
        List<Epoch> epochs,
        boolean complete,
        @Nullable String shardId) {

    /**
     * @param replid the replication ID of the epoch's master
     * @param startOffset an offset at which that history contains every confirmed write of earlier epochs, or -1 if the node was not in sync
     */
    public record Epoch(long number, String replid, long startOffset) {
        public boolean hasStart() {
            return startOffset >= 0;
        }
    }

    public Lineage {
        epochs = List.copyOf(epochs);
    }

    public Lineage(String replid, List<Epoch> epochs) {
        this(replid, epochs, false, null);
    }
}
