package dev.vedette.tools.transfer.fence;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.ConnectedReplicas;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the nodes that could replace a deployment's masters: replicas, chained replicas and former masters. */
final class FailoverCandidates {

    /** A hung replica must not hold up the cut-over for the whole timeout. */
    private static final long REPLY_MILLIS_MAX = 10_000;

    private final NodeConnections nodes;
    private final NodeConnections probes;

    /** The nodes that earlier searches have identified. They stay candidates while they are disconnected. */
    private final Set<NodeAddress> known = new LinkedHashSet<>();

    /** The replication IDs and cluster node IDs that belong to the deployment. */
    private final Set<String> ids = new HashSet<>();

    FailoverCandidates(NodeConnections nodes) {
        this.nodes = nodes;
        this.probes = nodes.fork(REPLY_MILLIS_MAX);
    }

    /** Returns the candidates that reply. Skips the nodes in {@code gaps}, and adds others with their errors. Throws if a master fails. */
    List<NodeAddress> find(List<NodeAddress> masters, Map<NodeAddress, String> gaps) throws ToolException {
        Deque<NodeAddress> queue = new ArrayDeque<>(known);
        Set<String> runIds = new HashSet<>();
        for (NodeAddress master : masters) {
            InfoFields info = nodes.info(master);
            runIds.add(info.text("run_id"));
            ids.add(info.text("master_replid"));
            queue.addAll(peersOf(master, info));
        }
        known.addAll(masters);
        List<NodeAddress> found = new ArrayList<>();
        Set<NodeAddress> visited = new HashSet<>(masters);
        visited.addAll(gaps.keySet());
        for (NodeAddress node = queue.poll(); node != null; node = queue.poll()) {
            if (!visited.add(node)) {
                continue;
            }
            try {
                InfoFields info = identify(node);
                // One node can have several addresses.
                if (runIds.add(info.text("run_id"))) {
                    known.add(node);
                    found.add(node);
                    queue.addAll(ConnectedReplicas.offsets(info).keySet());
                }
            } catch (ToolException failure) {
                gaps.put(node, String.valueOf(failure.getMessage()));
            }
        }
        return found;
    }

    private List<NodeAddress> peersOf(NodeAddress master, InfoFields info) throws ToolException {
        if (isClustered(info)) {
            List<Member> members = nodes.layout(master).members();
            members.forEach(member -> ids.add(member.id()));
            return members.stream()
                    .map(Member::address)
                    .filter(address -> address.port() > 0)
                    .toList();
        }
        List<NodeAddress> replicas =
                new ArrayList<>(ConnectedReplicas.offsets(info).keySet());
        replicas.addAll(nodes.knownReplicas(Member.standalone(master)));
        return replicas;
    }

    /** Returns the node's INFO. Behind NAT or a tunnel, an announced address can lead to an unrelated server. */
    private InfoFields identify(NodeAddress node) throws ToolException {
        InfoFields info = probes.info(node);
        boolean belongs = isClustered(info)
                ? ids.contains(probes.layout(node).self().id())
                : known.contains(node)
                        || ids.contains(info.text("master_replid"))
                        || known.contains(NodeAddress.ofMaster(info));
        if (!belongs) {
            throw ToolException.failed("the server at this address does not replicate from the same master");
        }
        return info;
    }

    private static boolean isClustered(InfoFields info) {
        return info.number("cluster_enabled", 0) == 1;
    }
}
