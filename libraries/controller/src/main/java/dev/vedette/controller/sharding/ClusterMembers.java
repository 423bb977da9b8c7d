package dev.vedette.controller.sharding;

import dev.vedette.controller.Transport;
import dev.vedette.controller.Transport.Empty;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.voter.NodeLinks;
import dev.vedette.controller.voter.OperatorCommands;
import dev.vedette.controller.voter.ZoneStatus;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Zones;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The cluster's nodes and voters as any node reaches them, whether or not that node votes. */
final class ClusterMembers implements OperatorCommands.Members {
    record Query(String clusterId) {}

    record Proposal(String clusterId, MapChange change) {}

    record Fence(String clusterId, long generation) {}

    private static final Topic<Query, VoterSummary> LEADER = new Topic<>("leader", Query.class, VoterSummary.class);
    private static final Topic<Proposal, Verdict> PROPOSE = new Topic<>("propose", Proposal.class, Verdict.class);
    private static final Topic<Fence, NodeReport> FENCE = new Topic<>("fence", Fence.class, NodeReport.class);
    private static final Topic<Empty, ClusterMap> MAP = new Topic<>("map", Empty.class, ClusterMap.class);
    private static final Topic<Query, Empty> TAKE_OVER = new Topic<>("take-over", Query.class, Empty.class);
    private static final String FOLLOWER = "this voter is not the leader";
    /** After this long without a leader, the advice is about the missing voters. */
    private static final long ELECTION_MS_MAX = 60_000;

    final OperatorCommands commands;

    private final LocalNode node;
    private final Transport transport;
    private final AddressBook addresses;
    private final NodeLinks links;
    private final Predicate<ClusterMap> voterChangeDue;
    private final LongSupplier leaderlessMs;

    ClusterMembers(
            LocalNode node,
            AddressBook addresses,
            NodeLinks links,
            Predicate<ClusterMap> voterChangeDue,
            LongSupplier leaderlessMs) {
        this.node = node;
        this.addresses = addresses;
        this.links = links;
        this.voterChangeDue = voterChangeDue;
        this.leaderlessMs = leaderlessMs;
        transport = node.transport();
        commands = new OperatorCommands(node.platform(), node.log(), this);
        transport.serve(LEADER, (query, _) -> describe(query.clusterId));
        transport.serve(
                PROPOSE,
                (proposal, _) -> require(node.log().map(), proposal.clusterId)
                        .compose(_ -> node.log().propose(proposal.change)));
        transport.serve(MAP, (_, _) -> Future.succeededFuture(Objects.requireNonNull(node.map(), "no map")));
        transport.serve(
                FENCE,
                (fence, _) -> require(node.map(), fence.clusterId)
                        .compose(_ -> node.agent().outcome(done -> node.agent().fence(fence.generation, done))));
        transport.serve(
                TAKE_OVER,
                (query, _) -> require(node.map(), query.clusterId)
                        .compose(map -> commands.recoverVoters(map, true).map(new Empty())));
    }

    private static Future<ClusterMap> require(@Nullable ClusterMap map, String clusterId) {
        return map != null && map.clusterId().equals(clusterId)
                ? Future.succeededFuture(map)
                : Future.failedFuture("this node has no such part in cluster " + clusterId);
    }

    private Future<VoterSummary> describe(String clusterId) {
        return require(node.log().map(), clusterId).compose(map -> {
            VoterStatus status = node.log().status();
            if (status.role() != VoterStatus.Role.LEADER) {
                return Future.failedFuture(Objects.requireNonNullElse(status.error(), FOLLOWER));
            }
            List<String> unresponsive = status.voters().stream()
                    .filter(voter -> status.unresponsive().containsKey(voter.id()))
                    .map(Voter::address)
                    .sorted()
                    .toList();
            String advice = links.anyFenced(map) ? VoterSummary.UNFINISHED_RECOVERY : null;
            Map<String, String> running = new HashMap<>();
            for (String address : status.addresses()) {
                NodeReport report = links.report(address);
                if (report != null && !unresponsive.contains(address)) {
                    running.put(address, report.zoneOrEmpty());
                }
            }
            String warning = ZoneStatus.warning(
                    map, links.reports(), running, status.voters().size());
            boolean spreading = !node.agent().zones().equals(Zones.NONE)
                    && (voterChangeDue.test(map) || !map.voters().containsAll(status.addresses()));
            return Future.succeededFuture(new VoterSummary(
                    node.address(), status.term(), status.addresses(), unresponsive, advice, warning, spreading));
        });
    }

