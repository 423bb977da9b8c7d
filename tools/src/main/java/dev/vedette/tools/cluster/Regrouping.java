package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link ShrinkPlan} after its slots have moved. A shard with slots loses a leaving node only when all its planned nodes
 * have its data.
 *
 * @param seed a node that stays
 */
record Regrouping(ServerConnections nodes, Endpoint seed, List<Member> staying, PrintWriter out) {

    /** Longer than one attempt of CLUSTER FAILOVER. */
    private static final Duration FAILOVER_RETRY = Duration.ofSeconds(6);

    void perform(ShrinkPlan plan) throws ToolException {
        for (Member former : plan.dissolved()) {
            nodes.await(
                    () -> masterOf(former).slots().isEmpty() ? null : "the shard of " + former + " still has slots");
            Member master = masterOf(former);
            Removal.awaitEmpty(nodes, master);
            // The master goes last, because it would take its replicas along.
            for (Member node : Removal.nodesOf(nodes.layout(seed), master)) {
                if (stays(node)) {
                    assign(node, plan);
                } else {
                    Removal.remove(nodes, seed, node, out);
                }
            }
        }
        for (Member node : staying) {
            assign(node, plan);
        }
        for (Map.Entry<Member, Placement.Group> shard : plan.kept().entrySet()) {
            removeOthers(shard.getKey(), shard.getValue());
        }
        new Formation(nodes).awaitVoters(seed);
    }

    private boolean stays(Member node) {
        return staying.stream().anyMatch(other -> other.id().equals(node.id()));
    }

    private Member masterOf(Member node) throws ToolException {
        return nodes.layout(seed).masterOf(node.id());
    }

    /** Makes the node a replica in its planned shard, unless it is in that shard. */
    private void assign(Member node, ShrinkPlan plan) throws ToolException {
        for (Map.Entry<Member, Placement.Group> shard : plan.kept().entrySet()) {
            if (shard.getValue().nodes().contains(node.address()) && !areInOneShard(node, shard.getKey())) {
                nodes.commit(
                        node.address(),
                        "CLUSTER",
                        "REPLICATE",
                        masterOf(shard.getKey()).id());
                nodes.await(() ->
                        areInOneShard(node, shard.getKey()) ? null : seed + " does not show the new role of " + node);
            }
        }
    }

    private boolean areInOneShard(Member first, Member second) throws ToolException {
        Layout layout = nodes.layout(seed);
        return layout.masterOf(first.id()).equals(layout.masterOf(second.id()));
    }

    private void removeOthers(Member former, Placement.Group shard) throws ToolException {
        nodes.await(() -> unsynchronized(shard));
        AtomicLong dueNanos = new AtomicLong(System.nanoTime());
        nodes.await(() -> {
            Member master = masterOf(former);
            if (stays(master)) {
                return unsynchronized(shard);
            }
            if (System.nanoTime() - dueNanos.get() >= 0) {
                nodes.call(shard.master(), "CLUSTER", "FAILOVER");
                dueNanos.set(System.nanoTime() + FAILOVER_RETRY.toNanos());
            }
            return shard.master() + " has not taken over from " + master + "; read its log";
        });
        for (Member node : Removal.nodesOf(nodes.layout(seed), masterOf(former))) {
            if (!stays(node)) {
                Removal.remove(nodes, seed, node, out);
            }
        }
    }

    /** Returns null once all the planned nodes have the shard's data. */
    private @Nullable String unsynchronized(Placement.Group shard) throws ToolException {
        for (Endpoint node : shard.nodes()) {
            InfoFields info = nodes.info(node);
            if (!info.text("role").equals("master")
                    && !info.text("master_link_status").equals("up")) {
                return node + " has not synchronized with its master" + ConnectedReplicas.syncProgress(info);
            }
            if (info.text("quorum_in_sync_self").equals("0")
                    && !nodes.setting(node, "write-quorum-member").equals("no")) {
                return node + " is not in the in-sync set";
            }
        }
        return null;
    }
}
