package dev.vedette.tools.cluster;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.Rebalancing;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vedette cluster rebalance}. */
@Command(
        name = "rebalance",
        description = "Moves slots until every shard has its share. Shards without slots get some.")
final class RebalanceCommand extends SeededTool {

    private static final double WEIGHT_MAX = 1e6;

    @Option(
            names = "--weight",
            paramLabel = "NODE=WEIGHT",
            description =
                    "The relative share of the shard of this node, given by address or id. Repeatable. Default: 1")
    private Map<String, Double> weights = new LinkedHashMap<>();

    @Mixin
    private final Resharding.Options options = new Resharding.Options();

    @Override
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        Layout layout = nodes.layout(seed());
        Map<String, Double> byMaster = new HashMap<>();
        for (Map.Entry<String, Double> weight : weights.entrySet()) {
            CredentialOptions.require(
                    weight.getValue() >= 0 && weight.getValue() <= WEIGHT_MAX,
                    "the weight of " + weight.getKey() + " must be between 0 and 1000000");
            byMaster.put(layout.masterOf(layout.find(weight.getKey()).id()).id(), weight.getValue());
        }
        Resharding resharding = new Resharding(nodes, layout, options, out, reporters.apply(out));
        List<Rebalancing.Move> moves = resharding.plan(resharding.shares(byMaster), Map.of());
        if (!resharding.stopsAfterPlan()) {
            resharding.perform(moves);
        }
        return 0;
    }
}
