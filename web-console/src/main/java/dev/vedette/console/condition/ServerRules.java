package dev.vedette.console.condition;

import dev.vedette.console.condition.Condition.Severity;
import dev.vedette.console.observe.ClusterView;
import dev.vedette.console.observe.NodeView;
import dev.vedette.info.InfoFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Detects problems of individual nodes from their own status reports. */
final class ServerRules {

    /** Replication lag at which a replica is reported as behind. */
    static final long LAG_SECONDS_MAX = 5;

    /** Memory usage, as a percentage of the limit, at which a warning is raised. */
    static final long FULL_PERCENT = 90;

    private final List<NodeView> heard;
    private final List<Condition> found = new ArrayList<>();

    private ServerRules(ClusterView view) {
        this.heard = view.nodes().stream()
                .filter(node -> !node.silent() && node.via() != NodeView.Via.MENTION)
                .toList();
    }

    /**
     * Returns the conditions. A broken link to a master in {@code blamed} is skipped, because another condition covers
     * that master.
     */
    static List<Condition> of(ClusterView view, Set<String> blamed) {
        ServerRules rules = new ServerRules(view);
        rules.refusedWrites();
        rules.failedApplies();
        rules.lostLinks(blamed);
        rules.failedSaves();
        rules.lag();
        rules.memory();
        rules.lostWrites();
        rules.versions();
        rules.offBus();
        return rules.found;
    }

    private List<NodeView> which(Predicate<NodeView> is) {
        return heard.stream().filter(is).toList();
    }

    private void add(
            Severity severity,
            String code,
            List<NodeView> nodes,
            String one,
            String several,
            Function<String, String> text,
            String advice) {
        if (!nodes.isEmpty()) {
            List<String> ids = nodes.stream().map(NodeView::id).toList();
            found.add(new Condition(
                    severity,
                    code,
                    ids.size() == 1 ? one : ids.size() + " " + several,
                    text.apply(Words.listed(ids)),
                    advice,
                    ids));
        }
    }

    private static boolean failed(NodeView node, String field) {
        return node.info().text(field).equals("err");
    }

    private void refusedWrites() {
        for (NodeView master :
                which(node -> node.role().equals("master") && node.replacedBy().isEmpty())) {
            String error = refusal(master);
            if (error.equals(NodeView.PAUSED)) {
                found.add(new Condition(
                        Severity.WARN,
                        "writes-paused",
                        "Writes are paused",
                        "An operator has paused writes at " + master.id() + ".",
                        "Wait for the pause to end, or resume writes on the node's Operate tab.",
                        List.of(master.id())));
            } else if (!error.isEmpty()) {
                found.add(new Condition(
                        Severity.ALERT,
                        "writes-refused",
                        "Writes are refused",
                        "The master " + master.id() + " refuses writes with " + error + ": " + reason(error) + ".",
                        adviceOn(error),
                        List.of(master.id())));
            }
        }
    }

    private static String refusal(NodeView master) {
        if (failed(master, "aof_last_write_status")) {
            return "MISCONF";
        }
        return master.info().number("min_slaves_good_slaves", 1) == 0 ? "NOREPLICAS" : master.refusing();
    }

    private static String reason(String error) {
        return switch (error) {
            case "OOM" -> "its memory is full";
            case "NOREPLICAS" -> "too few replicas keep up with it";
            default -> "it cannot save to its disk";
        };
    }

    private static String adviceOn(String error) {
        return switch (error) {
            case "OOM" -> "Raise maxmemory, choose a maxmemory-policy that evicts, or delete keys.";
            case "NOREPLICAS" -> "Bring replicas back, or lower min-replicas-to-write.";
            default -> "Make room on its disk; its log says what failed.";
        };
    }

    private void failedApplies() {
        for (NodeView node : which(node -> node.info().number("replica_apply_failed", 0) > 0)) {
            found.add(new Condition(
                    Severity.ALERT,
                    "apply-failed",
                    "A replica cannot apply its master's writes",
                    node.id() + " could not apply " + node.info().text("replica_apply_failed_command")
                            + " and cannot be promoted until a full sync succeeds.",
                    "Check its log. Avoid that command on the master, or upgrade the replica.",
                    List.of(node.id())));
        }
    }

