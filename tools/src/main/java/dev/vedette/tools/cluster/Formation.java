package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Joins empty nodes to a cluster and gives them their roles. */
final class Formation {

    private final ServerConnections nodes;
    /** The nodes that {@link #inspect} has accepted. */
    private final Map<Endpoint, Member> newcomers = new LinkedHashMap<>();

    Formation(ServerConnections nodes) {
        this.nodes = nodes;
    }

    /**
     * Returns the node as it reports itself, and throws unless it is alone and empty.
     *
     * @param cluster a cluster of which the node may already be a member, or null
     */
    Member inspect(Endpoint address, @Nullable Layout cluster) throws ToolException {
        Layout seen = nodes.layout(address);
        Member self = seen.self();
        for (Member other : newcomers.values()) {
            CredentialOptions.require(!other.id().equals(self.id()), other + " and " + self + " are the same node");
        }
        if (cluster == null || cluster.byId(self.id()) == null) {
            if (seen.members().size() > 1) {
                throw ToolException.refused(address + " already belongs to " + (cluster == null ? "a" : "another")
                        + " cluster; remove it there, or run CLUSTER RESET on it"
                        + (cluster == null ? ". 'vedette cluster reconcile' finishes an interrupted create." : ""));
            }
            if (!self.slots().isEmpty() || !nodes.info(address).text("db0").isEmpty()) {
                throw ToolException.refused(address + " is not empty; run FLUSHALL and CLUSTER RESET on it");
            }
        }
        newcomers.put(address, self);
        return self;
    }

    /** Accepts a node that the caller has checked. */
    void add(Member self) {
        newcomers.put(self.address(), self);
    }

    /** Introduces the accepted nodes to a member, and waits until they all know each other. */
    void join(Endpoint member) throws ToolException {
        String memberId = nodes.layout(member).self().id();
        for (Member node : newcomers.values()) {
            String[] meet = {
                "CLUSTER",
                "MEET",
                node.address().ip(),
                Integer.toString(node.address().port()),
                Integer.toString(node.clusterPort())
            };
            if (nodes.layout(member).byId(node.id()) == null) {
                nodes.commit(member, meet);
            }
            // MEET may reply before the node has joined, and then gives up after cluster-node-timeout.
            nodes.await(() -> {
                if (nodes.layout(member).byId(node.id()) != null) {
                    return null;
                }
                nodes.call(member, meet);
                return node + " has not joined. Check that its cluster port is reachable, and read its log.";
            });
        }
        for (Endpoint address : newcomers.keySet()) {
            nodes.await(() -> {
                Layout seen = nodes.layout(address);
                return seen.byId(memberId) != null
                                && newcomers.values().stream().allMatch(node -> seen.byId(node.id()) != null)
                        ? null
                        : address + " sees only " + Table.count(seen.members().size(), "node")
                                + ". Check that the cluster ports are reachable, and read the nodes' logs.";
            });
        }
    }

    /** Waits until the cluster can lose a node, or a zone where possible, without losing the majority of its voters. */
    void awaitVoters(Endpoint member) throws ToolException {
        nodes.await(() -> nodes.map(member)
                .filter(map -> !map.hasAllVoters())
                .map(map -> "the cluster has " + map.voters().size() + " of " + map.wantedVoters() + " voters")
                .orElse(null));
        nodes.await(() -> {
            InfoFields voters = voters(nodes, member);
            if (voters.text("status").equals("no-leader")) {
                return voters.text("error");
            }
            return voters.text("spreading").isEmpty()
                    ? null
                    : "the voters " + voters.text("voters") + " are being spread over the zones";
        });
    }

    /** Returns the fields of CLUSTER VOTERS. Redis and Valkey have none. */
    static InfoFields voters(ServerConnections nodes, Endpoint member) throws ToolException {
        Reply reply = nodes.send(member, "CLUSTER", "VOTERS");
        return InfoFields.parse(reply.isError() ? "" : String.valueOf(reply.text()));
    }

    void replicate(Endpoint master, List<Endpoint> replicas) throws ToolException {
        String masterId = Objects.requireNonNull(newcomers.get(master)).id();
        for (Endpoint replica : replicas) {
            nodes.commit(replica, "CLUSTER", "REPLICATE", masterId);
        }
    }

    /** Waits until the shard serves its slots and its replicas are synchronized. */
    void awaitReady(Endpoint master, List<Endpoint> replicas) throws ToolException {
        nodes.await(() -> {
            for (Endpoint replica : replicas) {
                if (!nodes.info(replica).text("master_link_status").equals("up") || !nodes.isClusterUp(replica)) {
                    return replica + " has not synchronized with its master " + master
                            + ConnectedReplicas.syncProgress(nodes.info(replica));
                }
            }
            InfoFields info = nodes.info(master);
            if (!Set.of("", "ok").contains(info.text("quorum_status"))) {
                return master + " has no write quorum. " + info.text("quorum_blocked_advice");
            }
            return nodes.isClusterUp(master) ? null : master + " reports that the cluster is down";
        });
    }

    static void print(List<Placement.Group> shards, PrintWriter out) {
        Table table = new Table("MASTER", "REPLICAS");
        shards.forEach(shard -> table.add(
                shard.master(),
                shard.replicas().stream().map(Endpoint::toString).collect(Collectors.joining(" "))));
        table.print(out);
    }

    /** Warns if one host's failure would take out a master together with a replica. */
    static void warnOfSharedHosts(List<List<Endpoint>> shards, PrintWriter out) {
        if (shards.stream()
                .anyMatch(shard -> shard.stream().map(Endpoint::ip).distinct().count() < shard.size())) {
            out.println("Warning: some nodes of one shard are on the same host.");
        }
    }
}
