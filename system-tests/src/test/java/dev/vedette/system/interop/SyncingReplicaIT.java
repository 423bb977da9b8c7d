package dev.vedette.system.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A replica during a full sync: the replies to clients in each phase, and the data that remains after each kind of
 * interruption. Delays keep a phase running until the test ends it. Each test runs with a Redis and a Vedette replica.
 */
@Execution(ExecutionMode.CONCURRENT)
class SyncingReplicaIT {

    private static final int KEYS = 200;
    private static final String SLOW = "100000";
    private static final String LOADING = "LOADING Redis is loading the dataset in memory";
    private static final String READONLY = "READONLY You can't write against a read only replica.";

    /** Commands and their replies. */
    private static final String[][] WHILE_RECEIVING = {
        {"PING", "PONG"},
        {"GET own", "1"},
        {"SET own 2", READONLY},
        {"FLUSHALL", READONLY},
        {"SAVE", "OK"},
        {"FAILOVER", "ERR FAILOVER is not valid when server is a replica."},
        {"FAILOVER ABORT", "ERR No failover in progress."},
        {"PSYNC ? -1", "NOMASTERLINK Can't SYNC while not connected with my master"},
        {"SYNC", "NOMASTERLINK Can't SYNC while not connected with my master"},
        {"CLIENT KILL TYPE master", "0"},
        {"CLIENT LIST TYPE master", ""},
        {"CONFIG SET replica-serve-stale-data no", "OK"},
        {"GET own", "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."},
        {"CONFIG SET replica-serve-stale-data yes", "OK"},
        {"CONFIG SET replica-read-only no", "OK"},
        {"SET mine 1", "OK"},
        {"CONFIG SET replica-read-only yes", "OK"},
        {"DBSIZE", "2"},
    };

    private static final String[][] WHILE_LOADING = {
        {"PING", LOADING},
        {"GET own", LOADING},
        {"SET own 2", READONLY},
        {"FLUSHALL", READONLY},
        {"DBSIZE", LOADING},
        {"SAVE", LOADING},
        {"BGSAVE", LOADING},
        {"FAILOVER", LOADING},
        {"FAILOVER ABORT", LOADING},
        {"REPLICAOF NO ONE", LOADING},
        {"REPLICAOF 127.0.0.1 1", LOADING},
        {"PSYNC ? -1", LOADING},
        {"WAIT 0 0", LOADING},
        {"CLIENT KILL TYPE master", "0"},
        {"CLIENT LIST TYPE master", ""},
        {"CONFIG SET repl-diskless-load swapdb", LOADING},
        {"CONFIG SET maxmemory 0", "OK"},
        {"SELECT 1", "OK"},
        {"SELECT 0", "OK"},
        {"PUBLISH channel text", "0"},
        {"SHUTDOWN ABORT", "ERR No shutdown in progress."},
    };

    private static final String[][] WHILE_LOADING_ASIDE = {
        {"PING", "PONG"},
        {"GET own", "1"},
        {"SET own 2", READONLY},
        {"FLUSHALL", READONLY},
        {"DBSIZE", Integer.toString(KEYS + 1)},
        {"SAVE", LOADING},
        {"BGSAVE", LOADING},
        {"FAILOVER", "ERR FAILOVER is not valid when server is a replica."},
        {"REPLICAOF NO ONE", LOADING},
        {"REPLICAOF 127.0.0.1 1", LOADING},
        {"PSYNC ? -1", LOADING},
        {"SYNC", LOADING},
        {"CLIENT KILL TYPE master", "0"},
        {"CONFIG SET repl-diskless-load disabled", LOADING},
        {"CONFIG SET maxmemory 0", "OK"},
        {"PUBLISH channel text", "0"},
    };

    @AutoClose
    private final Servers servers;

    SyncingReplicaIT(@TempDir Path folder) {
        servers = InProcess.servers(folder);
    }

    private Node master() throws IOException {
        Node master = servers.start(Maker.REDIS, "rdbcompression no", "repl-backlog-size 16kb");
        try (TestClient client = master.connect()) {
            client.text("DEBUG", "POPULATE", Integer.toString(KEYS), "key", "20000");
        }
        return master;
    }

    private Node replica(Maker maker, String... config) throws IOException {
        Node replica = servers.start(maker, config);
        try (TestClient client = replica.connect()) {
            client.text("CONFIG", "SET", "loading-process-events-interval-bytes", "1024");
            client.text("SET", "own", "1");
        }
        return replica;
    }

    private static void set(Node node, String directive, String value) throws IOException {
        try (TestClient client = node.connect()) {
            client.text("CONFIG", "SET", directive, value);
        }
    }