    private void lostLinks(Set<String> blamed) {
        List<NodeView> copying = which(
                node -> node.role().equals("replica") && node.following().link().equals("sync"));
        add(
                Severity.WARN,
                "replica-unlinked",
                which(node -> node.role().equals("replica")
                        && node.following().link().equals("down")
                        && !blamed.contains(node.following().master())),
                "A replica is out of touch",
                "replicas are out of touch",
                ids -> "No changes reach " + ids + " at present: the link to the master is down.",
                "Its log says why: the network, masterauth, or a data set that it cannot load.");
        add(
                Severity.INFO,
                "replica-copying",
                copying,
                "A replica copies its master's data",
                "replicas copy their master's data",
                ids -> ids + " takes all data anew and cannot replace the master before it is done.",
                "");
    }

    private void failedSaves() {
        add(
                Severity.WARN,
                "save-failed",
                which(node -> failed(node, "rdb_last_bgsave_status")
                        || failed(node, "aof_last_write_status")
                        || failed(node, "aof_last_bgrewrite_status")
                        || failed(node, "sentinel_last_save_status")),
                "A node cannot save",
                "nodes cannot save",
                ids -> "Saving failed at " + ids
                        + ". A master may refuse writes because of that, and a sentinel casts no" + " vote.",
                "Make room on the disk and look at its permissions; then BGSAVE or BGREWRITEAOF shows whether it works.");
    }

    private void lag() {
        for (NodeView replica : which(node -> node.role().equals("replica")
                && node.following().link().equals("up")
                && node.following().lagSeconds() >= LAG_SECONDS_MAX)) {
            found.add(new Condition(
                    Severity.WARN,
                    "replica-behind",
                    "A replica is behind",
                    replica.id() + " lacks the writes of the last "
                            + replica.following().lagSeconds() + " s, "
                            + Words.bytes(replica.following().lagBytes())
                            + ". They would be lost if it had to take over.",
                    "Look at its processor and network; the master keeps what it needs as long as there is room.",
                    List.of(replica.id())));
        }
    }

    private void memory() {
        for (NodeView node : heard) {
            InfoFields info = node.info();
            long limit = info.number("maxmemory", 0);
            boolean evicts = !info.text("maxmemory_policy").equals("noeviction");
            long used = node.memoryBytes();
            String of = "maxmemory";
            if (limit == 0) {
                limit = info.number("total_system_memory", 0);
                used = info.number("used_memory_rss", 0);
                of = "its machine's memory";
            } else if (evicts) {
                continue; // A full cache is normal under an eviction policy.
            }
            if (limit > 0 && used >= limit / 100 * FULL_PERCENT) {
                found.add(new Condition(
                        Severity.WARN,
                        "memory-short",
                        "Memory is nearly full",
                        node.id() + " uses " + Words.bytes(used) + " of " + Words.bytes(limit) + ", " + of
                                + ". When it is full, writes are refused.",
                        "Raise maxmemory, choose a maxmemory-policy that evicts, or delete keys.",
                        List.of(node.id())));
            }
        }
    }

    private void lostWrites() {
        for (NodeView node : which(node -> node.info().number("lost_writes", 0) > 0)) {
            found.add(new Condition(
                    Severity.WARN,
                    "writes-lost",
                    "Writes were lost",
                    Words.count(node.info().number("lost_writes", 0), "write", "writes")
                            + " that only " + node.id() + " had taken gave way to the new master's data. They are in "
                            + node.info().text("lost_writes_last_file") + " in its dir.",
                    "If they are wanted: redis-cli --pipe < FILE at the master. This notice stays until the server is"
                            + " restarted.",
                    List.of(node.id())));
        }
    }

    private void versions() {
        List<String> versions = heard.stream()
                .map(NodeView::software)
                .filter(software -> !software.isEmpty())
                .distinct()
                .sorted()
                .toList();
        if (versions.size() > 1) {
            found.add(new Condition(
                    Severity.INFO,
                    "versions-differ",
                    "Versions differ",
                    "The nodes run " + Words.listed(versions) + ".",
                    "Bring all to the same version when the upgrade is through; replicas first.",
                    List.of()));
        }
    }

    private void offBus() {
        add(
                Severity.INFO,
                "off-bus",
                which(NodeView::offBus),
                "A node is not heard on the event bus",
                "nodes are not heard on the event bus",
                ids -> "Nothing is heard of " + ids + " on the event bus, so the console asks by itself.",
                "If it lasts, look at the ports of the event bus in the firewall.");
    }
}
