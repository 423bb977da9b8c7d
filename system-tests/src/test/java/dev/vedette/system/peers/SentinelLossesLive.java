package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows that Redis 8.8 with its own sentinel loses an acknowledged write in each case that the simulation's checker excuses. {@code
 * ExcusedLossesTest} has the same cases for Vedette's sentinel.
 */
class SentinelLossesLive {

    private final Deployment group;
    private final Node master;
    private final Node replica;
    private final Node sentinel;

    SentinelLossesLive(@TempDir Path directory) throws IOException {
        group = new Deployment(directory).withPeer(Peer.REDIS8);
        master = group.startServer();
        replica = startReplicaOf(master);
        sentinel = group.startSentinels(1, 1).getFirst();
        Eventually.equal(
                "the replica's link",
                "ok",
                () -> TestClient.fieldsOfEach(sentinel.port(), "SENTINEL", "REPLICAS", Deployment.MASTER).stream()
                        .map(fields -> fields.get("master-link-status"))
                        .findAny()
                        .orElse(""));
        // The sentinel demotes a second master after four hello periods, and a paused server blocks its hellos.
        run(sentinel, "SENTINEL DEBUG info-period 1000 publish-period 60000");
    }

    @AfterEach
    void end() throws IOException {
        group.close();
    }

    @Test
    void theSuccessorOfAnUnadoptedHandoverRestartsEmpty() throws IOException {
        run(master, "FAILOVER");
        replica.awaitInfo("replication", "role", "master");
        write(replica);
        awaitKey(master, "1");
        replica.signal("KILL");
        replica.start();
        awaitKey(master, "0");
        assertEquals(master, group.announcedMaster());
    }

    @Test
    void aServerTakesAWriteBesideAStuckHandover() throws IOException {
        stickInHandover(master);
        run(replica, "REPLICAOF NO ONE");
        write(replica);
        run(master, "FAILOVER ABORT");
        run(sentinel, "SENTINEL DEBUG publish-period 100");
        awaitKey(replica, "0");
        assertLostBy(master);
    }

    @Test
    void theSelectedReplicaAbortsItsOwnHandover() throws IOException {
        run(replica, "REPLICAOF NO ONE");
        startReplicaOf(replica);
        stickInHandover(replica);
        write(master);
        master.signal("KILL");
        group.setOnSentinels("down-after-milliseconds", 2000);
        sentinel.awaitLog("+failover-state-wait-promotion");
        run(replica, "FAILOVER ABORT");
        assertLostBy(replica);
    }

    @Test
    void aMasterThatIsSeenAsDownTakesAWrite() throws IOException {
        master.signal("KILL");
        run(replica, "REPLICAOF NO ONE");
        master.start("--user", "default", "on", "nopass", "~*", "&*", "+@all", "-ping");
        Eventually.holds("the restarted master takes a write", () -> write(master));
        group.setOnSentinels("down-after-milliseconds", 2000);
        assertLostBy(replica);
    }

    @Test
    void aForcedFailoverSelectsAServerThatIsAMasterAlready() {
        run(replica, "REPLICAOF NO ONE");
        write(master);
        Eventually.holds("a failover starts", () -> run(sentinel, "SENTINEL FAILOVER " + Deployment.MASTER));
        assertLostBy(replica);
    }

    /** The server's file does not name that master, so it restarts as a master. */
    private Node startReplicaOf(Node source) throws IOException {
        Node server = group.startServer();
        server.follow(source);
        Eventually.equal("the replicas that have synced", "1", () -> {
            try (TestClient client = source.connect()) {
                client.text("SET", "synced", "yes");
                return client.text("WAIT", "1", "100");
            }
        });
        return server;
    }

    /** The server steps down, but cannot log in to its successor. */
    private static void stickInHandover(Node server) {
        run(server, "CONFIG SET masterauth wrong");
        run(server, "FAILOVER");
        server.awaitInfo("replication", "master_failover_state", "failover-in-progress");
    }

    private void assertLostBy(Node finalMaster) {
        Eventually.equal("the announced master", finalMaster, group::announcedMaster);
        assertEquals("0", TestClient.text(finalMaster.port(), "EXISTS", "acknowledged"));
    }

    private static void write(Node server) {
        run(server, "SET acknowledged yes");
    }

    private static void awaitKey(Node server, String count) {
        Eventually.equal("the key on " + server, count, () -> TestClient.text(server.port(), "EXISTS", "acknowledged"));
    }

    private static void run(Node node, String command) {
        assertEquals("OK", TestClient.text(node.port(), command.split(" ")));
    }
}
