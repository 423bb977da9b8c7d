package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.ZoneRisks;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The {@code availability-zone} of each server in a plan. */
record ServerZones(Map<Endpoint, String> byAddress) {

    static ServerZones query(ServerConnections nodes, List<Endpoint> servers) throws ToolException {
        Map<Endpoint, String> zones = new LinkedHashMap<>();
        for (Endpoint server : servers) {
            zones.put(server, nodes.info(server).text("availability_zone"));
        }
        return new ServerZones(zones);
    }

    /** Returns the server's zone, or an empty string. */
    String of(Endpoint server) {
        return byAddress.getOrDefault(server, "");
    }

    /** Counts the other nodes in the server's zone. A server without a zone has none. */
    long neighbors(Endpoint server, List<Endpoint> nodes) {
        String zone = of(server);
        return zone.isEmpty()
                ? 0
                : nodes.stream()
                        .filter(node -> !node.equals(server) && of(node).equals(zone))
                        .count();
    }

    /**
     * Warns of each zone whose loss would stop a planned shard.
     *
     * @param shards the nodes of each shard, master first
     * @param quorum the {@code write_quorum} field of INFO
     */
    void warnOfShards(List<List<Endpoint>> shards, String quorum, PrintWriter out) {
        ZoneRisks risks = new ZoneRisks();
        byAddress.forEach((server, zone) -> risks.addMember(server.toString(), zone));
        for (List<Endpoint> shard : shards) {
            List<String> zones = shard.stream().map(this::of).toList();
            int minInSync = QuorumMargin.of(shard.getFirst(), shard.size(), quorum)
                    .quorum()
                    .minInSync(shard.size());
            risks.checkShard(shard.getFirst().toString(), zones, zones, minInSync);
        }
        print(risks, out);
    }

    /** Like {@link #warnOfShards} for a whole cluster, whose voters will be spread evenly over the zones. */
    void warnOfCluster(List<Placement.Group> shards, String quorum, PrintWriter out) {
        warnOfShards(shards.stream().map(Placement.Group::nodes).toList(), quorum, out);
        List<String> spares = new ArrayList<>(byAddress.values());
        List<String> voters = new ArrayList<>();
        while (voters.size() < ClusterMap.wantedVoters(byAddress.size())) {
            voters.add(Collections.min(spares, Comparator.comparingInt(zone -> Collections.frequency(voters, zone))));
            spares.remove(voters.getLast());
        }
        ZoneRisks risks = new ZoneRisks();
        risks.checkVoters(voters, voters.size(), "nodes");
        print(risks, out);
    }

    private static void print(ZoneRisks risks, PrintWriter out) {
        risks.warnings().forEach(warning -> out.println("Warning: " + warning + "."));
    }
}
