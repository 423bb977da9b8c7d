package dev.vedette.tools.shards;

import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster remove-shard}. */
@Command(
        name = "remove-shard",
        description =
                "Moves a shard's slots to the other shards, then removes and resets its nodes. They keep running.")
final class RemoveShardCommand extends ClusterTool {

    @Parameters(index = "0", paramLabel = "HOST:PORT", description = ANY_NODE)
    private String seed = "";

    @Parameters(index = "1", paramLabel = "NODE", description = "The address or id of any node of the shard.")
    private String node = "";

    @Mixin
    private final Resharding.Options options = new Resharding.Options();

    @Override
    int run(NodeConnections nodes, PrintWriter out) throws ToolException {
        Layout layout = nodes.layout(NodeAddress.parse(seed));
        Member master = layout.masterOf(layout.find(node).id());
        Member staying = layout.owners().stream()
                .filter(other -> !other.id().equals(master.id()))
                .findFirst()
                .orElseThrow(() -> ToolException.refused("no other shard owns slots; add one first"));
        Resharding resharding = new Resharding(nodes, layout, options, out, reporters.apply(out));
        out.println("Shard to remove: "
                + nodesOf(layout, master).reversed().stream()
                        .map(Member::toString)
                        .collect(Collectors.joining(" ")));
        List<Rebalancing.Share> shares = new ArrayList<>(resharding.shares(Map.of(master.id(), 0.0)));
        shares.removeIf(share -> share.slots().isEmpty());
        List<Rebalancing.Move> moves = resharding.plan(shares, Map.of());
        if (resharding.stopsAfterPlan()) {
            return 0;
        }
        resharding.perform(moves);
        Layout after = nodes.layout(staying.address());
        Member emptied = after.masterOf(master.id());
        if (!emptied.isFailed()) {
            // A node stops deleting the moved keys when it is forgotten, and cannot be reset while it has any.
            nodes.await(() -> {
                long keys = nodes.keysIn(emptied.address(), SlotSet.of(0, SlotSet.SLOTS - 1));
                return keys == 0 ? null : emptied + " still has " + Table.count(keys, "key");
            });
        }
        for (Member leaving : nodesOf(after, emptied)) {
            remove(nodes, staying.address(), leaving, out);
        }
        out.println("Removed the shard of " + master + ".");
        return 0;
    }

    /** Returns the replicas, then the master. */
    private static List<Member> nodesOf(Layout layout, Member master) {
        return Stream.concat(layout.replicasOf(master).stream(), Stream.of(master))
                .toList();
    }

    /** Resets a node only after it has ceased to be a voter, so that the voters never lose their majority. */
    private static void remove(NodeConnections nodes, NodeAddress staying, Member leaving, PrintWriter out)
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

    private static boolean isVoter(NodeConnections nodes, NodeAddress asked, Member node) throws ToolException {
        String voter = node.address().host() + ":" + node.clusterPort();
        return nodes.map(asked).filter(map -> map.voters().contains(voter)).isPresent();
    }
}
