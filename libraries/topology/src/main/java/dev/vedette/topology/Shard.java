package dev.vedette.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replication group in the map.
 *
 * @param version the map version of the shard's last change; changes name it to compare and set
 * @param epoch increases with each promotion, and is unique across the shards of a map
 * @param inSync the copies that have every confirmed write, sorted; always includes the leader's
 * @param minInSync the size below which the in-sync set never shrinks
 * @param minOffset the replication offset at which the last slot import was complete
 * @param leftovers slots of which the shard may hold keys that are not data: an unfinished or aborted import, or the original
 *     of a committed export. A slot stays listed until the shard gains it, because a node may restart from old files.
 * @param mayHaveLostWrites true once a master that served clients was replaced by a copy that may have lacked its writes
 */
public record Shard(
        String id,
        long version,
        long epoch,
        Leader leader,
        Phase phase,
        List<Copy> inSync,
        int minInSync,
        SlotSet slots,
        long minOffset,
        SlotSet leftovers,
        boolean mayHaveLostWrites) {

    /** How far the shard has got with quorum mode. Only ENFORCED carries the guarantee. */
    public enum Phase {
        /** No write quorum. */
        OFF,
        /** Started with a write quorum. The master serves no keys until the in-sync set is large enough. */
        FOUNDING,
        /** The write quorum was enabled at run time. The master keeps serving while the in-sync set grows. */
        ACTIVATING,
        ENFORCED
    }

    public Shard {
        inSync = inSync.stream().distinct().sorted().toList();
    }

    /** Returns a shard without a slot, whose only copy is the leader's. */
    static Shard of(String id, long version, long epoch, Leader leader, Phase phase, int minInSync) {
        List<Copy> inSync = List.of(leader.copy());
        return new Shard(id, version, epoch, leader, phase, inSync, minInSync, SlotSet.EMPTY, 0, SlotSet.EMPTY, false);
    }

    public boolean ledBy(String nodeId) {
        return leader.nodeId().equals(nodeId);
    }

    /** Returns the node's member of the in-sync set, which may be a copy that the node no longer has, or null. */
    public @Nullable Copy inSyncCopyOf(String nodeId) {
        return inSync.stream()
                .filter(copy -> copy.nodeId().equals(nodeId))
                .findAny()
                .orElse(null);
    }

    /** Returns true if this copy, at this replication offset, may be promoted without force. */
    public boolean mayPromote(Copy copy, long offset) {
        return phase == Phase.ENFORCED ? inSync.contains(copy) : offset >= minOffset || ledBy(copy.nodeId());
    }

    /**
     * Returns whether a replica's offset can be compared with {@code minOffset}. An offset from a deposed master's replication history can be
     * higher without containing the import, so the replica must know the current master and must have synchronized with it.
     */
    public boolean isOffsetComparable(NodeReport replica) {
        return minOffset == 0 || phase == Phase.ENFORCED || (!replica.stale() && replica.mapVersion() >= version);
    }

    Shard withVersion(long value) {
        return new Shard(
                id, value, epoch, leader, phase, inSync, minInSync, slots, minOffset, leftovers, mayHaveLostWrites);
    }

    /** @param lossy true if the new master may lack writes that a former one has acknowledged */
    Shard withLeader(long newEpoch, Leader value, boolean lossy) {
        boolean lost = mayHaveLostWrites || lossy;
        return new Shard(id, version, newEpoch, value, phase, inSync, minInSync, slots, minOffset, leftovers, lost);
    }

    Shard withInSync(Phase newPhase, List<Copy> copies, int minimum) {
        return new Shard(
                id, version, epoch, leader, newPhase, copies, minimum, slots, minOffset, leftovers, mayHaveLostWrites);
    }

    Shard withSlots(SlotSet value) {
        return withSlots(value, leftovers.minus(value));
    }

    Shard withSlots(SlotSet owned, SlotSet leftover) {
        return new Shard(
                id, version, epoch, leader, phase, inSync, minInSync, owned, minOffset, leftover, mayHaveLostWrites);
    }

    Shard withMinOffset(long value) {
        return new Shard(
                id, version, epoch, leader, phase, inSync, minInSync, slots, value, leftovers, mayHaveLostWrites);
    }
}
