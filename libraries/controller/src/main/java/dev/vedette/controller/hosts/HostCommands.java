package dev.vedette.controller.hosts;

import dev.vedette.controller.Transport;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.sharding.VoterSummary;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.OperatorCommands;
import dev.vedette.controller.voter.ZoneStatus;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.local.ToVoter;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Executes the CLUSTER commands of this host's servers that involve the voters. The host need not vote itself. */
public final class HostCommands implements OperatorCommands.Members {
    record Proposal(String clusterId, MapChange change) {}

    private static final Topic<Proposal, Verdict> PROPOSE = new Topic<>("propose", Proposal.class, Verdict.class, true);

    private final ShardedGroupMode mode;
    private final Controller controller;
    private final Transport transport;
    private final OperatorCommands shared;

    HostCommands(ShardedGroupMode mode, Transport transport) {
        this.mode = mode;
        this.transport = transport;
        controller = mode.controller;
        shared = new OperatorCommands(controller.platform, controller.log, this);
        transport.serve(
                PROPOSE,
                (proposal, _) ->
                        proposal.clusterId.equals(controller.log.identity().clusterId())
                                ? controller.log.propose(proposal.change)
                                : Future.failedFuture("this host does not vote in cluster " + proposal.clusterId));
    }

    /** Returns the text of the reply to a command that this server has received. */
    public Future<String> execute(String nodeId, ToVoter command) {
        ClusterMap map = mode.map();
        Node server = map == null ? null : map.nodes().get(nodeId);
        if (map == null || server == null) {
            return Future.failedFuture("This server has been removed from its group");
        }
        Shard shard = Objects.requireNonNull(map.shardOf(nodeId));
        return switch (command) {
            case ToVoter.Status _ -> Future.succeededFuture(status(map));
            case ToVoter.RecoverVoters recover -> shared.recoverVoters(map, recover.force());
            case ToVoter.RecoverShard recover -> shared.recoverShard(map, shard, recover);
            case ToVoter.RaiseFeatureLevel _ -> shared.raiseFeatureLevel(map);
            case ToVoter.Failover(ToVoter.FailoverMode how)
            when how == ToVoter.FailoverMode.DEFAULT ->
                mode.plans.handOver(map, map.masterOf(shard), server).map("OK");
            case ToVoter.Failover _ ->
                Future.failedFuture(
                        "The voters replace a lost master themselves. If no in-sync copy is left, use CLUSTER RECOVER-SHARD");
            case ToVoter.Discover _ ->
                Future.succeededFuture(map.nodes().values().stream()
                        .map(node -> node.endpoint() + "\n")
                        .collect(Collectors.joining()));
            case ToVoter.Meet _ -> Future.failedFuture("To add a host to this group, start 'vedette node' on it");
        };
    }

    /** Every host receives the statuses of all voters, so this needs no request. */
    private String status(ClusterMap map) {
        VoterStatus raft = controller.log.status();
        Map<String, String> zones = new HashMap<>();
        mode.statuses().stream()
                .filter(status ->
                        status.votesIn().equals(map.clusterId()) && map.voters().contains(status.address()))
                .forEach(status -> zones.put(status.address(), status.zone()));
        String leader = leader();
        if (leader == null) {
            String advice =
                    2 * zones.size() > map.voters().size() ? VoterSummary.ELECTING : VoterSummary.noMajority(map);
            return VoterSummary.withoutLeader(map.voters(), advice).format("no-leader", raft);
        }
        List<String> unresponsive =
                map.voters().stream().filter(voter -> !zones.containsKey(voter)).toList();
        String advice = controller.nodes.anyFenced(map) ? VoterSummary.UNFINISHED_RECOVERY : mode.stored.file.error();
        String warning = controller.votes()
                ? ZoneStatus.warning(
                        map, controller.nodes.reports(), zones, map.voters().size())
                : "";
        return new VoterSummary(leader, raft.term(), map.voters(), unresponsive, advice, warning, false)
                .format("ok", raft);
    }

    private @Nullable String leader() {
        return controller.isLeading()
                ? mode.address
                : mode.leaders().stream().findFirst().orElse(null);
    }

    @Override
    public Future<Map<NodeReport, Long>> survey(ClusterMap map) {
        Map<NodeReport, Long> keys = new TreeMap<>(Comparator.comparing(NodeReport::nodeId));
        List<Future<NodeReport>> polls = map.nodes().values().stream()
                .map(node -> call(node.endpoint(), channel -> channel.poll(-1, 0, false))
                        .expecting(report -> report.nodeId().equals(node.id()) && report.belongsTo(map))
                        .onSuccess(report -> keys.put(report, report.keys())))
                .toList();
        return Future.join(polls).otherwiseEmpty().map(keys);
    }

    @Override
    public Future<Optional<ClusterMap>> fence(ClusterMap map, NodeReport node, long generation) {
        return call(node.endpoint(), channel -> channel.fence(generation));
    }

    private <T> Future<T> call(Endpoint server, Function<Transport.NodeChannel, Future<T>> request) {
        Transport.NodeChannel channel = transport.connect(server.clusterAddress());
        return request.apply(channel).andThen(_ -> channel.close());
    }

    @Override
    public Future<Boolean> haveLeader(ClusterMap map) {
        return Future.succeededFuture(leader() != null);
    }

    @Override
    public Future<Verdict> propose(MapChange change) {
        ClusterMap map = Objects.requireNonNull(mode.map());
        String leader = leader();
        if (leader == null) {
            return Future.failedFuture(VoterSummary.noMajority(map));
        }
        return controller.votes()
                ? controller.log.propose(change)
                : transport.request(leader, PROPOSE, new Proposal(map.clusterId(), change));
    }
}
