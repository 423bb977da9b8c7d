package dev.vedette.tools.check;

import static dev.vedette.tools.connection.ServerReader.text;

import dev.vedette.client.Endpoint;
import dev.vedette.client.ListedReplica;
import dev.vedette.client.topology.Member;
import dev.vedette.client.topology.ShardMap;
import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.Comparison;
import dev.vedette.tools.compare.Differences;
import dev.vedette.tools.compare.Scope;
import dev.vedette.tools.compare.ServerKeys;
import dev.vedette.tools.compare.Traffic;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.connection.ServerReader;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code vedette check --replicas}: compares each replica of a deployment with its master, or two deployments. */
final class ReplicaCheck {

    private static final SlotSet ALL_SLOTS = SlotSet.of(0, SlotSet.SLOTS - 1);

    private final Connector connector;
    private final PrintWriter out;
    private final Set<String> visited = new HashSet<>();
    private int status;

    private ReplicaCheck(Connector connector, PrintWriter out) {
        this.connector = connector;
        this.out = out;
    }

    /** Prints the report and returns the highest exit status. A replica that fails does not stop the others' comparison. */
    static int run(String address, CredentialOptions access, PrintWriter out) throws ToolException {
        try (Connector connector = new Connector(access)) {
            ReplicaCheck check = new ReplicaCheck(connector, out);
            try {
                check.deployment(ServerReader.open(connector, ConnectionOptions.parse(address)));
            } finally {
                connector.reportEvictions(out);
            }
            if (check.visited.isEmpty() && check.status == 0) {
                throw ToolException.refused(address + " has no replica to compare with");
            }
            return check.status;
        }
    }

    /** Prints the report and returns the exit status. Each address is that of a server, or of any node of a cluster. */
    static int run(
            String first, CredentialOptions access, String second, CredentialOptions secondAccess, PrintWriter out)
            throws ToolException {
        try (Connector toSource = new Connector(access);
                Connector toTarget = new Connector(secondAccess)) {
            ServerKeys source =
                    new ServerKeys(toSource, masters(ServerReader.open(toSource, ConnectionOptions.parse(first))));
            ServerKeys target =
                    new ServerKeys(toTarget, masters(ServerReader.open(toTarget, ConnectionOptions.parse(second))));
            String subject = first + " and " + second;
            String runId = source.servers().getFirst().runId();
            CredentialOptions.require(
                    runId.isEmpty()
                            || target.servers().stream()
                                    .map(ServerReader::runId)
                                    .noneMatch(runId::equals),
                    subject + " are the same server or cluster; to check its replicas, specify one address");
            try {
                return new ReplicaCheck(toSource, out).report(subject, source, target);
            } finally {
                toSource.reportEvictions(out);
                toTarget.reportEvictions(out);
            }
        }
    }

    private int report(String subject, ServerKeys source, ServerKeys target) throws ToolException {
        Traffic lag =
                new ReplicationLag(source.servers().getFirst(), target.servers().getFirst(), connector);
        Differences found = new Comparison(source, target, Scope.EVERYTHING, lag, new Differences(out)).everything();
        out.println(found.verdict(subject));
        return found.exitStatus();
    }

    /** Returns the masters of the server's cluster with their slots. Outside cluster mode, returns the server itself. */
    private static Map<Endpoint, SlotSet> masters(ServerReader seed) throws ToolException {
        if (!seed.isClustered()) {
            return Map.of(ConnectionOptions.parse(seed.address()), ALL_SLOTS);
        }
        Map<Endpoint, SlotSet> masters = new LinkedHashMap<>();
        for (ShardMap.Shard shard :
                ShardMap.ofSlots(seed.call("CLUSTER", "SLOTS"), seed::addressOf).shards()) {
            masters.merge(ConnectionOptions.parse(shard.members().getFirst().id()), shard.slots(), SlotSet::plus);
        }
        if (masters.values().stream().mapToInt(SlotSet::size).sum() != SlotSet.SLOTS) {
            throw ToolException.refused("the cluster of " + seed.address() + " has slots without a master");
        }
        return masters;
    }

    private void deployment(ServerReader seed) throws ToolException {
        InfoFields info = seed.info("replication");
        if (!seed.isClustered() && info.text("role").equals("slave")) {
            compare(
                    seed.addressOf(new HostPort(info.text("master_host"), (int) info.number("master_port", 0))),
                    seed.address(),
                    ALL_SLOTS);
            return;
        }
        for (Map.Entry<Endpoint, SlotSet> owner : masters(seed).entrySet()) {
            ServerReader master = ServerReader.open(connector, owner.getKey());
            List<String> replicas = master.isClustered() ? shardReplicas(master) : connectedReplicas(master);
            if (replicas.isEmpty() && master.isClustered()) {
                out.println("NOTE: " + master.address() + " has no replica");
            }
            replicas.forEach(replica -> compare(master.address(), replica, owner.getValue()));
            int disconnected = master.isClustered() ? 0 : replicasInMap(master) - replicas.size();
            if (disconnected > 0) {
                out.println("NOT COMPARED: " + Table.count(disconnected, "disconnected replica") + " of "
                        + master.address());
                status = ToolException.FAILED;
            }
        }
    }

    /** Returns the number of replicas that belong to a group in quorum mode, or 0 for any other master. */
    private static int replicasInMap(ServerReader master) throws ToolException {
        ClusterMap map = ServerConnections.parseMap(master.callIfAllowed("CONTROL", "MAP"))
                .orElse(null);
        Shard shard = map == null || map.released() ? null : map.onlyShard();
        return map == null || shard == null ? 0 : map.replicasOf(shard).size();
    }

    /** Uses new connections, because a failure can leave replies unread. Continues with the replica's own replicas. */
    private void compare(String masterAddress, String address, SlotSet slots) {
        if (!visited.add(address)) {
            return;
        }
        try (ServerKeys original = new ServerKeys(connector, Map.of(ConnectionOptions.parse(masterAddress), slots));
                ServerKeys copy = new ServerKeys(connector, Map.of(ConnectionOptions.parse(address), slots))) {
            ServerReader replica = copy.servers().getFirst();
            if (!replica.info("replication").text("master_link_status").equals("up")) {
                throw ToolException.failed("it is disconnected from its master, or in a full sync");
            }
            status = Math.max(status, report(masterAddress + " and " + address, original, copy));
            connectedReplicas(replica).forEach(next -> compare(masterAddress, next, slots));
        } catch (ToolException failure) {
            out.println("NOT COMPARED: " + address + ": " + failure.getMessage());
            status = ToolException.FAILED;
        }
    }

    private static List<String> connectedReplicas(ServerReader server) throws ToolException {
        return ListedReplica.allIn(server.info("replication")).stream()
                .filter(ListedReplica::listens)
                .map(replica -> server.addressOf(replica.address()))
                .toList();
    }

    /** Includes the replicas that are down, which INFO omits. */
    private static List<String> shardReplicas(ServerReader master) throws ToolException {
        return master.call("CLUSTER", "REPLICAS", text(master.call("CLUSTER", "MYID"))).elements().stream()
                .flatMap(line -> Member.allIn(text(line), null).stream())
                .map(replica -> master.addressOf(HostPort.parse(replica.toString())))
                .toList();
    }
}