    /** Returns a replica that has a key of its own and is receiving a snapshot. */
    private Node receiving(Maker maker, Node master) throws IOException {
        set(master, "rdb-key-save-delay", SLOW);
        Node replica = replica(maker);
        replica.follow(master);
        replica.awaitInfo("replication", "master_sync_in_progress", "1");
        return replica;
    }

    /** Returns a replica that has received a snapshot to disk and is loading it. */
    private Node loading(Maker maker, String... config) throws IOException {
        Node master = master();
        Node replica = replica(maker, config);
        set(replica, "key-load-delay", SLOW);
        try (TestClient client = replica.connect()) {
            client.call("SAVE");
        }
        replica.follow(master);
        replica.awaitInfo("persistence", "loading", "1");
        return replica;
    }

    /** Returns a replica that serves its old data while it loads a new snapshot with swapdb. */
    private Node loadingAside(Maker maker, Node master, String... config) throws IOException {
        return startLoadingAside(inSync(maker, master, config), master);
    }

    private Node inSync(Maker maker, Node master, String... config) throws IOException {
        Node replica = replica(maker, config);
        set(replica, "repl-diskless-load", "swapdb");
        try (TestClient client = master.connect()) {
            client.text("SET", "own", "1");
        }
        replica.follow(master);
        replica.awaitSynced(master);
        return replica;
    }

    private Node startLoadingAside(Node replica, Node master) throws IOException {
        set(replica, "key-load-delay", SLOW);
        try (TestClient client = master.connect()) {
            client.text("MULTI");
            client.text("CLIENT", "KILL", "TYPE", "replica");
            client.text("SET", "later", "x".repeat(1_000_000));
            client.text("SET", "own", "2");
            client.call("EXEC");
        }
        replica.awaitInfo("persistence", "async_loading", "1");
        return replica;
    }

    private static void check(Node node, String[][] dialogue) throws IOException {
        for (String[] each : dialogue) {
            try (TestClient client = node.connect()) {
                assertEquals(
                        each[1],
                        String.valueOf(client.call(each[0].split(" ")).text()),
                        () -> node.maker() + ": " + each[0]);
            }
        }
    }

    private static void checkInfo(Node node, String... lines) throws IOException {
        try (TestClient client = node.connect()) {
            Map<String, String> info = client.info("everything");
            for (String line : lines) {
                int colon = line.indexOf(':');
                assertEquals(
                        line.substring(colon + 1),
                        info.get(line.substring(0, colon)),
                        () -> node.maker() + ": " + line);
            }
        }
    }

    private static void followNobody(Node replica) throws IOException {
        check(replica, new String[][] {{"REPLICAOF NO ONE", "OK"}});
    }

    /** Shuts a server down and restarts it as a master, without the configured delays. */
    private static void startAgain(Node node) throws Exception {
        try (TestClient client = node.connect()) {
            client.send("SHUTDOWN");
            assertEquals("", client.readToEnd());
        }
        assertEquals(0, node.awaitExit());
        node.start();
        node.awaitServing();
    }

    @ParameterizedTest
    @EnumSource
    void whileReceivingItServesWhatItHas(Maker maker) throws Exception {
        Node replica = receiving(maker, master());
        checkInfo(
                replica,
                "loading:0",
                "async_loading:0",
                "master_link_status:down",
                "master_sync_in_progress:1",
                "master_link_down_since_seconds:-1",
                "slave_repl_offset:0",
                "master_repl_offset:0");
        check(replica, WHILE_RECEIVING);
        followNobody(replica);
        checkInfo(replica, "role:master");
        check(replica, new String[][] {{"DBSIZE", "2"}, {"GET own", "1"}, {"SET own 2", "OK"}});
    }

    @Test
    void aChangeOfDisklessLoadDoesNotDisturbTheTransfer() throws Exception {
        Node master = servers.start(Maker.VEDETTE);
        TestClient.text(master.port(), "DEBUG", "POPULATE", "60");
        Node replica = receiving(Maker.VEDETTE, master);
        set(replica, "repl-diskless-load", "swapdb");
        replica.awaitUp();
        assertEquals("60", TestClient.text(replica.port(), "DBSIZE"));
        assertEquals("1", master.info("stats", "sync_full"));
    }

    @ParameterizedTest
    @EnumSource
    void whileReceivingItMayTurnToAnotherMaster(Maker maker) throws Exception {
        Node replica = receiving(maker, master());
        Node other = servers.start(Maker.REDIS);
        try (TestClient client = other.connect()) {
            client.text("SET", "other", "1");
        }
        replica.follow(other);
        replica.awaitSynced(other);
        check(replica, new String[][] {{"DBSIZE", "1"}, {"GET other", "1"}});
    }

    @ParameterizedTest
    @EnumSource
    void whileReceivingItMayEnd(Maker maker) throws Exception {
        Node replica = receiving(maker, master());
        set(replica, "save", "3600 1");
        startAgain(replica);
        check(replica, new String[][] {{"DBSIZE", "1"}, {"GET own", "1"}});
    }

