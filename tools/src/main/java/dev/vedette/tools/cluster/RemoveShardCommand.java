package dev.vedette.tools.cluster;

import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.Rebalancing;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster remove-shard}. */
@Command(
        name = "remove-shard",
        description =
                "Moves a shard's slots to the other shards, then removes and resets its nodes. They keep running.")
final class RemoveShardCommand extends SeededTool {

    @Parameters(index = "1", paramLabel = "NODE", description = "The address or id of any node of the shard.")
    private String node = "";

    @Mixin
    private final Resharding.Options options = new Resharding.Options();

    @Override
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        Layout layout = nodes.layout(seed());
        Member master = layout.masterOf(layout.find(node).id());
        Member staying = layout.owners().stream()
                .filter(other -> !other.id().equals(master.id()))
                .findFirst()
                .orElseThrow(() -> ToolException.refused("no other shard owns slots; add one first"));
        Resharding resharding = new Resharding(nodes, layout, options, out, reporters.apply(out));
        out.println("Shard to remove: "
                + Removal.nodesOf(layout, master).reversed().stream()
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
        Removal.awaitEmpty(nodes, emptied);
        for (Member leaving : Removal.nodesOf(after, emptied)) {
            Removal.remove(nodes, staying.address(), leaving, out);
        }
        out.println("Removed the shard of " + master + ".");
        return 0;
    }
}
