package dev.vedette.topology;

/**
 * A slot that is being moved key by key, as set by CLUSTER SETSLOT.
 *
 * @param shardId the shard that carries the mark
 * @param importing true for IMPORTING from the peer, false for MIGRATING to it
 */
public record SlotMark(int slot, String shardId, boolean importing, String peerShardId) {}
