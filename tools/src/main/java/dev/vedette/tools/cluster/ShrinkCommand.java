package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.Rebalancing;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster shrink}. */
@Command(
        name = "shrink",
        description = "Moves all data onto these members, then removes and resets the other nodes. Safe to repeat.")
final class ShrinkCommand extends ClusterTool {
    @Parameters(paramLabel = "HOST:PORT", arity = "1..*", description = "All members that stay.")
    private List<String> given = List.of();

    @Option(
            names = "--replicas",
            paramLabel = "COUNT",
            required = true,
            description = "Replicas per shard, which determines the number of shards.")
    private int replicas;

    @Mixin
    private final Resharding.Options options = new Resharding.Options();

    @Override
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        CredentialOptions.require(
                replicas >= 0 && replicas < given.size(), "--replicas must be between 0 and " + (given.size() - 1));
        Endpoint seed = ConnectionOptions.parse(given.getFirst());
        Layout layout = nodes.layout(seed);
        Resharding resharding = new Resharding(nodes, layout, options, out, reporters.apply(out));
        List<Member> staying = staying(nodes, layout);
        List<Endpoint> addresses = staying.stream().map(Member::address).toList();
        ServerZones zones = ServerZones.query(nodes, addresses);
        ShrinkPlan plan = ShrinkPlan.of(layout, addresses, replicas, zones);

        Formation.print(plan.shards(), out);
        layout.members().stream()
                .filter(node -> !staying.contains(node))
                .forEach(node -> out.println("Node to remove: " + node));
        String quorum = nodes.info(seed).text("write_quorum");
        requireQuorum(plan, quorum, out);
        zones.warnOfCluster(plan.shards(), quorum, out);
        List<Rebalancing.Move> moves = plan.shares().isEmpty() ? List.of() : resharding.plan(plan.shares(), Map.of());
        for (Map.Entry<Member, Placement.Group> shard : plan.kept().entrySet()) {
            resharding.requireMemory(shard.getKey(), shard.getKey().address());
            resharding.requireMemory(shard.getKey(), shard.getValue().master());
        }
        if (resharding.stopsAfterPlan()) {
            return 0;
        }
        resharding.perform(moves);
        new Regrouping(nodes, seed, staying, out).perform(plan);
        out.println("The cluster has " + Table.count(plan.shards().size(), "shard") + " on "
                + Table.count(staying.size(), "node") + ".");
        return 0;
    }

    private List<Member> staying(ServerConnections nodes, Layout layout) throws ToolException {
        List<Member> staying = new ArrayList<>();
        for (Endpoint address : ConnectionOptions.parse(given)) {
            Member member = layout.byId(nodes.layout(address).self().id());
            if (member == null || member.isFailed()) {
                throw ToolException.refused(address + " is not a working member of the cluster of " + layout.self()
                        + "; wait for it, or add it with 'vedette cluster reconcile'");
            }
            CredentialOptions.require(!staying.contains(member), address + " is listed twice");
            staying.add(member);
        }
        return staying;
    }

    private static void requireQuorum(ShrinkPlan plan, String quorum, PrintWriter out) throws ToolException {
        for (Placement.Group shard : plan.shards()) {
            QuorumMargin margin = QuorumMargin.of(shard.master(), shard.nodes().size(), quorum);
            if (margin.isUnattainable()) {
                throw ToolException.refused(margin.describe());
            }
            if (margin.lacksSpareCopy()) {
                out.println("Warning: " + margin.describe());
            }
        }
    }
}
