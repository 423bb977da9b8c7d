package dev.vedette.vertx.impl;

import dev.vedette.client.Endpoint;
import dev.vedette.client.ListedReplica;
import dev.vedette.client.topology.MasterClaim;
import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Observes the roles of a deployment's nodes. Every method queries the nodes. A check throws an IOException that names
 * the first unmet condition.
 */
record DeploymentRoles(Plan plan, List<DeployedNode> servers, List<DeployedNode> sentinels, Partitions partitions) {

    /** Returns the current master, or {@code last} if no node names one. */
    DeployedNode master(DeployedNode last) {
        List<MasterClaim<DeployedNode>> claims = new ArrayList<>();
        for (DeployedNode node : sentinels.isEmpty() ? servers : sentinels) {
            try {
                if (node.isActive()) {
                    addClaim(node, claims);
                }
            } catch (IOException unresponsive) {
                // The other nodes decide.
            }
        }
        return MasterClaim.choose(claims, last).map(MasterClaim::master).orElse(last);
    }

    /** Without sentinels there are no epochs, so the number of a master's replicas takes their place. */
    private void addClaim(DeployedNode node, List<MasterClaim<DeployedNode>> claims) throws IOException {
        if (sentinels.isEmpty()) {
            InfoFields info = Queries.replication(node);
            if ("master".equals(info.text("role"))) {
                claims.add(new MasterClaim<>(node, info.number("connected_slaves", -1)));
            }
            return;
        }
        MasterClaim<Endpoint> claim =
                MasterClaim.parse(Queries.sentinel(node, plan.masterName(), "MASTER", "GET-MASTER-ADDR-BY-NAME"));
        servers.stream()
                .filter(server -> server.port() == claim.master().port())
                .forEach(server -> claims.add(new MasterClaim<>(server, claim.epoch())));
    }

    /** Like {@link #checkLinks}, and in quorum mode also checks that those servers are the in-sync set. */
    void checkReplication(DeployedNode master) throws IOException {
        InfoFields info = checkLinks(master);
        if (!info.text("quorum_status").isEmpty()) {
            require(
                    "ok".equals(info.text("quorum_status")),
                    master,
                    "cannot commit writes yet. " + info.text("quorum_blocked_advice"));
            require(
                    info.number("quorum_in_sync_count", -1)
                            == peersOf(master, servers).size() + 1,
                    master,
                    "has not updated its in-sync set");
        }
    }

    /**
     * Checks that the master is active and that all active servers that can reach it have received its writes. Returns
     * the master's INFO replication.
     */
    InfoFields checkLinks(DeployedNode master) throws IOException {
        require(master.isActive(), master, "is the master, but is paused or not running");
        InfoFields info = Queries.replication(master);
        require("master".equals(info.text("role")), master, "is a replica");
        requireIndexes(master);
        for (DeployedNode replica : peersOf(master, servers)) {
            InfoFields link = Queries.replication(replica);
            require(
                    Endpoint.masterOf(link).port() == master.port()
                            && link.text("master_link_status").equals("up"),
                    replica,
                    "has no link to the master");
            require(isOnline(info, replica), replica, "is not online at the master");
            require(
                    link.number("slave_repl_offset", -1) >= info.number("master_repl_offset", -1),
                    replica,
                    "lags behind the master");
            requireIndexes(replica);
        }
        return info;
    }

    private static void requireIndexes(DeployedNode server) throws IOException {
        require(
                Queries.info(server, "persistence").number("loading_indexes", -1) != 1,
                server,
                "is building its indexes");
    }

    private static boolean isOnline(InfoFields masterInfo, DeployedNode replica) {
        return ListedReplica.allIn(masterInfo).stream()
                .anyMatch(listed -> listed.port() == replica.port() && listed.isOnline());
    }

    /** Checks that the active sentinels that can reach the master have a current view of the nodes that they reach. */
    void checkSentinels(DeployedNode master) throws IOException {
        for (DeployedNode sentinel : peersOf(master, sentinels)) {
            List<Reply> replies = Queries.sentinel(sentinel, plan.masterName(), "MASTER", "REPLICAS", "SENTINELS");
            SentinelEntry view = SentinelEntry.of(replies.get(0));
            require(view.address().port() == master.port(), sentinel, "announces another master");
            require(isHealthy(view, master), sentinel, "does not see the master as healthy");
            for (DeployedNode replica : peersOf(sentinel, peersOf(master, servers))) {
                require(
                        SentinelEntry.allIn(replies.get(1)).stream()
                                .anyMatch(seen -> isHealthy(seen, replica) && seen.isLinkedTo(master.port())),
                        sentinel,
                        "does not see all replicas as healthy");
            }
            for (DeployedNode other : peersOf(sentinel, sentinels)) {
                require(
                        SentinelEntry.allIn(replies.get(2)).stream().anyMatch(seen -> isHealthy(seen, other)),
                        sentinel,
                        "does not see all sentinels as healthy");
            }
        }
    }

    /** In quorum mode, checks that the active sentinels that can reach the master have joined its Raft group. */
    void checkVoters(DeployedNode master) throws IOException {
        if (!Queries.replication(master).text("quorum_status").isEmpty()) {
            for (DeployedNode sentinel : peersOf(master, sentinels)) {
                String state = Queries.sentinel(sentinel, plan.masterName(), "QUORUM STATUS")
                        .getFirst()
                        .fields()
                        .get("state");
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

    /** The run ID is empty until the sentinel has received the instance's first INFO. */
    private static boolean isHealthy(SentinelEntry seen, DeployedNode node) {
        return seen.address().port() == node.port()
                && seen.isHealthy()
                && !seen.text("runid").isEmpty();
    }

    static void require(boolean condition, DeployedNode node, String problem) throws IOException {
        if (!condition) {
            throw new IOException("the " + node + " " + problem);
        }
    }
}
