package dev.vedette.tools.transfer.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.process.system.DirectoryLock;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.fixture.Run;
import dev.vedette.tools.fixture.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Round trips through backup, restore and repair with real servers. */
@Execution(ExecutionMode.CONCURRENT)
class RestoreIT {

    private Path scratch;
    private Path backup;
    private Servers servers;

    @BeforeEach
    void setUp(@TempDir Path temporary) {
        scratch = temporary;
        backup = temporary.resolve("backup.rdb");
        servers = new Servers(temporary);
    }

    @AfterEach
    void tearDown() throws IOException {
        servers.close();
    }

    /** Runs commands whose arguments are separated by spaces, and returns the last reply. */
    private static String run(Node node, String... commands) throws IOException {
        try (TestClient client = node.connect()) {
            String reply = "";
            for (String command : commands) {
                reply = client.text(command.split(" ", -1));
            }
            return reply;
        }
    }

    /** Writes keys of all types in two databases, and returns the digest of the data. */
    private static String populate(Node node) throws IOException {
        return run(
                node,
                "DEBUG POPULATE 100",
                "SET expiring v EX 100000",
                "RPUSH list a b",
                "SELECT 3",
                "HSET hash f v",
                "SADD set a 1",
                "ZADD zset 1.5 m",
                "XADD stream 1-1 f v",
                "DEBUG DIGEST");
    }

    private static void stop(Node node) throws Exception {
        node.signal("TERM");
        node.awaitExit();
    }

    private static void start(Node node, String... arguments) throws IOException {
        node.start(arguments);
        node.awaitServing();
    }

    @Test
    void theBackupWinsOverOldFilesWithAppendonlyYesAndNo() throws Exception {
        Node server = servers.start(Maker.VEDETTE, "appendonly yes");
        String digest = populate(server);
        Run.vedette(scratch, "backup", "-p", server.port(), backup).expect(0, "106 keys");
        for (String appendOnly : List.of("yes", "no")) {
            run(server, "FLUSHALL", "SET later v", "SAVE");
            stop(server);
            Run.restore(backup, "--config", server.file("node.conf")).expect(0);
            start(server, "--appendonly", appendOnly);
            assertEquals(digest, run(server, "DEBUG DIGEST"));
        }
        // The restore must not have left an AOF that hides later writes.
        digest = run(server, "SET newer v", "SAVE", "DEBUG DIGEST");
        stop(server);
        start(server, "--appendonly", "yes");
        assertEquals(digest, run(server, "DEBUG DIGEST"));
    }

    @Test
    void aDirectoryInUseIsRefusedEvenWithoutOpenFiles() throws Exception {
        Samples.write(backup, Samples.rdb(1, "a"));
        Run.restore(backup, "--dir", servers.start(Maker.REDIS).file("")).expect(4, "in use by a running server (pid");
        Node server = servers.start(Maker.VEDETTE, "enable-protected-configs yes");
        Run.restore(backup, "--dir", server.file("")).expect(4, "in use");
        Path moved = Files.createDirectory(scratch.resolve("moved"));
        run(server, "CONFIG SET dir " + moved);
        Eventually.holds(
                "the server has locked its new directory",
                () -> Run.restore(backup, "--dir", moved).expect(4, "in use"));
        server.signal("KILL");
        Run.restore(backup, "--dir", moved).expect(0);
    }

    @Test
    void aServerThatStartsDuringARestoreWaitsForIt() throws Exception {
        try (Node server = new Node(Maker.VEDETTE, Node.Kind.SERVER, scratch.resolve("server"), Ports.reserve())) {
            server.configure(List.of());
            try (DirectoryLock _ = DirectoryLock.exclusive(server.file(""))) {
                server.start();
                server.awaitLog("Waiting for the lock");
                Samples.write(server.file("dump.rdb"), Samples.rdb(1, "a"));
            }
            server.awaitServing();
            assertEquals("a", run(server, "GET a"));
        }
    }

    @Test
    void aTornAofIsRestoredAsTheServerLoadsIt() throws Exception {
        String transaction =
                Samples.command("MULTI") + Samples.command("SET", "lost", "1") + "*1\r\n" + "\0".repeat(4096);
        String wrongChecksum = Samples.rdb(1, "one").replace("one", "two");
        Path config = Samples.write(scratch.resolve("redis.conf"), "rdbchecksum no\n");
        try (Node server = new Node(Maker.VEDETTE, Node.Kind.SERVER, scratch.resolve("server"), Ports.reserve())) {
            server.configure(List.of("appendonly yes", "rdbchecksum no"));
            Path aof = Samples.aof(
                    server.file("appendonlydir"), wrongChecksum, Samples.command("SET", "kept", "1") + transaction);
            Run.vedette(scratch, "restore", aof, "--config", config, "--dir", scratch.resolve("data"))
                    .expect(0, "the server discards", "Restored 2 keys");
            start(server);
            assertEquals("2", run(server, "EXISTS two kept"));
            assertEquals("2", run(server, "DBSIZE"));
        }
    }