    /** Once the load has started, the old data is gone from memory and from the disk. */
    @ParameterizedTest
    @EnumSource
    void whileLoadingItServesNothing(Maker maker) throws Exception {
        Node replica = loading(maker);
        checkInfo(replica, "loading:1", "async_loading:0", "master_link_status:down", "master_sync_in_progress:1");
        replica.awaitInfo("clients", "connected_clients", "1");
        replica.awaitInfo("replication", "slave_repl_offset", "1");
        check(replica, WHILE_LOADING);
        startAgain(replica);
        check(replica, new String[][] {{"DBSIZE", Integer.toString(KEYS)}, {"EXISTS own", "0"}});
    }

    /** A background save that began before the load must not overwrite the new dump. */
    @ParameterizedTest
    @EnumSource
    void theLoadEndsABackgroundSave(Maker maker) throws Exception {
        Node master = master();
        Node replica = replica(maker);
        set(replica, "rdb-key-save-delay", "30000000");
        check(replica, new String[][] {{"BGSAVE", "Background saving started"}});
        replica.follow(master);
        replica.awaitSynced(master);
        replica.awaitLog("but there is a pending RDB child running. Killing process ");
        replica.awaitInfo("persistence", "rdb_bgsave_in_progress", "0");
        checkInfo(replica, "rdb_changes_since_last_save:1");
        replica.awaitInfo("clients", "connected_clients", "2");
        startAgain(replica);
        check(replica, new String[][] {{"DBSIZE", Integer.toString(KEYS)}, {"EXISTS own", "0"}});
    }

    @ParameterizedTest
    @EnumSource
    void whileLoadingAsideItServesWhatItHad(Maker maker) throws Exception {
        Node master = master();
        Node replica = inSync(maker, master);
        // Otherwise the socket buffers could take the whole dump, and the load would succeed without the master.
        set(master, "rdb-key-save-delay", SLOW);
        startLoadingAside(replica, master);
        checkInfo(replica, "loading:0", "async_loading:1", "master_link_status:down", "master_sync_in_progress:1");
        check(replica, WHILE_LOADING_ASIDE);
        master.close();
        replica.awaitInfo("persistence", "async_loading", "0");
        replica.awaitLog("MASTER <-> REPLICA sync: Discarding temporary DB in background");
        check(replica, new String[][] {{"GET own", "1"}, {"DBSIZE", Integer.toString(KEYS + 1)}});
        followNobody(replica);
    }

    /** A shutdown during the load saves nothing. */
    @ParameterizedTest
    @EnumSource
    void whileLoadingAsideItMayEnd(Maker maker) throws Exception {
        Node replica = loadingAside(maker, master());
        set(replica, "save", "3600 1");
        startAgain(replica);
        check(replica, new String[][] {{"DBSIZE", "0"}});
    }

    /** A diskless load is not in any dump file, so it counts as an unsaved change. */
    @ParameterizedTest
    @EnumSource
    void whatWasSwappedInIsUnsaved(Maker maker) throws Exception {
        Node master = master();
        Node replica = servers.start(maker, "repl-diskless-load swapdb");
        replica.follow(master);
        replica.awaitSynced(master);
        replica.awaitLog("MASTER <-> REPLICA sync: Swapping active DB with loaded DB");
        checkInfo(replica, "rdb_changes_since_last_save:1", "rdb_last_load_keys_loaded:" + KEYS);
        assertFalse(replica.log().contains("MASTER <-> REPLICA sync: Flushing old data"));
    }

    /** The AOF starts with the master's dataset. Redis 7.0 refuses the directive during a load. */
    @ParameterizedTest
    @ValueSource(strings = {"disabled", "swapdb"})
    void appendonlyCanBeTurnedOnDuringTheLoad(String disklessLoad) throws Exception {
        Node master = master();
        Node replica = replica(Maker.VEDETTE, "repl-diskless-load " + disklessLoad);
        changeAppendOnlyWhileLoading(replica, master, "yes");
        replica.awaitInfo("persistence", "aof_rewrite_scheduled", "0");
        replica.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
        checkInfo(replica, "aof_enabled:1", "aof_rewrites:1");
        followNobody(replica);
        set(replica, "key-load-delay", "0");
        check(replica, new String[][] {
            {"SET later 1", "OK"}, {"DEBUG LOADAOF", "OK"}, {"DBSIZE", Integer.toString(KEYS + 1)}, {"EXISTS own", "0"}
        });
    }

