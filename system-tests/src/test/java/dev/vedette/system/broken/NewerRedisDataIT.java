package dev.vedette.system.broken;

import static dev.vedette.system.broken.RedisData.GEOSHAPE;
import static dev.vedette.system.broken.RedisData.GRAPH;
import static dev.vedette.system.broken.RedisData.GRAPH_VALUE;
import static dev.vedette.system.broken.RedisData.PHONETIC;
import static dev.vedette.system.broken.RedisData.PLAIN;
import static dev.vedette.system.broken.RedisData.USER;
import static dev.vedette.system.broken.RedisData.commands;
import static dev.vedette.system.broken.RedisData.dump;
import static dev.vedette.system.broken.RedisData.index;
import static dev.vedette.system.broken.RedisData.indexRecord;
import static dev.vedette.system.broken.RedisData.payload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.inprocess.Tools;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.check.CheckCommand;
import dev.vedette.tools.convert.ConvertCommand;
import dev.vedette.tools.transfer.RestoreCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Newer RDB versions, Redis's search indexes and missing types, on each way into a server. */
class NewerRedisDataIT {

    private static final String INDEXED = indexRecord(index("users", PLAIN)) + USER;
    private static final String PARTLY_SUPPORTED =
            indexRecord(index("shapes", GEOSHAPE), index("users", PHONETIC)) + USER;
    private static final String REFUSAL =
            "the search index \"shapes\" (The type GEOSHAPE of field `name` is not supported";
    private static final String UNUSABLE = "no commands for keys of the type graphdata, such as \"seats\"";

    /** Leaves the index later, with the alias moved. */
    private static final String[] CHANGES = {
        "_FT._CREATEIFNX later PREFIX 1 user: INDEXALL ENABLE SCHEMA age NUMERIC",
        "FT._CREATEIFNX dropped SCHEMA name TEXT",
        "FT._ALIASADDIFNX moved dropped",
        "_FT._ALIASADDIFNX deleted later",
        "_FT._ALIASDELIFX deleted",
        "_FT._ALTERIFNX later SCHEMA ADD name TEXT",
        "_FT.ALIASUPDATE moved later",
        "_FT._DROPINDEXIFX dropped _FORCEKEEPDOCS"
    };

    private final Path directory;
    private final Servers servers;

    NewerRedisDataIT(@TempDir Path directory) {
        this.directory = directory;
        this.servers = InProcess.servers(directory);
    }

