package dev.vedette.topology;

import static dev.vedette.topology.Draft.require;

import java.util.List;

/** Changes of slot ownership: direct, key by key with marks, and by atomic migration. */
final class SlotRules {

    private static final String NO_RESHARDING =
            "Slots cannot be moved key by key with a write quorum; use CLUSTER MIGRATESLOTS or 'vedette cluster rebalance'";

    private SlotRules() {}

    static SlotSet owned(Draft draft) {
        return draft.shards.values().stream().map(Shard::slots).reduce(SlotSet.EMPTY, SlotSet::plus);
    }

    static void add(Draft draft, MapChange.AddSlots change) {
        require(draft.base.sharded(), "This is a replication group, not a cluster");
        Shard shard = draft.shard(change.shardId());
        requireNone(change.slots().intersection(owned(draft)), "is already busy");
        draft.marks.removeIf(
                mark -> mark.shardId().equals(shard.id()) && change.slots().contains(mark.slot()));
        draft.put(shard.withSlots(shard.slots().plus(change.slots())));
    }

    static void delete(Draft draft, SlotSet slots) {
        requireNone(slots.minus(owned(draft)), "is already unassigned");
        take(draft, slots);
    }

    static void mark(Draft draft, SlotMark mark) {
        require(!draft.writeQuorum.enabled(), NO_RESHARDING);
        draft.shard(mark.peerShardId());
        boolean owner = draft.shard(mark.shardId()).slots().contains(mark.slot());
        require(!mark.importing() || !owner, "I'm already the owner of hash slot " + mark.slot());
        require(mark.importing() || owner, "I'm not the owner of hash slot " + mark.slot());
        requireNotMigrating(draft, SlotSet.of(mark.slot(), mark.slot()));
        unmark(draft, mark.slot(), mark.shardId());
        draft.marks.add(mark);
        Shard shard = draft.shard(mark.shardId());
        if (shard.leftovers().contains(mark.slot())) {
            draft.put(shard.withSlots(shard.slots(), shard.leftovers().minus(SlotSet.of(mark.slot(), mark.slot()))));
        }
    }

    static void unmark(Draft draft, int slot, String shardId) {
        draft.marks.removeIf(mark -> mark.slot() == slot && mark.shardId().equals(shardId));
    }

    static void assign(Draft draft, MapChange.AssignSlot change) {
        require(change.slot() >= 0 && change.slot() < SlotSet.SLOTS, "Invalid or out of range slot");
        SlotSet slot = SlotSet.of(change.slot(), change.slot());
        if (!draft.shard(change.shardId()).slots().contains(change.slot())) {
            require(!draft.writeQuorum.enabled() || !owned(draft).contains(change.slot()), NO_RESHARDING);
            take(draft, slot);
            Shard shard = draft.shard(change.shardId());
            draft.put(shard.withSlots(shard.slots().plus(slot)));
        }
        draft.marks.removeIf(mark -> mark.slot() == change.slot());
    }

    static void transfer(Draft draft, MapChange.TransferSlots change) {
        draft.requireLevel(FeatureLevel.COPY_SUCCESSION);
        require(!draft.writeQuorum.enabled(), NO_RESHARDING);
        Shard source = draft.shard(change.sourceShardId(), change.sourceVersion());
        requireNone(change.slots().minus(source.slots()), "is not owned by the source");
        take(draft, change.slots());
        Shard target = draft.shard(change.targetShardId());
        draft.put(target.withSlots(target.slots().plus(change.slots())));
    }

    static void begin(Draft draft, MapChange.BeginMigration change) {
        Migration migration = change.migration();
        Shard source = draft.shard(migration.sourceShardId(), change.sourceVersion());
        Shard target = draft.shard(migration.targetShardId(), change.targetVersion());
        require(!source.id().equals(target.id()), "The source and the target are the same shard");
        require(!migration.slots().isEmpty(), "No slots to migrate");
        require(draft.base.migration(migration.id()) == null, "The migration id is already in use");
        requireNone(migration.slots().minus(source.slots()), "is not owned by the source");
        requireNotMigrating(draft, migration.slots());
        for (SlotMark mark : draft.marks) {
            require(!migration.slots().contains(mark.slot()), "Slot " + mark.slot() + " is being moved key by key");
        }
        draft.migrations.add(migration);
        // The new versions keep a repeated Begin from reviving the migration after an abort.
        draft.put(source);
        draft.put(target.withSlots(target.slots(), target.leftovers().plus(migration.slots())));
    }

    static void commit(Draft draft, MapChange.CommitMigration change) {
        Migration migration = end(draft, change.id());
        take(draft, migration.slots());
        Shard source = draft.shard(migration.sourceShardId());
        draft.put(source.withSlots(source.slots(), source.leftovers().plus(migration.slots())));
        Shard target = draft.shard(migration.targetShardId());
        draft.put(target.withSlots(target.slots().plus(migration.slots()))
                .withMinOffset(Math.max(target.minOffset(), change.targetOffset())));
    }

    /** Removes a migration from the map. Unless the caller then moves its slots, that aborts it. */
    static Migration end(Draft draft, String id) {
        Migration migration = draft.base.migration(id);
        if (migration == null) {
            throw new Draft.Refused("The migration has already been committed or aborted");
        }
        draft.migrations.remove(migration);
        return migration;
    }

    /** Takes the slots from their owners, and removes their marks. */
    private static void take(Draft draft, SlotSet slots) {
        requireNotMigrating(draft, slots);
        for (Shard shard : List.copyOf(draft.shards.values())) {
            SlotSet rest = shard.slots().minus(slots);
            if (!rest.equals(shard.slots())) {
                draft.put(shard.withSlots(rest));
            }
        }
        draft.marks.removeIf(mark -> slots.contains(mark.slot()));
    }

    private static void requireNotMigrating(Draft draft, SlotSet slots) {
        for (Migration migration : draft.migrations) {
            requireNone(migration.slots().intersection(slots), "is being migrated");
        }
    }

    private static void requireNone(SlotSet offending, String problem) {
        if (!offending.isEmpty()) {
            throw new Draft.Refused("Slot " + offending.first() + " " + problem);
        }
    }
}