    @Test
    void appendonlyCanBeTurnedOffDuringTheLoad() throws Exception {
        Node replica = replica(Maker.VEDETTE, "appendonly yes");
        String rewrites = replica.info("persistence", "aof_rewrites");
        changeAppendOnlyWhileLoading(replica, master(), "no");
        checkInfo(replica, "aof_enabled:0", "aof_rewrite_scheduled:0", "aof_rewrites:" + rewrites);
        check(replica, new String[][] {{"DBSIZE", Integer.toString(KEYS)}});
    }

    @Test
    void appendonlyIsRefusedWhileTheServerLoadsItsOwnFiles() throws Exception {
        Node master = master();
        Node replica = replica(Maker.VEDETTE);
        replica.follow(master);
        replica.awaitSynced(master);
        set(replica, "key-load-delay", SLOW);
        try (TestClient reloading = replica.connect()) {
            reloading.send("DEBUG", "RELOAD");
            replica.awaitInfo("persistence", "loading", "1");
            check(replica, new String[][] {{"CONFIG SET timeout 0 APPENDONLY yes", LOADING}});
            set(replica, "key-load-delay", "0");
            assertEquals("OK", reloading.read().text());
        }
        checkInfo(replica, "aof_enabled:0");
    }

    /** Returns once the replica has synced. */
    private static void changeAppendOnlyWhileLoading(Node replica, Node master, String value) throws Exception {
        set(replica, "key-load-delay", SLOW);
        replica.follow(master);
        replica.awaitInfo("persistence", "loading", "1");
        check(replica, new String[][] {{"CONFIG SET appendonly " + value, "OK"}});
        checkInfo(replica, "loading:1");
        set(replica, "key-load-delay", "0");
        replica.awaitSynced(master);
    }

    @ParameterizedTest
    @CsvSource({"replica-lazy-flush no, 0", "replica-lazy-flush yes, 1", "repl-diskless-load swapdb, 1"})
    void replacedKeysCountAsLazilyFreed(String directive, int expected) throws Exception {
        Node master = servers.start(Maker.VEDETTE);
        Node replica = replica(Maker.VEDETTE, directive);
        replica.follow(master);
        replica.awaitSynced(master);
        checkInfo(replica, "lazyfreed_objects:" + expected);
    }

    @ParameterizedTest
    @EnumSource
    void aKilledMasterLinkIsDownForTheNextCommand(Maker maker) throws Exception {
        Node master = servers.start(Maker.VEDETTE);
        Node replica = servers.start(maker);
        replica.follow(master);
        replica.awaitSynced(master);
        try (TestClient client = replica.connect()) {
            client.text("MULTI");
            client.text("CLIENT", "KILL", "TYPE", "master");
            client.text("CLIENT", "LIST", "TYPE", "master");
            client.text("INFO", "replication");
            String replies = String.valueOf(client.call("EXEC"));
            assertFalse(replies.contains("flags=M"), replies);
            assertTrue(replies.contains("master_link_status:down"), replies);
        }
        replica.awaitSynced(master);
    }

    /** Redis rejects its master's commands during the reload, and so diverges. */
    @Test
    void whatComesDuringDebugReloadIsAppliedAfterIt() throws Exception {
        Node master = master();
        Node replica = servers.start(Maker.VEDETTE);
        replica.follow(master);
        replica.awaitSynced(master);
        set(replica, "key-load-delay", "30000");
        set(master, "repl-ping-replica-period", "3600");
        try (TestClient reloading = replica.connect();
                TestClient writing = master.connect()) {
            reloading.send("DEBUG", "RELOAD");
            replica.awaitInfo("persistence", "loading", "1");
            writing.text("SET", "later", "1");
            replica.awaitInfo(
                    "replication", "slave_read_repl_offset", master.info("replication", "master_repl_offset"));
            checkInfo(replica, "loading:1");
            assertEquals("OK", reloading.read().text());
        }
        replica.awaitSynced(master);
        check(replica, new String[][] {{"GET later", "1"}, {"DBSIZE", Integer.toString(KEYS + 1)}});
    }

    /** A server in the middle of a chain receives the snapshot once and sends it once. */
    @ParameterizedTest
    @EnumSource
    void whatComesAndGoesIsCounted(Maker maker) throws Exception {
        Node master = master();
        Node middle = servers.start(maker, "rdbcompression no");
        middle.follow(master);
        middle.awaitSynced(master);
        Node last = servers.start(Maker.REDIS, "repl-diskless-load disabled");
        last.follow(middle);
        last.awaitSynced(middle);
        for (String field : List.of("total_net_repl_input_bytes", "total_net_repl_output_bytes")) {
            Eventually.holds(field + " is right", () -> {
                long bytes = Long.parseLong(middle.info("stats", field));
                assertTrue(bytes > KEYS * 20_000L && bytes < KEYS * 21_000L, () -> maker + ": " + field + ":" + bytes);
            });
        }
    }
}
