package dev.vedette.system.safety;

import static dev.vedette.system.safety.Commands.aofFile;
import static dev.vedette.system.safety.Commands.assertSameData;
import static dev.vedette.system.safety.Commands.attach;
import static dev.vedette.system.safety.Commands.resp;
import static dev.vedette.system.safety.Commands.run;
import static dev.vedette.system.safety.Commands.shell;
import static dev.vedette.system.safety.Commands.start;
import static dev.vedette.system.safety.Commands.startAsReplica;
import static dev.vedette.system.safety.Commands.stop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data files that an operator copies, edits or restores. */
class ChangedFilesIT {

    @TempDir
    Path directory;

    @Test
    void theFirstBaseHasNoExpiredKeysAndIsNoLinkToTheDump() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node server = servers.start(Maker.VEDETTE);
            run(server, "DEBUG SET-ACTIVE-EXPIRE 0", "SET visits 41 PX 1", "SET balance 100", "SAVE");
            stop(server, "KILL");
            start(server, "--appendonly", "yes");
            run(server, "INCR visits", "INCRBY balance 10");
            assertEquals(1, Files.getAttribute(aofFile(server, "base"), "unix:nlink"));
            stop(server, "KILL");
            start(server, "--appendonly", "yes");
            assertEquals("1", run(server, "GET visits"));
            assertEquals("110", run(server, "GET balance"));
        }
    }

    /** An earlier release linked dump.rdb, expired keys included, into the AOF directory. */
    @Test
    void aLinkedBaseLoadsAndGetsItsOwnCopy() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node server = servers.start(Maker.VEDETTE);
            run(server, "DEBUG SET-ACTIVE-EXPIRE 0", "SET stale text PX 1", "SET balance 100", "SAVE");
            stop(server, "KILL");
            Path aof = Files.createDirectory(server.file("appendonlydir"));
            Files.createLink(aof.resolve("appendonly.aof.1.base.rdb"), server.file("dump.rdb"));
            Files.writeString(aof.resolve("appendonly.aof.1.incr.aof"), resp("LPUSH stale a", "INCRBY balance 10"));
            Files.writeString(aof.resolve("appendonly.aof.manifest"), """
                    file appendonly.aof.1.base.rdb seq 1 type b
                    file appendonly.aof.1.incr.aof seq 1 type i
                    """);
            for (int round = 0; round < 2; round++) {
                start(server, "--appendonly", "yes");
                assertEquals("110", run(server, "GET balance"));
                assertTrue(server.log().contains("Failed to apply command 'LPUSH'"), server.log());
                stop(server, "KILL");
                Files.writeString(server.file("dump.rdb"), "overwritten in place");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void aRestoredCopyIsNotExtendedFromReplicas(String recoverTail) throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE, "appendonly yes", "aof-recover-tail " + recoverTail);
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes");
            attach(replica, master);
            run(master, "MSET a 1 b 2 c 3", "WAIT 1 0");
            Eventually.equal(
                    "the manifest lists the replica",
                    recoverTail.equals("yes"),
                    () -> Files.readString(master.file("appendonlydir/appendonly.aof.manifest"))
                            .contains("replicas"));
            shell("cd " + master.file(".") + "; cp -a appendonlydir backup");
            run(master, "FLUSHALL", "WAIT 1 0");
            stop(master, "KILL");
            shell("cd " + master.file(".") + "; rm -r appendonlydir; mv backup appendonlydir");
            start(master);
            assertEquals("3", run(master, "DBSIZE"));
            assertSameData(master, replica);
        }
    }

    @ParameterizedTest
    @CsvSource({"TERM, ''", "KILL, ''", "KILL, PING test"})
    void replicasFollowAnEditedAof(String signal, String replacement) throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE, "appendonly yes");
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes");
            attach(replica, master);
            run(master, "MSET a 1 b 2", "INCR oops", "WAIT 1 0");
            stop(replica, signal);
            run(master, "SET later " + "x".repeat(100));
            stop(master, signal);
            Path increment = aofFile(master, "incr");
            Files.writeString(
                    increment,
                    Files.readString(increment)
                            .replace(resp("INCR oops"), replacement.isEmpty() ? "" : resp(replacement)));
            start(master);
            startAsReplica(replica, master);
            assertSameData(master, replica);
            assertEquals("0", run(replica, "EXISTS oops"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    void aChangedByteInAValueFailsTheCheckAndLosesTheOffset(String signal) throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE, "appendonly yes");
            Node replica = servers.start(Maker.VEDETTE);
            attach(replica, master);
            run(master, "SET balance 1000", "WAITAOF 1 0 0");
            stop(replica, "KILL");
            stop(master, signal);
            Path increment = aofFile(master, "incr");
            assertEquals(0, Program.bin("vedette", "check", increment).run().status());

            Files.writeString(increment, Files.readString(increment).replace("1000", "9000"));
            for (Path checked : List.of(increment, master.file("appendonlydir"))) {
                Program.Result result = Program.bin("vedette", "check", checked).run();
                assertEquals(1, result.status(), result.output());
                assertTrue(result.out().contains("does not match the checksum"), result.output());
            }
            start(master);
            assertEquals("0", master.info("replication", "master_repl_offset"));
        }
    }

    /** After a partial resync, the master's stream continues without a SELECT. */
    @Test
    void aReplicasFirstAofContinuesInTheDatabaseOfTheStream() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE);
            Node replica = servers.start(Maker.VEDETTE);
            attach(replica, master);
            run(master, "SELECT 1", "INCR n", "WAIT 1 0");
            run(replica, "SAVE");
            stop(replica, "KILL");
            String[] arguments = {"--appendonly", "yes", "--replicaof", "127.0.0.1 " + master.port()};
            start(replica, arguments);
            run(master, "SELECT 1", "INCR n", "WAITAOF 0 1 0");
            stop(replica, "KILL");
            start(replica, arguments);
            assertSameData(master, replica);
        }
    }

    @Test
    void aRewriteDuringARevertedPromotionKeepsTheDatabaseOfTheStream() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE);
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes");
            attach(replica, master);
            run(master, "SELECT 1", "INCR n", "WAIT 1 0");
            run(replica, "REPLICAOF NO ONE", "BGREWRITEAOF");
            replica.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
            attach(replica, master);
            run(master, "SELECT 1", "INCR n", "WAITAOF 0 1 0");
            stop(replica, "KILL");
            startAsReplica(replica, master);
            assertSameData(master, replica);
        }
    }

    @Test
    void aDemotedMasterDoesNotRecoverItsSuccessorsWrites() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node old = servers.start(Maker.VEDETTE, "appendonly yes", "aof-recover-tail yes");
            Node next = servers.start(Maker.VEDETTE);
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes");
            attach(next, old);
            attach(replica, old);
            Eventually.match(
                    "the manifest lists the replica",
                    () -> Files.readString(old.file("appendonlydir/appendonly.aof.manifest")),
                    manifest -> manifest.contains(":" + replica.port()));
            run(next, "REPLICAOF NO ONE");
            attach(old, next);
            attach(replica, next);
            run(next, "SET a 1", "WAITAOF 0 2 0");
            stop(old, "KILL");
            run(next, "FLUSHALL", "WAIT 1 0");
            start(old);
            assertEquals("1", run(old, "DBSIZE"));
        }
    }

    @Test
    void aShutdownIsRefusedWhileTheAofIsOutdated() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes");
            run(server, "CONFIG SET appendonly no", "SET a 1");
            try (TestClient client = server.connect()) {
                client.write(resp("CONFIG SET appendonly yes", "SHUTDOWN SAVE").getBytes(StandardCharsets.US_ASCII));
                assertEquals("OK", client.read().text());
                assertTrue(client.read().isError());
            }
        }
    }

    @Test
    void temporaryFilesOfDeadProcessesAreDeleted() throws Exception {
        try (Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes");
            String pid = server.info("server", "process_id");
            stop(server, "KILL");
            List<String> leftovers = List.of(
                    "temp-" + pid + ".rdb",
                    "temp-" + pid + ".3.rdb",
                    "temp-1700000000." + pid + ".1.rdb",
                    "appendonlydir/temp-rewriteaof-bg-" + pid + ".aof");
            List<String> others = List.of("temp-" + ProcessHandle.current().pid() + ".rdb", "temp-notes.rdb");
            for (List<String> names : List.of(leftovers, others)) {
                for (String name : names) {
                    Files.writeString(server.file(name), "partial");
                }
            }
            start(server);
            Eventually.equal(
                    "the leftovers are deleted",
                    List.of(),
                    () -> leftovers.stream()
                            .filter(name -> Files.exists(server.file(name)))
                            .toList());
            assertTrue(others.stream().allMatch(name -> Files.exists(server.file(name))));
        }
    }
}
