package dev.vedette.console.status;

import dev.vedette.health.Assessment;
import dev.vedette.health.ServerRules;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.net.HostPort;
import java.util.Comparator;
import java.util.List;

/** The outcome of a {@link Reading}. */
public record StatusReport(Assessment assessment) {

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

    /** Returns the hosts that the deployment lists by name. */
    public List<String> hostNames() {
        return assessment.view().nodes().stream()
                .map(node -> NodeId.host(node.id()))
                .filter(host -> !HostPort.isIp(host))
                .distinct()
                .toList();
    }

    /** Returns the servers, and then the sentinels. */
    public List<Member> members() {
        return assessment.view().nodes().stream()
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
        String ofSentinel = node.sentinelLines("quorum")
                .findFirst()
                .map(line -> line.get("role"))
                .orElse("none");
        return assessment.view().nodes().stream()
                .flatMap(reporter -> reporter.probed().voters().members().stream())
                .filter(voter -> voter.id().equals(node.id()))
                .map(voter -> voter.isLeader() ? "leader" : "follower")
                .findAny()
                .orElse(ofSentinel.equals("none") ? "" : ofSentinel);
    }

    private String state(NodeView node) {
        if (!node.isResponsive()) {
            if (NodeView.isCertificateError(node.problem())) {
                return "certificate rejected";
            }
            return node.refusesLogin() ? "refuses the login" : "unreachable";
        } else if (node.info().number("loading", 0) == 1) {
            return "loading";
        } else if (!node.role().equals("replica")) {
            return "up";
        }
        return switch (node.following().link()) {
            case "up" ->
                assessment
                        .view()
                        .node(node.following().master())
                        .map(master -> QuorumFields.of(master.info()))
                        .filter(quorum -> quorum.isActive()
                                && !node.info().text("quorum_in_sync_self").isEmpty())
                        .map(quorum -> quorum.excludes(node.id(), node.info()) ? "not in sync" : "in sync")
                        .orElse("replicating");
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
