package dev.vedette.controller.sharding;

import dev.vedette.controller.Transport;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.controller.voter.RecoveryRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/**
 * The two halves of joining a cluster. The newcomer requests admission from a host, which commits it to the map. A lone
 * host first founds the Raft group.
 *
 * <p>A lone node that has requested admission does not host at the same time; otherwise a chain of concurrent MEETs
 * would found several clusters. Each call is one idempotent attempt, and {@link Meeting} repeats it.
 */
final class Admission {

    /** The sender's cluster port and node id. */
    record Request(String address, String nodeId) {}

    /**
     * The state of an attempt.
     *
     * @param busy true if the host has done nothing because it is joining another node itself
     * @param waitingFor the reason to report if the attempts run out, or empty
     */
    record Progress(boolean busy, String waitingFor) {

        static final Progress IN_PROGRESS = new Progress(false, "");
    }

    /** Asks the receiver to admit the sender. */
    private static final Topic<Request, Progress> ADMIT = new Topic<>("admit", Request.class, Progress.class);

    /** Asks a lone receiver to request admission from the sender. */
    private static final Topic<Request, Progress> INVITE = new Topic<>("invite", Request.class, Progress.class);

    /** How long after its last attempt a node still counts as joining. */
    private static final long JOINING_MS = 1_000;

    /** Nodes that wait for each other in a cycle give way after between one and two times this. */
    private static final long CYCLE_MS = 3_000;

    private final LocalNode node;
    private final ClusterMembers voters;
    private Future<Void> founding = Future.succeededFuture();
    private String hostId = "";
    private boolean requesting;
    private long joiningUntilMs = Long.MIN_VALUE;

    /** When this node stops waiting for a busy host; {@code MAX_VALUE} unless the host was busy. */
    private long giveWayMs = Long.MAX_VALUE;

    Admission(LocalNode node, ClusterMembers voters) {
        this.node = node;
        this.voters = voters;
        node.transport().serve(ADMIT, (request, host) -> admit(request));
        node.transport()
                .serve(
                        INVITE,
                        (request, host) -> join(request.address(), request.nodeId())
                                .recover(failure -> retryUnlessRefused("", failure)));
    }

    boolean isFounding() {
        return !founding.isComplete();
    }

    private Request self() {
        return new Request(node.address(), node.agent().nodeId());
    }

    Future<Progress> invite(String address) {
        return node.transport().request(address, INVITE, self());
    }

    /** Requests admission from a host, unless this node is joining another one. */
    Future<Progress> join(String address, String nodeId) {
        if (requesting && hostId.equals(nodeId)) {
            return Future.succeededFuture(Progress.IN_PROGRESS);
        }
        if (requesting || isFounding() || (isJoining() && !hostId.equals(nodeId))) {
            return Future.succeededFuture(new Progress(true, "the node is joining another node"));
        }
        if (!isJoining()) {
            giveWayMs = Long.MAX_VALUE;
        }
        hostId = nodeId;
        requesting = true;
        return leaveFormerCluster()
                .compose(left -> node.transport().request(address, ADMIT, self()))
                .andThen(result -> {
                    long nowMs = node.nowMs();
                    requesting = false;
                    joiningUntilMs =
                            result.failed() && result.cause() instanceof Transport.Refused ? nowMs : nowMs + JOINING_MS;
                    giveWayMs = result.succeeded() && result.result().busy()
                            ? Math.min(
                                    giveWayMs, nowMs + node.platform().random().nextLong(CYCLE_MS, 2 * CYCLE_MS))
                            : Long.MAX_VALUE;
                });
    }

    private boolean isJoining() {
        return node.isLone() && node.nowMs() < joiningUntilMs;
    }

    /** After CLUSTER RESET, the server may still be a voter of its former cluster. */
    private Future<Void> leaveFormerCluster() {
        return node.isLone() && node.log().identity().clusterId() != null
                ? node.log().leave()
                : Future.succeededFuture();
    }

