package dev.vedette.vertx.impl;

import static dev.vedette.vertx.impl.QuorumDeployment.send;
import static dev.vedette.vertx.impl.QuorumDeployment.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The procedures of runbook.md and incidents.md. Each write also checks that no earlier write is missing. */
class QuorumOperationsIT {

    private static final String ON = "write-quorum majority";

    /** The rule that the manual gives for the sentinels' user. */
    private static final String SENTINEL_USER =
            "user sentinel on >secret &__sentinel__:hello +control +ping +info +role"
                    + " +subscribe +publish +client|setname +client|kill +multi +exec +slaveof +failover +config|rewrite"
                    + " +script|kill";

    private static final String LOGIN = "sentinel auth-user group sentinel\nsentinel auth-pass group secret";

    @TempDir
    Path directory;

    private static void assertStarts(String expected, String actual) {
        assertTrue(actual.startsWith(expected), actual);
    }

    private static String forget(DeployedNode sentinel, DeployedNode node) throws IOException {
        return send(sentinel, "SENTINEL QUORUM FORGET group 127.0.0.1 " + node.port());
    }

    private static List<DeployedNode> without(List<DeployedNode> nodes, DeployedNode node) {
        return nodes.stream().filter(other -> !other.equals(node)).toList();
    }

    private static void setDownAfter(QuorumDeployment group, int ms) throws IOException {
        for (DeployedNode sentinel : group.sentinels) {
            assertEquals("OK", send(sentinel, "SENTINEL SET group down-after-milliseconds " + ms));
        }
    }

    private static DeployedNode awaitOtherMaster(QuorumDeployment group, DeployedNode old) {
        group.await("another server is the master", () -> assertNotEquals(old, group.master()));
        return group.master();
    }

    @Test
    void everyKindOfFailoverKeepsTheWrites() throws IOException {
        try (QuorumDeployment group = new QuorumDeployment(directory, ON + "\n" + SENTINEL_USER, LOGIN)) {
            for (String command : List.of("SENTINEL FAILOVER group", "SENTINEL FAILOVER group COORDINATED")) {
                group.awaitHealthy(3);
                DeployedNode master = group.write();
                DeployedNode follower =
                        without(group.sentinels, group.raftLeader()).getFirst();
                group.await(command, () -> assertEquals("OK", send(follower, command)));
                awaitOtherMaster(group, master);
            }
            group.awaitHealthy(3);
            DeployedNode master = group.write();
            assertEquals("OK", send(master, "FAILOVER"));
            awaitOtherMaster(group, master);

            // The master replies to the sentinels, but cannot reach its replicas.
            group.awaitHealthy(3);
            DeployedNode isolated = group.write();
            setDownAfter(group, 500);
            without(group.servers, isolated).forEach(other -> group.partitions.separate(isolated.port(), other.port()));
            awaitOtherMaster(group, isolated);
            group.write();
            setDownAfter(group, 30_000);
            group.partitions.heal(isolated.port());

            // The master returns with an empty disk, and its configuration may say that it is a master.
            DeployedNode emptied = group.awaitHealthy(3);
            group.kill(emptied);
            group.startEmpty(emptied);
            awaitOtherMaster(group, emptied);
            group.awaitHealthy(3);
            group.write();
            assertFalse(group.log().contains("+vote-for-leader"), group::log);
        }
    }

    @Test
    void membersAreAddedReplacedAndForgotten() throws IOException {
        try (QuorumDeployment group = new QuorumDeployment(directory, ON, "")) {
            DeployedNode master = group.awaitHealthy(3);
            group.write();
            DeployedNode first = group.sentinels.get(0);
            DeployedNode second = group.sentinels.get(1);
            DeployedNode third = group.sentinels.get(2);
            DeployedNode replica = without(group.servers, master).getFirst();
            group.addServer("replicaof 127.0.0.1 " + master.port());
            group.addSentinel(master);
            group.awaitHealthy(4);

            assertStarts("ERR That sentinel is running", forget(second, first));
            assertStarts("ERR That server is running", forget(second, replica));
            assertStarts("ERR That server is the master", forget(second, master));
            group.kill(first, replica);
            group.await("the sentinel is forgotten", () -> assertEquals("OK", forget(second, first)));
            group.await("the server is forgotten", () -> assertEquals("OK", forget(second, replica)));
            group.awaitHealthy(3);
            assertEquals(
                    "2",
                    TestClient.fields(third.port(), "SENTINEL", "MASTER", "group")
                            .get("num-slaves"));

            group.kill(second);
            group.startEmpty(second);
            group.awaitHealthy(3);

            group.kill(third);
            for (Path file : QuorumDeployment.files(third.directory().resolve("quorum-" + third.port()))) {
                if (List.of("raft-meta", "group.json").contains(String.valueOf(file.getFileName()))) {
                    Files.writeString(file, "damaged");
                }
            }
            group.start(third);
            group.awaitHealthy(3);
            assertTrue(group.log().contains("raft-meta") && group.log().contains("group.json.damaged"), group::log);

            // Removing the master from every sentinel does not destroy the group.
            String clusterId = String.valueOf(status(third).get("cluster-id"));
            List<DeployedNode> running = without(group.sentinels, first);
            for (DeployedNode sentinel : running) {
                assertEquals("1", send(sentinel, "SENTINEL RESET group"));
                assertEquals("OK", send(sentinel, "SENTINEL REMOVE group"));
            }
            for (DeployedNode sentinel : running) {
                assertEquals("OK", send(sentinel, "SENTINEL MONITOR group 127.0.0.1 " + master.port() + " 2"));
            }
            group.awaitHealthy(3);
            assertEquals(clusterId, status(third).get("cluster-id"));
            group.write();
        }
    }

