package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.consensus.Voter;
import dev.vedette.sentinel.control.HostPort;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.DataNode;
import dev.vedette.sentinel.decide.DatasetSummary;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The operator commands that change a group. Each returns the text of its status reply, or fails with the text of its
 * error.
 *
 * @param map the newest known map, or the first map of a founding that did not finish
 */
record GroupCommands(QuorumGroup group, Master master, ConsensusMember member, ClusterMap map) {

    private static final String NO_MAJORITY =
            "This sentinel is not in contact with a majority of the voters. See SENTINEL QUORUM STATUS";

    /** Removes a stopped server from the map, or a stopped sentinel from the voters. */
    Future<String> forget(Address address) {
        if (!group.voter().hasMajority()) {
            return Future.failedFuture(NO_MAJORITY);
        }
        for (Voter voter : member.status().voters()) {
            HostPort at = HostPort.parse(voter.address());
            if (at.port() == address.port()
                    && (at.host().equalsIgnoreCase(address.host()) || at.host().equalsIgnoreCase(address.ip()))) {
                return MembershipRules.isRunning(
                                voter, group.self(master), group.peers().statuses())
                        ? Future.failedFuture("That sentinel is running and would be added again. Stop it first, or"
                                + " send it SENTINEL REMOVE")
                        : logged(member.changeVoters(null, voter.id()), "Removed the voter at " + at);
            }
        }
        for (Node node : map.nodes().values()) {
            if (address.equals(group.nodes().locate(node.endpoint(), master))) {
                return forget(node);
            }
        }
        return Future.failedFuture("No server or voter of this master has that address");
    }

    private Future<String> forget(Node node) {
        if (map.onlyShard().ledBy(node.id())) {
            return Future.failedFuture("That server is the master. Use SENTINEL FAILOVER first");
        }
        if (group.nodes().reports().stream().anyMatch(report -> report.nodeId().equals(node.id()))) {
            return Future.failedFuture("That server is running and would be added again. Stop it first");
        }
        return logged(commit(new MapChange.Forget(node.id())), "Removed the server at " + node.endpoint());
    }

    /** Promotes a copy that may lack confirmed writes. */
    Future<String> recoverShard(@Nullable Address wanted, boolean force) {
        if (!group.voter().hasMajority()) {
            return Future.failedFuture(NO_MAJORITY);
        }
        PromotionRules rules = new PromotionRules(map, group.nodes().reports());
        String refusal = RecoveryRules.againstForcedPromotion(rules, force);
        if (refusal != null) {
            return Future.failedFuture(refusal);
        }
        if (wanted == null
                && rules.reports().stream()
                        .anyMatch(report -> !report.loading() && keys(report) == DatasetSummary.KEYS_UNKNOWN)) {
            return Future.failedFuture("A server has not reported its keys yet. Repeat the command in a moment");
        }
        NodeReport chosen = wanted == null
                ? RecoveryRules.bestCopy(rules, this::keys)
                : group.nodes().report(wanted);
        if (chosen == null || !rules.isRegistered(chosen) || chosen.loading()) {
            return Future.failedFuture((wanted == null ? "No server is" : "That server is not")
                    + " ready to become the master. Start it and wait until it has loaded its data");
        }
        String outcome =
                "Promoted " + chosen.endpoint() + " at offset " + chosen.offset() + ". Confirmed writes may be missing";
        return logged(commit(rules.promotion(chosen, true, true)), outcome).map("OK " + outcome);
    }

    private long keys(NodeReport report) {
        for (Address address : GroupNodes.monitored(master)) {
            NodeReport there = group.nodes().report(address);
            DataNode node = master.nodeAt(address);
            if (there != null && node != null && there.nodeId().equals(report.nodeId())) {
                return node.contents().keys();
            }
        }
        return 0;
    }

    /**
     * Founds the next generation of the group with this sentinel as its only voter; the others then join. The nodes are
     * fenced before their maps are read, so voters of the lost group that return can no longer change anything.
     */
    Future<String> recoverVoters(boolean force) {
        if (group.voter().hasMajority() || group.voter().leadingPeer(map) != null) {
            return Future.failedFuture("The voters have a majority, so no recovery is needed");
        }
        List<NodeReport> reachable =
                group.nodes().reports().stream().filter(this::isMember).toList();
        // Check before fencing, which would disable the old voters even if they return.
        String refusal = RecoveryRules.againstRefounding(
                map, reachable.stream().map(NodeReport::nodeId).collect(Collectors.toSet()));
        if (refusal != null && !force) {
            return Future.failedFuture(refusal);
        }
        long highest = Math.max(map.generation(), member.identity().generation());
        for (NodeReport report : reachable) {
            highest = Math.max(
                    highest, Math.max(report.fence(), report.mapVersion() / ClusterMap.VERSIONS_PER_GENERATION));
        }
        long generation = highest + 1;
        Set<String> asked = new HashSet<>();
        Set<String> fenced = new HashSet<>();
        List<ClusterMap> stored = new ArrayList<>(List.of(map));
        List<Future<Optional<ClusterMap>>> replies = new ArrayList<>();
        group.nodes().forEachReachable((link, report) -> {
            if (isMember(report) && asked.add(report.nodeId())) {
                replies.add(link.fence(generation).andThen(reply -> {
                    if (reply.succeeded()) {
                        fenced.add(report.nodeId());
                        reply.result()
                                .filter(its -> its.clusterId().equals(map.clusterId()))
                                .ifPresent(stored::add);
                    }
                }));
            }
        });
        return Future.join(replies).transform(all -> {
            stored.sort(Comparator.comparingLong(ClusterMap::version));
            return refound(stored.getLast(), fenced, generation, force);
        });
    }

    private boolean isMember(NodeReport report) {
        return report.clusterId().equals(map.clusterId()) || map.nodes().containsKey(report.nodeId());
    }

    private Future<String> refound(ClusterMap newest, Set<String> fenced, long generation, boolean force) {
        if (newest.released() || newest.generation() >= generation) {
            group.learn(newest);
            return Future.failedFuture("The group has changed in the meantime. See SENTINEL QUORUM STATUS");
        }
        if (fenced.isEmpty()) {
            return Future.failedFuture("No server of this group responded. Start one and repeat the command");
        }
        String refusal = RecoveryRules.againstRefounding(newest, fenced);
        if (refusal != null && !force) {
            return Future.failedFuture(refusal + ". Another recovery may be in progress; if not, repeat this one");
        }
        Voter self = member.self();
        String outcome = "Founded generation " + generation + " from map version " + newest.version()
                + (refusal == null ? "" : ". Confirmed writes may be missing");
        Founding founding = new Founding(Map.of(self.id(), self.address()), newest.refounded(generation));
        return logged(member.found(founding), outcome).map("OK " + outcome);
    }

    private Future<?> commit(MapChange change) {
        return member.propose(change)
                .recover(failure -> Future.failedFuture(
                        "The outcome is unknown (" + failure.getMessage() + "). See SENTINEL QUORUM STATUS"))
                .compose(verdict ->
                        verdict.refusal() == null ? Future.succeededFuture() : Future.failedFuture(verdict.refusal()));
    }

    private Future<String> logged(Future<?> change, String text) {
        return change.map(done -> {
            group.log(text);
            return "OK";
        });
    }
}
