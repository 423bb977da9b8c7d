package dev.vedette.system.safety;

import static dev.vedette.system.safety.Commands.assertSameData;
import static dev.vedette.system.safety.Commands.attach;
import static dev.vedette.system.safety.Commands.run;
import static dev.vedette.system.safety.Commands.start;
import static dev.vedette.system.safety.Commands.startAsReplica;
import static dev.vedette.system.safety.Commands.stop;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that clients make on a replica with {@code replica-read-only no}. */
class WritableReplicaIT {

    @TempDir
    Path directory;

    @Test
    void localWritesSurviveAKillInTheirOrder() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE);
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes", "replica-read-only no");
            attach(replica, master);
            run(master, "SELECT 2", "SET shared 1", "WAIT 1 0");
            run(replica, "SELECT 5", "MULTI", "SET own 1", "INCR own", "EXEC");
            run(replica, "SELECT 2", "SET conflict text", "SELECT 0", "SET soon 1 PX 1");
            try (TestClient blocked = replica.connect()) {
                blocked.text("SELECT", "2");
                blocked.send("BLMOVE", "jobs", "taken", "LEFT", "LEFT", "0");
                replica.awaitInfo("clients", "blocked_clients", "1");
                run(master, "SELECT 2", "INCR conflict", "RPUSH jobs a b", "INCR shared", "WAIT 1 0");
                assertEquals("a", blocked.read().text());
            }
            replica.awaitInfo("stats", "expired_keys", "1");
            String digest = run(replica, "SET last 1", "DEBUG DIGEST");

            stop(replica, "KILL");
            startAsReplica(replica, master);
            replica.awaitSynced(master);
            assertEquals(digest, run(replica, "DEBUG DIGEST"));
            assertEquals("1", master.info("stats", "sync_full"));

            assertEquals("3", run(replica, "REPLICAOF NO ONE", "SELECT 5", "INCR own"));
            stop(replica, "KILL");
            start(replica);
            assertEquals("3", run(replica, "SELECT 5", "GET own"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void otherReplicasGetTheLocalWritesAfterAPromotion(String appendOnly) throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE);
            Node promoted = servers.start(Maker.VEDETTE, "appendonly " + appendOnly, "replica-read-only no");
            Node other = servers.start(Maker.VEDETTE);
            attach(promoted, master);
            attach(other, master);
            run(promoted, "SET own 1", "SAVE");
            stop(promoted, "KILL");
            startAsReplica(promoted, master);
            promoted.awaitSynced(master);
            stop(master, "TERM");
            run(promoted, "REPLICAOF NO ONE");
            other.follow(promoted);
            assertSameData(promoted, other);
            assertEquals("1", run(other, "GET own"));
        }
    }

    @Test
    void publishingOnAReplicaIsNoLocalWrite() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE);
            Node replica = servers.start(Maker.VEDETTE, "replica-read-only no");
            attach(replica, master);
            run(master, "PFADD visitors a", "WAIT 1 0");
            run(replica, "PUBLISH __sentinel__:hello x", "PFCOUNT visitors", "DEL missing", "REPLICAOF NO ONE");
            assertEquals(master.info("replication", "master_replid"), replica.info("replication", "master_replid2"));
        }
    }
}