    @Test
    void theModeGoesOnAndOffWhileMembersAreDown() throws IOException {
        try (QuorumDeployment group = new QuorumDeployment(directory, "", "")) {
            DeployedNode master = group.write();
            DeployedNode sentinel = group.sentinels.getLast();
            DeployedNode replica = group.servers.getLast();
            assertEquals("off", status(sentinel).get("state"));
            assertStarts("ERR This sentinel knows no", send(sentinel, "SENTINEL QUORUM RECOVER-VOTERS group"));
            assertEquals("OK", send(master, "CONFIG SET " + ON));
            group.awaitHealthy(3);
            String clusterId = String.valueOf(status(sentinel).get("cluster-id"));

            group.kill(sentinel, replica);
            assertEquals("OK", send(master, "CONFIG SET write-quorum off"));
            group.awaitStatus(group.sentinels.get(0), "state", "off");
            group.awaitStatus(group.sentinels.get(1), "state", "off");
            group.start(sentinel);
            group.awaitStatus(sentinel, "state", "off");
            group.start(replica);
            group.await(
                    "the replica has left the mode",
                    () -> assertFalse(send(replica, "INFO replication").contains("write_quorum")));
            group.write();

            assertEquals("OK", send(master, "CONFIG SET " + ON));
            group.awaitHealthy(3);
            assertNotEquals(clusterId, status(sentinel).get("cluster-id"));
            assertEquals(master, group.write());
        }
    }

    @Test
    void aLostMajorityAndALostShardAreRecovered() throws IOException {
        try (QuorumDeployment group = new QuorumDeployment(directory, ON, "")) {
            group.awaitHealthy(3);
            group.write();
            DeployedNode sentinel = group.sentinels.getFirst();
            assertStarts("ERR The voters have a majority", send(sentinel, "SENTINEL QUORUM RECOVER-VOTERS group"));
            assertStarts("ERR An in-sync copy", send(sentinel, "SENTINEL QUORUM RECOVER-SHARD group FORCE"));

            // The only sentinel left is a new one, which has to read the map from the servers.
            group.kill(group.sentinels.toArray(DeployedNode[]::new));
            group.startEmpty(sentinel);
            group.awaitStatus(sentinel, "state", "no-majority");
            assertStarts("NOQUORUM", send(sentinel, "SENTINEL FAILOVER group"));
            group.write();
            group.await(
                    "the voters are recovered",
                    () -> assertStarts("OK Founded", send(sentinel, "SENTINEL QUORUM RECOVER-VOTERS group")));
            group.awaitHealthy(1);

            // The old voters return as a majority of the old group, and give it up.
            group.start(group.sentinels.get(1));
            group.start(group.sentinels.get(2));
            group.awaitHealthy(3);
            group.write();

            // Every server crashes. One has a snapshot, which is not a listed copy.
            DeployedNode saved = without(group.servers, group.master()).getFirst();
            assertEquals("OK", send(saved, "SAVE"));
            group.kill(group.servers.toArray(DeployedNode[]::new));
            for (DeployedNode server : group.servers) {
                group.start(server);
            }
            group.await(
                    "the advice names the command",
                    () -> assertTrue(
                            String.valueOf(status(sentinel).get("advice")).contains("RECOVER-SHARD")));
            group.await(
                    "the shard is recovered",
                    () -> assertStarts("OK Promoted", send(sentinel, "SENTINEL QUORUM RECOVER-SHARD group")));
            assertEquals(saved, group.awaitHealthy(3));
            group.write();
        }
    }

    @Test
    void fiveServersShrinkToThreeThatSurviveTheLossOfAZone() throws IOException {
        try (QuorumDeployment group =
                new QuorumDeployment(directory, ON + "\navailability-zone a", "availability-zone s")) {
            DeployedNode master = group.awaitHealthy(3);
            DeployedNode sentinel = group.sentinels.getFirst();
            assertEquals("s", TestClient.info(sentinel.port(), "server").get("availability_zone"));
            assertEquals("s", TestClient.fields(sentinel.port(), "HELLO").get("availability_zone"));
            group.await(
                    "the warnings",
                    () -> assertTrue(status(sentinel)
                            .getOrDefault("zone-warning", "")
                            .matches("Losing zone s would prevent failovers.*Losing zone a would stop the shard.*")));
            List<DeployedNode> leaving = new ArrayList<>();
            for (DeployedNode replica : without(group.servers, master)) {
                assertEquals("OK", send(replica, "CONFIG SET availability-zone z" + replica.port()));
                leaving.add(group.addServer("replicaof 127.0.0.1 " + master.port()));
                leaving.add(group.addSentinel(master));
            }
            group.awaitHealthy(5);
            group.awaitStatus(sentinel, "min-in-sync", "3");

            for (DeployedNode member : leaving) {
                group.write();
                group.stop(member);
                if (group.servers.contains(member)) {
                    group.awaitStatus(sentinel, "unreachable-servers", "127.0.0.1:" + member.port());
                }
                group.await(member + " is forgotten", () -> assertEquals("OK", forget(sentinel, member)));
            }
            group.sentinels.removeAll(leaving);
            for (DeployedNode remaining : group.sentinels) {
                assertEquals("1", send(remaining, "SENTINEL RESET group"));
            }
            group.awaitHealthy(3);
            group.awaitStatus(sentinel, "min-in-sync", "2");
            group.await(
                    "zone a may fail",
                    () -> assertFalse(status(sentinel).toString().contains("zone a")));

            setDownAfter(group, 1000);
            group.kill(master, sentinel);
            awaitOtherMaster(group, master);
            group.write();
        }
    }
}
