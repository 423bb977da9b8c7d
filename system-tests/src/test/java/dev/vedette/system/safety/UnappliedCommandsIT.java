package dev.vedette.system.safety;

import static dev.vedette.system.safety.Commands.aofFile;
import static dev.vedette.system.safety.Commands.assertSameData;
import static dev.vedette.system.safety.Commands.attach;
import static dev.vedette.system.safety.Commands.resp;
import static dev.vedette.system.safety.Commands.run;
import static dev.vedette.system.safety.Commands.startAsReplica;
import static dev.vedette.system.safety.Commands.stop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands from the AOF or the master that this server cannot apply. */
class UnappliedCommandsIT {

    @TempDir
    Path directory;

    @Test
    void theLoaderNamesFileOffsetAndCommandAndExits() throws Exception {
        Map<String, String> cases = Map.of(
                resp("NEWCOMMAND k"), "NEWCOMMAND",
                resp("SET k v NEWOPTION"), "SET",
                resp("SELECT 99"), "SELECT",
                resp("LPUSH k a"), "LPUSH",
                resp("MULTI", "NEWCOMMAND k", "EXEC"), "NEWCOMMAND",
                resp("MULTI", "EXPIRE k 10 NEWOPTION", "SET j 1", "EXEC"), "EXPIRE");
        try (Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes");
            stop(server, "TERM");
            Path increment = aofFile(server, "incr");
            String before = resp("SET k v");
            for (Map.Entry<String, String> bad : cases.entrySet()) {
                String content = before + bad.getKey() + resp("SET after 1");
                Files.writeString(increment, content);
                server.start();
                assertEquals(1, server.awaitExit());
                String last = server.log().lines().toList().getLast();
                assertTrue(
                        last.contains("command '" + bad.getValue() + "' reading the append only file "
                                + increment.getFileName() + " at offset " + before.length()),
                        last);
                assertEquals(content, Files.readString(increment));
            }
        }
    }

    @Test
    void aReplicaStopsAcknowledgingAndCannotBePromotedUntilItHasResynced() throws Exception {
        try (Servers servers = new Servers(directory)) {
            Node master = servers.start(Maker.REDIS);
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes", "rename-command append \"\"");
            attach(replica, master);

            run(master, "CONFIG SET repl-diskless-sync-delay 1000");
            assertEquals("0", run(master, "MULTI", "SET order paid", "APPEND log a", "EXEC", "WAIT 1 500"));
            replica.awaitInfo("replication", "replica_apply_failed_command", "APPEND");
            assertEquals("0", replica.info("replication", "slave_priority"));
            assertEquals("down", replica.info("replication", "master_link_status"));
            assertEquals("1", replica.info("stats", "unexpected_error_replies"));
            assertEquals("0", run(replica, "EXISTS order"));

            run(master, "CONFIG SET repl-diskless-sync-delay 0");
            assertSameData(master, replica);
            assertEquals("100", replica.info("replication", "slave_priority"));

            run(master, "APPEND log b");
            replica.awaitLog("The next full sync starts in 1 s");
            assertSameData(master, replica);
            assertEquals("3", master.info("stats", "sync_full"));

            run(replica, "CONFIG SET propagation-error-behavior panic-on-replicas");
            run(master, "APPEND log c");
            assertEquals(1, replica.awaitExit());
        }
    }

    @ParameterizedTest
    @CsvSource({"GRAPH.DELETE g, 1, module type", "_FT.SYNUPDATE i g a, 1, search", "NEWCOMMAND k, 3, NEWCOMMAND"})
    void aReplicaStopsIfFullSyncsDoNotHelpUntilReplicaofIsRepeated(String command, int syncs, String cause)
            throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.REDIS, "repl-diskless-sync-delay 0");
            Node replica = servers.start(Maker.VEDETTE);
            attach(replica, master);
            for (int i = 0; i < syncs; i++) {
                assertSameData(master, replica);
                run(master, "MULTI", "DEBUG REPLICATE " + command, "INCR n", "EXEC");
            }
            replica.awaitLog("Replication is stopped");
            assertEquals("0", run(master, "INCR n", "WAIT 1 500"));
            assertEquals(Integer.toString(syncs), master.info("stats", "sync_full"));
            assertTrue(String.valueOf(replica.info("replication", "replica_stopped_reason"))
                    .contains(cause));
            assertEquals("0", replica.info("replication", "slave_priority"));

            assertEquals("OK", run(replica, "REPLICAOF 127.0.0.1 " + master.port()));
            assertSameData(master, replica);
            assertEquals("100", replica.info("replication", "slave_priority"));
        }
    }

    @ParameterizedTest
    @CsvSource({"appendonly yes, KILL", "save 3600 1, TERM"})
    void aRestartDoesNotMakeTheReplicaPromotable(String persistence, String signal) throws Exception {
        try (Servers servers = new Servers(directory)) {
            Node master = servers.start(Maker.REDIS, "repl-diskless-sync-delay 0");
            Node replica = servers.start(Maker.VEDETTE, persistence);
            attach(replica, master);
            run(master, "CONFIG SET repl-diskless-sync-delay 1000");
            run(master, "SET k v", "DEBUG REPLICATE NEWCOMMAND k", "SET missed v");
            replica.awaitInfo("replication", "slave_priority", "0");
            if (signal.equals("KILL")) {
                String replid = replica.info("replication", "master_replid");
                Path manifest = replica.file("appendonlydir/appendonly.aof.manifest");
                Eventually.match("the saved ID", () -> Files.readString(manifest), text -> text.contains(replid));
            }

            stop(replica, signal);
            startAsReplica(replica, master);
            assertEquals("v", run(replica, "GET k"));
            assertEquals("0", replica.info("replication", "slave_priority"));
            assertEquals("1", replica.info("replication", "replica_apply_failed"));

            run(master, "CONFIG SET repl-diskless-sync-delay 0");
            assertSameData(master, replica);
            assertEquals("100", replica.info("replication", "slave_priority"));
        }
    }

    @Test
    void aPartlyAppliedTransactionCostsAFullSync() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.REDIS);
            Node replica = servers.start(Maker.VEDETTE);
            attach(replica, master);
            run(master, "MULTI", "INCR n", "DEBUG REPLICATE SET k v NEWOPTION", "INCR n", "EXEC");
            master.awaitInfo("stats", "sync_full", "2");
            assertSameData(master, replica);
        }
    }
}
