package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The health of one replication group, or of one shard of a cluster.
 *
 * @param criticalHosts the hosts whose loss would stop its writes, sorted
 */
public record ShardHealth(FamilyGroup group, Writes writes, List<String> criticalHosts) {

    /** Whether the master accepts a write now. */
    public enum Writes {
        YES,
        NO,
        UNKNOWN;

        /** Returns the name in JSON. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static ShardHealth of(Members members, FamilyGroup group, List<Condition> conditions) {
        return new ShardHealth(
                group, writes(members.view(), group, conditions), new HostLoss(members, group).criticalHosts());
    }

    static Writes writes(DeploymentView view, FamilyGroup group, List<Condition> conditions) {
        Optional<NodeView> master = view.node(group.master());
        // With cluster-require-full-coverage no, a master serves its slots although others are unassigned.
        boolean serves = master.filter(ShardConditions::serves).isPresent();
        List<Condition> own = conditions.stream()
                .filter(condition -> condition.concerns(group))
                .filter(condition -> !serves || !condition.code().equals("slots-unassigned"))
                .filter(condition -> !condition.code().equals("console-cut-off")
                        || condition.nodes().contains(group.master()))
                .toList();
        if (own.stream().anyMatch(condition -> condition.stopsWrites(view))) {
            return Writes.NO;
        }
        boolean known = master.filter(node -> node.isResponsive() && node.role().equals("master"))
                        .isPresent()
                && own.stream().noneMatch(condition -> condition.severity() == Severity.UNKNOWN);
        return known ? Writes.YES : Writes.UNKNOWN;
    }

    /** Returns whether any of its servers is running. If none is, and no sentinel or map lists them, they may have been retired. */
    public boolean isRunning() {
        return group.servers().stream().anyMatch(NodeView::isKnownAlive);
    }
}
