package dev.vedette.sentinel.cluster;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.consensus.ConsensusMember;
import dev.vedette.sentinel.quorum.PromotionRules;
import dev.vedette.sentinel.quorum.RecoveryRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/** CLUSTER RECOVER-VOTERS, for a lost majority, and CLUSTER RECOVER-SHARD, for a shard without an in-sync copy. */
final class Recovery {

    record Fence(String clusterId, long generation) {}

    private static final Peers.Topic<Fence, NodeReport> FENCE =
            new Peers.Topic<>("fence", Fence.class, NodeReport.class);
    private static final Peers.Topic<Peers.Empty, ClusterMap> MAP =
            new Peers.Topic<>("map", Peers.Empty.class, ClusterMap.class);
    private static final Peers.Topic<Voters.Query, Peers.Empty> TAKE_OVER =
            new Peers.Topic<>("take-over", Voters.Query.class, Peers.Empty.class);

    /** Generations advance by a random step, so that recoveries on both sides of a partition rarely pick the same. */
    private static final int GENERATION_STEP_MAX = 100;

    private final ClusterNode node;
    private final ConsensusMember member;
    private final Peers peers;
    private final Voters voters;
    private final AddressBook addresses;
    private final Logger log;
    private boolean recovering;

    Recovery(ClusterNode node, ConsensusMember member, Peers peers, Voters voters, AddressBook addresses, Logger log) {
        this.node = node;
        this.member = member;
        this.peers = peers;
        this.voters = voters;
        this.addresses = addresses;
        this.log = log;
        peers.serve(MAP, (request, host) -> Future.succeededFuture(Objects.requireNonNull(node.map(), "no map")));
        peers.serve(
                FENCE,
                (fence, host) -> requireCluster(fence.clusterId())
                        .compose(v -> node.fence(fence.generation()))
                        .map(done -> node.report()));
        peers.serve(
                TAKE_OVER,
                (query, host) -> requireCluster(query.clusterId())
                        .compose(v -> recoverVoters(true))
                        .map(Peers.EMPTY));
    }

    private Future<Void> requireCluster(String clusterId) {
        return node.report().clusterId().equals(clusterId)
                ? Future.succeededFuture()
                : Future.failedFuture("this node belongs to another cluster");
    }

    private String addressOf(Node other) {
        return Objects.requireNonNullElse(addresses.hint(other.id()), Peers.addressOf(other));
    }

    /** Returns the introductions of those nodes that reply, sorted by node id. */
    private Future<Map<String, Introduction>> survey(ClusterMap map, Collection<Node> nodes) {
        Map<String, Introduction> replies = new TreeMap<>();
        List<Future<Introduction>> requests = new ArrayList<>();
        for (Node other : nodes) {
            requests.add(Introduction.of(addressOf(other), peers, node).andThen(reply -> {
                if (reply.succeeded()
                        && reply.result().report().nodeId().equals(other.id())
                        && reply.result().report().clusterId().equals(map.clusterId())) {
                    replies.put(other.id(), reply.result());
                }
            }));
        }
        return Future.join(requests).otherwiseEmpty().map(replies);
    }

    /** Has the reachable node with the lowest id recover the voters, so that concurrent takeovers found one group. */
    Future<?> takeOver(ClusterMap map) {
        return survey(map, map.nodes().values())
                .compose(replies -> peers.ask(
                        addressOf(Objects.requireNonNull(
                                map.nodes().get(replies.keySet().iterator().next()))),
                        TAKE_OVER,
                        new Voters.Query(map.clusterId())));
    }

    /** Fences the reachable nodes against the old voters, and founds a new group from the newest of their maps. */
    Future<String> recoverVoters(boolean force) {
        ClusterMap map = node.map();
        if (map == null || node.isLone()) {
            return Future.failedFuture("This node has met no other node, so it needs no voters");
        }
        if (recovering) {
            return Future.failedFuture("The voters are being recovered already");
        }
        recovering = true;
        return survey(map, map.nodes().values())
                .compose(replies -> requireNoLeader(map, replies).compose(v -> {
                    require(map, replies.keySet(), force);
                    long generation = replies.values().stream()
                                    .map(Introduction::report)
                                    .mapToLong(report -> Math.max(
                                            report.fence(), report.mapVersion() / ClusterMap.VERSIONS_PER_GENERATION))
                                    .reduce(member.identity().generation(), Math::max)
                            + ThreadLocalRandom.current().nextInt(1, GENERATION_STEP_MAX);
                    return fence(map, replies.keySet(), generation)
                            .compose(fenced -> refound(map, fenced, generation, force));
                }))
                .andThen(done -> recovering = false);
    }

