package dev.vedette.tools.backup;

import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code vedette check --replicas} with one address: finds the replicas of a deployment, and compares each with its master. */
final class ReplicaCheck {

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
            check.deployment(ComparedServer.open(connector, address));
            if (check.visited.isEmpty()) {
                throw ToolException.refused(address + " has no replica to compare with");
            }
            return check.status;
        }
    }

    private void deployment(ComparedServer seed) throws ToolException {
        InfoFields info = seed.info("replication");
        if (!seed.isClustered() && info.text("role").equals("slave")) {
            compare(
                    seed.addressOf(info.text("master_host"), info.text("master_port")),
                    seed.address(),
                    SlotOwners.allSlots());
            return;
        }
        for (Map.Entry<ComparedServer, BitSet> owner :
                SlotOwners.of(connector, seed).entrySet()) {
            ComparedServer master = owner.getKey();
            List<String> replicas = master.isClustered() ? shardReplicas(master) : connectedReplicas(master);
            if (replicas.isEmpty() && master.isClustered()) {
                out.println("NOTE: " + master.address() + " has no replica");
            }
            replicas.forEach(replica -> compare(master.address(), replica, owner.getValue()));
        }
    }

    /** Uses new connections, because a failure can leave replies unread. Continues with the replica's own replicas. */
    private void compare(String masterAddress, String address, BitSet slots) {
        if (!visited.add(address)) {
            return;
        }
        try {
            ComparedServer master = ComparedServer.open(connector, masterAddress);
            ComparedServer replica = ComparedServer.open(connector, address);
            if (!replica.info("replication").text("master_link_status").equals("up")) {
                throw ToolException.failed("it is disconnected from its master, or in a full sync");
            }
            Differences found = DataComparison.check(
                    masterAddress + " and " + address, Map.of(master, slots), Map.of(replica, slots), connector, out);
            status = Math.max(status, found.exitStatus());
            connectedReplicas(replica).forEach(next -> compare(masterAddress, next, slots));
        } catch (ToolException failure) {
            out.println("NOT COMPARED: " + address + ": " + failure.getMessage());
            status = ToolException.FAILED;
        }
    }

    private static List<String> connectedReplicas(ComparedServer server) throws ToolException {
        InfoFields info = server.info("replication");
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < info.number("connected_slaves", 0); i++) {
            Map<String, String> replica = InfoFields.parts(info.text("slave" + i));
            String port = replica.getOrDefault("port", "0");
            // A backup or an import is listed without a port.
            if (!port.equals("0")) {
                addresses.add(server.addressOf(replica.getOrDefault("ip", ""), port));
            }
        }
        return addresses;
    }

    /** Includes the replicas that are down, which INFO omits. */
    private static List<String> shardReplicas(ComparedServer master) throws ToolException {
        List<String> addresses = new ArrayList<>();
        for (Reply line : master.call("CLUSTER", "REPLICAS", ComparedServer.text(master.call("CLUSTER", "MYID")))
                .elements()) {
            String address = ComparedServer.text(line).split("[ @]", -1)[1];
            int colon = address.lastIndexOf(':');
            addresses.add(master.addressOf(address.substring(0, colon), address.substring(colon + 1)));
        }
        return addresses;
    }
}
