package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import dev.vedette.info.InfoFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Detects problems of individual nodes from their own status reports. */
public final class ServerRules {
    /** Replication lag at which a replica is reported as behind. */
    static final long LAG_SECONDS_MAX = 5;

    /** Memory usage, as a percentage of the limit, at which a warning is raised. */
    static final long FULL_PERCENT = 90;

    private final List<NodeView> reporting;
    private final List<Condition> found = new ArrayList<>();

    private ServerRules(DeploymentView view) {
        this.reporting = view.nodes().stream().filter(NodeView::isReporting).toList();
    }

    /** Returns the conditions. A broken link to a master in {@code blamed} is skipped, because another condition covers that master. */
    static List<Condition> of(DeploymentView view, List<FamilyGroup> groups, Set<String> blamed) {
        ServerRules rules = new ServerRules(view);
        rules.add(
                Severity.WARN,
                "replica-unlinked",
                node -> hasLink(node, "down")
                        && !blamed.contains(node.following().master()));
        rules.add(Severity.INFO, "replica-copying", node -> hasLink(node, "sync"));
        rules.add(Severity.WARN, "save-failed", ServerRules::cannotSave);
        rules.add(Severity.WARN, "sentinel-tilt", node -> node.info().number("sentinel_tilt", 0) == 1);
        rules.reporting.forEach(rules::replication);
        rules.reporting.forEach(rules::memory);
        groups.forEach(rules::versions);
        rules.add(Severity.INFO, "off-bus", NodeView::offBus);
        return rules.found;
    }

    private void add(Severity severity, String code, Predicate<NodeView> applies) {
        List<NodeView> nodes = reporting.stream().filter(applies).toList();
        if (!nodes.isEmpty()) {
            found.add(Condition.of(severity, code, TextFormats.ids(nodes)));
        }
    }

    private static boolean hasLink(NodeView node, String state) {
        return node.role().equals("replica") && node.following().link().equals(state);
    }

    public static boolean cannotSave(NodeView node) {
        return Stream.of(
                                "rdb_last_bgsave_status",
                                "aof_last_write_status",
                                "aof_last_bgrewrite_status",
                                "sentinel_last_save_status")
                        .anyMatch(field -> node.info().text(field).equals("err"))
                || node.sentinelLines("quorum").anyMatch(ServerRules::hasDiskError);
    }

    /** Before a voter has a map, its state is also {@code error} if the master refuses it. */
    private static boolean hasDiskError(Map<String, String> voter) {
        return "error".equals(voter.get("state")) && !"0".equals(voter.get("map_version"));
    }

    private void replication(NodeView node) {
        InfoFields info = node.info();
        List<String> id = List.of(node.id());
        if (info.number("replica_apply_failed", 0) > 0) {
            found.add(Condition.of(
                    Severity.ALERT, "apply-failed", id, "command", info.text("replica_apply_failed_command")));
        }
        String pausedActions = info.text("paused_actions");
        boolean paused = pausedActions.isEmpty() ? node.paused() : pausedActions.matches("write|all");
        if (hasLink(node, "up")
                && (node.following().lagSeconds() >= LAG_SECONDS_MAX || paused && node.hasLeftInSyncSet())) {
            found.add(Condition.of(
                    Severity.WARN,
                    paused ? "replica-paused" : "replica-behind",
                    id,
                    "seconds",
                    node.following().lagSeconds(),
                    "size",
                    TextFormats.bytes(node.following().lagBytes())));
        }
        if (info.number("lost_writes", 0) > 0) {
            found.add(Condition.of(
                    Severity.WARN,
                    "writes-lost",
                    id,
                    "writes",
                    info.number("lost_writes", 0),
                    "file",
                    info.text("lost_writes_last_file")));
        }
    }

    /** A full cache is normal while it can evict. {@link WriteRules} reports a master that is over its limit. */
    private void memory(NodeView node) {
        CountedMemory use = CountedMemory.of(node);
        if (use.limitBytes() == 0) {
            warnIfShort(
                    node,
                    "memory-short.host",
                    node.info().number("used_memory_rss", 0),
                    node.info().number("total_system_memory", 0));
        } else if (!use.evicts() && !use.isExceeded()) {
            warnIfShort(node, "memory-short", use.usedBytes(), use.limitBytes());
        } else if (use.isExceeded() && !node.role().equals("master")) {
            warnIfShort(node, "memory-short.replica", use.usedBytes(), use.limitBytes());
        }
    }

    private void warnIfShort(NodeView node, String wording, long usedBytes, long limitBytes) {
        if (limitBytes > 0 && usedBytes >= limitBytes / 100 * FULL_PERCENT) {
            found.add(Condition.worded(
                    Severity.WARN,
                    "memory-short",
                    wording,
                    List.of(node.id()),
                    "used",
                    TextFormats.bytes(usedBytes),
                    "limit",
                    TextFormats.bytes(limitBytes)));
        }
    }

    /** Compares a group's servers with each other, and its sentinels with each other. */
    private void versions(FamilyGroup group) {
        for (List<NodeView> peers : List.of(group.servers(), group.sentinels())) {
            List<String> versions = peers.stream()
                    .filter(NodeView::isReporting)
                    .map(NodeView::software)
                    .filter(software -> !software.isEmpty())
                    .distinct()
                    .sorted()
                    .toList();
            if (versions.size() > 1) {
                found.add(Condition.of(
                        Severity.INFO,
                        "versions-differ",
                        List.of(group.master()),
                        "name",
                        group.name(),
                        "versions",
                        TextFormats.listed(versions)));
                return;
            }
        }
    }
}
