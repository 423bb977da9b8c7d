package dev.vedette.tools.nodes;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that every slot has a reachable master and that no slot is moving key by key. */
public final class StableCluster {

    /** The states of CLUSTER MIGRATION STATUS in which a migration has ended. */
    public static final Set<String> ENDED = Set.of("completed", "failed", "canceled");

    private StableCluster() {}

    /** Returns each master that owns slots as it reports itself, which is authoritative for the keys that it holds. */
    public static List<Member> require(NodeConnections nodes, Layout layout) throws ToolException {
        List<Member> masters = new ArrayList<>();
        for (Member master : layout.masters()) {
            if (master.isFailed() && master.slots().isEmpty()) {
                continue;
            }
            if (master.isFailed()) {
                throw ToolException.refused("the master " + master + " is down");
            }
            Member own = nodes.layout(master.address()).self();
            if (!own.id().equals(master.id())) {
                throw ToolException.refused(master + " is node " + own.shortId() + ", but the cluster expects node "
                        + master.shortId() + " there");
            }
            if (!own.openSlots().isEmpty()) {
                throw ToolException.refused(
                        master + " is moving slot " + own.openSlots().first()
                                + " key by key; wait for that, or run: redis-cli --cluster fix " + master);
            }
            if (!own.slots().isEmpty()) {
                masters.add(own);
            }
        }
        if (!layout.unassigned().isEmpty()) {
            throw ToolException.refused("no node owns the slots " + Table.slots(layout.unassigned())
                    + "; run 'vedette cluster create' or 'redis-cli --cluster fix'");
        }
        return masters;
    }

    /** Returns the masters that hold a deployment's keys: those of the node's cluster, or the node itself. */
    public static List<Member> mastersOf(NodeConnections nodes, NodeAddress node) throws ToolException {
        if (nodes.isInClusterMode(node)) {
            return require(nodes, nodes.layout(node));
        }
        InfoFields info = nodes.info(node);
        if (!info.text("role").equals("master")) {
            throw ToolException.refused(node + " is not a master; it is "
                    + (info.text("role").isEmpty()
                            ? "a sentinel"
                            : "a replica of " + info.text("master_host") + ":" + info.text("master_port")));
        }
        return List.of(Member.standalone(node));
    }

    /** Returns the fields of the node's migrations in progress. Empty for a server without CLUSTER MIGRATION. */
    public static List<Map<String, String>> migrations(NodeConnections nodes, NodeAddress node) throws ToolException {
        return nodes.send(node, "CLUSTER", "MIGRATION", "STATUS", "ALL").elements().stream()
                .map(Reply::fields)
                .filter(task -> !ENDED.contains(task.getOrDefault("state", "")))
                .toList();
    }
}