    /** A leader is of no use if an interrupted recovery has fenced a node against it. */
    private Future<Void> requireNoLeader(ClusterMap map, Map<String, Introduction> replies) {
        boolean fenced = replies.values().stream()
                .map(Introduction::report)
                .anyMatch(report -> report.fence() > map.generation());
        return voters.leader(map)
                .transform(leader -> leader.failed() || fenced
                        ? Future.succeededFuture()
                        : Future.failedFuture("The voters have a leader, "
                                + leader.result().address() + ", so no recovery is needed"));
    }

    private static void require(ClusterMap map, Set<String> reached, boolean force) {
        String refusal = force ? null : RecoveryRules.againstRefounding(map, reached);
        if (refusal != null) {
            throw new IllegalStateException(refusal);
        }
    }

    private Future<Map<Node, NodeReport>> fence(ClusterMap map, Set<String> nodeIds, long generation) {
        Map<Node, NodeReport> fenced = new TreeMap<>(Comparator.comparing(Node::id));
        List<Future<NodeReport>> requests = new ArrayList<>();
        for (String id : nodeIds) {
            Node other = Objects.requireNonNull(map.nodes().get(id));
            requests.add(peers.ask(addressOf(other), FENCE, new Fence(map.clusterId(), generation))
                    .andThen(reply -> {
                        if (reply.succeeded()) {
                            fenced.put(other, reply.result());
                        }
                    }));
        }
        return Future.join(requests).otherwiseEmpty().map(fenced);
    }

    private Future<String> refound(ClusterMap map, Map<Node, NodeReport> fenced, long generation, boolean force) {
        Node newest = fenced.entrySet().stream()
                .max(Comparator.comparingLong(entry -> entry.getValue().mapVersion()))
                .orElseThrow(() -> new IllegalStateException("No node could store the fence; check their logs"))
                .getKey();
        return peers.ask(addressOf(newest), MAP, Peers.EMPTY).compose(base -> {
            require(base, Set.copyOf(fenced.keySet().stream().map(Node::id).toList()), force);
            String address = Peers.addressOf(node.report().endpoint());
            ClusterMap first = MapRules.apply(base.refounded(generation), new MapChange.SetVoters(List.of(address)))
                    .map();
            member.setAddress(address);
            String outcome = "Founded new voters from map version " + base.version() + ", the newest of "
                    + fenced.size() + " of " + base.nodes().size() + " nodes";
            Future<Void> spare =
                    map.clusterId().equals(member.identity().clusterId()) ? Future.succeededFuture() : member.leave();
            return spare.compose(
                            v -> member.found(new Founding(Map.of(member.self().id(), address), first)))
                    .compose(v -> node.put(first))
                    .onSuccess(v -> log.log(Level.WARNING, outcome))
                    .map(outcome);
        });
    }

    /** Promotes the best remaining copy of this node's shard. */
    Future<String> recoverShard(boolean force) {
        ClusterMap map = node.map();
        Shard shard = map == null ? null : map.shardOf(node.report().nodeId());
        if (map == null || shard == null || shard.phase() != Shard.Phase.ENFORCED) {
            return Future.failedFuture(
                    "This shard has no write quorum. To change its master, use CLUSTER FAILOVER FORCE");
        }
        List<Node> members = new ArrayList<>(map.replicasOf(shard));
        members.add(map.masterOf(shard));
        return survey(map, members).compose(replies -> {
            PromotionRules rules = new PromotionRules(
                    map,
                    shard,
                    replies.values().stream().map(Introduction::report).toList());
            String refusal = RecoveryRules.againstForcedPromotion(rules, force);
            NodeReport best = RecoveryRules.bestCopy(
                    rules,
                    report ->
                            Objects.requireNonNull(replies.get(report.nodeId())).keys());
            if (refusal != null || best == null) {
                return Future.failedFuture(
                        refusal == null ? "No node of this shard has registered with the voters yet" : refusal);
            }
            String outcome =
                    "Promoted " + best.endpoint() + " at offset " + best.offset() + ". Confirmed writes may be missing";
            return voters.propose(rules.promotion(best, false, true)).compose(verdict -> {
                if (verdict.refusal() != null) {
                    return Future.failedFuture(verdict.refusal());
                }
                log.log(Level.WARNING, outcome);
                return Future.succeededFuture(outcome);
            });
        });
    }
}
