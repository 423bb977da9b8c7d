package dev.vedette.controller.simulation;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Shard;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;

/** The copy of a slot migration as one step, and its commit or abort. */
@NullUnmarked
final class SimulatedMigration {
    private SimulatedMigration() {}

    /** @param slots the model's slots among the migration's, which the source has paused */
    static void finish(SimulatedStore source, ClusterMap map, Migration migration, List<Integer> slots, boolean begun) {
        Future<Void> copied = begun
                ? Future.future(done -> source.process.after(50, done::complete))
                : Future.failedFuture("not begun");
        copied.compose(_ -> {
                    History data = source.data;
                    return source.servedShard() == null
                            ? Future.failedFuture("no longer the master")
                            : source.process.world.request(
                                    source.process,
                                    map.masterOf(map.shards().get(migration.targetShardId()))
                                            .endpoint()
                                            .toString(),
                                    target -> receive(target.store, migration, slots, data));
                })
                .onComplete(offset -> source.agent.submit(
                        offset.succeeded()
                                ? new MapChange.CommitMigration(migration.id(), offset.result())
                                : new MapChange.AbortMigration(migration.id()),
                        _ -> slots.forEach(source.migrating::clear)));
    }

    private static Future<Long> receive(
            SimulatedStore target, Migration migration, List<Integer> slots, History source) {
        Shard shard = target.servedShard();
        if (shard == null
                || !shard.id().equals(migration.targetShardId())
                || target.agent.map().migration(migration.id()) == null) {
            return Future.failedFuture("not the target");
        }
        History data = slots.isEmpty() ? target.data.next() : target.data;
        for (int slot : slots) {
            data = data.with(slot, source.slot(slot));
        }
        History imported = data;
        return Future.future(committed -> target.append(imported, () -> committed.complete(imported.length)));
    }
}