    /** Admits a lone node, or a member that has been forgotten. */
    Future<Progress> admit(Request newcomer) {
        String prefix = self().address() + " cannot reach " + newcomer.address() + ": ";
        return Introduction.of(newcomer.address(), node)
                .compose(other -> admit(newcomer, other), failure -> retryUnlessRefused(prefix, failure));
    }

    private Future<Progress> admit(Request newcomer, Introduction other) {
        if (node.isLone() && !isFounding()) {
            if (!mayHost(newcomer)) {
                return Future.succeededFuture(new Progress(true, "the other node is joining a third"));
            }
            if (!other.lone()) {
                return Future.succeededFuture(Progress.IN_PROGRESS);
            }
            founding = found(Math.min(
                    node.log().identity().featureLevel(), other.report().featureLevel()));
            return founding.compose(founded -> commit(other));
        }
        return isFounding() ? founding.compose(founded -> commit(other)) : commit(other);
    }

    /** A timeout must not reach the other node as an error reply, which would end its MEET. */
    private static Future<Progress> retryUnlessRefused(String prefix, Throwable failure) {
        String message = prefix + failure.getMessage();
        return failure instanceof Transport.Refused
                ? Future.failedFuture(message)
                : Future.succeededFuture(new Progress(false, message));
    }

    private boolean mayHost(Request newcomer) {
        boolean waitsForNewcomer = giveWayMs != Long.MAX_VALUE && hostId.equals(newcomer.nodeId());
        return !requesting
                && (!isJoining()
                        || node.nowMs() > giveWayMs
                        || (waitsForNewcomer && self().nodeId().compareTo(newcomer.nodeId()) < 0));
    }

    private Future<Void> found(int featureLevel) {
        node.log().setAddress(node.address());
        return leaveFormerCluster()
                .compose(_ -> node.betweenScripts(() -> {
                    ClusterMap lone = node.map();
                    if (lone == null || !node.isLone()) {
                        return Future.failedFuture("the node has just joined another cluster");
                    }
                    Voter self = node.log().identity().voter();
                    ClusterMap first = lone.after(new MapChange.SetVoters(List.of(self.address())))
                            .after(new MapChange.RaiseFeatureLevel(featureLevel));
                    node.agent().put(first, _ -> {});
                    return node.log().found(new Founding(Map.of(self.id(), self.address()), first));
                }));
    }

    private Future<Progress> commit(Introduction other) {
        ClusterMap map = node.map();
        NodeReport report = other.report();
        if (map == null || report.loading()) {
            return Future.succeededFuture(new Progress(false, "a node is loading its data"));
        }
        if (report.featureLevel() < map.featureLevel()) {
            return Future.failedFuture(RecoveryRules.tooOld(report.endpoint(), map.featureLevel()));
        }
        boolean wasMember = report.belongsTo(map);
        Node listed = map.nodes().get(report.nodeId());
        if (wasMember
                ? listed != null
                : !other.lone() || (listed != null && listed.shardId().equals(other.shardId()))) {
            return Future.succeededFuture(Progress.IN_PROGRESS);
        }
        if (listed != null) {
            // The node was reset without being forgotten.
            return propose(
                    new MapChange.Forget(listed.id()), "The cluster still lists this node from before its reset: ");
        }
        String shardId = wasMember ? node.platform().newId() : other.shardId();
        return propose(new MapChange.Join(report.asLeader(), report.endpoint(), shardId, other.slots()), "");
    }

    /** Commits a change. The prefix is empty if a refusal only means that an earlier attempt has been committed */
    private Future<Progress> propose(MapChange change, String refusalPrefix) {
        return voters.propose(change).transform(result -> {
            if (result.failed()) {
                return Future.succeededFuture(
                        new Progress(false, String.valueOf(result.cause().getMessage())));
            }
            Verdict verdict = result.result();
            String refusal = verdict.refusal();
            return refusal == null || refusalPrefix.isEmpty() || refusal.startsWith("Unknown node")
                    ? Future.succeededFuture(Progress.IN_PROGRESS)
                    : Future.failedFuture(refusalPrefix + refusal);
        });
    }
}
