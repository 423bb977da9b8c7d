package dev.vedette.console.condition;

import dev.vedette.console.observe.ClusterVoters;
import dev.vedette.console.observe.DeploymentView;
import dev.vedette.console.observe.FamilyGroup;
import dev.vedette.console.observe.NodeId;
import dev.vedette.console.observe.NodeView;
import dev.vedette.console.observe.QuorumFields;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Determines the hosts whose loss would stop the writes, by applying {@link FailoverReadiness}'s counts to the remaining nodes. */
public final class HostLoss {

    private HostLoss() {}

    /** Returns the hosts, sorted. The list is empty if the deployment would survive the loss of any one. */
    public static List<String> critical(DeploymentView view) {
        List<FamilyGroup> groups = FamilyGroup.of(view).stream()
                .filter(group -> !isSpare(view, group))
                .toList();
        return view.nodes().stream()
                .map(node -> NodeId.host(node.id()))
                .distinct()
                .sorted()
                .filter(host -> !groups.stream()
                        .allMatch(group -> survives(
                                view,
                                group,
                                node -> node.isResponsive()
                                        && !NodeId.host(node.id()).equals(host))))
                .toList();
    }

    private static boolean isSpare(DeploymentView view, FamilyGroup group) {
        return !view.shardMaps().isEmpty()
                && view.shardMaps().stream().noneMatch(map -> map.servesSlots(group.master()));
    }

    private static boolean survives(DeploymentView view, FamilyGroup group, Predicate<NodeView> remains) {
        Optional<NodeView> master = view.node(group.master());
        if (master.isEmpty()) {
            return false;
        }
        QuorumFields quorum = QuorumFields.of(master.get().info());
        long copies = group.servers().stream()
                .filter(remains)
                .filter(server -> server.id().equals(group.master()) || !quorum.excludes(server.id(), server.info()))
                .count();
        FailoverReadiness readiness = new FailoverReadiness(view, group);
        boolean canDecide = master.get().isClusterNode()
                ? hasClusterMajority(view, remains)
                : group.guarded() && readiness.hasVotesAmong(remains);
        if (quorum.isActive() && (copies < quorum.minimum() || !canDecide)) {
            return false;
        }
        return remains.test(master.get()) || canDecide && readiness.hasCandidateAmong(remains);
    }

    private static boolean hasClusterMajority(DeploymentView view, Predicate<NodeView> remains) {
        List<String> voters = view.nodes().stream()
                .flatMap(node -> node.probed().voters().members().stream())
                .map(ClusterVoters.Voter::id)
                .distinct()
                .toList();
        // In Redis's clusters, the masters vote.
        List<String> deciding = !voters.isEmpty()
                ? voters
                : FamilyGroup.of(view).stream()
                        .filter(group -> !isSpare(view, group))
                        .map(FamilyGroup::master)
                        .toList();
        return 2
                        * deciding.stream()
                                .filter(id -> view.node(id).filter(remains).isPresent())
                                .count()
                > deciding.size();
    }
}
