package dev.vedette.system.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Differences from Redis's replicas: writes that a full sync would discard are saved, and full syncs are rarer. */
@Execution(ExecutionMode.CONCURRENT)
class HistoriesPartIT {

    @AutoClose
    private final Servers servers;

    HistoriesPartIT(@TempDir Path folder) {
        servers = InProcess.servers(folder);
    }

    /** The old master accepts writes after the promotion of another server, which is Vedette or Redis. */
    @ParameterizedTest
    @EnumSource(Maker.class)
    void anOldMasterSavesWhatNobodyElseHas(Maker newMaker) throws Exception {
        Node old = servers.start(Maker.VEDETTE);
        Node promoted = servers.start(newMaker);
        promoted.follow(old);
        promoted.awaitUp();
        try (TestClient client = old.connect()) {
            client.text("SELECT", "3");
            client.text("SET", "before", "both have it");
            promoted.awaitSynced(old);
            try (TestClient other = promoted.connect()) {
                other.text("REPLICAOF", "NO", "ONE");
                other.text("SET", "after", "only the new master has it");
            }
            old.awaitInfo("replication", "connected_slaves", "0");
            for (int i = 0; i < 20; i++) {
                client.text("SET", "lost" + i, "v" + i);
            }
            client.text("SELECT", "0");
            client.text("INCR", "counter");
        }
        old.follow(promoted);
        old.awaitSynced(promoted);
        assertEquals("21", old.info("replication", "lost_writes"));
        assertEquals("1", old.info("replication", "lost_writes_files"));
        String name = old.info("replication", "lost_writes_last_file");
        old.awaitLog("21 writes that the new master does not have");
        try (TestClient client = old.connect()) {
            assertEquals("only the new master has it", client.text("GET", "after"));
        }
        byte[] saved = Files.readAllBytes(old.file(name));
        try (TestClient client = promoted.connect()) {
            client.write(saved);
            for (int i = 0; i < 23; i++) {
                assertTrue(!client.read().isError());
            }
            client.text("SELECT", "3");
            assertEquals("v19", client.text("GET", "lost19"));
            assertEquals("both have it", client.text("GET", "before"));
            client.text("SELECT", "0");
            assertEquals("1", client.text("GET", "counter"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "replica-keep-replaced-data no", "rdb-del-sync-files yes"})
    void aMasterLeavesNoFileIfItHasNoWritesOfItsOwnOrMustKeepNone(String setting) throws Exception {
        Node old = servers.start(Maker.VEDETTE, "save \"\"", setting);
        Node promoted = servers.start(Maker.VEDETTE);
        promoted.follow(old);
        try (TestClient client = old.connect()) {
            client.text("SET", "k", "v");
        }
        promoted.awaitSynced(old);
        try (TestClient client = promoted.connect()) {
            client.text("REPLICAOF", "NO", "ONE");
        }
        if (!setting.isEmpty()) {
            old.awaitInfo("replication", "connected_slaves", "0");
            TestClient.text(old.port(), "SET", "own", "secret");
        }
        old.follow(promoted);
        old.awaitSynced(promoted);
        try (Stream<Path> files = Files.list(old.file("."))) {
            assertTrue(files.noneMatch(file -> file.getFileName().toString().matches("(lost-writes|replaced).*")));
        }
    }

    /** A partial resync in the previous history must not preserve a write that the master lacks. */
    @ParameterizedTest
    @ValueSource(strings = {"PING", "SET own v", "FLUSHALL", "DEBUG POPULATE 3", "DEBUG RELOAD"})
    void aRevertedPromotionResumesOnlyWithUnchangedData(String command) throws Exception {
        Node master = servers.start(Maker.REDIS);
        Node replica = servers.start(Maker.VEDETTE);
        replica.follow(master);
        replica.awaitUp();
        TestClient.text(master.port(), "SET", "k", "v");
        replica.awaitSynced(master);
        TestClient.text(replica.port(), "REPLICAOF", "NO", "ONE");
        TestClient.text(replica.port(), command.split(" "));

        replica.follow(master);
        replica.awaitSynced(master);
        assertEquals(List.of("k"), TestClient.list(replica.port(), "KEYS", "*"));
        assertEquals(command.equals("PING") ? "1" : "2", master.info("stats", "sync_full"));
    }

    @Test
    void aReplicaWithDataRefusesAMasterThatComesBackEmpty() throws Exception {
        Node master = servers.start(Maker.REDIS);
        Node replica = servers.start(Maker.VEDETTE, "replica-refuse-empty-master yes");
        replica.follow(master);
        replica.awaitUp();
        try (TestClient client = master.connect()) {
            client.text("SET", "k", "v");
        }
        replica.awaitSynced(master);
        master.signal("KILL");
        master.start();
        master.awaitServing();
        try (TestClient client = master.connect()) {
            client.text("SET", "early", "bird");
        }
        replica.awaitLog("Full resync refused: the master 127.0.0.1:" + master.port() + " is empty");
        try (TestClient client = replica.connect()) {
            assertEquals("v", client.text("GET", "k"));
            assertEquals("down", client.info("replication", "master_link_status"));
            client.text("CONFIG", "SET", "replica-refuse-empty-master", "no");
        }
        replica.awaitUp();
        try (TestClient client = replica.connect()) {
            assertEquals("1", client.text("DBSIZE"));
        }
    }

    @ParameterizedTest
    @EnumSource(Maker.class)
    void withoutInfoPermissionAnEmptyMasterIsRefusedAndAPromotedReplicaIsNot(Maker maker) throws Exception {
        String[] login = {"user copier on >secret +psync +replconf +ping", "masteruser copier", "masterauth secret"};
        Node master = servers.start(maker, login);
        Node promoted = servers.start(maker, login);
        Node replica = servers.start(Maker.VEDETTE, login);
        TestClient.text(replica.port(), "CONFIG", "SET", "replica-refuse-empty-master", "yes");
        for (Node node : List.of(promoted, replica)) {
            node.follow(master);
            node.awaitUp();
        }
        TestClient.text(master.port(), "SET", "shared", "v".repeat(1000));
        promoted.awaitSynced(master);
        TestClient.text(promoted.port(), "REPLICAOF", "NO", "ONE");
        TestClient.text(master.port(), "SET", "later", "v");
        replica.awaitSynced(master);
        restartEmpty(master);
        replica.awaitLog("may be empty, and its INFO is unavailable");
        assertEquals("2", TestClient.text(replica.port(), "DBSIZE"));
        replica.follow(promoted);
        replica.awaitSynced(promoted);
        assertEquals("1", TestClient.text(replica.port(), "DBSIZE"));
    }

    @Test
    void aReplicaThatPersistsKeepsTheNewestAndTheLargestCopyThatAnEmptyMasterWipes() throws Exception {
        Node master = servers.start(Maker.REDIS);
        Node replica = servers.start(Maker.VEDETTE, "save 3600 1");
        Node cache = servers.start(Maker.VEDETTE);
        replica.follow(master);
        cache.follow(master);
        List<Path> copies = new ArrayList<>();
        for (String value :
                List.of("the longest value, which is also the first and the most important one", "b", "c")) {
            TestClient.text(master.port(), "SET", "k", value);
            awaitKeys("1", replica, cache);
            restartEmpty(master);
            awaitKeys("0", replica, cache);
            copies.add(Eventually.match(
                            "the copy is logged", () -> loggedCopies(replica), all -> all.size() > copies.size())
                    .getLast());
        }
        Eventually.equal(
                "the copies that exist",
                List.of(true, false, true),
                () -> copies.stream().map(Files::exists).toList());
        assertEquals(List.of(), loggedCopies(cache));
        master.signal("KILL");
        Files.copy(copies.getLast(), master.file("dump.rdb"));
        master.start();
        master.awaitServing();
        assertEquals("c", TestClient.text(master.port(), "GET", "k"));
    }

    private static List<Path> loggedCopies(Node node) throws IOException {
        return Pattern.compile("keys were saved to (.+\\.rdb) before")
                .matcher(node.log())
                .results()
                .map(line -> Path.of(line.group(1)))
                .toList();
    }

    private static void awaitKeys(String count, Node... nodes) {
        for (Node node : nodes) {
            Eventually.equal("the keys of " + node, count, () -> TestClient.text(node.port(), "DBSIZE"));
            node.awaitUp();
        }
    }

    private static void restartEmpty(Node master) throws IOException {
        master.signal("KILL");
        master.start();
        master.awaitServing();
    }

    /** The master receives 3 MB while a replica is disconnected, with the default backlog of 1 MB. */
    @ParameterizedTest
    @EnumSource(Maker.class)
    void aReplicaThatWasAwayGoesOnWhereItWas(Maker maker) throws Exception {
        Node master = servers.start(Maker.VEDETTE);
        Node replica = servers.start(maker);
        replica.follow(master);
        replica.awaitUp();
        int fulls = Integer.parseInt(master.info("stats", "sync_full"));
        cutAndWrite(master, replica);
        assertEquals(fulls, Integer.parseInt(master.info("stats", "sync_full")));
        assertEquals("1", master.info("stats", "sync_partial_ok"));
        try (TestClient client = master.connect()) {
            // A backlog with a configured size does not grow.
            client.text("CONFIG", "SET", "repl-backlog-size", "512kb");
        }
        cutAndWrite(master, replica);
        assertEquals(fulls + 1, Integer.parseInt(master.info("stats", "sync_full")));
    }

    private static void cutAndWrite(Node master, Node replica) throws IOException {
        try (TestClient away = replica.connect();
                TestClient client = master.connect()) {
            // Nothing listens on this port. The replica keeps its offset.
            away.text("REPLICAOF", "127.0.0.1", "1");
            master.awaitInfo("replication", "connected_slaves", "0");
            String value = "x".repeat(30_000);
            for (int i = 0; i < 100; i++) {
                client.text("SET", "k" + i, value);
            }
        }
        replica.follow(master);
        replica.awaitSynced(master);
    }
}
