package dev.vedette.controller.sharding;

import dev.vedette.controller.Transport;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * One CLUSTER MEET. It repeats until both nodes list each other, and replies only then, so that the client's next MEET
 * finds a member instead of founding a second cluster. If the other node is unreachable, it replies OK as Redis does, and
 * keeps trying for {@code cluster-node-timeout}.
 *
 * <p>The reply also waits until the cluster has all the voters for its new size. A cluster that a tool has just created
 * therefore survives the loss of any node.
 */
final class Meeting {

    private static final long REPLY_IF_UNREACHABLE_MS = 1_000;
    private static final long TIMEOUT_MS = 40_000;

    /** Applies once a step has been slow. Founding a cluster takes about 15 fsyncs in a row. */
    private static final long SLOW_TIMEOUT_MS = 120_000;

    private static final long SLOW_STEP_MS = 2_500;

    /** Bounds the wait for voters, because a member that is down cannot become one. */
    private static final long VOTERS_TIMEOUT_MS = 10_000;

    private static final long VOTERS_CHECK_MS = 20;

    private final LocalNode node;
    private final Admission admission;
    private final AddressBook addresses;
    private final String address;
    private final Promise<String> reply = Promise.promise();
    private final long startedMs;
    private boolean reached;
    private long timeoutMs = TIMEOUT_MS;
    private String waitingFor = "no progress";

    Meeting(LocalNode node, Admission admission, AddressBook addresses, String address) {
        this.node = node;
        this.admission = admission;
        this.addresses = addresses;
        this.address = address;
        startedMs = node.nowMs();
    }

    Future<String> start() {
        attempt();
        return reply.future();
    }

    private void attempt() {
        Introduction.of(address, node).compose(this::met).onComplete(result -> {
            long elapsedMs = node.nowMs() - startedMs;
            if (result.succeeded() && result.result()) {
                replyWhenVotersAreAdded(node.nowMs() + VOTERS_TIMEOUT_MS);
                return;
            }
            if (result.failed()) {
                waitingFor = String.valueOf(result.cause().getMessage());
                // A node that accepts the connection is slow, not absent. Giving up would leave redis-cli waiting.
                reached |= waitingFor.startsWith("no reply");
                if (result.cause() instanceof Transport.Refused || result.cause() instanceof IllegalStateException) {
                    fail();
                    return;
                }
            }
            if (!reached && elapsedMs > REPLY_IF_UNREACHABLE_MS) {
                reply.tryComplete("OK");
            }
            long nodeTimeoutMs = new Timing(node.settings().get().nodeTimeoutMs()).nodeTimeoutMs();
            if (elapsedMs > (reached ? timeoutMs : nodeTimeoutMs + REPLY_IF_UNREACHABLE_MS)) {
                fail();
            } else {
                long delayMs = reached ? node.platform().random().nextLong(10, 30) + elapsedMs / 50 : 200;
                node.platform().after(delayMs, () -> attempt());
            }
        });
    }

    private void replyWhenVotersAreAdded(long deadlineMs) {
        ClusterMap map = node.map();
        if (map == null
                || map.hasAllVoters()
                || map.nodes().values().stream().anyMatch(Node::failed)
                || node.nowMs() > deadlineMs) {
            reply.tryComplete("OK");
        } else {
            node.platform().after(VOTERS_CHECK_MS, () -> replyWhenVotersAreAdded(deadlineMs));
        }
    }

    private void fail() {
        String message = "Cannot meet " + address + ": " + waitingFor;
        node.platform().warn(message);
        reply.tryFail(message);
    }

    /** Takes the next step. Returns true when there is none. */
    private Future<Boolean> met(Introduction other) {
        reached = true;
        node.agent().reachedAt(other.askerHost());
        NodeReport self = node.report();
        NodeReport peer = other.report();
        ClusterMap map = node.map();
        if (peer.nodeId().equals(self.nodeId())) {
            if (!peer.startId().equals(self.startId())) {
                throw new IllegalStateException(
                        "it has this node's id, probably from a copy of its cluster-config-file."
                                + " Run CLUSTER RESET HARD on one of them");
            }
            return Future.succeededFuture(true);
        }
        if (map == null || peer.clusterId().isEmpty()) {
            waitingFor = "a node is loading its data";
            return Future.succeededFuture(false);
        }
        Future<Admission.Progress> step;
        if (peer.belongsTo(map)) {
            boolean known = map.nodes().containsKey(peer.nodeId());
            if (known && other.knowsAsker()) {
                return addresses.greet(address).map(true);
            }
            step = known
                    ? admission.join(address, peer.nodeId())
                    : admission.admit(new Admission.Request(address, peer.nodeId()));
        } else if (node.isLone()) {
            step = admission.join(address, peer.nodeId());
        } else if (other.lone()) {
            step = admission.invite(address);
        } else {
            throw new IllegalStateException("it belongs to cluster " + peer.clusterId() + " and this node to cluster "
                    + map.clusterId() + ". Clusters never merge: run CLUSTER RESET on the node that should move");
        }
        long stepStartMs = node.nowMs();
        step.onComplete(_ -> timeoutMs = node.nowMs() - stepStartMs > SLOW_STEP_MS ? SLOW_TIMEOUT_MS : timeoutMs);
        return step.map(progress -> {
            waitingFor = progress.waitingFor().isEmpty() ? waitingFor : progress.waitingFor();
            return false;
        });
    }
}
