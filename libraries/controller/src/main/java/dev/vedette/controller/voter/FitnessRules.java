package dev.vedette.controller.voter;

import dev.vedette.topology.Fitness;
import dev.vedette.topology.Impairment;
import dev.vedette.topology.NodeReport;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether to replace a responsive master that cannot serve: one that has an {@link Impairment}, or cannot commit. It is replaced
 * only by a replica that would do better, so a problem that all nodes share moves no role.
 */
record FitnessRules(PromotionRules rules, NodeReport master) {
    /** Replicas notice a shared problem later than their master, because they receive its writes later. */
    private static final long MIN_IMPAIRED_MS = 3000;

    /** Returns why the master must be replaced, or null. The parameters are those of {@link PromotionRules#fault}. */
    @Nullable
    String fault(long shardAgeMs, long downAfterMs) {
        String symptom = symptom(shardAgeMs, downAfterMs);
        return symptom != null && rules.candidates().stream().anyMatch(this::wouldDoBetter) ? symptom : null;
    }

    private @Nullable String symptom(long shardAgeMs, long downAfterMs) {
        Fitness fitness = master.fitness();
        Impairment impairment = master.impairment();
        if (impairment != null) {
            return fitness.impairedMs() > Math.max(downAfterMs, MIN_IMPAIRED_MS) ? impairment.symptom : null;
        }
        long blockedMs =
                master.leadingEpoch() >= rules.shard().epoch() ? Math.min(master.blockedMs(), shardAgeMs) : shardAgeMs;
        return rules.isEnforced() && blockedMs > downAfterMs && rules.replicasCouldCommit()
                ? "cannot commit writes"
                : null;
    }

    /** Without a write quorum, the replica must also have the writes that the master acknowledged before its impairment. */
    boolean wouldDoBetter(NodeReport replica) {
        Fitness fitness = master.fitness();
        Impairment impairment = master.impairment();
        return replica.impairment() == null
                && (impairment == null
                        || (!replica.risks(impairment)
                                && (rules.isEnforced() || replica.offset() >= fitness.impairedAtOffset())));
    }
}
