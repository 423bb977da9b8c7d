package dev.vedette.health;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.ClusterVoters;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.info.InfoFields;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Determines the losses that would stop a shard's writes, by applying {@link FailoverReadiness}'s counts to the remaining nodes. */
final class HostLoss {

    private final FamilyGroup group;
    private final Optional<NodeView> master;
    private final QuorumFields quorum;
    private final FailoverReadiness readiness;

    /** The number of a cluster's voters, and those that the view has. Outside cluster mode there are none. */
    private final int voterCount;

    private final List<NodeView> voters;

    HostLoss(Members members, FamilyGroup group) {
        DeploymentView view = members.view();
        this.group = group;
        master = view.node(group.master());
        quorum = QuorumFields.of(master.map(NodeView::info).orElse(InfoFields.EMPTY));
        readiness = new FailoverReadiness(view, group);
        List<String> ids = members.maps().stream()
                .filter(map -> map.ids().anyMatch(group.master()::equals))
                .findFirst()
                .map(map -> voters(view, map))
                .orElse(List.of());
        voterCount = ids.size();
        voters = ids.stream().flatMap(id -> view.node(id).stream()).toList();
    }

    private static List<String> voters(DeploymentView view, ShardMap map) {
        List<String> voters = view.nodes().stream()
                .filter(node -> map.equals(node.probed().shards()))
                .flatMap(node -> node.probed().voters().members().stream())
                .map(ClusterVoters.Voter::id)
                .distinct()
                .toList();
        // In Redis's clusters, the masters vote.
        return voters.isEmpty() ? map.ids().filter(map::servesSlots).toList() : voters;
    }

    /** Returns the hosts, sorted. The list is empty if the shard would survive the loss of any one. */
    List<String> criticalHosts() {
        return critical(HostLoss::host);
    }

    /** Returns a warning if members are down or out of sync, and one more loss would stop the writes. */
    Optional<Condition> lackOfSpare() {
        List<String> nonMembers = master.map(node -> QuorumFields.addresses(node.info(), "quorum_non_members"))
                .orElse(List.of());
        List<NodeView> absent = Stream.concat(group.servers().stream(), group.sentinels().stream())
                .filter(node -> !nonMembers.contains(node.id()))
                .filter(node -> !node.isKnownAlive() || isOutOfSync(node))
                .toList();
        // A member whose state is hidden may well be a spare.
        if (absent.isEmpty()
                || !group.guarded() && voterCount == 0
                || processes().anyMatch(node -> node.isKnownAlive() && !node.isResponsive())) {
            return Optional.empty();
        }
        // If one host runs everything, its loss is always fatal, so the processes count instead.
        Function<NodeView, String> unit =
                processes().map(HostLoss::host).distinct().count() > 1 ? HostLoss::host : NodeView::id;
        Function<NodeView, String> started =
                group.isOfNodes() || group.servers().stream().anyMatch(NodeView::isShardOfNode)
                        ? HostLoss::host
                        : NodeView::id;
        List<String> critical = critical(unit);
        List<String> names = absent.stream().map(started).distinct().toList();
        return critical.isEmpty()
                ? Optional.empty()
                : Optional.of(Condition.worded(
                        Severity.WARN,
                        "no-spare",
                        absent.stream().allMatch(NodeView::isKnownAlive) ? "no-spare.running" : "no-spare",
                        TextFormats.ids(absent),
                        "name",
                        group.name(),
                        "critical",
                        TextFormats.listed(critical),
                        "absent",
                        TextFormats.listed(names),
                        "absentCount",
                        names.size()));
    }

    /** Only Vedette's servers have a quorum status, and can join the set. */
    private boolean isOutOfSync(NodeView node) {
        return !QuorumFields.of(node.info()).status().isEmpty()
                && !node.id().equals(group.master())
                && quorum.excludes(node.id(), node.info());
    }

    private static String host(NodeView node) {
        return NodeId.host(node.id());
    }

    private Stream<NodeView> processes() {
        return Stream.of(group.servers(), group.sentinels(), voters).flatMap(List::stream);
    }

    /** Returns the units of failure whose loss the shard would not survive. */
    private List<String> critical(Function<NodeView, String> unit) {
        return processes()
                .filter(NodeView::isKnownAlive)
                .map(unit)
                .distinct()
                .sorted()
                .filter(lost -> !survives(
                        node -> node.isResponsive() && !unit.apply(node).equals(lost)))
                .toList();
    }

    private boolean survives(Predicate<NodeView> remains) {
        if (master.isEmpty()) {
            return false;
        }
        long copies = group.servers().stream()
                .filter(remains)
                .filter(server -> server.id().equals(group.master()) || !quorum.excludes(server.id(), server.info()))
                .count();
        boolean canDecide = master.get().isClusterNode()
                ? 2 * voters.stream().filter(remains).count() > voterCount
                : group.guarded() && readiness.hasVotesAmong(remains);
        long replicasMin = InfoFields.whole(master.get().probed().setting("min-replicas-to-write"), 0);
        // Only the voters can take a lost copy out of the in-sync set.
        if (copies <= replicasMin
                || quorum.isActive()
                        && (copies < quorum.minimum()
                                || copies < quorum.inSync().size() && !canDecide)) {
            return false;
        }
        return remains.test(master.get()) || canDecide && readiness.hasCandidateAmong(remains);
    }
}
