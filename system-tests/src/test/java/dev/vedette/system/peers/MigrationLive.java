package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Moves data between Vedette and the newer servers through files, MIGRATE and chains of replicas. */
class MigrationLive {

    @TempDir
    Path directory;

    private Servers servers;

    @BeforeEach
    void open() {
        servers = new Servers(directory);
    }

    @AfterEach
    void close() throws IOException {
        servers.close();
    }

    private static String run(Node node, String command) {
        return TestClient.text(node.port(), command.split(" "));
    }

    private Program.Result vedette(Object... arguments) throws IOException {
        return Program.bin("vedette", arguments).in(directory).run();
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS8", "VALKEY9"})
    void filesAndMigrateCarryTheDataThereAndBack(Peer peer) throws IOException {
        Node source = servers.start(peer, "appendonly yes", "appendfsync always");
        WriteWorkload workload = new WriteWorkload(peer, 2);
        workload.run(source, 25);
        run(source, "BGREWRITEAOF");
        source.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
        workload.run(source, 25);
        Program.Result check = vedette("check", "--source", "127.0.0.1:" + source.port());
        assertEquals(0, check.status(), check.output());

        Path copy = Files.createDirectories(directory.resolve("copy"));
        Program.of("cp", "-r", source.file("appendonlydir"), copy).output();
        Node vedette = servers.start(Maker.VEDETTE, "dir " + copy, "appendonly yes");
        DatasetText.assertSame(source, vedette, peer, "from the AOF");

        run(vedette, "SAVE");
        Path back = Files.createDirectories(directory.resolve("back"));
        String target = peer == Peer.REDIS8 ? "redis-8.8" : "valkey-9.1";
        Program.Result convert = vedette("convert", copy.resolve("dump.rdb"), back.resolve("dump.rdb"), "--to", target);
        assertEquals(0, convert.status(), convert.output());
        Node restored = servers.start(peer, "dir " + back);
        DatasetText.assertSame(source, restored, peer, "from the converted dump");

        migrate(vedette, restored);
        DatasetText.assertSame(source, restored, peer, "after MIGRATE from Vedette");
        migrate(restored, vedette);
        migrate(vedette, restored);
        DatasetText.assertSame(source, restored, peer, "after MIGRATE in both directions");
    }

    /** Replaces database 0 of the target. MIGRATE sends relative TTLs, so the absolute ones are set again. */
    private static void migrate(Node from, Node to) {
        run(to, "FLUSHDB");
        for (String key : TestClient.list(from.port(), "KEYS", "*")) {
            String expiry = run(from, "PEXPIRETIME " + key);
            assertEquals("OK", run(from, "MIGRATE 127.0.0.1 " + to.port() + " " + key + " 0 10000"));
            if (!expiry.equals("-1")) {
                assertEquals("1", run(to, "PEXPIREAT " + key + " " + expiry));
            }
        }
        assertEquals("0", run(from, "DBSIZE"));
    }

    @Test
    void arraysAndVectorSetsPassThroughToTheServersThatHaveThem() throws IOException {
        Node source = servers.start(Peer.REDIS8);
        run(source, "ARSET numbers 5 a 12 1.5");
        run(source, "VADD vectors VALUES 2 1 2 element");
        Program.Result check = vedette("check", "--source", "127.0.0.1:" + source.port());
        assertEquals(0, check.status(), check.output());

        Node vedette = servers.start(Maker.VEDETTE);
        Node redis = servers.start(Peer.REDIS8);
        Node valkey = servers.start(Peer.VALKEY9);
        vedette.follow(source);
        vedette.awaitUp();
        redis.follow(vedette);
        valkey.follow(vedette);
        valkey.awaitLog("(Valkey 9.1) cannot load the dataset: key \"numbers\" in database 0 has the type array");
        redis.awaitSynced(source);
        assertEquals(List.of("element"), TestClient.list(redis.port(), "VSIM", "vectors", "VALUES", "2", "1", "2"));

        run(source, "ARSET numbers 6 changed");
        Eventually.equal("the write arrives", "changed", () -> run(redis, "ARGET numbers 6"));
    }

    @Test
    void aChainCarriesDataFromRedisToValkeyAndToRedis7() throws IOException {
        Node source = servers.start(Peer.REDIS8);
        Node vedette = servers.start(Maker.VEDETTE);
        Node valkey = servers.start(Peer.VALKEY9);
        Node old = servers.start(Peer.REDIS7);
        run(source, "SET k first");
        vedette.follow(source);
        vedette.awaitUp();
        for (Node replica : List.of(valkey, old)) {
            replica.follow(vedette);
            replica.awaitSynced(source);
        }

        run(source, "SET k second IFEQ first");
        vedette.awaitLog("(Redis 7.0) cannot apply SET IFEQ");
        old.awaitSynced(source);
        assertEquals("second", run(old, "GET k"));

        run(source, "HSETEX h PXAT 33000000000000 FIELDS 1 f v");
        run(source, "DELEX k");
        old.awaitLog("key \"h\" in database 0 has a hash field TTL");
        vedette.awaitLog("(Valkey 9.1) cannot apply DELEX");
        valkey.awaitSynced(source);
        assertEquals("0", run(valkey, "EXISTS k"));
        assertEquals(
                List.of("33000000000000"), TestClient.list(valkey.port(), "HPEXPIRETIME", "h", "FIELDS", "1", "f"));
        for (Node replica : List.of(valkey, old)) {
            assertEquals("0", replica.info("stats", "unexpected_error_replies"));
        }
    }
}