    @AfterEach
    void stopServers() throws IOException {
        servers.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 16})
    void aDumpLoadsAndRestoresWithItsIndexes(int version) throws IOException {
        Path dump = write("data/dump.rdb", dump(version, INDEXED));
        Node target = servers.start(Maker.VEDETTE);
        Tools.expect(
                0, "RDB version " + version, new RestoreCommand(), dump, "-p", target.port(), "--allow-memory-only");
        assertFinds(target, "users-alias");
        assertFinds(servers.start(Maker.VEDETTE, "dir " + dump.getParent()), "users-alias");
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 16, 81})
    void payloadsAreRestored(int version) throws IOException {
        String library = "#!lua name=l\nredis.register_function('f',function()return 7 end)";
        Node server = servers.start(Maker.VEDETTE);
        assertEquals("OK", send(server, "RESTORE", "k", "0", payload(version, "\0\1v")));
        assertEquals(
                "OK",
                send(server, "FUNCTION", "RESTORE", payload(version, "\365\100" + (char) library.length() + library)));
        assertEquals("v 7", send(server, "GET", "k") + " " + send(server, "FCALL", "f", "0"));
        assertTrue(send(server, "RESTORE", "h", "0", payload(version, "\35\1v")).contains("encoding type 29"));
        String withoutChecksum = "\0\1v" + (char) version + "\0".repeat(9);
        assertEquals(
                version == 15,
                send(server, "RESTORE", "z", "0", withoutChecksum).equals("OK"));
    }

    @Test
    void anAofChangesTheIndexesOfItsBase() throws IOException {
        Path aof = write(
                "data/appendonly.aof", dump(15, INDEXED) + commands("MULTI") + commands(CHANGES) + commands("EXEC"));
        Tools.expect(0, "10 commands", new CheckCommand(), aof);
        assertChanged(servers.start(Maker.VEDETTE, "dir " + aof.getParent(), "appendonly yes"));
    }

    @Test
    void aReplicaReplaysTheTimesOfIncrementsThatArrivedWithoutOne() throws IOException {
        Node replica = servers.start(Maker.VEDETTE, "appendonly yes", "appendfsync always");
        String increment = "TS.INCRBY c 1";
        try (FalseMaster redis = master(USER, "")) {
            send(replica, "REPLICAOF", "127.0.0.1", Integer.toString(redis.port()));
            Eventually.equal("the sync", "ada", () -> send(replica, "HGET", "user:1", "name"));
            Eventually.equal(
                    "the AOF is complete",
                    "0 0",
                    () -> replica.info("persistence", "aof_rewrite_in_progress") + " "
                            + replica.info("persistence", "aof_rewrite_scheduled"));
        }
        String stream = commands(increment, "MULTI", "SET a 1", increment, "TS.ADD d * 1", "EXEC");
        try (FalseMaster redis = new FalseMaster("PSYNC", "+CONTINUE\r\n" + stream, false)) {
            send(replica, "REPLICAOF", "127.0.0.1", Integer.toString(redis.port()));
            Eventually.equal("the stream is applied", "1", () -> send(replica, "GET", "a"));
            send(replica, "REPLICAOF", "NO", "ONE");
        }
        assertIncrementSurvivesACrash(replica, "3");
    }

    @Test
    void anAofWithoutTheTimeOfAnIncrementReplaysAlike() throws IOException {
        Path aof = write("data/appendonly.aof", commands("TS.ADD c 70 5", "TS.INCRBY c 1", "TS.DECRBY d 1"));
        Node server = servers.start(Maker.VEDETTE, "dir " + aof.getParent(), "appendonly yes", "appendfsync always");
        assertEquals(List.of("71", "6"), TestClient.list(server.port(), "TS.GET", "c"));
        assertIncrementSurvivesACrash(server, "7");
    }

    private static void assertIncrementSurvivesACrash(Node server, String total) throws IOException {
        send(server, "TS.INCRBY", "c", "1");
        assertEquals(total, TestClient.list(server.port(), "TS.GET", "c").getLast());
        String samples = samples(server);
        server.signal("KILL");
        server.awaitExit();
        server.start();
        server.awaitServing();
        assertEquals(samples, samples(server));
    }

    private static String samples(Node server) throws IOException {
        try (TestClient client = server.connect()) {
            return client.call("TS.RANGE", "c", "-", "+").elements() + " "
                    + client.call("TS.RANGE", "d", "-", "+").elements();
        }
    }

    @Test
    void aReplicaFollowsTheIndexesAndKeepsItsDataIfOneIsUnsupported() throws IOException {
        Node replica = servers.start(Maker.VEDETTE, "replica-refuse-empty-master no");
        try (FalseMaster good = master(INDEXED, commands(CHANGES) + commands("GRAPH.DELETE g"));
                FalseMaster unsupported = master(PARTLY_SUPPORTED, "")) {
            send(replica, "REPLICAOF", "127.0.0.1", Integer.toString(good.port()));
            replica.awaitLog("Replication is stopped");
            assertChanged(replica);
            assertEquals(
                    Integer.toString(commands(CHANGES).length()), replica.info("replication", "master_repl_offset"));

            send(replica, "REPLICAOF", "127.0.0.1", Integer.toString(unsupported.port()));
            replica.awaitLog(REFUSAL);
            assertChanged(replica);
        }
    }

    @Test
    void onlyAnUnsupportedIndexIsLeftOutAndOnlyOnRequest() throws IOException {
        Path dump = write("in.rdb", dump(15, PARTLY_SUPPORTED));
        Tools.expect(1, REFUSAL, new CheckCommand(), dump);
        for (String command : List.of("_FT._CREATEIFNX shapes SCHEMA", "FT._ALTERIFNX shapes SCHEMA ADD")) {
            Tools.expect(1, REFUSAL, new CheckCommand(), write("in.aof", commands(command + " name GEOSHAPE")));
        }
        Tools.expect(
                0,
                REFUSAL,
                new ConvertCommand(),
                "--to",
                "vedette",
                "--skip-unsupported",
                dump,
                directory.resolve("dump.rdb"));
        assertFinds(servers.start(Maker.VEDETTE, "dir " + directory), "users-alias");
    }

    @Test
    void checkAndRestoreNameAMissingType() throws IOException {
        Path dump = write("in.rdb", dump(14, GRAPH));
        Path aof = write("in.aof", commands("RESTORE seats 0 \7" + GRAPH_VALUE + "\16" + "\0".repeat(9)));
        Tools.expect(0, UNUSABLE, new CheckCommand(), dump);
        Tools.expect(0, UNUSABLE, new CheckCommand(), aof);
        Tools.expect(0, UNUSABLE, new RestoreCommand(), dump, "--dir", directory.resolve("data"), "--dry-run");
        Tools.expect(
                0,
                UNUSABLE,
                new RestoreCommand(),
                dump,
                "--allow-memory-only",
                "-p",
                servers.start(Maker.VEDETTE).port());
    }

    @Test
    void aTakeoverAcceptsTheSearchModuleAndNamesUnusableData() throws IOException {
        write(
                "etc/redis/redis.conf",
                "dir /var/lib/redis\nloadmodule /opt/redis-stack/lib/redisearch.so MAXSEARCHRESULTS 10000\n");
        write("var/lib/redis/dump.rdb", dump(15, PARTLY_SUPPORTED));
        takeOver(1, REFUSAL, "--allow-unusable");
        write("var/lib/redis/dump.rdb", dump(15, INDEXED + GRAPH));
        takeOver(1, UNUSABLE);
        assertFalse(Files.exists(directory.resolve("var/lib/vedette")));
        takeOver(0, UNUSABLE, "--allow-unusable");
    }

    private void takeOver(int status, String text, String... arguments) throws IOException {
        Program.Result result = Program.of(Checkout.file("packaging/debian/vedette-takeover"), List.of(arguments))
                .env("VEDETTE_ROOT", directory.toString())
                .env("VEDETTE_NO_BUILD", "1")
                .env("PATH", Checkout.file("bin") + ":" + System.getenv("PATH"))
                .run();
        assertEquals(status, result.status(), result.output());
        assertTrue(result.output().contains(text), result.output());
    }

    private static FalseMaster master(String content, String stream) throws IOException {
        String dump = dump(15, content);
        return new FalseMaster(
                "PSYNC", "+FULLRESYNC " + "a".repeat(40) + " 0\r\n$" + dump.length() + "\r\n" + dump + stream, false);
    }

    private static void assertChanged(Node server) throws IOException {
        assertFinds(server, "users-alias");
        assertFinds(server, "moved");
        assertEquals(List.of("later", "users"), TestClient.list(server.port(), "FT._LIST"));
        assertTrue(send(server, "FT.SEARCH", "deleted", "*").contains("No such index"));
    }

    private static void assertFinds(Node server, String index) {
        Eventually.equal(
                "the search",
                List.of("1", "user:1"),
                () -> TestClient.list(server.port(), "FT.SEARCH", index, "@name:ada", "NOCONTENT"));
    }

    private static String send(Node server, String... command) throws IOException {
        try (TestClient client = server.connect()) {
            return String.valueOf(client.call(ByteText.bytes(List.of(command))).text());
        }
    }

    private Path write(String name, String content) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, ByteText.bytes(content));
    }
}
