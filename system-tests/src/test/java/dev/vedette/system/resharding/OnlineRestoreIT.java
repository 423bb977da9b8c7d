package dev.vedette.system.resharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code vedette restore} into a running server and a Sentinel group. The drill covers quorum groups and clusters. */
class OnlineRestoreIT {

    @TempDir
    Path directory;

    private void expect(int status, String text, String input, Object... arguments) throws IOException {
        Program.Result result = Program.bin("vedette", "restore", List.of(arguments))
                .in(directory)
                .input(input)
                .run();
        assertEquals(status, result.status(), result.output());
        assertTrue(result.output().contains(text), result.output());
    }

    @Test
    void replacesAllDataOnlyAfterTheChecksAndAConfirmation() throws IOException {
        try (Servers servers = new Servers(directory)) {
            Path socket = directory.resolve("socket");
            Node master = servers.start(Maker.VEDETTE, "save 3600 1", "unixsocket " + socket);
            Node replica = servers.start(Maker.REDIS, "replicaof 127.0.0.1 " + master.port());
            replica.awaitUp();
            int port = master.port();
            try (TestClient client = master.connect()) {
                client.text("SET", "text", "some value", "EX", "10000");
                client.text("SELECT", "3");
                client.text("XADD", "stream", "*", "f", "v");
                client.text(
                        "FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('one', function() return 1 end)");
                client.text("SAVE");
                String digest = client.text("DEBUG", "DIGEST");
                Path backup = Files.copy(master.file("dump.rdb"), directory.resolve("backup.rdb"));
                Path damaged =
                        Files.write(directory.resolve("damaged.rdb"), Arrays.copyOf(Files.readAllBytes(backup), 150));
                client.text("FLUSHALL");
                client.text("FUNCTION", "FLUSH");
                client.text("SET", "unwanted", "x");
                client.text("ACL", "SETUSER", "limited", "on", ">p", "~*", "+@all", "-restore");

                expect(0, "Usage", "", "-h");
                expect(1, "Nothing was changed", "yes\n", damaged, "-p", port);
                expect(4, "not confirmed", "", backup, "-p", port);
                expect(4, "not a master", "yes\n", backup, "-h", "127.0.0.1", "-p", replica.port());
                expect(4, "NOPERM", "yes\n", backup, "-p", port, "--user", "limited", "-a", "p");
                assertEquals("x", client.text("GET", "unwanted"));

                expect(0, "2 keys to 1 master and 1 replica", "yes\n", backup, "-s", socket);
                assertEquals(digest, client.text("DEBUG", "DIGEST"));
                assertEquals(digest, TestClient.text(replica.port(), "DEBUG", "DIGEST"));
                assertEquals("1", client.text("FCALL", "one", "0"));
                assertEquals("0", master.info("persistence", "rdb_changes_since_last_save"));
            }
        }
    }

    @Test
    @LongRound("the other method, InterruptedTransfersIT")
    void waitsForADisconnectedReplicaOfASentinelGroupAndFailsForOneThatIsDown() throws IOException {
        try (Servers servers = new Servers(directory);
                Node sentinel =
                        new Node(Maker.REDIS, Node.Kind.SENTINEL, directory.resolve("sentinel"), Ports.reserve())) {
            Node master = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
            Node late = servers.start(Maker.REDIS, "replicaof 127.0.0.1 " + master.port());
            Node down = servers.start(Maker.REDIS, "replicaof 127.0.0.1 " + master.port());
            late.awaitUp();
            down.awaitUp();
            sentinel.configure(List.of("sentinel monitor m 127.0.0.1 " + master.port() + " 2"));
            sentinel.start();
            Eventually.equal(
                    "the known replicas",
                    "2",
                    () -> TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", "m")
                            .getOrDefault("num-slaves", ""));
            // The sentinel does not list these two, so as many replicas are connected as are known.
            for (int i = 0; i < 2; i++) {
                servers.start(Maker.REDIS, "replicaof 127.0.0.1 " + master.port(), "replica-announced no")
                        .awaitUp();
            }
            TestClient.text(master.port(), "SET", "k", "restored");
            TestClient.text(master.port(), "SAVE");
            Path backup = Files.copy(master.file("dump.rdb"), directory.resolve("backup.rdb"));
            down.signal("KILL");
            TestClient.text(late.port(), "CONFIG", "SET", "masteruser", "nobody", "masterauth", "wrong");
            TestClient.text(late.port(), "CLIENT", "KILL", "TYPE", "master");
            master.awaitInfo("replication", "connected_slaves", "2");
            TestClient.text(master.port(), "SET", "k", "unwanted");

            try (RunningProgram tool = Program.bin(
                            "vedette",
                            "restore",
                            "--allow-memory-only",
                            backup,
                            "--yes",
                            "--master-name",
                            "m",
                            "--sentinel",
                            "127.0.0.1:" + sentinel.port())
                    .in(directory)
                    .start()) {
                tool.awaitOutput(late.port() + " is not synchronized");
                TestClient.text(late.port(), "CONFIG", "SET", "masteruser", "", "masterauth", "");
                assertEquals(3, tool.awaitExit(), tool.err());
                assertEquals("restored", TestClient.text(late.port(), "GET", "k"));
                assertTrue(tool.err().contains(down.port() + " is unreachable and may lack the data"), tool.err());
                assertTrue(tool.out().contains("1 master and 3 replicas"), tool.out());
            }
        }
    }
}
