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

import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks that are full, failing or frozen. */
@Needs(Need.UTIL_LINUX)
class DiskTroubleIT {

    private static final String MISCONF = "MISCONF Errors writing to the AOF file: ";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"always", "everysec"})
    void eachCommandOfAPipelineGetsItsReplyWhenTheAofCannotGrow(String policy) throws Exception {
        try (Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes", "appendfsync " + policy);
            String large = "x".repeat(3 << 20);
            run(server, "SET large " + large, "SET small 1");
            String limit = "prlimit --pid " + server.info("server", "process_id") + " --fsize=";
            shell(limit + (Files.size(aofFile(server, "incr")) + 5) + ":unlimited");
            try (TestClient client = server.connect()) {
                client.write(resp(
                                "GET small",
                                "INCR n",
                                "GET large",
                                "GETSET large y",
                                "MULTI",
                                "INCR n",
                                "EXEC",
                                "GET small")
                        .getBytes(StandardCharsets.US_ASCII));
                assertEquals("1", client.read().text());
                String error = String.valueOf(client.read().text());
                assertTrue(error.startsWith(MISCONF + aofFile(server, "incr") + ": File too large"), error);
                assertEquals(large, client.read().text());
                assertTrue(client.read().isError());
                assertEquals("OK", client.read().text());
                assertEquals("QUEUED", client.read().text());
                assertTrue(client.read().isError());
                assertEquals("1", client.read().text());
                assertTrue(String.valueOf(client.call("SET", "refused", "1").text())
                        .startsWith(MISCONF));

                shell(limit + "unlimited");
                server.awaitInfo("persistence", "aof_last_write_status", "ok");
                client.text("SET", "small", "2");
            }
            String digest = run(server, "DEBUG DIGEST");
            stop(server, "KILL");
            start(server);
            assertEquals(digest, run(server, "DEBUG DIGEST"));
        }
    }

    @Test
    void aShutdownAcknowledgesNoWriteThatTheAofRefuses() throws Exception {
        try (Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes");
            limitAofToItsSize(server);
            try (TestClient client = server.connect()) {
                client.write(resp("INCR n", "SHUTDOWN NOSAVE").getBytes(StandardCharsets.US_ASCII));
                String replies = client.readToEnd();
                assertTrue(replies.startsWith("-" + MISCONF), replies);
            }
        }
    }

    @Test
    void aShutdownRightAfterTheDiskRecoversWritesThePendingChanges() throws Exception {
        try (Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes");
            limitAofToItsSize(server);
            try (TestClient client = server.connect()) {
                assertTrue(client.call("INCR", "n").isError());
            }
            shell("prlimit --fsize=unlimited --pid " + server.info("server", "process_id"));
            stop(server, "TERM");
            start(server);
            assertEquals("1", run(server, "GET n"));
        }
    }

    /** The limit applies to every file, so the AOF is first made larger than the log. */
    private static void limitAofToItsSize(Node server) throws IOException, InterruptedException {
        run(server, "SET large " + "x".repeat(1 << 20));
        shell("prlimit --pid " + server.info("server", "process_id") + " --fsize=" + Files.size(aofFile(server, "incr"))
                + ":unlimited");
    }

    @Test
    void aPromotedReplicaAcknowledgesNoWriteUntilTheManifestNamesItsHistory() throws Exception {
        try (Servers servers = new Servers(directory)) {
            Node master = servers.start(Maker.VEDETTE);
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes");
            attach(replica, master);
            run(master, "SET a 1", "WAITAOF 0 1 0");
            Path obstacle = Files.createDirectory(replica.file("appendonlydir/temp-appendonly.aof.manifest"));
            try (TestClient client = replica.connect()) {
                client.text("REPLICAOF", "NO", "ONE");
                String error = String.valueOf(client.call("SET", "owner", "bob").text());
                assertTrue(error.startsWith(MISCONF + obstacle), error);
            }
            run(master, "SELECT 1", "SET owner ann", "SET more 1");
            stop(replica, "KILL");
            Files.delete(obstacle);
            startAsReplica(replica, master);
            assertSameData(master, replica);
        }
    }

    @Test
    @Needs(Need.MOUNTS)
    void aServerStartsAndServesReadsOnAFullDisk() throws Exception {
        try (Mount disk = Mount.of(directory, "mount -t tmpfs -o size=256k none $1");
                Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "dir " + disk.path());
            Node replica = servers.start(Maker.VEDETTE);
            attach(replica, server);
            run(server, "SET a 0", "SAVE");
            // In the first round there is only a dump; in the second there is an AOF.
            for (int round = 0; round < 2; round++) {
                shell("! cat /dev/zero > " + disk.path() + "/filler");
                stop(server, "KILL");
                start(server, "--appendonly", "yes");
                assertEquals(Integer.toString(round), run(server, "GET a"));
                try (TestClient client = server.connect()) {
                    String error = String.valueOf(client.call("INCR", "a").text());
                    assertTrue(error.contains(disk.path().toString()) && error.contains("No space left"), error);
                }
                Files.delete(disk.path().resolve("filler"));
                server.awaitInfo("persistence", "aof_last_write_status", "ok");
                run(server, "INCR a");
                assertSameData(server, replica);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "everysec"})
    @Needs(Need.LOOP_DEVICES)
    void aFrozenFileSystemDelaysWritesButNotReads(String policy) throws Exception {
        try (Mount disk = Mount.of(
                        directory, "truncate -s 32M $1.image; mkfs.ext4 -q $1.image; mount -o loop $1.image $1");
                Servers servers = new Servers(directory)) {
            Node server = servers.start(
                    Maker.VEDETTE, "dir " + disk.path(), "logfile log", "appendonly yes", "appendfsync " + policy);
            run(server, "SET a 1");
            try (TestClient writer = server.connect()) {
                shell("fsfreeze --freeze " + disk.path());
                try {
                    writer.send("SET", "b", "2");
                    server.awaitInfo("persistence", "aof_delayed_fsync", "1");
                    assertEquals("1", run(server, "BGREWRITEAOF", "BGSAVE SCHEDULE", "DEBUG LOG frozen", "GET a"));
                } finally {
                    shell("fsfreeze --unfreeze " + disk.path());
                }
                assertEquals("OK", writer.read().text());
            }
        }
    }

    /** A small file system. */
    private record Mount(Path path) implements AutoCloseable {
        static Mount of(Path parent, String script) throws IOException, InterruptedException {
            Path path = Files.createDirectory(parent.resolve("disk"));
            Program.shell(script, path).output();
            return new Mount(path);
        }

        @Override
        public void close() throws IOException {
            Program.of("umount", "--lazy", path).run();
        }
    }
}
