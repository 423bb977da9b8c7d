package dev.vedette.controller.sharding;

import dev.vedette.controller.Transport.Empty;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.voter.NodeLinks;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.function.Function;

/**
 * {@code cluster-auto-rejoin}: a server that has lost its files replaces its predecessor, the failed node at its address. The Raft leader
 * invites it. It then joins, replicates the predecessor's master, and forgets the predecessor. Each step follows from the map, so a
 * restart resumes the work.
 *
 * <p>The server joins as a new node with a new copy, and only a replica of a running master is replaced.
 * An empty server therefore never gains slots or a place in
 * the in-sync set.
 */
final class Rejoin {
    /**
     * Offers the predecessor's place to the receiver.
     *
     * @param leader the sender's cluster port
     * @param replaceable false until another node is the running master of the predecessor's shard
     */
    record Invitation(String leader, String predecessorId, boolean replaceable) {}

    private static final Topic<Invitation, Empty> TOPIC = new Topic<>("rejoin", Invitation.class, Empty.class);

    private final LocalNode node;
    private final Function<String, Future<String>> meet;
    private Future<?> step = Future.succeededFuture();
    private String lastLine = "";

    Rejoin(LocalNode node, Function<String, Future<String>> meet) {
        this.node = node;
        this.meet = meet;
        node.transport().serve(TOPIC, (invitation, _) -> {
            accept(invitation);
            return Future.succeededFuture(new Empty());
        });
    }

    private boolean isEnabled() {
        return node.settings().get().autoRejoin();
    }

    /** Invites the outsiders that reply at the addresses of failed nodes. Call periodically on the leader. */
    void invite(ClusterMap map, NodeLinks links) {
        for (Node listed : map.nodes().values()) {
            String address = listed.endpoint().clusterAddress();
            NodeReport report = listed.failed() ? links.report(address) : null;
            if (report != null && !report.belongsTo(map) && !map.nodes().containsKey(report.nodeId()) && isEnabled()) {
                var _ = node.transport()
                        .request(
                                address,
                                TOPIC,
                                new Invitation(node.address(), listed.id(), isReplaceable(map, listed)));
            }
        }
    }

    private void accept(Invitation invitation) {
        if (!isEnabled() || !step.isComplete() || !node.isLone()) {
            return;
        }
        String predecessor = "the failed node " + invitation.predecessorId() + " at this address";
        if (!isUnused()) {
            log("Not replacing " + predecessor
                    + ": this server has keys or slots. Back them up, and restart it with an empty directory");
        } else if (!invitation.replaceable()) {
            log("Not replacing " + predecessor + " yet: its shard has no running master."
                    + " Start the shard's other nodes, or restore this node's files");
        } else {
            log("Joining the cluster of " + invitation.leader() + " to replace " + predecessor);
            step = meet.apply(invitation.leader());
        }
    }

    /** Takes the next step after joining. Call periodically with this node's map. */
    void advance(ClusterMap map) {
        Node self = node.agent().state().entry();
        if (!isEnabled()
                || !step.isComplete()
                || self == null
                || !node.agent().state().registered()) {
            return;
        }
        for (Node other : map.nodes().values()) {
            if (other.failed()
                    && !other.equals(self)
                    && other.endpoint().sameAddress(self.endpoint())
                    && isReplaceable(map, other)) {
                replace(map, self, other);
                return;
            }
        }
    }

    private void replace(ClusterMap map, Node self, Node predecessor) {
        if (self.shardId().equals(predecessor.shardId())) {
            submit(new MapChange.Forget(predecessor.id()));
        } else if (isUnused()) {
            submit(new MapChange.Replicate(
                    self.id(),
                    Objects.requireNonNull(map.shardOf(predecessor.id()))
                            .leader()
                            .nodeId()));
        }
    }

    private void submit(MapChange change) {
        step = node.agent()
                .outcome(done -> node.agent().submit(change, done))
                .onFailure(failure ->
                        log("Could not replace the failed node at this address; retrying: " + failure.getMessage()));
    }

    /** Returns true if this server is a master without keys, slots or replicas. */
    private boolean isUnused() {
        ClusterMap map = node.map();
        Shard own = node.agent().state().shard();
        NodeReport report = node.report();
        return map != null
                && own != null
                && own.slots().isEmpty()
                && map.replicasOf(own).isEmpty()
                && !report.loading()
                && report.keys() == 0;
    }

    private static boolean isReplaceable(ClusterMap map, Node failed) {
        return !map.masterOf(Objects.requireNonNull(map.shardOf(failed.id()))).failed();
    }

    private void log(String line) {
        if (!line.equals(lastLine)) {
            lastLine = line;
            node.platform().warn(line);
        }
    }
}
