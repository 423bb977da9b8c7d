package dev.vedette.topology;

/** An atomic slot migration that has begun and has been neither committed nor aborted. */
public record Migration(String id, String sourceShardId, String targetShardId, SlotSet slots) {

    public boolean touches(String shardId) {
        return sourceShardId.equals(shardId) || targetShardId.equals(shardId);
    }
}
