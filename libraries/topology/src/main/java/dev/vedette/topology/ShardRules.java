package dev.vedette.topology;

import static dev.vedette.topology.Draft.require;

import dev.vedette.topology.Shard.Phase;
import java.util.ArrayList;
import java.util.List;

/** Changes of a shard's leader, in-sync set and write quorum. */
final class ShardRules {

    private ShardRules() {}

    /**
     * The master keeps waiting for a proposed set until the shard's version moves on. So this refuses nothing that the
     * master could not have seen in that version of the shard.
     */
    static void setInSync(Draft draft, MapChange.SetInSync change) {
        Shard shard = draft.shard(change.shardId(), change.shardVersion());
        require(shard.phase() != Phase.OFF, "The shard has no write quorum");
        Shard changed = shard.withInSync(shard.phase(), change.inSync(), shard.minInSync());
        require(changed.inSync().contains(shard.leader().copy()), "The in-sync set must include the master");
        int size = changed.inSync().size();
        require(
                changed.inSync().stream().map(Copy::nodeId).distinct().count() == size,
                "The in-sync set lists a node twice");
        require(
                shard.phase() != Phase.ENFORCED
                        || size >= Math.min(shard.minInSync(), shard.inSync().size()),
                "The in-sync set would be too small");
        draft.put(raised(draft, changed));
    }

    static void promote(Draft draft, MapChange.Promote change) {
        Shard shard = draft.shard(change.shardId(), change.shardVersion());
        Leader leader = change.leader();
        Node node = draft.node(leader.nodeId());
        require(node.shardId().equals(shard.id()), "The node belongs to another shard");
        require(node.startId().equals(leader.startId()), "The node has not registered since it started");
        boolean complete = shard.mayPromote(leader.copy(), change.offset());
        require(complete || change.force(), "The node may lack confirmed writes");

        List<Copy> inSync =
                new ArrayList<>(complete && shard.phase() == Phase.ENFORCED ? shard.inSync() : List.of(leader.copy()));
        for (Copy copy : change.unavailable()) {
            if (!copy.equals(leader.copy()) && inSync.size() > shard.minInSync()) {
                inSync.remove(copy);
            }
        }
        boolean lossy = shard.phase() == Phase.ENFORCED ? !complete : shard.phase() != Phase.FOUNDING;
        draft.put(shard.withLeader(draft.nextEpoch(), leader, lossy)
                .withInSync(shard.phase(), inSync, shard.minInSync())
                .withMinOffset(change.offset() >= shard.minOffset() ? shard.minOffset() : 0));
        draft.put(node.withFailed(false));
        draft.abortMigrations(shard.id());
    }

    static void replaceCopy(Draft draft, MapChange.ReplaceCopy change) {
        draft.requireLevel(FeatureLevel.COPY_SUCCESSION);
        Shard shard = draft.shard(change.shardId(), change.shardVersion());
        Copy successor = change.successor();
        List<Copy> inSync = new ArrayList<>(shard.inSync());
        require(inSync.remove(shard.inSyncCopyOf(successor.nodeId())), "The node is not in the in-sync set");
        inSync.add(successor);
        // A master keeps its former start id, so it leads only after a promotion.
        Leader leader = shard.ledBy(successor.nodeId())
                ? new Leader(successor.nodeId(), shard.leader().startId(), successor.copyId())
                : shard.leader();
        draft.put(shard.withLeader(shard.epoch(), leader, false).withInSync(shard.phase(), inSync, shard.minInSync()));
    }

    static void setWriteQuorum(Draft draft, WriteQuorum quorum) {
        if (quorum.equals(draft.writeQuorum)) {
            return;
        }
        require(!draft.base.isShardedGroup(), "The write quorum of a sharded group is always 'majority'");
        require(!quorum.enabled() || draft.marks.isEmpty(), "A slot is being moved key by key; finish that first");
        draft.writeQuorum = quorum;
        for (Shard shard : List.copyOf(draft.shards.values())) {
            if (!quorum.enabled() || shard.phase() == Phase.OFF) {
                Phase phase = quorum.enabled() ? Phase.ACTIVATING : Phase.OFF;
                draft.put(shard.withInSync(phase, List.of(shard.leader().copy()), target(draft, shard)));
            } else {
                draft.put(raised(draft, lowered(draft, shard)));
            }
        }
    }

    /** Adapts the shard's minimum to a node that has been added. */
    static void nodeAdded(Draft draft, String shardId) {
        putIfChanged(draft, raised(draft, draft.shard(shardId)));
    }

    /** Adapts the shard's minimum to a node that an operator has removed. */
    static void nodeRemoved(Draft draft, String shardId) {
        putIfChanged(draft, raised(draft, lowered(draft, draft.shard(shardId))));
    }

    private static void putIfChanged(Draft draft, Shard shard) {
        if (!shard.equals(draft.shard(shard.id()))) {
            draft.put(shard);
        }
    }

    /** Once enforced, the minimum rises no faster than the set grows, so adding a node never blocks writes. */
    private static Shard raised(Draft draft, Shard shard) {
        if (shard.phase() == Phase.OFF) {
            return shard;
        }
        int copies = shard.inSync().size();
        int wanted = target(draft, shard);
        boolean enforced = shard.phase() == Phase.ENFORCED;
        int minimum = Math.max(shard.minInSync(), enforced ? Math.min(wanted, copies) : wanted);
        return shard.withInSync(copies >= minimum ? Phase.ENFORCED : shard.phase(), shard.inSync(), minimum);
    }

    private static Shard lowered(Draft draft, Shard shard) {
        return shard.withInSync(shard.phase(), shard.inSync(), Math.min(shard.minInSync(), target(draft, shard)));
    }

    private static int target(Draft draft, Shard shard) {
        int nodes = draft.nodesOf(shard.id()).size();
        // The further copies of a sharded group replace others, so they must not raise the minimum.
        return draft.writeQuorum.minInSync(draft.base.isShardedGroup() ? Sharding.COPIES : nodes);
    }
}
