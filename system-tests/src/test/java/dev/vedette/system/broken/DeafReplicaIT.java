package dev.vedette.system.broken;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A replica that requests a snapshot and does not read it. */
@Execution(ExecutionMode.CONCURRENT)
class DeafReplicaIT {

    @TempDir
    Path directory;

    @Test
    void isGivenUpAndTheOthersGetTheirs() throws Exception {
        try (Node master = InProcess.server(
                        Maker.VEDETTE,
                        directory.resolve("master"),
                        "save \"\"",
                        "enable-debug-command local",
                        "rdbcompression no",
                        "repl-timeout 5",
                        "repl-diskless-sync-max-replicas 2");
                Node replica = InProcess.server(Maker.VEDETTE, directory.resolve("replica"), "save \"\"");
                TestClient deaf = master.connect()) {
            try (TestClient client = master.connect()) {
                client.text("DEBUG", "POPULATE", "3000", "key", "20000");
            }
            deaf.text("REPLCONF", "capa", "eof", "capa", "psync2");
            deaf.send("PSYNC", "?", "-1");
            replica.follow(master);
            master.awaitLog("Disconnecting timedout replica (full sync)");
            replica.awaitUp();
            master.awaitInfo("replication", "connected_slaves", "1");
            master.awaitInfo("persistence", "rdb_bgsave_in_progress", "0");
            try (TestClient client = replica.connect()) {
                assertEquals("3000", client.text("DBSIZE"));
            }
            assertEquals("", master.standardError());
        }
    }

    @Test
    void theOutputLimitDisconnectsAReplicaThatStopsReading() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(
                    Maker.VEDETTE,
                    "client-output-buffer-limit replica 2mb 0 0",
                    "repl-timeout 600",
                    "repl-ping-replica-period 300");
            try (FalseReplica deaf = new FalseReplica(master, 1)) {
                deaf.say("REPLCONF", "ACK", Long.toString(deaf.transfer()));
                master.awaitInfo("replication", "connected_slaves", "1");
                TestClient.text(master.port(), "SET", "k", "v".repeat(24 << 20));
                master.awaitInfo("replication", "connected_slaves", "0");
            }
        }
    }

    /** Once CLIENT KILL has returned, the replica reports its link as down. */
    @Test
    void aReplicaWhoseLinkWasEndedSaysSoAtOnce() throws Exception {
        try (Node master = InProcess.server(
                        Maker.VEDETTE, directory.resolve("master"), "save \"\"", "repl-diskless-sync-delay 0");
                Node replica = InProcess.server(Maker.VEDETTE, directory.resolve("replica"), "save \"\"");
                TestClient toMaster = master.connect();
                TestClient toReplica = replica.connect()) {
            toReplica.text("REPLICAOF", "127.0.0.1", Integer.toString(master.port()));
            for (int i = 0; i < 5; i++) {
                Eventually.equal("master_link_status", "up", () -> toReplica.info("replication", "master_link_status"));
                String links = toMaster.info("stats", "sync_partial_ok");
                toMaster.text("MULTI");
                toMaster.text("CLIENT", "KILL", "TYPE", "replica");
                toMaster.text("SET", "k", "v".repeat(16_384));
                toMaster.text("EXEC");
                boolean down =
                        toReplica.info("replication", "master_link_status").equals("down");
                // On a busy machine, the replica may already have reconnected.
                assertTrue(down || !links.equals(toMaster.info("stats", "sync_partial_ok")));
            }
        }
    }
}
