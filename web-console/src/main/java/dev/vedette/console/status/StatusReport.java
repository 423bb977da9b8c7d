package dev.vedette.console.status;

import dev.vedette.console.condition.Condition;
import dev.vedette.console.condition.Condition.Severity;
import dev.vedette.console.condition.HostLoss;
import dev.vedette.console.condition.ServerRules;
import dev.vedette.console.observe.DeploymentView;
import dev.vedette.console.observe.NodeId;
import dev.vedette.console.observe.NodeView;
import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import java.util.Comparator;
import java.util.List;

/**
 * The outcome of a {@link Reading}.
 *
 * @param conditions the most severe first
 */
public record StatusReport(DeploymentView view, List<Condition> conditions) {

    public enum Health {
        HEALTHY,
        /** Writes succeed, but something needs an operator. */
        DEGRADED,
        /** The deployment is starting or changing, or the nodes do not reveal enough. */
        UNKNOWN,
        /** Writes fail. */
        UNAVAILABLE
    }

    /**
     * One server or sentinel. A text is empty if it is unknown or does not apply.
     *
     * @param voter {@code leader} or {@code follower}
     * @param lagBytes -1 unless it is a replica whose lag is known
     */
    public record Member(
            String address,
            String role,
            String voter,
            String state,
            String version,
            String commit,
            long lagBytes,
            String disk) {}

    public Health health() {
        if (conditions.stream().anyMatch(StatusReport::stopsWrites)) {
            return Health.UNAVAILABLE;
        } else if (has(Severity.UNKNOWN)) {
            return Health.UNKNOWN;
        }
        return has(Severity.ALERT) || has(Severity.WARN) ? Health.DEGRADED : Health.HEALTHY;
    }

    private boolean has(Severity severity) {
        return conditions.stream().anyMatch(condition -> condition.severity() == severity);
    }

    private static boolean stopsWrites(Condition condition) {
        return condition.severity() == Severity.ALERT
                ? !condition.code().equals("apply-failed")
                : condition.code().matches("writes-paused|master-demoted");
    }

    /** Returns the hosts whose loss would stop the writes. */
    public List<String> criticalHosts() {
        return HostLoss.critical(view);
    }

    /** Returns the unreachable hosts of a group of nodes. */
    public List<String> absentNodes() {
        boolean ofNodes = view.nodes().stream()
                .anyMatch(node -> !node.info().text("node_run_id").isEmpty());
        return view.nodes().stream()
                .filter(node -> ofNodes && node.role().equals("sentinel") && !node.isKnownAlive())
                .map(node -> NodeId.host(node.id()))
                .toList();
    }

    /** Returns the hosts that the deployment lists by name. */
    public List<String> hostNames() {
        return view.nodes().stream()
                .map(node -> NodeId.host(node.id()))
                .filter(host -> !HostPort.isIp(host))
                .distinct()
                .toList();
    }

    /** Returns the servers, and then the sentinels. */
    public List<Member> members() {
        return view.nodes().stream()
                .sorted(Comparator.comparing(node -> node.role().equals("sentinel")))
                .map(node -> {
                    String commit = node.info().text("redis_git_sha1");
                    return new Member(
                            node.id(),
                            node.role(),
                            voter(node),
                            state(node),
                            node.software(),
                            commit.matches("0*") ? "" : commit,
                            node.role().equals("replica") && node.isResponsive()
                                    ? node.following().lagBytes()
                                    : -1,
                            disk(node));
                })
                .toList();
    }

    private String voter(NodeView node) {
        String ofSentinel = InfoFields.parts(node.info().text("quorum0")).getOrDefault("role", "none");
        return view.nodes().stream()
                .flatMap(reporter -> reporter.probed().voters().members().stream())
                .filter(voter -> voter.id().equals(node.id()))
                .map(voter -> voter.isLeader() ? "leader" : "follower")
                .findAny()
                .orElse(ofSentinel.equals("none") ? "" : ofSentinel);
    }

    private static String state(NodeView node) {
        if (!node.isResponsive()) {
            return node.refusesLogin() ? "refuses the login" : "unreachable";
        } else if (node.info().number("loading", 0) == 1) {
            return "loading";
        } else if (!node.role().equals("replica")) {
            return "up";
        }
        return switch (node.following().link()) {
            case "up" ->
                switch (node.info().text("quorum_in_sync_self")) {
                    case "1" -> "in sync";
                    case "0" -> "not in sync";
                    default -> "replicating";
                };
            case "sync" -> "full sync";
            default -> "link down";
        };
    }

    private static String disk(NodeView node) {
        if (!node.isResponsive()) {
            return "";
        }
        boolean failing = ServerRules.cannotSave(node)
                || node.info().text("quorum_blocked_reason").equals("disk_error");
        return failing ? "failing" : "ok";
    }
}
