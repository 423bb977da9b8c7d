package dev.vedette.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a node's data. Offsets are comparable only within one replication history, so the voters use this to order the histories by epoch.
 *
 * @param replid the replication ID under which the data was written
 * @param epochs the last epochs in which the node has led or replicated its shard, oldest first
 * @param shardPrefix the start of that shard's id; null outside cluster mode, and if the epochs may be missing because of an earlier version
 */
public record Lineage(
        String replid, List<Epoch> epochs, @Nullable String shardPrefix) {

    /** Every poll carries the prefix, which only has to distinguish a node's shard from its previous one. */
    private static final int PREFIX_CHARS = 8;

    /** Leaves 128 random bits in a replication ID. */
    private static final int INHERITED_CHARS = 8;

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
        this(replid, epochs, null);
    }

    /** Returns true if the node is known to have neither led nor replicated its shard since it last joined. */
    public boolean isNewToShard() {
        return shardPrefix != null && epochs.isEmpty();
    }

    /**
     * Returns the replication ID of a promoted replica: a fresh ID that starts like its previous one. The AOF may store the ID before the epoch is
     * recorded, and after a crash only this prefix distinguishes the data from another deployment's.
     */
    public static String successorId(String previous, String fresh) {
        return previous.substring(0, Math.min(previous.length(), INHERITED_CHARS)) + fresh.substring(INHERITED_CHARS);
    }

    /** Returns true if the data's replication ID is related to this epoch's by {@link #successorId}. */
    public boolean isRelatedTo(Epoch epoch) {
        return replid.regionMatches(0, epoch.replid, 0, INHERITED_CHARS);
    }

    public static String prefixOf(Shard shard) {
        return shard.id().substring(0, Math.min(shard.id().length(), PREFIX_CHARS));
    }
}