    @Test
    void anAofThatTheServerRejectsIsNotRestored() throws Exception {
        Path aof = Samples.write(scratch.resolve("a.aof"), Samples.command("SET", "k", "v", "FUTURE-OPTION"));
        Path data = scratch.resolve("data");
        Run.vedette(scratch, "restore", aof, "--dir", data).expect(1, "cannot replay the AOF", "a.aof");
        assertEquals(List.of(), DurableFiles.list(data));
    }

    @ParameterizedTest
    @CsvSource({"VEDETTE,yes", "REDIS,yes", "REDIS,no"})
    void anAofIsRestoredToAPointInTime(Maker maker, String preamble) throws Exception {
        Node source =
                servers.start(maker, "appendonly yes", "aof-timestamp-enabled yes", "aof-use-rdb-preamble " + preamble);
        populate(source);
        run(source, "BGREWRITEAOF");
        source.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
        String digest = run(source, "RPUSH list c", "DEBUG DIGEST");
        // One second more, because a server may take its timestamps from a cached clock.
        long time = Instant.now().getEpochSecond();
        Eventually.match("that second has passed", () -> Instant.now().getEpochSecond(), now -> now > time + 1);
        run(source, "FLUSHALL");
        stop(source);

        Path aof = source.file("appendonlydir");
        Node target = servers.start(Maker.VEDETTE);
        stop(target);
        Run.restore(aof, "--dir", target.file(""), "--until", time - 3600).expect(4, "earliest time");
        // Redis does not repeat the current second's timestamp in the file that a rewrite opens.
        String undated = "--include-undated=" + (maker == Maker.REDIS);
        Run.vedette(scratch, "restore", aof, "--dir", target.file(""), "--until", time, undated)
                .expect(0, "Restored 106 keys");
        start(target, "--appendonly", preamble);
        assertEquals(digest, run(target, "DEBUG DIGEST"));
    }

    @Test
    void replicasFollowARepairedAof() throws Exception {
        Node master = servers.start(Maker.VEDETTE, "appendonly yes");
        Node replica = servers.start(Maker.REDIS);
        replica.follow(master);
        replica.awaitUp();
        run(master, "SET kept 1", "SET lost 2");
        replica.awaitSynced(master);
        Path aof = master.file("appendonlydir");
        Run.check("--fix", aof).expect(4, "in use");
        stop(master);
        Path increment = Samples.entry(aof, ".incr.aof");
        Samples.write(increment, Samples.read(increment).replace("$4\r\nlost", "?4\r\nlost"));
        Run.check("--fix", aof).expect(0, "REPAIRED");
        start(master);
        Eventually.equal("the replica has dropped the lost key", "0", () -> run(replica, "EXISTS lost"));
        assertEquals("1", run(replica, "GET kept"));
    }

    @Test
    void theGroupFollowsARestoreWhileSentinelIsRunning() throws Exception {
        Node master = servers.start(Maker.VEDETTE, "appendonly yes");
        Node replica = servers.start(Maker.VEDETTE, "replica-refuse-empty-master yes");
        replica.follow(master);
        replica.awaitUp();
        try (Node sentinel =
                new Node(Maker.VEDETTE, Node.Kind.SENTINEL, scratch.resolve("sentinel"), Ports.reserve())) {
            sentinel.configure(List.of(
                    "sentinel monitor m 127.0.0.1 " + master.port() + " 1", "sentinel down-after-milliseconds m 1000"));
            String digest = populate(master);
            // The manual's first step, taken early so that the sentinel learns it from its first INFO.
            run(replica, "CONFIG SET replica-priority 0");
            start(sentinel);
            sentinel.awaitLog("+slave");
            String sentinels = "127.0.0.1:" + Ports.reserve() + ",localhost:" + sentinel.port();
            Run.vedette(scratch, "backup", backup, "--sentinel", sentinels, "--master-name", "x")
                    .expect(3, "Connection refused", "no master of that name");
            Run.vedette(scratch, "backup", backup, "--sentinel", sentinels, "--master-name", "m")
                    .expect(0, "from 127.0.0.1:" + master.port());
            run(master, "FLUSHALL", "SET later v");
            replica.awaitSynced(master);

            stop(master);
            sentinel.awaitLog("-failover-abort-no-good-slave");
            Run.restore(backup, "--dir", master.file("")).expect(0);
            start(master);
            Eventually.equal("the replica has the restored data", digest, () -> run(replica, "DEBUG DIGEST"));
            assertEquals(digest, run(master, "DEBUG DIGEST"));
            assertEquals("0".repeat(40), master.info("replication", "master_replid2"));
            sentinel.awaitLog("-odown");

            // An empty backup looks like data loss to both safeguards.
            stop(master);
            Run.restore(Samples.write(backup, Samples.rdb(1)), "--dir", master.file(""))
                    .expect(0, "replica-refuse-empty-master no");
            start(master);
            replica.awaitLog("replica-refuse-empty-master no");
            run(replica, "CONFIG SET replica-refuse-empty-master no");
            Eventually.equal("the replica is empty", "0", () -> run(replica, "DBSIZE"));
            assertFalse(sentinel.log().contains("+switch-master"), sentinel.log());
        }
    }
}