    /** Finds the leader by querying all the voters in the map at once. */
    private Future<VoterSummary> leader(ClusterMap map) {
        Promise<VoterSummary> found = Promise.promise();
        describe(map.clusterId()).onSuccess(found::tryComplete);
        List<Future<VoterSummary>> replies = map.voters().stream()
                .map(voter -> transport
                        .request(voter, LEADER, new Query(map.clusterId()))
                        .onSuccess(found::tryComplete))
                .toList();
        Future.join(replies).onComplete(_ -> {
            // A fenced node receives no newer list of voters, so there may be a leader that it cannot find.
            if (node.report().isFencedAgainst(map)) {
                found.tryFail(VoterSummary.UNFINISHED_RECOVERY);
                return;
            }
            long running = replies.stream()
                    .filter(reply ->
                            reply.failed() && FOLLOWER.equals(reply.cause().getMessage()))
                    .count();
            // This node's map may still list removed voters, so a majority of its list may be unable to elect.
            boolean electing = 2 * running > replies.size()
                    && (running == replies.size() || leaderlessMs.getAsLong() < ELECTION_MS_MAX);
            found.tryFail(electing ? VoterSummary.ELECTING : VoterSummary.noMajority(map));
        });
        return found.future();
    }

    /** Returns the reply to CLUSTER VOTERS, in the format of INFO. */
    Future<String> status() {
        ClusterMap map = node.map();
        if (map == null || node.isLone()) {
            return Future.succeededFuture(VoterSummary.withoutLeader(List.of(), null)
                    .format("lone", node.log().status()));
        }
        return leader(map)
                .map(group -> group.format("ok", node.log().status()))
                .otherwise(failure -> VoterSummary.withoutLeader(map.voters(), failure.getMessage())
                        .format("no-leader", node.log().status()));
    }

    @Override
    public Future<Boolean> haveLeader(ClusterMap map) {
        return leader(map).map(true).otherwise(false);
    }

    @Override
    public Future<Verdict> propose(MapChange change) {
        ClusterMap map = node.map();
        return map == null
                ? Future.failedFuture("This node is still loading its data")
                : leader(map)
                        .compose(group ->
                                transport.request(group.address(), PROPOSE, new Proposal(map.clusterId(), change)));
    }

    @Override
    public Future<Map<NodeReport, Long>> survey(ClusterMap map) {
        Map<NodeReport, Long> keys = new TreeMap<>(Comparator.comparing(NodeReport::nodeId));
        List<Future<Introduction>> requests = new ArrayList<>();
        for (Node other : map.nodes().values()) {
            String hint = addresses.hint(other.id());
            requests.add(introduce(other.endpoint().clusterAddress(), other, map)
                    .recover(failure -> hint == null ? Future.failedFuture(failure) : introduce(hint, other, map))
                    .onSuccess(reply -> keys.put(reply.report(), reply.keys())));
        }
        return Future.join(requests).otherwiseEmpty().map(keys);
    }

    private Future<Introduction> introduce(String address, Node other, ClusterMap map) {
        return Introduction.of(address, node)
                .expecting(reply -> reply.report().nodeId().equals(other.id())
                        && reply.report().belongsTo(map));
    }

    @Override
    public Future<Optional<ClusterMap>> fence(ClusterMap map, NodeReport other, long generation) {
        String address = other.endpoint().clusterAddress();
        return transport
                .request(address, FENCE, new Fence(map.clusterId(), generation))
                .compose(fenced -> fenced.mapVersion() > map.version()
                        ? transport.request(address, MAP, new Empty()).map(Optional::of)
                        : Future.succeededFuture(Optional.empty()));
    }

    /** Has the reachable node with the lowest id recover the voters, so that concurrent takeovers found one group. */
    Future<?> takeOver(ClusterMap map) {
        return survey(map)
                .map(replies -> replies.keySet().iterator().next().endpoint().clusterAddress())
                .compose(first -> transport.request(first, TAKE_OVER, new Query(map.clusterId())));
    }
}
