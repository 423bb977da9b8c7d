package dev.vedette.sentinel.quorum;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The preconditions of the two recovery commands. Each refusal names the cause and the remedy. */
public final class RecoveryRules {

    private RecoveryRules() {}

    /**
     * Returns why a new group must not start from this map, or null.
     *
     * <p>The master knows the in-sync set that it commits with. If fewer nodes are missing than the smallest in-sync set
     * has members, every other set that the lost group could have committed, or can still commit, contains a fenced
     * node.
     *
     * @param newest the newest map of the fenced nodes
     * @param fenced the ids of the nodes that no longer accept maps from the lost group
     */
    public static @Nullable String againstRefounding(ClusterMap newest, Set<String> fenced) {
        return newest.shards().values().stream()
                .map(shard -> againstRefounding(newest, shard, fenced))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable String againstRefounding(ClusterMap newest, Shard shard, Set<String> fenced) {
        List<Node> missing = newest.nodes().values().stream()
                .filter(node -> node.shardId().equals(shard.id()) && !fenced.contains(node.id()))
                .toList();
        if (fenced.contains(shard.leader().nodeId()) && missing.size() < shard.minInSync()) {
            return null;
        }
        return "These servers did not respond and may have a newer map: " + addresses(missing)
                + ". Start them, or make sure that they stay stopped and add FORCE, which can lose confirmed writes";
    }

    /** Returns why the shard must not be restarted from an unlisted copy, or null. */
    public static @Nullable String againstForcedPromotion(PromotionRules rules, boolean force) {
        if (!rules.hasNoCopy()) {
            return "An in-sync copy is available, so no recovery is needed. To change the master, use "
                    + (rules.map().sharded() ? "CLUSTER" : "SENTINEL") + " FAILOVER";
        }
        List<Node> missing = new ArrayList<>();
        for (Node node : rules.map().nodes().values()) {
            if (!node.shardId().equals(rules.shard().id())) {
                continue;
            }
            List<NodeReport> there = rules.reports().stream()
                    .filter(report -> report.nodeId().equals(node.id())
                            || report.endpoint().sameAddress(node.endpoint()))
                    .toList();
            if (there.isEmpty()) {
                missing.add(node);
            } else if (there.stream()
                    .anyMatch(report ->
                            report.nodeId().equals(node.id()) && !report.loading() && !rules.isRegistered(report))) {
                // Otherwise the first server to register would be promoted, even if it is empty.
                return "The server at " + node.endpoint() + " has just started. Repeat the command in a moment";
            }
        }
        if (force) {
            return null;
        }
        if (!missing.isEmpty()) {
            return "These servers are unreachable, and may have more data: " + addresses(missing)
                    + ". Start them and wait, or add FORCE to continue without them";
        }
        return rules.reports().stream().anyMatch(NodeReport::loading)
                ? "A server is still loading its data. Wait for it, or add FORCE to continue without it"
                : null;
    }

    /** Returns the remaining copy with the most data: the highest offset among the nodes that have keys. */
    public static @Nullable NodeReport bestCopy(PromotionRules rules, ToLongFunction<NodeReport> keys) {
        return rules.reports().stream()
                .filter(report -> rules.isRegistered(report) && !report.loading())
                .max(Comparator.<NodeReport, Boolean>comparing(report -> keys.applyAsLong(report) > 0)
                        .thenComparingLong(NodeReport::offset)
                        .thenComparingLong(keys)
                        .thenComparing(report -> rules.shard().ledBy(report.nodeId())))
                .orElse(null);
    }

    private static String addresses(List<Node> nodes) {
        return nodes.stream().map(node -> node.endpoint().toString()).sorted().collect(Collectors.joining(", "));
    }
}
