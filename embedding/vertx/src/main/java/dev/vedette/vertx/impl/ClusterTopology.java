package dev.vedette.vertx.impl;

import static dev.vedette.vertx.impl.DeploymentRoles.require;

import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapJson;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Forms a cluster and observes its shards. Every method queries the nodes. A check throws an IOException that names the
 * first unmet condition. Server {@code i} starts in shard {@code i % shards}, and the first servers are the masters.
 */
record ClusterTopology(Plan plan, List<DeployedNode> servers, Partitions partitions) {

    private static final int SLOTS = HashSlot.COUNT;

    /** Assigns the slots, introduces all servers to the first, and assigns the replicas. Repeat it until it succeeds. */
    void form() throws IOException {
        DeployedNode first = servers.getFirst();
        for (int i = 0; i < servers.size(); i++) {
            DeployedNode server = servers.get(i);
            InfoFields info = info(server);
            if (i < plan.shards() && "0".equals(info.text("cluster_my_slots"))) {
                command(server, "ADDSLOTSRANGE", i * SLOTS / plan.shards(), (i + 1) * SLOTS / plan.shards() - 1);
            }
            if (i > 0 && "1".equals(info.text("cluster_known_nodes"))) {
                command(server, "MEET", Plan.HOST, first.port(), first.clusterPort());
            }
        }
        for (int i = plan.shards(); i < servers.size(); i++) {
            DeployedNode replica = servers.get(i);
            if ("master".equals(Queries.replication(replica).text("role"))) {
                require(members(replica).size() == servers.size(), replica, "does not know all servers");
                command(replica, "REPLICATE", command(servers.get(i % plan.shards()), "MYID"));
            }
        }
    }

    /** Returns the masters in the order of their slots, or {@code last} if no server replies. */
    List<DeployedNode> masters(List<DeployedNode> last) {
        try {
            List<DeployedNode> masters = mastersIn(newestView());
            return masters.isEmpty() ? last : masters;
        } catch (IOException unresponsive) {
            return last;
        }
    }

    DeployedNode masterOf(int slot) throws IOException {
        return newestView().stream()
                .filter(member -> member.slots().contains(slot))
                .map(this::server)
                .findFirst()
                .orElseThrow(() -> new IOException("No server owns slot " + slot));
    }

    /** Checks that the active servers that can reach a master agree on all masters, and that its replicas follow it. */
    void check(List<DeployedNode> masters) throws IOException {
        List<Member> view = newestView();
        require(view.size() == servers.size(), masters.getFirst(), "does not know all servers");
        for (DeployedNode master : masters) {
            shardOf(master, view).checkReplication(master);
        }
        for (Member member : view) {
            DeployedNode server = server(member);
            if (server.isActive()
                    && masters.stream().noneMatch(master -> partitions.separates(master.port(), server.port()))) {
                require(
                        Collections.disjoint(member.flags(), List.of("fail", "fail?")),
                        server,
                        "is still marked as failed");
                require(mastersIn(members(server)).equals(masters), server, "has an outdated map");
                require("ok".equals(info(server).text("cluster_state")), server, "reports that the cluster is down");
                require(map(server).hasAllVoters(), server, "knows too few voters for a failover");
                require(
                        map(server).nodes().values().stream()
                                .noneMatch(listed -> listed.id().equals(member.id())
                                        && listed.endpoint().loading()),
                        server,
                        "is still listed as loading");
            }
        }
    }

    /** Returns a master and its replicas. */
    DeploymentRoles shardOf(DeployedNode master) throws IOException {
        return shardOf(master, newestView());
    }

    private DeploymentRoles shardOf(DeployedNode master, List<Member> view) {
        List<String> ids = view.stream()
                .filter(member -> member.address().port() == master.port())
                .map(Member::id)
                .toList();
        List<DeployedNode> shard = view.stream()
                .filter(member -> ids.contains(member.id()) || ids.contains(member.masterId()))
                .map(this::server)
                .toList();
        return new DeploymentRoles(plan, shard, List.of(), partitions);
    }

    private List<DeployedNode> mastersIn(List<Member> view) {
        return view.stream()
                .filter(member -> !member.slots().isEmpty())
                .sorted(Comparator.comparingInt(member -> member.slots().first()))
                .map(this::server)
                .toList();
    }

    private List<Member> newestView() throws IOException {
        DeployedNode newest = null;
        long best = -1;
        for (DeployedNode server :
                servers.stream().filter(DeployedNode::isActive).toList()) {
            long version = info(server).number("cluster_map_version", 0);
            if (version > best) {
                best = version;
                newest = server;
            }
        }
        if (newest == null) {
            throw new IOException("no server is running");
        }
        return members(newest);
    }

    private List<Member> members(DeployedNode observer) throws IOException {
        return Member.allIn(command(observer, "NODES"), null).stream()
                .filter(member -> servers.stream()
                        .anyMatch(server -> server.port() == member.address().port()))
                .toList();
    }

    private DeployedNode server(Member member) {
        return servers.stream()
                .filter(server -> server.port() == member.address().port())
                .findAny()
                .orElseThrow();
    }

    private static ClusterMap map(DeployedNode server) throws IOException {
        return MapJson.read(
                String.valueOf(Queries.server(server, List.of(List.of("CONTROL", "MAP")))
                        .text()),
                ClusterMap.class);
    }

    private static InfoFields info(DeployedNode server) throws IOException {
        return Queries.info(server, "cluster");
    }

    private static String command(DeployedNode server, Object... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("CLUSTER"));
        for (Object argument : arguments) {
            command.add(argument.toString());
        }
        return String.valueOf(Queries.server(server, List.of(command)).text());
    }
}
