package dev.vedette.controller.voter;

import dev.vedette.topology.Impairment;
import dev.vedette.topology.Lineage;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether a shard needs an operator, and the preconditions of RECOVER-SHARD. Each text names the cause and the remedy. */
public final class RecoveryRules {
    private RecoveryRules() {}

    public static String tooOld(Object member, int level) {
        return member + " does not support feature level " + level + "; upgrade it first";
    }

    /**
     * Returns why the shard cannot commit writes now, or null if it can.
     *
     * @param recoverShard the command to recommend if no copy can be promoted
     */
    public static @Nullable String obstacle(PromotionRules rules, String recoverShard) {
        Shard shard = rules.shard();
        NodeReport master = rules.master();
        String name = "The master " + rules.map().masterOf(shard).endpoint();
        if (master == null || !rules.isLed()) {
            if (healsItself(rules)) {
                return name + " is unreachable or has restarted. Writes resume after the next promotion";
            }
            String objections = rules.objections();
            return "No in-sync copy is available" + (objections.isEmpty() ? "" : " (" + objections + ")")
                    + ". Start one of the in-sync servers. If their data is lost, use " + recoverShard
                    + ". Add DRYRUN first to see which copy it would promote";
        }
        Impairment impairment = master.impairment();
        if (impairment != null) {
            return impairment.advice(name);
        }
        if (master.leadingEpoch() < shard.epoch()) {
            return name + " has not taken its role yet. Check its log";
        }
        if (rules.reports().stream().anyMatch(report -> isFencedOut(rules, report))) {
            return name + " cannot replicate to an in-sync server, because a recovery of the voters has not finished";
        }
        long copies = shard.inSync().stream().filter(rules::isReachable).count();
        if (copies < shard.minInSync() && shard.phase() != Shard.Phase.ACTIVATING) {
            return name + " needs " + shard.minInSync() + " in-sync copies, and has " + copies
                    + ". Start a replica, or wait for it to finish synchronizing"
                    + (shard.mayHaveLostWrites()
                            ? ". If it does not, see replaced_data_error in its INFO replication"
                            : "");
        }
        return master.blockedMs() > 0
                ? name + " cannot commit writes. See quorum_blocked_advice in its INFO replication"
                : null;
    }

    /** Returns true for an in-sync server that was fenced before the current epoch, and so cannot follow its master. */
    private static boolean isFencedOut(PromotionRules rules, NodeReport report) {
        Lineage lineage = report.lineage();
        return report.isFencedAgainst(rules.map())
                && rules.shard().inSync().contains(report.copy())
                && lineage.epochs().stream()
                        .allMatch(epoch -> epoch.number() < rules.shard().epoch());
    }

    private static boolean healsItself(PromotionRules rules) {
        boolean inherits = rules.reports().stream()
                .flatMap(report -> report.proposals().stream())
                .anyMatch(MapChange.ReplaceCopy.class::isInstance);
        return inherits || !rules.candidates().isEmpty() || rules.resumption() != null || rules.confirmation() != null;
    }

    /**
     * Returns why the shard must not be restarted from a copy that may lack confirmed writes, or null.
     *
     * @param chosen true if the operator has named the server
     */
    static @Nullable String againstForcedPromotion(PromotionRules rules, boolean force, boolean chosen) {
        if (force ? !chosen && obstacle(rules, "") == null : rules.isLed() || healsItself(rules)) {
            return "An in-sync copy is available, so no recovery is needed. To change the master, use "
                    + (rules.map().sharded() ? "CLUSTER" : "SENTINEL") + " FAILOVER";
        }
        for (NodeReport report : rules.reports()) {
            if (!force && report.isFencedAgainst(rules.map())) {
                return "A recovery of the voters has not finished. Repeat RECOVER-VOTERS first";
            }
            // Otherwise the first server to register would be promoted, even if it is empty.
            if (rules.map().nodes().containsKey(report.nodeId()) && !report.loading() && !rules.isRegistered(report)) {
                return "The server at " + report.endpoint() + " has just started. Repeat the command in a moment";
            }
        }
        List<Node> missing = unresponsive(rules)
                .filter(node ->
                        rules.reports().stream().map(NodeReport::endpoint).noneMatch(node.endpoint()::sameAddress))
                .toList();
        if (!force && !missing.isEmpty()) {
            return "These servers are unreachable, and may have more data: " + addresses(missing)
                    + ". Start them or restore the network. Otherwise stop them, because they may still be confirming"
                    + " writes, and add FORCE to continue without them";
        }
        return !force && rules.reports().stream().anyMatch(NodeReport::loading)
                ? "A server is still loading its data. Wait for it, or add FORCE to continue without it"
                : null;
    }

    /** Returns the copy that {@code write-quorum-auto-recover} promotes, once all servers are back and allow it, or null. */
    static @Nullable NodeReport automaticChoice(PromotionRules rules) {
        boolean allowed = rules.hasNoCopy()
                && rules.reports().stream().allMatch(report -> report.autoRecover() && rules.isRegistered(report));
        return allowed && againstForcedPromotion(rules, false, false) == null ? new CopyRanking(rules).best() : null;
    }

    /** Describes a forced promotion, and what it may lose. */
    static String describe(PromotionRules rules, NodeReport chosen) {
        String others = rules.reports().stream()
                .filter(report -> !report.equals(chosen))
                .map(report -> "; " + report.endpoint() + " was at offset " + report.offset())
                .collect(Collectors.joining());
        return chosen.endpoint() + " at offset " + chosen.offset()
                + ". Confirmed writes may be missing: any after that offset, up to the end of epoch "
                + rules.shard().epoch() + others
                + ". A server with data that the new master may lack saves it to replaced-*.rdb in its dir";
    }

    static Stream<Node> unresponsive(PromotionRules rules) {
        return rules.map().nodes().values().stream()
                .filter(node -> node.shardId().equals(rules.shard().id()) && rules.reportOf(node.id()) == null);
    }

    static String addresses(List<Node> nodes) {
        return nodes.stream().map(node -> node.endpoint().toString()).sorted().collect(Collectors.joining(", "));
    }
}
