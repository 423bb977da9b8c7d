package dev.vedette.controller.voter;

import dev.vedette.controller.QuorumAdvice;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The proof that RECOVER-VOTERS needs without FORCE: the old voters can never have a master of their own.
 *
 * <p>They promote only in-sync copies, and only a master adds to that set. So every copy that is in the set, or that the master can propose, must be
 * fenced. A majority is not enough, because new replicas can give a single copy its write quorum.
 */
final class RefoundingRules {
    private RefoundingRules() {}

    /** Returns why a new group must not start from the fenced nodes' newest map, with the remedy, or null. */
    static @Nullable String objection(ClusterMap newest, Collection<NodeReport> fenced) {
        List<PromotionRules> shards = PromotionRules.ofShards(newest, fenced);
        String remedy = "stop every server and voter that is unreachable from here"
                + (newest.voters().isEmpty() ? "" : " (the voters were " + String.join(", ", newest.voters()) + ")")
                + ", and only then add FORCE, which can lose confirmed writes";
        List<Node> missing =
                shards.stream().flatMap(RecoveryRules::unresponsive).toList();
        if (!missing.isEmpty()) {
            return "These servers did not respond, and may be confirming writes behind a network partition: "
                    + RecoveryRules.addresses(missing) + ". Start them or restore the network. Otherwise " + remedy;
        }
        String doubt = newest.writeQuorum().enabled() ? doubt(newest, fenced, shards) : null;
        return doubt == null ? null : doubt + ". If the old voters cannot return, " + remedy;
    }

    /** Returns why the old voters could have a master although every listed node is fenced, or null. */
    private static @Nullable String doubt(
            ClusterMap newest, Collection<NodeReport> fenced, List<PromotionRules> shards) {
        // A node obeys a map before storing it. Another run may also be a duplicate, or have a rolled-back disk.
        List<Node> restarted = newest.nodes().values().stream()
                .filter(node -> fenced.stream().noneMatch(report -> isListedRun(report, node)))
                .toList();
        if (!restarted.isEmpty()) {
            return "These servers have restarted, and may have lost a newer map: " + RecoveryRules.addresses(restarted);
        }
        for (PromotionRules rules : shards) {
            boolean holdsData = !newest.sharded() || !rules.shard().slots().isEmpty();
            if (holdsData && !rules.isEnforced()) {
                return "The write quorum is not in force yet, so the old voters could promote any server";
            }
            List<Copy> unlisted = promotable(rules).stream()
                    .filter(copy -> !newest.nodes().containsKey(copy.nodeId()))
                    .distinct()
                    .toList();
            if (!unlisted.isEmpty()) {
                return "These servers are not in the map, but the old voters could still promote them: "
                        + new QuorumAdvice(newest, rules.shard()).addresses(unlisted);
            }
        }
        return null;
    }

    private static boolean isListedRun(NodeReport report, Node node) {
        return report.nodeId().equals(node.id()) && report.startId().equals(node.startId());
    }

    /** Returns the in-sync copies, and the copies of a proposal that the old voters may have committed. */
    private static List<Copy> promotable(PromotionRules rules) {
        List<Copy> copies = new ArrayList<>(rules.shard().inSync());
        NodeReport master = rules.master();
        for (MapChange proposal : master == null ? List.<MapChange>of() : master.proposals()) {
            if (proposal instanceof MapChange.SetInSync change) {
                copies.addAll(change.inSync());
            }
        }
        return copies;
    }
}
