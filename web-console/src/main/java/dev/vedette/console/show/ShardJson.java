package dev.vedette.console.show;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import dev.vedette.health.view.SlotMigration;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders the shards and slot migrations of each deployment in cluster mode. */
final class ShardJson {
    private ShardJson() {}

    static JsonArray of(DeploymentView view) {
        return new JsonArray(
                view.shardMaps().stream().map(map -> cluster(map, view)).toList());
    }

    private static JsonObject cluster(ShardMap map, DeploymentView view) {
        Map<String, String> addresses = map.members()
                .collect(Collectors.toMap(ShardMap.Member::clusterId, ShardMap.Member::id, (first, second) -> first));
        Set<String> ids = Set.copyOf(addresses.values());
        List<Probed> reports = view.nodes().stream()
                .filter(node -> node.isReporting() && node.replacedBy().isEmpty() && ids.contains(node.id()))
                .map(NodeView::probed)
                .toList();
        // Source and target both list a migration, but only the source counts its keys.
        Map<String, SlotMigration> migrations = new TreeMap<>();
        reports.forEach(report -> report.migrations()
                .forEach(migration -> migrations.merge(
                        migration.name(),
                        migration,
                        (one, other) -> one.keysTotal() >= other.keysTotal() ? one : other)));
        List<String> states = reports.stream().map(Probed::clusterState).toList();
        return JsonObject.of(
                "state",
                states.contains("fail") ? "fail" : states.contains("ok") ? "ok" : "unknown",
                "voters",
                reports.stream()
                        .filter(report -> map.equals(report.shards()))
                        .limit(1)
                        .flatMap(report -> report.voters().members().stream())
                        .map(voter -> JsonObject.of(
                                "id", voter.id(), "leader", voter.isLeader(), "unresponsive", voter.isUnresponsive()))
                        .toList(),
                "assignedSlots",
                map.assignedSlots(),
                "shards",
                map.shards().stream().map(ShardJson::shard).toList(),
                "migrations",
                migrations.values().stream()
                        .map(migration -> JsonObject.of(
                                "name",
                                migration.name(),
                                "slots",
                                migration.slots(),
                                "source",
                                addresses.getOrDefault(migration.source(), migration.source()),
                                "target",
                                addresses.getOrDefault(migration.target(), migration.target()),
                                "state",
                                migration.state(),
                                "started",
                                migration.startedMillis(),
                                "keysCopied",
                                migration.keysCopied(),
                                "keysTotal",
                                migration.keysTotal()))
                        .toList());
    }

    private static JsonObject shard(ShardMap.Shard shard) {
        return JsonObject.of(
                "master",
                shard.master().map(ShardMap.Member::id).orElse(""),
                "members",
                shard.members().stream().map(ShardMap.Member::id).sorted().toList(),
                "slotCount",
                shard.slots().size(),
                "slots",
                shard.slots().ranges().stream()
                        .map(range -> JsonArray.of(range.first(), range.last()))
                        .toList());
    }
}
