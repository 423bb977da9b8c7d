package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.FunctionLibraries;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.ClusterMap;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster create}. */
@Command(
        name = "create",
        description =
                "Forms a cluster from empty servers, with each shard's nodes in different zones and on different hosts where possible.")
final class CreateCommand extends ClusterTool {

    @Parameters(
            paramLabel = "HOST:PORT",
            description =
                    "The servers. A single one that runs with --cluster-config stands for all empty servers of its"
                            + " Hazelcast cluster.")
    private List<String> given = List.of();

    @Option(
            names = "--replicas",
            paramLabel = "COUNT",
            description = "Replicas per shard. Servers left over become further replicas. Default: ${DEFAULT-VALUE}")
    private int replicas = 1;

    @Option(names = "--dry-run", description = "Print the plan and change nothing.")
    private boolean dryRun;

    @Mixin
    private final ServerDiscovery discovery = new ServerDiscovery();

    @Override
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        CredentialOptions.require(
                given.isEmpty() == discovery.isWanted(), "specify either servers or --cluster-config");
        CredentialOptions.require(replicas >= 0, "--replicas must not be negative");
        List<Endpoint> addresses = discovery.isWanted() ? discovery.find(nodes, log) : ConnectionOptions.parse(given);
        if (given.size() == 1) {
            addresses = discovery.findThrough(nodes, addresses.getFirst());
        }
        CredentialOptions.require(
                addresses.size() > replicas,
                "--replicas " + replicas + " needs at least " + (replicas + 1L) + " servers, not " + addresses.size());
        Formation formation = new Formation(nodes);
        Map<Endpoint, String> hosts = new HashMap<>();
        for (Endpoint address : addresses) {
            formation.inspect(address, null);
            hosts.put(address, address.ip());
        }
        ServerZones zones = ServerZones.query(nodes, addresses);
        List<Placement.Group> shards = Placement.of(addresses, replicas, node -> hosts.getOrDefault(node, ""), zones);
        print(shards, addresses.size(), out);
        // The cluster takes the setting of its first node.
        String quorum = nodes.info(shards.getFirst().master()).text("write_quorum");
        shards.stream()
                .map(shard -> QuorumMargin.of(shard.master(), shard.nodes().size(), quorum))
                .filter(QuorumMargin::lacksSpareCopy)
                .forEach(margin -> out.println("Warning: " + margin.describe()));
        zones.warnOfCluster(shards, quorum, out);
        if (dryRun) {
            out.println("Dry run: nothing was changed.");
            return 0;
        }
        FunctionLibraries libraries = FunctionLibraries.ofNewcomers(nodes, addresses);
        for (Placement.Group shard : shards) {
            nodes.call(shard.master(), ServerConnections.withRanges(shard.slots(), "CLUSTER", "ADDSLOTSRANGE"));
        }
        formation.join(shards.getFirst().master());
        for (Placement.Group shard : shards) {
            formation.replicate(shard.master(), shard.replicas());
        }
        for (Placement.Group shard : shards) {
            formation.awaitReady(shard.master(), shard.replicas());
            libraries.copyTo(nodes, shard.master(), false, out);
        }
        formation.awaitVoters(shards.getFirst().master());
        out.println("Created a cluster of " + Table.count(shards.size(), "shard") + " on "
                + Table.count(addresses.size(), "node") + ".");
        return 0;
    }

    private static void print(List<Placement.Group> shards, int nodeCount, PrintWriter out) {
        Table table = new Table("MASTER", "SLOTS", "REPLICAS");
        for (Placement.Group shard : shards) {
            table.add(
                    shard.master(),
                    shard.slots(),
                    shard.replicas().stream().map(Endpoint::toString).collect(Collectors.joining(" ")));
        }
        table.print(out);
        Formation.warnOfSharedHosts(shards.stream().map(Placement.Group::nodes).toList(), out);
        if (nodeCount < ClusterMap.MIN_VOTERS) {
            out.println("Warning: a cluster of fewer than three nodes cannot fail over.");
        }
    }
}
