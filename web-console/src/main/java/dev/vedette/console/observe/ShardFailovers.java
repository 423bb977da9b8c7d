package dev.vedette.console.observe;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.SeenEvent;
import dev.vedette.topology.SlotRange;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects failovers in cluster mode, where no sentinel publishes events. A shard has failed over once the cluster's map gives
 * its slots to one of its replicas, and that node confirms its new role. Not thread-safe; owned by {@link DeploymentState}.
 */
final class ShardFailovers {

    /** An old master that keeps its role for this long after the promotion is partitioned from the cluster. */
    private static final long DEMOTION_MILLIS = 2000;

    /** @param flagged whether the map lists the old master as failed */
    private record Promotion(String shard, TrackedNode old, TrackedNode successor, boolean flagged, long atMillis) {}

    private final Map<String, TrackedNode> nodes;
    private final FailoverLog log;

    /** The ID of each member's master, for the shards that have slots. */
    private Map<String, String> masters = Map.of();

    /** Promotions whose cause is not known yet, because the old master has neither reported nor timed out. */
    private final List<Promotion> pending = new ArrayList<>();

    /** Reads a live map of the nodes by ID. */
    ShardFailovers(Map<String, TrackedNode> nodes, FailoverLog log) {
        this.nodes = nodes;
        this.log = log;
    }

    /** Compares the view's maps with the previous ones, and logs the failovers. */
    void observe(DeploymentView view) {
        Map<String, String> current = new HashMap<>();
        for (ShardMap map : view.shardMaps()) {
            for (ShardMap.Shard shard : map.shards()) {
                if (!shard.slots().isEmpty() && shard.master().isPresent()) {
                    String master = confirmedMaster(map, shard, view.nowMillis());
                    shard.members().forEach(member -> current.put(member.id(), master));
                }
            }
        }
        masters = current;
        for (Promotion promotion : List.copyOf(pending)) {
            if (promotion.old.isReplica()
                    || wasLost(promotion)
                    || promotion.old.roles.promotedMillis() > promotion.atMillis) {
                pending.remove(promotion);
                record(promotion, view.events());
            }
        }
    }

    /** Returns the successor of a server that still reports the master role, or an empty string. */
    String successorOf(TrackedNode node) {
        TrackedNode master = nodes.get(masters.getOrDefault(node.id, ""));
        // After a later promotion, the map is outdated rather than the server.
        return master == null
                        || master.id.equals(node.id)
                        || master.silent
                        || master.isReplica()
                        || node.roles.promotedMillis() > master.roles.promotedMillis()
                ? ""
                : master.id;
    }

    private String confirmedMaster(ShardMap map, ShardMap.Shard shard, long nowMillis) {
        String listed = shard.master().orElseThrow().id();
        TrackedNode successor = nodes.get(listed);
        TrackedNode old = nodes.get(masters.getOrDefault(listed, listed));
        if (successor == null || old == null || map.servesSlots(old.id)) {
            return listed;
        }
        if (successor.isReplica() && !successor.silent) {
            return old.id;
        }
        SlotRange slots = shard.slots().ranges().getFirst();
        pending.add(new Promotion(
                FailoverRecord.SHARD_PREFIX + slots.first() + "-" + slots.last()
                        + (shard.slots().ranges().size() > 1 ? ",..." : ""),
                old,
                successor,
                map.members()
                        .anyMatch(member ->
                                member.id().equals(old.id) && member.health().startsWith("fail")),
                nowMillis));
        return listed;
    }

    private static boolean wasLost(Promotion promotion) {
        TrackedNode old = promotion.old;
        return promotion.flagged
                || old.silent
                || old.roles.lostMillis() > 0
                || !old.isReplica() && old.seenMillis > promotion.atMillis + DEMOTION_MILLIS;
    }

    private void record(Promotion promotion, List<SeenEvent> events) {
        RoleHistory old = promotion.old.roles;
        RoleHistory successor = promotion.successor.roles;
        boolean sawPromotion = successor.promotedMillis() > old.promotedMillis();
        long promotedMillis =
                sawPromotion ? Math.min(successor.promotedMillis(), promotion.atMillis) : promotion.atMillis;
        Map<FailoverRecord.Step, Long> milestones = new EnumMap<>(FailoverRecord.Step.class);
        if (wasLost(promotion)) {
            milestones.put(
                    FailoverRecord.Step.SDOWN,
                    old.lostMillis() > 0 ? Math.min(old.lostMillis(), promotedMillis) : promotedMillis);
        }
        milestones.put(FailoverRecord.Step.PROMOTED, promotedMillis);
        milestones.put(FailoverRecord.Step.SWITCHED, promotion.atMillis);
        log.recordShardFailover(promotion.shard, promotion.old, promotion.successor, milestones, events);
    }
}
