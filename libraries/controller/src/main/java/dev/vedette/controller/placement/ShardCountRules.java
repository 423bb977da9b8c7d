package dev.vedette.controller.placement;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Node;
import dev.vedette.topology.Rebalancing;
import dev.vedette.topology.Shard;
import dev.vedette.topology.Sharding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Changes the number of shards: adds empty ones, migrates slots until the shares are equal, and removes those that it has emptied. */
record ShardCountRules(Layout layout, Supplier<String> newId) {
    /** A migration that is aborted starts again, and its keys exist twice meanwhile. Both favour small ones. */
    private static final int BATCH_SLOTS = 1024;

    private static final int SEQUENCE_DIGITS = 4;
    private static final long LINGER_MS = 3000;
    private static final long LEADERLESS_MS = 10_000;

    /** Adds all missing shards at once, so that each slot moves only once. Returns null unless the hosts can take them. */
    Step.@Nullable Commit additions() {
        int wanted = layout.wanted.shards();
        int existing = layout.map.shards().size();
        List<MapChange> changes = new ArrayList<>();
        Layout planned = layout;
        for (int index = existing; index < wanted; index++) {
            String id = nextShardId(planned.map);
            List<MapChange> servers = new CopyRules(planned, newId).newShard(id);
            if (servers == null) {
                return null;
            }
            changes.addAll(servers);
            if (existing == 0) {
                changes.add(new MapChange.AddSlots(id, Rebalancing.firstSlots(index, wanted)));
            }
            planned = planned.after(new MapChange.Planned(planned.map.version(), servers));
        }
        return changes.isEmpty() ? null : new Step.Commit("Adding shards, to a total of " + wanted, changes);
    }

    /** Returns a random id that sorts after all others. */
    private String nextShardId(ClusterMap map) {
        int sequence = map.shards().keySet().stream()
                .mapToInt(id -> HexFormat.fromHexDigits(id, 0, SEQUENCE_DIGITS) + 1)
                .max()
                .orElse(0);
        return HexFormat.of().toHexDigits(sequence, SEQUENCE_DIGITS)
                + newId.get().substring(SEQUENCE_DIGITS);
    }

    /** Begins the next migration between two healthy masters, unless one is in progress. */
    @Nullable
    Step migration() {
        ClusterMap map = layout.map;
        if (!map.migrations().isEmpty() || map.shards().size() < layout.wanted.shards()) {
            return null;
        }
        for (Rebalancing.Move move : layout.wanted.moves(map, BATCH_SLOTS)) {
            Shard source = Objects.requireNonNull(map.shards().get(move.sourceId()));
            Shard target = Objects.requireNonNull(map.shards().get(move.targetId()));
            if (canCommit(source) && canCommit(target)) {
                Migration migration = new Migration(newId.get(), source.id(), target.id(), move.slots());
                return new Step.Commit(
                        "Moving the slots " + move.slots() + " from "
                                + map.masterOf(source).endpoint() + " to "
                                + map.masterOf(target).endpoint(),
                        new MapChange.BeginMigration(migration, source.version(), target.version()));
            }
        }
        return null;
    }

    /** A copy on a running host is about to be in sync, and slots wait for it rather than have only two copies. */
    private boolean canCommit(Shard shard) {
        List<Node> copies = layout.copiesOf(shard);
        long reachable = copies.stream()
                .filter(copy -> layout.isRunning(Layout.hostOf(copy)))
                .count();
        long needed =
                shard.slots().isEmpty() ? Math.clamp(reachable, shard.minInSync(), Sharding.COPIES) : shard.minInSync();
        return layout.isLed(shard)
                && layout.isHealthy(layout.map.masterOf(shard))
                && copies.stream().filter(layout::isDurable).count() >= needed;
    }

    /**
     * Removes a shard without slots: a retiring one, once its clients have had time to follow its redirections, or one that has lost its
     * master for good. That one has no data to recover, and is simply added again.
     */
    @Nullable
    Step removal(ToLongFunction<Shard> ageMs) {
        List<Shard> staying = layout.wanted.staying(layout.map);
        for (Shard shard : layout.map.shards().values()) {
            boolean due = staying.contains(shard)
                    ? shard.phase() == Shard.Phase.ENFORCED
                            && !layout.isLed(shard)
                            && ageMs.applyAsLong(shard) >= LEADERLESS_MS
                    : !layout.isMigrating(shard)
                            && ageMs.applyAsLong(shard) >= LINGER_MS
                            && layout.copiesOf(shard).stream()
                                    .noneMatch(copy -> layout.isStillAddressed(copy, ageMs.applyAsLong(shard)));
            if (shard.slots().isEmpty() && due) {
                return new Step.Commit(
                        "Removing the empty shard of "
                                + layout.map.masterOf(shard).endpoint(),
                        layout.copiesOf(shard).stream()
                                .sorted(Comparator.comparing(node -> shard.ledBy(node.id())))
                                .<MapChange>map(node -> new MapChange.Forget(node.id()))
                                .toList());
            }
        }
        return null;
    }
}
