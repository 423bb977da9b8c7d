package dev.vedette.vertx.impl;

import io.vertx.redis.client.Response;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Observes the roles of a deployment's nodes. Every method queries the nodes. A check throws an IOException that names
 * the first unmet condition.
 */
record DeploymentRoles(Plan plan, List<DeployedNode> servers, List<DeployedNode> sentinels, Partitions partitions) {

    /** Returns the current master, or {@code last} if no node names one. */
    DeployedNode master(DeployedNode last) {
        DeployedNode master = last;
        long best = -1;
        for (DeployedNode node : sentinels.isEmpty() ? servers : sentinels) {
            if (!node.isActive()) {
                continue;
            }
            try {
                Claim claim = sentinels.isEmpty() ? claimOfServer(node) : claimOfSentinel(node);
                if (claim.rank > best || claim.rank == best && best >= 0 && claim.master.equals(last)) {
                    best = claim.rank;
                    master = claim.master;
                }
            } catch (IOException unresponsive) {
                // The other nodes decide.
            }
        }
        return master;
    }

    /** A node's opinion. The rank is a configuration epoch, or a number of replicas, or -1 for no opinion. */
    private record Claim(DeployedNode master, long rank) {}

    private static Claim claimOfServer(DeployedNode server) throws IOException {
        Map<String, String> info = Queries.replication(server);
        return new Claim(server, "master".equals(info.get("role")) ? number(info, "connected_slaves") : -1);
    }

    private Claim claimOfSentinel(DeployedNode sentinel) throws IOException {
        Response master =
                Queries.sentinel(sentinel, plan.masterName(), "MASTER").getFirst();
        Map<String, String> view = Queries.fields(master);
        for (DeployedNode server : servers) {
            if (server.port() == number(view, "port")) {
                return new Claim(server, number(view, "config-epoch"));
            }
        }
        throw new IOException("the " + sentinel + " monitors a master outside the deployment");
    }

    /** Like {@link #checkLinks}, and in quorum mode also checks that those servers are the in-sync set. */
    void checkReplication(DeployedNode master) throws IOException {
        Map<String, String> info = checkLinks(master);
        if (info.containsKey("quorum_status")) {
            require(
                    "ok".equals(info.get("quorum_status")),
                    master,
                    "cannot commit writes yet. " + info.getOrDefault("quorum_blocked_advice", ""));
            require(
                    number(info, "quorum_in_sync_count")
                            == peersOf(master, servers).size() + 1,
                    master,
                    "has not updated its in-sync set");
        }
    }

    /**
     * Checks that the master is active and that all active servers that can reach it have received its writes. Returns
     * the master's INFO replication.
     */
    Map<String, String> checkLinks(DeployedNode master) throws IOException {
        require(master.isActive(), master, "is the master, but is paused or not running");
        Map<String, String> info = Queries.replication(master);
        require("master".equals(info.get("role")), master, "is a replica");
        requireIndexes(master);
        for (DeployedNode replica : peersOf(master, servers)) {
            Map<String, String> link = Queries.replication(replica);
            require(
                    follows(link, "master_port", "master_link_status", "up", master),
                    replica,
                    "has no link to the master");
            require(isOnline(info, replica), replica, "is not online at the master");
            require(
                    number(link, "slave_repl_offset") >= number(info, "master_repl_offset"),
                    replica,
                    "lags behind the master");
            requireIndexes(replica);
        }
        return info;
    }

    private static void requireIndexes(DeployedNode server) throws IOException {
        require(number(Queries.info(server, "persistence"), "loading_indexes") != 1, server, "is building its indexes");
    }

    private static boolean isOnline(Map<String, String> masterInfo, DeployedNode replica) {
        String online = ",port=" + replica.port() + ",state=online";
        return masterInfo.values().stream().anyMatch(value -> value.contains(online));
    }

    /** Checks that the active sentinels that can reach the master have a current view of the nodes that they reach. */
    void checkSentinels(DeployedNode master) throws IOException {
        for (DeployedNode sentinel : peersOf(master, sentinels)) {
            List<Response> replies = Queries.sentinel(sentinel, plan.masterName(), "MASTER", "REPLICAS", "SENTINELS");
            Map<String, String> view = Queries.fields(replies.get(0));
            require(number(view, "port") == master.port(), sentinel, "announces another master");
            require(isHealthy(view, "master"), sentinel, "does not see the master as healthy");
            Map<Long, Map<String, String>> others = byPort(replies.get(1));
            others.putAll(byPort(replies.get(2)));
            for (DeployedNode replica : peersOf(sentinel, peersOf(master, servers))) {
                Map<String, String> seen = others.getOrDefault((long) replica.port(), Map.of());
                require(
                        isHealthy(seen, "slave")
                                && "slave".equals(seen.get("role-reported"))
                                && follows(seen, "master-port", "master-link-status", "ok", master),
                        sentinel,
                        "does not see all replicas as healthy");
            }
            for (DeployedNode other : peersOf(sentinel, sentinels)) {
                require(
                        isHealthy(others.getOrDefault((long) other.port(), Map.of()), "sentinel"),
                        sentinel,
                        "does not see all sentinels as healthy");
            }
        }
    }

    /** In quorum mode, checks that the active sentinels that can reach the master have joined its Raft group. */
    void checkVoters(DeployedNode master) throws IOException {
        if (Queries.replication(master).containsKey("quorum_status")) {
            for (DeployedNode sentinel : peersOf(master, sentinels)) {
                Response status = Queries.sentinel(sentinel, plan.masterName(), "QUORUM STATUS")
                        .getFirst();
                String state = Queries.fields(status).get("state");
                require("ok".equals(state), sentinel, "is in the voter state " + state);
            }
        }
    }

    /** Checks that a majority of the sentinels can reach the master, so that they will not replace it. */
    void checkMajority(DeployedNode master) throws IOException {
        require(
                peersOf(master, sentinels).size() >= plan.quorum(),
                master,
                "is the master, but no majority of the sentinels can reach it");
    }

    /** Returns the active candidates that can reach a node, except that node. */
    private List<DeployedNode> peersOf(DeployedNode node, List<DeployedNode> candidates) {
        return candidates.stream()
                .filter(other ->
                        !other.equals(node) && other.isActive() && !partitions.separates(node.port(), other.port()))
                .toList();
    }

    private static Map<Long, Map<String, String>> byPort(Response instances) {
        Map<Long, Map<String, String>> views = new HashMap<>();
        for (Response instance : instances) {
            Map<String, String> view = Queries.fields(instance);
            views.put(number(view, "port"), view);
        }
        return views;
    }

    /** The run ID is empty until the sentinel has received the instance's first INFO. */
    private static boolean isHealthy(Map<String, String> view, String flags) {
        return flags.equals(view.get("flags"))
                && !view.getOrDefault("runid", "").isEmpty();
    }

    private static boolean follows(
            Map<String, String> fields, String port, String status, String up, DeployedNode master) {
        return number(fields, port) == master.port() && up.equals(fields.get(status));
    }

    private static long number(Map<String, String> fields, String name) {
        return Long.parseLong(fields.getOrDefault(name, "-1"));
    }

    static void require(boolean condition, DeployedNode node, String problem) throws IOException {
        if (!condition) {
            throw new IOException("the " + node + " " + problem);
        }
    }
}
