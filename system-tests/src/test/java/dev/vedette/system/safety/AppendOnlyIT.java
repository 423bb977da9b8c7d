package dev.vedette.system.safety;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The data of servers with an AOF after {@code kill -9}. */
class AppendOnlyIT {

    private static final String MANIFEST = "appendonlydir/appendonly.aof.manifest";

    @TempDir
    Path folder;

    /** A killed process loses no acknowledged write, with any fsync policy. */
    @ParameterizedTest
    @ValueSource(strings = {"always", "everysec", "no"})
    void whatWasAcknowledgedIsThereAfterAKill(String policy) throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes", "appendfsync " + policy);
            for (int life = 0; life < Round.choose(2, 3); life++) {
                AtomicLong acknowledged = new AtomicLong();
                Thread writer = Thread.ofVirtual().start(() -> count(server, acknowledged));
                Eventually.match("there are writes", acknowledged::get, writes -> writes > 500);
                try (TestClient client = server.connect()) {
                    client.text("BGREWRITEAOF");
                }
                long before = acknowledged.get();
                Eventually.match("writes go on", acknowledged::get, writes -> writes > before + 500);
                server.signal("KILL");
                writer.join();
                server.start();
                server.awaitServing();
                long there = Long.parseLong(get(server, "counter"));
                assertTrue(there >= acknowledged.get(), there + " of " + acknowledged);
            }
        }
    }

    @Test
    void replacedFilesAreGoneWhenARewriteEnds() throws Exception {
        try (Servers servers = InProcess.servers(folder)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes");
            try (TestClient client = server.connect()) {
                for (int round = 0; round < 30; round++) {
                    client.text("INCR", "counter");
                    client.text("BGREWRITEAOF");
                    // Polls without a pause, because the deletion takes about a millisecond.
                    assertTimeoutPreemptively(Eventually.LIMIT, () -> {
                        while (client.text("INFO", "persistence").contains("aof_rewrite_in_progress:1")) {
                            Thread.onSpinWait();
                        }
                    });
                    String manifest = manifest(server);
                    assertEquals(2, manifest.lines().count(), manifest);
                }
            }
        }
    }

    /** Until the first base is complete, replies do not wait for the file, so even a client without a pipeline can see this. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSizeIncludesAnEarlierWriteOfTheSameBatch(boolean replica) throws Exception {
        try (Servers servers = InProcess.servers(folder)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes", "replica-read-only no");
            if (replica) {
                Node master = servers.start(Maker.VEDETTE, "repl-ping-replica-period 3600");
                server.follow(master);
                server.awaitSynced(master);
            }
            server.awaitInfo("persistence", "aof_rewrite_scheduled", "0");
            server.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
            try (TestClient client = server.connect()) {
                long before = Long.parseLong(client.info("persistence", "aof_current_size"));
                client.write("SET key value\r\nINFO persistence\r\n".getBytes(StandardCharsets.US_ASCII));
                assertEquals("OK", client.read().text());
                String during = Objects.requireNonNull(client.read().text());
                long after = Long.parseLong(client.info("persistence", "aof_current_size"));
                assertTrue(after > before, after + " after " + before);
                assertTrue(during.contains("aof_current_size:" + after + "\r\n"), during);
            }
        }
    }

    private static void count(Node server, AtomicLong acknowledged) {
        try (TestClient client = server.connect()) {
            while (client.call("INCR", "counter") instanceof Reply.Int(long now)) {
                acknowledged.set(now);
            }
        } catch (IOException killed) {
            // The server was killed, as intended.
        }
    }

    private static String get(Node server, String key) throws IOException {
        try (TestClient client = server.connect()) {
            return client.text("GET", key);
        }
    }

    /** Waits until the manifest has the master's replication ID, which takes about 100 ms. */
    private static void awaitHistory(Node server, Node master) throws IOException {
        String history = master.info("replication", "master_replid");
        Eventually.match("the file names the history", () -> manifest(server), text -> text.contains(history));
    }

    private static String manifest(Node server) {
        try {
            return Files.readString(server.file(MANIFEST));
        } catch (IOException replacedJustNow) {
            return "";
        }
    }

    private static String digest(Node server) throws IOException {
        try (TestClient client = server.connect()) {
            return client.text("DEBUG", "DIGEST");
        }
    }

    @Test
    void redisGoesOnFromItsFilesAndItFromThoseOfRedis() throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node ours = servers.start(Maker.VEDETTE, "appendonly yes");
            Node redis = new Node(Maker.REDIS, Node.Kind.SERVER, folder.resolve("redis"), ours.port());
            // With everysec, Redis postpones writes during a slow fsync, and a kill loses them.
            redis.configure(List.of(
                    "dir " + ours.file("."),
                    "appendonly yes",
                    "appendfsync always",
                    "save \"\"",
                    "enable-debug-command local"));
            for (String end : new String[] {"KILL", "TERM"}) {
                fill(ours, "ours" + end);
                String digest = digest(ours);
                ours.signal(end);
                ours.awaitExit();
                redis.start();
                redis.awaitServing();
                assertEquals(digest, digest(redis));
                fill(redis, "theirs" + end);
                digest = digest(redis);
                redis.signal(end);
                redis.awaitExit();
                ours.start();
                ours.awaitServing();
                assertEquals(digest, digest(ours));
            }
        }
    }

    private static void fill(Node server, String name) throws IOException {
        try (TestClient client = server.connect()) {
            client.text("SELECT", "3");
            client.text("SET", name, "text\r\n*1\r\n");
            client.text("RPUSH", "list", name, "a", "b");
            client.text("SELECT", "0");
            client.text("HSET", "hash", name, "1");
            client.text("ZADD", "sorted", "1.5", name);
            client.text("SET", name + "soon", "1", "PX", "100000000");
            client.text("MULTI");
            client.text("INCR", "n");
            client.text("XADD", "stream", "*", "field", name);
            client.call("EXEC");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "everysec"})
    void nobodyNeedsAFullSynchronizationAfterACrash(String policy) throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node master = servers.start(Maker.VEDETTE, "appendonly yes", "appendfsync " + policy);
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes", "appendfsync " + policy);
            replica.follow(master);
            replica.awaitSynced(master);
            replica.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
            fill(master, "before");
            replica.awaitSynced(master);

            AtomicLong acknowledged = new AtomicLong();
            Thread writer = Thread.ofVirtual().start(() -> count(master, acknowledged));
            Eventually.match("there are writes", acknowledged::get, writes -> writes > 500);
            awaitHistory(master, master);
            master.signal("KILL");
            writer.join();
            master.start();
            master.awaitServing();
            assertTrue(Long.parseLong(get(master, "counter")) >= acknowledged.get());
            replica.awaitSynced(master);
            assertEquals("0", master.info("stats", "sync_full"), "of the master that was killed");
            fill(master, "between");
            replica.awaitSynced(master);

            awaitHistory(replica, master);
            replica.signal("KILL");
            replica.start("--replicaof", "127.0.0.1 " + master.port());
            replica.awaitServing();
            fill(master, "after");
            replica.awaitSynced(master);
            assertEquals("0", master.info("stats", "sync_full"), "of the replica that was killed");
            assertEquals(digest(master), digest(replica));
        }
    }

    /** The AOF is truncated inside a command, as by a power loss. One replica has the whole tail, and the other a part. */
    @Test
    void aMasterTakesBackFromItsReplicasWhatItsFileLost() throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node master = servers.start(Maker.VEDETTE, "appendonly yes", "aof-recover-tail yes");
            Node behind = servers.start(Maker.VEDETTE);
            Node ahead = servers.start(Maker.VEDETTE, "appendonly yes");
            for (Node replica : List.of(behind, ahead)) {
                replica.follow(master);
                replica.awaitSynced(master);
                Eventually.match(
                        "the file names the replica",
                        () -> manifest(master),
                        text -> text.contains(":" + replica.port()));
            }
            Path increment = master.file("appendonlydir/appendonly.aof.1.incr.aof");
            long kept;
            try (TestClient client = master.connect()) {
                client.text("SELECT", "3");
                client.text("SET", "kept", "1");
                kept = Files.size(increment) + 7;
            }
            fill(master, "both");
            behind.awaitSynced(master);
            TestClient.text(behind.port(), "REPLICAOF", "127.0.0.1", "0");
            fill(master, "one");
            ahead.awaitSynced(master);
            String digest = digest(master);
            master.signal("KILL");
            try (FileChannel file = FileChannel.open(increment, StandardOpenOption.WRITE)) {
                file.truncate(kept);
            }

            master.start();
            master.awaitServing();
            assertEquals(digest, digest(master), master.log());
            behind.follow(master);
            fill(master, "after");
            digest = digest(master);
            for (Node replica : List.of(behind, ahead)) {
                replica.awaitSynced(master);
                assertEquals(digest, digest(replica));
                replica.signal("KILL");
            }
            assertEquals("0", master.info("stats", "sync_full"));
            master.signal("KILL");
            master.start();
            master.awaitServing();
            assertEquals(digest, digest(master), "the file has the tail, too");
        }
    }

    @Test
    void theFileNamesANewHistoryBeforeItsFirstWrite() throws Exception {
        try (Servers servers = InProcess.servers(folder)) {
            Node master = servers.start(Maker.REDIS);
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes");
            replica.follow(master);
            replica.awaitSynced(master);
            awaitHistory(replica, master);
            replica.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
            try (TestClient client = replica.connect()) {
                client.text("REPLICAOF", "NO", "ONE");
                client.text("SET", "own", "1");
            }
            String manifest = manifest(replica);
            assertTrue(manifest.contains(replica.info("replication", "master_replid")), manifest);
        }
    }

    @Test
    void whatAScriptWritesForTheFileAloneIsThere() throws Exception {
        try (Servers servers = InProcess.servers(folder);
                TestClient client =
                        servers.start(Maker.VEDETTE, "appendonly yes").connect()) {
            client.text("EVAL", "redis.set_repl(redis.REPL_AOF) return redis.call('set', 'k', 'v')", "0");
            client.text("REPLICAOF", "127.0.0.1", "0");
            client.text("DEBUG", "LOADAOF");
            assertEquals("v", client.text("GET", "k"));
        }
    }

    /** The client's earlier writes have offsets far above those of the new history. */
    @ParameterizedTest
    @ValueSource(strings = {"always", "no"})
    void aClientIsAnsweredWhenItsServerHasTakenAnotherHistory(String policy) throws Exception {
        try (Servers servers = InProcess.servers(folder)) {
            Node master = servers.start(Maker.VEDETTE, "appendonly yes");
            Node replica = servers.start(Maker.VEDETTE, "appendonly yes", "appendfsync " + policy);
            fill(master, "new");
            try (TestClient client = replica.connect()) {
                for (int i = 0; i < 200; i++) {
                    client.text("SET", "old", "x".repeat(100));
                }
                replica.follow(master);
                replica.awaitSynced(master);
                assertEquals("1", client.text("GET", "n"));
            }
        }
    }

    @Test
    void theDumpThatWasThereBeforeIsTheFirstBase() throws Exception {
        try (Servers servers = InProcess.servers(folder)) {
            Node server = servers.start(Maker.VEDETTE);
            fill(server, "dumped");
            try (TestClient client = server.connect()) {
                client.text("SAVE");
            }
            String digest = digest(server);
            server.signal("KILL");
            server.start("--appendonly", "yes");
            server.awaitServing();
            assertEquals(digest, digest(server));
            server.signal("KILL");
            Files.delete(server.file("dump.rdb"));
            server.start("--appendonly", "yes");
            server.awaitServing();
            assertEquals(digest, digest(server));
        }
    }

    /** A busy script lets the event loop run, and later commands in the AOF must not overtake it. */
    @Test
    void aSlowScriptInTheFileRunsToItsEnd() throws Exception {
        try (Servers servers = InProcess.servers(folder)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes", "lua-time-limit 1");
            server.signal("TERM");
            server.awaitExit();
            String script = "for i=1,300000 do redis.call('ping') end redis.call('set',KEYS[1],'y')";
            Files.writeString(
                    server.file("appendonlydir/appendonly.aof.1.incr.aof"),
                    "*4\r\n$4\r\neval\r\n$" + script.length() + "\r\n" + script + "\r\n$1\r\n1\r\n$1\r\nn\r\n"
                            + "*3\r\n$6\r\nappend\r\n$1\r\nn\r\n$1\r\nz\r\n");
            for (int start = 0; start < 2; start++) {
                server.start();
                server.awaitServing();
                assertEquals("yz", get(server, "n"));
                server.signal("KILL");
            }
        }
    }

    @Test
    void aManifestThatCannotBeReadStaysAsItIs() throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node server = servers.start(Maker.VEDETTE, "appendonly yes");
            fill(server, "kept");
            server.signal("KILL");
            Path manifest = server.file(MANIFEST);
            byte[] whole = Files.readAllBytes(manifest);
            byte[] cut = Arrays.copyOf(whole, whole.length - 5);
            Files.write(manifest, cut);
            server.start();
            assertEquals(1, server.awaitExit());
            assertTrue(server.log().contains("ends in the middle of a line"), server.log());
            assertArrayEquals(cut, Files.readAllBytes(manifest));
            Files.write(manifest, whole);
            server.start();
            server.awaitServing();
            assertEquals("1", get(server, "n"));
        }
    }
}
