package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A group in the middle of a migration. It has one sentinel of each product, so a failover needs the votes of both. */
class SharedSentinelsLive {

    @ParameterizedTest
    @EnumSource(names = {"REDIS8", "VALKEY9"})
    void vedetteReplacesThePeersMaster(Peer peer, @TempDir Path directory) throws IOException {
        try (Deployment group = InProcess.deployment(directory)) {
            Node master = group.withPeer(peer).startServer();
            Node replica = group.withPeer(null).startServer("replicaof 127.0.0.1 " + master.port());
            assertEquals("OK", TestClient.text(master.port(), "SET", "greeting", "hello"));
            replica.awaitSynced(master);
            group.startSentinels(1, 2);
            group.withPeer(peer).startSentinels(1, 2);
            group.awaitHealthy();
            group.setOnSentinels("failover-timeout", 5000);
            group.setOnSentinels("down-after-milliseconds", 3000);

            master.signal("KILL");

            Eventually.equal("the master of both sentinels", replica, group::announcedMaster);
            assertEquals("hello", TestClient.text(replica.port(), "GETSET", "greeting", "goodbye"));
        }
    }
}
