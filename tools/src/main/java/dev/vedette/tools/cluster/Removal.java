package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/** Takes nodes out of a cluster. */
final class Removal {
    private Removal() {}

    /** Waits until a master that has given away its slots has deleted their keys. */
    static void awaitEmpty(ServerConnections nodes, Member emptied) throws ToolException {
        if (!emptied.isFailed()) {
            // A node stops deleting the moved keys when it is forgotten, and cannot be reset while it has any.
            nodes.await(() -> {
                long keys = nodes.keysIn(emptied.address(), SlotSet.of(0, SlotSet.SLOTS - 1));
                return keys == 0 ? null : emptied + " still has " + Table.count(keys, "key");
            });
        }
    }

    /** Returns the replicas, then the master. */
    static List<Member> nodesOf(Layout layout, Member master) {
        return Stream.concat(layout.replicasOf(master).stream(), Stream.of(master))
                .toList();
    }

    /** Resets a node only after it has ceased to be a voter, so that the voters never lose their majority. */
    static void remove(ServerConnections nodes, Endpoint staying, Member leaving, PrintWriter out)
            throws ToolException {
        nodes.commit(staying, "CLUSTER", "FORGET", leaving.id());
        nodes.await(() -> isVoter(nodes, staying, leaving) ? leaving + " is still a voter" : null);
        try {
            if (nodes.layout(leaving.address()).self().id().equals(leaving.id())) {
                nodes.call(leaving.address(), "CLUSTER", "RESET", "SOFT");
            }
        } catch (ToolException failure) {
            out.println("Warning: " + leaving + " was removed but not reset: " + failure.getMessage());
        }
    }

    private static boolean isVoter(ServerConnections nodes, Endpoint asked, Member node) throws ToolException {
        String voter = node.address().host() + ":" + node.clusterPort();
        return nodes.map(asked).filter(map -> map.voters().contains(voter)).isPresent();
    }
}
