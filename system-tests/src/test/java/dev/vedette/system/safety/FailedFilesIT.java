package dev.vedette.system.safety;

import static dev.vedette.system.safety.Commands.aofFile;
import static dev.vedette.system.safety.Commands.assertSameData;
import static dev.vedette.system.safety.Commands.resp;
import static dev.vedette.system.safety.Commands.run;
import static dev.vedette.system.safety.Commands.start;
import static dev.vedette.system.safety.Commands.stop;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rewrite, save or full sync that fails halfway keeps the previous data, and succeeds once the cause is gone. */
class FailedFilesIT {

    @TempDir
    Path directory;

    /** Puts a directory where the server will write a file. It has an entry, so that the server cannot delete it. */
    private static Path obstruct(Node server, String name) throws IOException {
        Path obstacle = server.file(name.replace("PID", server.info("server", "process_id")));
        Files.createDirectories(obstacle.resolve("entry"));
        return obstacle;
    }

    private void remove(Path obstacle) throws IOException {
        Files.move(obstacle, directory.resolve("removed"));
    }

    private static void awaitRewrite(Node server, String status) {
        server.awaitInfo("persistence", "aof_last_bgrewrite_status", status);
        server.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "appendonly.aof.2.incr.aof",
                "temp-appendonly.aof.manifest",
                "temp-rewriteaof-bg-PID.aof",
                "appendonly.aof.2.base.rdb"
            })
    void aFailedRewriteLosesNoWrite(String file) throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes", "appendfsync always");
            run(server, "SELECT 3", "INCR count");
            Path obstacle = obstruct(server, "appendonlydir/" + file);
            run(server, "BGREWRITEAOF");
            awaitRewrite(server, "err");
            remove(obstacle);
            server.awaitInfo("persistence", "aof_last_write_status", "ok");
            run(server, "SELECT 3", "INCR count");
            stop(server, "KILL");
            start(server);
            assertEquals("2", run(server, "SELECT 3", "GET count"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "temp-appendonly.aof.incr",
                "temp-rewriteaof-bg-PID.aof",
                "appendonly.aof.1.base.rdb",
                "appendonly.aof.1.incr.aof",
                "appendonly.aof.manifest"
            })
    void anAofWithoutABaseRefusesWritesUntilARetrySucceeds(String file) throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "appendfsync always");
            Path obstacle = obstruct(server, "appendonlydir/" + file);
            run(server, "INCR count", "CONFIG SET appendonly yes");
            awaitRewrite(server, "err");
            try (TestClient client = server.connect()) {
                String reply = String.valueOf(client.call("INCR", "count").text());
                assertTrue(reply.startsWith("MISCONF"), reply);
            }
            remove(obstacle);
            awaitRewrite(server, "ok");
            run(server, "INCR count");
            stop(server, "KILL");
            start(server, "--appendonly", "yes");
            assertEquals("2", run(server, "GET count"));
        }
    }

    @Test
    void anUnfinishedTransactionInTheAofDoesNotSwallowLaterWrites() throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes", "appendfsync always");
            run(server, "INCR count");
            stop(server, "KILL");
            Files.writeString(
                    aofFile(server, "incr"), resp("MULTI", "INCR count", "SELECT 1"), StandardOpenOption.APPEND);
            start(server);
            assertEquals("2", run(server, "INCR count"));
            stop(server, "KILL");
            start(server);
            assertEquals("2", run(server, "GET count"));
        }
    }

    @ParameterizedTest(name = "on the master: {0}")
    @ValueSource(booleans = {true, false})
    @Needs(Need.UTIL_LINUX)
    void aFullSyncWhoseFileCannotGrowKeepsTheDataAndTheDump(boolean onMaster) throws Exception {
        try (Servers servers = new Servers(directory)) {
            Node master = servers.start(Maker.VEDETTE, "repl-diskless-sync no", "rdbcompression no");
            Node replica = servers.start(Maker.VEDETTE, "repl-diskless-load disabled");
            run(replica, "SET own 1", "SAVE");
            run(master, "SAVE", "DEBUG POPULATE 2000 key 1000");
            Node limited = onMaster ? master : replica;
            byte[] dump = Files.readAllBytes(limited.file("dump.rdb"));
            String pid = limited.info("server", "process_id");
            Program.of("prlimit", "--pid", pid, "--fsize=1000000:unlimited").output();

            replica.follow(master);
            limited.awaitLog(onMaster ? "Background transfer error" : "Write error or short write");
            assertEquals("1", run(replica, "GET own"));
            assertArrayEquals(dump, Files.readAllBytes(limited.file("dump.rdb")));

            Program.of("prlimit", "--pid", pid, "--fsize=unlimited").output();
            assertSameData(master, replica);
            Eventually.equal("temporary files", "", Program.of("find", directory, "-name", "temp-*.rdb")::output);
        }
    }
}
