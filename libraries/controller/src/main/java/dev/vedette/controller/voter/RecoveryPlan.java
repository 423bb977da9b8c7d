package dev.vedette.controller.voter;

import dev.vedette.topology.NodeReport;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The outcome that RECOVER-SHARD would have now. The command and its dry run share it. */
final class RecoveryPlan {
    final PromotionRules rules;

    /** The copy to promote, or null if it is not ready. */
    final @Nullable NodeReport chosen;

    /** The command's error, or null. */
    final @Nullable String refusal;

    private final CopyRanking ranking;

    /**
     * @param keys each node's number of keys
     * @param choice matches the server that the operator has named, if any
     */
    RecoveryPlan(
            PromotionRules rules, Map<NodeReport, Long> keys, @Nullable Predicate<NodeReport> choice, boolean force) {
        this.rules = rules;
        ranking = new CopyRanking(rules, copy -> keys.getOrDefault(copy, 0L));
        chosen = choice == null
                ? ranking.best()
                : ranking.bestFirst().stream().filter(choice).findFirst().orElse(null);
        String objection = RecoveryRules.againstForcedPromotion(rules, force, choice != null);
        if (rules.map().sharded() && !rules.isEnforced()) {
            refusal = "This shard has no write quorum. To change its master, use CLUSTER FAILOVER FORCE";
        } else if (objection != null) {
            refusal = objection;
        } else if (chosen == null) {
            refusal = (choice == null ? "No server is" : "That server is not")
                    + " ready to become the master. Start it and wait until it has loaded its data. DRYRUN lists the shard's servers";
        } else {
            refusal = null;
        }
    }

    /** Returns the reply of the dry run, in the format of INFO. */
    String preview() {
        List<NodeReport> copies = ranking.bestFirst();
        StringJoiner lines = new StringJoiner("\r\n", "", "\r\n");
        lines.add("promote:" + (chosen == null ? "" : chosen.endpoint()));
        lines.add("reason:"
                + (chosen == null
                        ? ""
                        : chosen.equals(ranking.best())
                                ? ranking.reason()
                                : "The command names it, although copy0 ranks higher"));
        lines.add("refusal:" + Objects.toString(refusal, ""));
        lines.add("epoch:" + rules.shard().epoch());
        for (int i = 0; i < copies.size(); i++) {
            lines.add("copy" + i + ":" + fields(copies.get(i)));
        }
        List<String> unavailable = rules.map().nodes().values().stream()
                .filter(node -> node.shardId().equals(rules.shard().id()))
                .filter(node ->
                        copies.stream().noneMatch(copy -> copy.endpoint().sameAddress(node.endpoint())))
                .map(node -> node.endpoint().toString())
                .sorted()
                .toList();
        return lines.add("unavailable:" + String.join(" ", unavailable)).toString();
    }

    private String fields(NodeReport copy) {
        return String.join(
                ",",
                "address=" + copy.endpoint(),
                "in_sync=" + (ranking.isInSync(copy) ? "yes" : ranking.wasInSync(copy) ? "formerly" : "no"),
                "evidence=" + ranking.evidence(copy).name().toLowerCase(Locale.ROOT),
                "epoch=" + ranking.epoch(copy),
                "offset=" + copy.offset(),
                "ranked_offset=" + ranking.rankedOffset(copy),
                "keys=" + ranking.keys(copy));
    }
}
