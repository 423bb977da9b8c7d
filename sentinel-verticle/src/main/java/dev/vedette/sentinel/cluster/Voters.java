package dev.vedette.sentinel.cluster;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.consensus.ConsensusMember;
import dev.vedette.consensus.Verdict;
import dev.vedette.consensus.Voter;
import dev.vedette.consensus.VoterStatus;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.stream.Stream;

/** The cluster's Raft group as any node reaches it, whether or not that node votes. */
final class Voters {

    record Query(String clusterId) {}

    record Proposal(String clusterId, MapChange change) {}

    /** The group's state as its leader sees it. */
    record Leader(String address, long term, List<String> voters, List<String> unresponsive) {}

    private static final Peers.Topic<Query, Leader> LEADER = new Peers.Topic<>("leader", Query.class, Leader.class);
    private static final Peers.Topic<Proposal, Verdict> PROPOSE =
            new Peers.Topic<>("propose", Proposal.class, Verdict.class);

    private final ClusterNode node;
    private final ConsensusMember member;
    private final Peers peers;

    Voters(ClusterNode node, ConsensusMember member, Peers peers) {
        this.node = node;
        this.member = member;
        this.peers = peers;
        peers.serve(LEADER, (query, host) -> describe(query.clusterId()));
        peers.serve(
                PROPOSE,
                (proposal, host) -> votesIn(proposal.clusterId())
                        ? member.propose(proposal.change())
                        : Future.failedFuture("this node is not a voter"));
    }

    /** Returns true if this server is a running voter of the cluster. */
    boolean votesIn(String clusterId) {
        ClusterMap map = member.map();
        return map != null && map.clusterId().equals(clusterId);
    }

    private Future<Leader> describe(String clusterId) {
        VoterStatus status = member.status();
        if (!votesIn(clusterId) || status.role() != VoterStatus.Role.LEADER) {
            return Future.failedFuture("this node is not the leader");
        }
        return Future.succeededFuture(new Leader(
                member.self().address(),
                status.term(),
                status.voters().stream().map(Voter::address).sorted().toList(),
                status.voters().stream()
                        .filter(voter -> status.unresponsive().containsKey(voter.id()))
                        .map(Voter::address)
                        .sorted()
                        .toList()));
    }

    /** Finds the leader by querying all the voters in the map at once. */
    Future<Leader> leader(ClusterMap map) {
        Promise<Leader> found = Promise.promise();
        List<Future<Leader>> replies = Stream.concat(
                        Stream.of(describe(map.clusterId())),
                        map.voters().stream().map(voter -> peers.ask(voter, LEADER, new Query(map.clusterId()))))
                .map(reply -> reply.onSuccess(found::tryComplete))
                .toList();
        Future.join(replies)
                .onComplete(all -> found.tryFail("The cluster's voters have no leader. A majority of "
                        + String.join(", ", map.voters())
                        + " must be running and reachable. If they are lost for good, run CLUSTER RECOVER-VOTERS"));
        return found.future();
    }

    /** Commits a change in this node's cluster. A failed future means that the outcome is unknown. */
    Future<Verdict> propose(MapChange change) {
        ClusterMap map = node.map();
        if (map == null) {
            return Future.failedFuture("This node is still loading its data");
        }
        return leader(map)
                .compose(leader -> peers.ask(leader.address(), PROPOSE, new Proposal(map.clusterId(), change)));
    }
}
