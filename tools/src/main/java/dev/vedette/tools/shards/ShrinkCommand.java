package dev.vedette.tools.shards;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.Layout;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.nodes.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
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
    int run(NodeConnections nodes, PrintWriter out) throws ToolException {
        CredentialOptions.require(
                replicas >= 0 && replicas < given.size(), "--replicas must be between 0 and " + (given.size() - 1));
        NodeAddress seed = NodeAddress.parse(given.getFirst());
        Layout layout = nodes.layout(seed);
        Resharding resharding = new Resharding(nodes, layout, options, out, reporters.apply(out));
        List<Member> staying = staying(nodes, layout);
        List<NodeAddress> addresses = staying.stream().map(Member::address).toList();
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
        requireMemory(nodes, layout, plan, moves);
        if (resharding.stopsAfterPlan()) {
            return 0;
        }
        resharding.perform(moves);
        new Regrouping(nodes, seed, staying, out).perform(plan);
        out.println("The cluster has " + Table.count(plan.shards().size(), "shard") + " on "
                + Table.count(staying.size(), "node") + ".");
        return 0;
    }

    private List<Member> staying(NodeConnections nodes, Layout layout) throws ToolException {
        List<Member> staying = new ArrayList<>();
        for (NodeAddress address : NodeAddress.parse(given)) {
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

    /** A master above its limit would evict keys. The estimate assumes that a shard's keys have equal sizes. */
    private static void requireMemory(
            NodeConnections nodes, Layout layout, ShrinkPlan plan, List<Rebalancing.Move> moves) throws ToolException {
        Map<String, Long> addedBytes = new HashMap<>();
        for (Rebalancing.Move move : moves) {
            NodeAddress source = layout.masterOf(move.sourceId()).address();
            InfoFields info = nodes.info(source);
            double share = (double) nodes.keysIn(source, move.slots())
                    / NodeConnections.keysByDatabase(info).getOrDefault("db0", 1L);
            addedBytes.merge(move.targetId(), (long) (share * countedBytes(info)), Long::sum);
        }
        for (Map.Entry<Member, Placement.Group> shard : plan.kept().entrySet()) {
            Member master = shard.getKey();
            long added = addedBytes.getOrDefault(master.id(), 0L);
            InfoFields current = nodes.info(master.address());
            for (NodeAddress node : List.of(master.address(), shard.getValue().master())) {
                long limit = nodes.info(node).number("maxmemory", 0);
                long needed = countedBytes(current) + added;
                if (limit > 0 && needed > limit && (added > 0 || limit != current.number("maxmemory", 0))) {
                    throw ToolException.refused(node + " would need about " + needed + " bytes, and its maxmemory is "
                            + limit + "; raise maxmemory, delete keys or keep more shards");
                }
            }
        }
    }

    private static long countedBytes(InfoFields info) {
        return info.number("used_memory", 0) - info.number("mem_not_counted_for_evict", 0);
    }
}
