package dev.vedette.topology;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A change of the map. The simple name of each record is its type in the Raft log, so do not rename one.
 *
 * <p>A proposal can be delayed or repeated. A change that does not compare and set must therefore come from the Raft
 * leader itself, or be wrapped in {@link Submit}.
 */
public sealed interface MapChange {

    /**
     * Records a node's start or new address. A replication group also admits unknown nodes this way.
     *
     * @param previousStartId the start id in the newest map that the node has seen, or empty if it was not listed
     */
    record Register(String nodeId, String startId, String previousStartId, Endpoint endpoint) implements MapChange {}

    /** Replaces the in-sync set. Only the master proposes this. */
    record SetInSync(String shardId, long shardVersion, List<Copy> inSync) implements MapChange {
        public SetInSync {
            inSync = List.copyOf(inSync);
        }
    }

    /**
     * Starts a new epoch, and aborts the shard's migrations.
     *
     * @param offset the new master's reported replication offset
     * @param unavailable copies to drop from the in-sync set, in this order, while it stays large enough
     * @param force promote a copy that may lack confirmed writes; it becomes the only member of the set
     */
    record Promote(String shardId, long shardVersion, Leader leader, long offset, List<Copy> unavailable, boolean force)
            implements MapChange {
        public Promote {
            unavailable = List.copyOf(unavailable);
        }
    }

    /**
     * Applies a node's request at most once, and records the outcome in that node's entry. A node submits one request at
     * a time and numbers them from 1 after each start.
     */
    record Submit(String nodeId, String startId, long sequence, MapChange change) implements MapChange {}

    /** Gives a node's place in the in-sync set to its newer copy, which must have every confirmed write. */
    record ReplaceCopy(String shardId, long shardVersion, Copy successor) implements MapChange {}

    /** Enables the rules of a {@link FeatureLevel}. An older voter stops at this entry. */
    record RaiseFeatureLevel(int level) implements MapChange {}

    record SetWriteQuorum(WriteQuorum quorum) implements MapChange {}

    record SetVoters(List<String> voters) implements MapChange {
        public SetVoters {
            voters = List.copyOf(voters);
        }
    }

    /** Removes a node. Its copy stays in the in-sync set until the master removes it. */
    record Forget(String nodeId) implements MapChange {}

    /** Adds a lone node to a cluster, as the master of a new shard with those of its slots that have no owner. */
    record Join(Leader node, Endpoint endpoint, String shardId, SlotSet slots) implements MapChange {}

    /** Moves a node to the shard of this master. An empty master takes its replicas along. */
    record Replicate(String nodeId, String masterId) implements MapChange {}

    record SetFailed(String nodeId, boolean failed) implements MapChange {}

    record AddSlots(String shardId, SlotSet slots) implements MapChange {}

    record DeleteSlots(SlotSet slots) implements MapChange {}

    /** CLUSTER SETSLOT with MIGRATING or IMPORTING. */
    record MarkSlot(SlotMark mark) implements MapChange {}

    /** CLUSTER SETSLOT with STABLE. */
    record UnmarkSlot(int slot, String shardId) implements MapChange {}

    /** CLUSTER SETSLOT with NODE. Also removes the slot's marks. */
    record AssignSlot(int slot, String shardId) implements MapChange {}

    /** Gives slots whose keys have moved one by one to their new owner, and removes their marks. */
    record TransferSlots(SlotSet slots, String sourceShardId, long sourceVersion, String targetShardId)
            implements MapChange {}

    record BeginMigration(Migration migration, long sourceVersion, long targetVersion) implements MapChange {}

    /** Gives the slots to the target, whose replicas must have reached {@code targetOffset} to be promoted. */
    record CommitMigration(String id, long targetOffset) implements MapChange {}

    record AbortMigration(String id) implements MapChange {}

    /** Applies the patch if the expected entries are current. An empty text stands for a missing entry. */
    record Define(Map<String, String> expected, Definitions patch) implements MapChange {}

    /** Removes all definitions for a flush of the shard, unless a failover has discarded that flush since. */
    record ClearDefinitions(String shardId, long epoch) implements MapChange {}

    /**
     * Gives the map its group, once.
     *
     * @param replaced the definitions in which an earlier release has kept the group's settings
     */
    record AdoptGroup(Group group, Map<String, String> replaced) implements MapChange {}

    record AdmitMember(String id, Group.Member member) implements MapChange {}

    /** @param revision the group's revision after the change */
    record RemoveMember(String id, long revision) implements MapChange {}

    /** @param sentinelsUser applies unless the group has one */
    record EditSettings(Group.Edit edit, @Nullable String sentinelsUser) implements MapChange {}

    /** @param revision the group's revision after the change */
    record SetDraining(String host, boolean draining, long revision) implements MapChange {}

    /** @param revision the group's revision after the change */
    record SetSite(Site site, long revision) implements MapChange {}

    /** Places a server on a host of a sharded group, which then starts it. The first server of a new shard becomes its master. */
    record AddServer(String nodeId, String host, int port, String shardId) implements MapChange {}

    /** Applies all of these changes or none, and only to the map from which they were planned. */
    record Planned(long mapVersion, List<MapChange> changes) implements MapChange {
        public Planned {
            changes = List.copyOf(changes);
        }
    }
}
