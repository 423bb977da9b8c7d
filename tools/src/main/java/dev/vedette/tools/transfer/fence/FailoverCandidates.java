package dev.vedette.tools.transfer.fence;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.ServerConnections;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the servers that could replace a deployment's masters: replicas, chained replicas and former masters. */
final class FailoverCandidates {

    /** A hung replica must not hold up the cut-over for the whole timeout. */
    private static final long REPLY_MILLIS_MAX = 10_000;

    private final ServerConnections nodes;
    private final ServerConnections probes;

    /** The servers that earlier searches have identified. They stay candidates while they are disconnected. */
    private final Set<Endpoint> known = new LinkedHashSet<>();

    /** The replication IDs and cluster node IDs that belong to the deployment. */
    private final Set<String> ids = new HashSet<>();

    FailoverCandidates(ServerConnections nodes) {
        this.nodes = nodes;
        this.probes = nodes.fork(REPLY_MILLIS_MAX);
    }

    /** Returns the candidates that reply. Skips the servers in {@code gaps}, and adds others with their errors. Throws if a master fails. */
    List<Endpoint> find(List<Endpoint> masters, Map<Endpoint, String> gaps) throws ToolException {
        Deque<Endpoint> queue = new ArrayDeque<>(known);
        Set<String> runIds = new HashSet<>();
        for (Endpoint master : masters) {
            InfoFields info = nodes.info(master);
            runIds.add(info.text("run_id"));
            ids.add(info.text("master_replid"));
            queue.addAll(peersOf(master, info));
        }
        known.addAll(masters);
        List<Endpoint> found = new ArrayList<>();
        Set<Endpoint> visited = new HashSet<>(masters);
        visited.addAll(gaps.keySet());
        for (Endpoint server = queue.poll(); server != null; server = queue.poll()) {
            if (!visited.add(server)) {
                continue;
            }
            try {
                InfoFields info = identify(server);
                // One server can have several addresses.
                if (runIds.add(info.text("run_id"))) {
                    known.add(server);
                    found.add(server);
                    queue.addAll(ConnectedReplicas.offsets(info).keySet());
                }
            } catch (ToolException failure) {
                gaps.put(server, String.valueOf(failure.getMessage()));
            }
        }
        return found;
    }

    private List<Endpoint> peersOf(Endpoint master, InfoFields info) throws ToolException {
        if (isClustered(info)) {
            List<Member> members = nodes.layout(master).members();
            members.forEach(member -> ids.add(member.id()));
            return members.stream()
                    .map(Member::address)
                    .filter(address -> address.port() > 0)
                    .toList();
        }
        List<Endpoint> replicas =
                new ArrayList<>(ConnectedReplicas.offsets(info).keySet());
        replicas.addAll(nodes.knownReplicas(Member.standalone(master)));
        return replicas;
    }

    /** Returns the server's INFO. Behind NAT or a tunnel, an announced address can lead to an unrelated server. */
    private InfoFields identify(Endpoint server) throws ToolException {
        InfoFields info = probes.info(server);
        boolean belongs = isClustered(info)
                ? ids.contains(probes.layout(server).self().id())
                : known.contains(server)
                        || ids.contains(info.text("master_replid"))
                        || known.contains(Endpoint.masterOf(info));
        if (!belongs) {
            throw ToolException.failed("the server at this address does not replicate from the same master");
        }
        return info;
    }

    private static boolean isClustered(InfoFields info) {
        return info.number("cluster_enabled", 0) == 1;
    }
}
