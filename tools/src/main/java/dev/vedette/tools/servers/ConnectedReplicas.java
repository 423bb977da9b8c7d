package dev.vedette.tools.servers;

import dev.vedette.client.Endpoint;
import dev.vedette.client.ListedReplica;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The replicas that were connected to some masters before a bulk write. */
public record ConnectedReplicas(ServerConnections nodes, Map<Endpoint, InfoFields> before) {

    public static ConnectedReplicas of(ServerConnections nodes, List<Member> masters) throws ToolException {
        Map<Endpoint, InfoFields> before = new LinkedHashMap<>();
        for (Member master : masters) {
            before.put(master.address(), nodes.info(master.address()));
        }
        return new ConnectedReplicas(nodes, before);
    }

    /** Returns the acknowledged offset of each replica, or -1 during its full sync. Backups and imports have no port and are left out. */
    public static Map<Endpoint, Long> offsets(InfoFields info) {
        Map<Endpoint, Long> offsets = new LinkedHashMap<>();
        for (ListedReplica replica : ListedReplica.allIn(info)) {
            if (replica.listens()) {
                offsets.put(
                        Endpoint.of(replica.spelledHost(), replica.port()), replica.isOnline() ? replica.offset() : -1);
            }
        }
        return offsets;
    }

    /** Describes how far a server has got with a full sync or with loading, so that a wait can detect progress. */
    public static String syncProgress(InfoFields info) {
        long loaded = info.number("loading_loaded_bytes", 0);
        long received = info.number("master_sync_read_bytes", 0);
        return loaded > 0 ? " (" + loaded + " bytes loaded)" : received > 0 ? " (" + received + " bytes received)" : "";
    }

    public int count() {
        return before.values().stream().mapToInt(info -> offsets(info).size()).sum();
    }

    /** Waits until these replicas, and any new ones, have all writes so far. Throws if a master was replaced meanwhile. */
    public void awaitWrites() throws ToolException {
        Map<Endpoint, Long> goals = new HashMap<>();
        for (Endpoint master : before.keySet()) {
            goals.put(master, nodes.info(master).number("master_repl_offset", 0));
        }
        for (Map.Entry<Endpoint, InfoFields> entry : before.entrySet()) {
            Endpoint master = entry.getKey();
            nodes.await(() -> isReplaced(master, entry.getValue())
                    ? null
                    : lagging(master, offsets(entry.getValue()).keySet(), goals.getOrDefault(master, 0L)));
            if (isReplaced(master, entry.getValue())) {
                throw ToolException.failed(master + " has restarted or failed over");
            }
        }
    }

    private boolean isReplaced(Endpoint master, InfoFields earlier) throws ToolException {
        InfoFields now = nodes.info(master);
        return !now.text("role").equals("master") || !now.text("run_id").equals(earlier.text("run_id"));
    }

    private @Nullable String lagging(Endpoint master, Set<Endpoint> expected, long goal) throws ToolException {
        Map<Endpoint, Long> offsets = offsets(nodes.info(master));
        expected.forEach(replica -> offsets.putIfAbsent(replica, -1L));
        for (Map.Entry<Endpoint, Long> replica : offsets.entrySet()) {
            if (replica.getValue() < goal) {
                return "the replica " + replica.getKey()
                        + (replica.getValue() < 0
                                ? " is not synchronized" + syncProgress(nodes.info(replica.getKey()))
                                : " lacks " + (goal - replica.getValue()) + " bytes");
            }
        }
        return null;
    }
}
