package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.servers.FunctionLibraries;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.Rebalancing;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster add-shard}. */
@Command(
        name = "add-shard",
        description = "Adds a master and its replicas, and moves an equal share of the slots to it.")
final class AddShardCommand extends SeededTool {

    @Parameters(index = "1", paramLabel = "MASTER", description = "The empty server that becomes the master.")
    private String newMaster = "";

    @Parameters(index = "2..*", paramLabel = "REPLICA", description = "Empty servers that become its replicas.")
    private List<String> newReplicas = List.of();

    @Option(names = "--no-rebalance", description = "Move no slots to the new shard.")
    private boolean withoutSlots;

    @Mixin
    private final Resharding.Options options = new Resharding.Options();

    /** Whether a master that has fewer slots than its share is taken for an interrupted addition. */
    private final boolean resumes;

    AddShardCommand() {
        this(true);
    }

    AddShardCommand(boolean resumes) {
        this.resumes = resumes;
    }

    @Override
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        Endpoint master = ConnectionOptions.parse(newMaster);
        List<Endpoint> replicas = ConnectionOptions.parse(newReplicas);
        Layout layout = nodes.layout(seed());
        Resharding resharding = new Resharding(nodes, layout, options, out, reporters.apply(out));
        Formation formation = new Formation(nodes);
        Member leader = formation.inspect(master, layout);
        if (!leader.isMaster()) {
            throw ToolException.refused(master + " is a replica in this cluster");
        }
        if (!leader.slots().isEmpty() && !isInterrupted(leader, layout)) {
            throw ToolException.refused(
                    master
                            + " is already a master with slots; a new shard needs an empty server. To even out the slots, rebalance");
        }
        for (Endpoint address : replicas) {
            Member replica = formation.inspect(address, layout);
            if (replica.isMaster()
                    ? !replica.slots().isEmpty()
                    : !replica.masterId().equals(leader.id())) {
                throw ToolException.refused(address + " belongs to another shard of this cluster");
            }
        }
        out.println((leader.slots().isEmpty() ? "New shard" : "Resuming the addition of a shard") + ": master " + master
                + (replicas.isEmpty() ? ", no replica" : ", replicas ")
                + replicas.stream().map(Endpoint::toString).collect(Collectors.joining(" ")));
        List<Endpoint> shard =
                Stream.concat(Stream.of(master), replicas.stream()).toList();
        Formation.warnOfSharedHosts(List.of(shard), out);
        String quorum = nodes.info(layout.self().address()).text("write_quorum");
        ServerZones.query(nodes, shard).warnOfShards(List.of(shard), quorum, out);

        // Other masters without slots stay empty: they may be replicas-to-be, or a shard that is being removed.
        List<Rebalancing.Share> shares = new ArrayList<>(resharding.shares(Map.of()));
        shares.removeIf(share -> share.slots().isEmpty() || share.id().equals(leader.id()));
        shares.add(new Rebalancing.Share(leader.id(), leader.slots(), 1));
        List<Rebalancing.Move> moves = withoutSlots ? List.of() : resharding.plan(shares, Map.of(leader.id(), master));
        if (resharding.stopsAfterPlan()) {
            return 0;
        }
        formation.join(layout.self().address());
        formation.replicate(master, replicas);
        formation.awaitReady(master, replicas);
        FunctionLibraries.of(nodes, layout.owners().getFirst().address())
                .copyTo(nodes, master, leader.slots().isEmpty(), out);
        resharding.perform(moves);
        out.println("Added the shard of " + master + ".");
        return 0;
    }

    /** Until its addition has finished, a master has fewer slots than an equal share. */
    private boolean isInterrupted(Member master, Layout layout) {
        int assigned =
                layout.owners().stream().mapToInt(owner -> owner.slots().size()).sum();
        return resumes
                && !withoutSlots
                && master.slots().size() < assigned / layout.owners().size();
    }
}
