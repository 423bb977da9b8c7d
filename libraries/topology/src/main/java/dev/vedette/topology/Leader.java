package dev.vedette.topology;

/**
 * The master of a shard. It names one run of the process and one copy, so a master that restarts or loses its data does
 * not lead again until a new epoch names it.
 */
public record Leader(String nodeId, String startId, String copyId) {

    public Copy copy() {
        return new Copy(nodeId, copyId);
    }
}
