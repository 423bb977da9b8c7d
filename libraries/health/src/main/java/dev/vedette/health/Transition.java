package dev.vedette.health;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.QuorumFields;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A short period in which the nodes' reports contradict each other, or show problems that resolve themselves. The conditions
 * that a transition explains are replaced with one of {@link Severity#UNKNOWN}, so the deployment never looks healthy because of it.
 */
enum Transition {
    /** New servers are still forming their cluster or write quorum. */
    STARTING(
            "starting",
            "slots-unassigned",
            "cluster-down",
            "cluster-unknown",
            "quorum-blocked",
            "quorum-activating",
            "quorum-degraded",
            "voters-leaderless",
            "voter-unresponsive",
            "no-quorum",
            "no-candidate",
            "replica-unlinked"),

    /** Some nodes have reported the outcome of a failover, and others have not. */
    ROLES_CHANGING(
            "roles-changing",
            "no-master",
            "outage",
            "master-demoted",
            "replica-promoted",
            "master-replaced.fenced",
            "replica-behind",
            "replica-unlinked",
            "no-candidate",
            "quorum-blocked",
            "cluster-down",
            "cluster-unknown",
            "voters-leaderless"),

    /** A master may have failed, but has not timed out yet. Its replicas and voters are not to blame. */
    MASTER_IN_DOUBT(
            "checking",
            "replica-unlinked",
            "no-candidate",
            "cluster-unknown",
            "voters-leaderless",
            "voter-unresponsive"),

    /** The console has not finished its first round of queries. */
    CONNECTING("checking", "master-unknown", "cluster-unknown");

    static final long START_SECONDS = 60;

    /** One report of each node, and then one round of queries. */
    static final long ROLE_CHANGE_MILLIS = 3000;

    /** A master that has failed is reported as unreachable within this time. */
    static final long DOUBT_MILLIS = 5000;

    private final String code;

    /** The codes of rules, or of single wordings of a rule. */
    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> explained;

    Transition(String code, String... explained) {
        this.code = code;
        this.explained = Set.of(explained);
    }

    /** Replaces the conditions that the transitions in progress explain. */
    static void explain(List<Condition> conditions, DeploymentView view, List<FamilyGroup> groups) {
        List<List<NodeView>> deployments = deployments(view, groups);
        for (Transition transition : values()) {
            List<String> affected = deployments.stream()
                    .filter(servers -> transition.isInProgress(servers, view))
                    .flatMap(List::stream)
                    .map(NodeView::id)
                    .distinct()
                    .toList();
            boolean replaced = conditions.removeIf(condition -> transition.explains(condition)
                    && condition.nodes().stream().anyMatch(affected::contains)
                    && condition.nodes().stream()
                            .allMatch(
                                    id -> affected.contains(id) || view.node(id).isEmpty()));
            if (replaced && conditions.stream().noneMatch(known -> known.code().equals(transition.code))) {
                conditions.add(Condition.of(
                        Severity.UNKNOWN,
                        transition.code,
                        Conditions.OF_THE_CONSOLE.contains(transition.code) ? List.of() : affected));
            }
        }
    }

    /** Returns the servers of each cluster, and those of each group outside the clusters. */
    private static List<List<NodeView>> deployments(DeploymentView view, List<FamilyGroup> groups) {
        List<ShardMap> maps = view.shardMaps();
        Set<String> sharded = ShardMap.idsOf(maps);
        return Stream.concat(
                        maps.stream()
                                .map(map -> map.ids()
                                        .flatMap(id -> view.node(id).stream())
                                        .toList()),
                        groups.stream()
                                .filter(group -> !sharded.contains(group.master()))
                                .map(FamilyGroup::servers))
                .toList();
    }

    private boolean explains(Condition condition) {
        return explained.contains(condition.code())
                || explained.contains(condition.title().code().replace(".title", ""));
    }

    private boolean isInProgress(List<NodeView> servers, DeploymentView view) {
        long nowMillis = view.nowMillis();
        return switch (this) {
            case STARTING ->
                servers.stream().allMatch(Transition::isNew)
                        && servers.stream().anyMatch(Transition::isForming)
                        && servers.stream().noneMatch(Transition::hasLostQuorum);
            case ROLES_CHANGING ->
                servers.stream()
                        .anyMatch(node -> nowMillis - node.changes().roleMillis() < ROLE_CHANGE_MILLIS
                                && !node.changes().roleFlapping());
            case MASTER_IN_DOUBT ->
                servers.stream()
                        .anyMatch(node -> nowMillis - node.changes().unlinkedMillis() < DOUBT_MILLIS
                                || node.role().equals("master") && node.isReporting() && !node.isResponsive());
            case CONNECTING -> view.reach() == DeploymentView.Reach.SETTLING;
        };
    }

    /**
     * A restarted server is not new: it may be in a crash loop or, if it waits for a promotion, need a recovery. Nor is a listed member whose
     * poll fails.
     */
    private static boolean isNew(NodeView server) {
        return server.seenMillis() == 0 && server.problem().isEmpty()
                || server.isResponsive()
                        && !server.changes().hasRestarted()
                        && server.info().number("uptime_in_seconds", START_SECONDS) < START_SECONDS
                        && !QuorumFields.of(server.info()).blockedCode().equals("not_promoted");
    }

    /** Returns whether the reason for a master's blocked writes shows that it has had its quorum, also to an observer that is new. */
    private static boolean hasLostQuorum(NodeView server) {
        QuorumFields quorum = QuorumFields.of(server.info());
        return quorum.status().equals("blocked")
                && switch (quorum.blockedCode()) {
                    case "replicas_unresponsive", "waiting_for_voters" -> true;
                    // A cluster's shard starts with one copy, whereas a group waits for its replicas before it
                    // activates the quorum.
                    case "too_few_copies" -> !server.isClusterNode();
                    default -> false;
                };
    }

    private static boolean isForming(NodeView server) {
        return server.role().equals("master")
                && !server.changes().hasServed()
                && server.changes().roleMillis() == 0
                && (server.isClusterNode()
                        || !QuorumFields.of(server.info()).status().isEmpty());
    }
}
