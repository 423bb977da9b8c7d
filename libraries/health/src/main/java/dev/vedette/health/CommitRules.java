package dev.vedette.health;

import dev.vedette.client.ListedReplica;
import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.info.InfoFields;
import java.util.List;

/**
 * Requires recent evidence that each master in quorum mode or cluster mode can commit. Failure detection takes seconds, and an
 * idle master reports {@code ok} until it next waits for its replicas.
 */
final class CommitRules {
    /** These nodes report, or are polled, at least once per interval. Half an interval is left for delays. */
    static final long REPORT_AGE_MILLIS_MAX = NodeView.COMMIT_POLL_MILLIS * 3L / 2;

    /** Replicas acknowledge once per second, and INFO counts whole seconds. */
    private static final long ACK_AGE_SECONDS_MAX = 1;

    private CommitRules() {}

    /** Returns one condition for all masters without evidence, except those that a known problem already names. */
    static List<Condition> of(DeploymentView view, List<Condition> known) {
        boolean votersDecide =
                known.stream().noneMatch(problem -> problem.code().matches("no-quorum|voters-leaderless"));
        List<NodeView> unconfirmed = view.nodes().stream()
                .filter(node -> node.role().equals("master") && node.isReporting())
                .filter(master -> !isConfirmed(master, votersDecide, view.nowMillis()))
                .filter(master -> known.stream()
                        .noneMatch(problem -> problem.severity() == Severity.ALERT
                                && problem.nodes().contains(master.id())))
                .toList();
        return unconfirmed.isEmpty()
                ? List.of()
                : List.of(Condition.of(Severity.UNKNOWN, "commit-unconfirmed", TextFormats.ids(unconfirmed)));
    }

    private static boolean isConfirmed(NodeView master, boolean votersDecide, long nowMillis) {
        QuorumFields quorum = QuorumFields.of(master.info());
        boolean isFresh = master.problem().isEmpty() && nowMillis - master.currentMillis() <= REPORT_AGE_MILLIS_MAX;
        if (!quorum.isActive()) {
            return isFresh || !master.isClusterNode();
        }
        // The voters soon take a stopped replica out of the in-sync set. Without them, writes wait for it.
        long copies = votersDecide && quorum.minimum() > 0
                ? Math.min(quorum.minimum(), quorum.inSync().size())
                : quorum.inSync().size();
        return isFresh && !master.commitsStalled() && acknowledging(master.info()) >= copies - 1;
    }

    /** Counts the replicas instead of matching them, because the in-sync set may list them under other addresses. */
    private static long acknowledging(InfoFields info) {
        return ListedReplica.allIn(info).stream()
                .filter(replica ->
                        replica.isOnline() && replica.lagSeconds() >= 0 && replica.lagSeconds() <= ACK_AGE_SECONDS_MAX)
                .count();
    }
}
