package dev.vedette.system.types;

import static dev.vedette.system.types.Sample.changeAll;
import static dev.vedette.system.types.Sample.contentOfAll;
import static dev.vedette.system.types.Sample.createAll;
import static dev.vedette.system.types.Sample.succeed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.inprocess.Tools;
import dev.vedette.system.resharding.ClusterTool;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.backup.BackupCommand;
import dev.vedette.tools.check.CheckCommand;
import dev.vedette.tools.convert.ConvertCommand;
import dev.vedette.tools.transfer.ImportCommand;
import dev.vedette.tools.transfer.RestoreCommand;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The module types are first-class. All servers and tools run in this JVM. */
@SuppressWarnings("NullAway.Init") // JUnit runs start() first.
class ModuleTypesIT {

    private static final String DEBUG = "enable-debug-command yes";
    private static final String NO_SAVE = "save \"\"";

    private static Node server;
    private static TestClient client;

    @TempDir
    Path directory;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        server = InProcess.server(
                Maker.VEDETTE,
                home,
                DEBUG,
                NO_SAVE,
                "repl-diskless-sync-delay 0",
                "notify-keyspace-events Kadxe",
                "loadmodule /opt/redis/rejson.so");
        client = server.connect();
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        server.close();
    }

    @BeforeEach
    void reset() throws IOException {
        succeed(client, "CONFIG", "SET", "maxmemory", "0", "maxmemory-policy", "noeviction");
        succeed(client, "FLUSHALL");
        succeed(client, "ACL", "DELUSER", "user");
    }

    private static long number(String... command) throws IOException {
        return Long.parseLong(client.text(command));
    }

    private static void assertError(String start, Reply reply) {
        assertTrue(reply instanceof Reply.Error(String error) && error.startsWith(start), reply::toString);
    }

    private static String[] script(String evalCommand, String[] command) {
        return Stream.concat(
                        Stream.of(evalCommand, "return redis.call(unpack(ARGV))", "1", command[1]), Stream.of(command))
                .toArray(String[]::new);
    }

    private static List<String> contentAt(int port) throws IOException {
        try (TestClient other = new TestClient(port)) {
            return contentOfAll(other, "");
        }
    }

    @Test
    void clientsFindTheModules() throws IOException {
        Reply modules = client.call("MODULE", "LIST");
        assertEquals(
                List.of("ReJSON", "bf", "search", "timeseries", "vectorset"),
                modules.elements().stream()
                        .map(module -> String.valueOf(module.elements().get(1).text()))
                        .sorted()
                        .toList());
        assertEquals(modules, client.call("HELLO").elements().getLast());
        String info = client.text("INFO");
        assertTrue(info.contains("\r\nmodule:name=ReJSON,ver=8") && info.contains("\r\nmodule:name=bf,ver=8"), info);
        server.awaitLog("* Module /opt/redis/rejson.so is not needed");
        createAll(client, "");
        String report = Tools.expect(0, "keys: 10", new CheckCommand(), "--source", "127.0.0.1:" + server.port());
        assertFalse(report.contains("module"), report);
    }

    @ParameterizedTest
    @EnumSource
    void keyCommandsMakeIndependentCopies(Sample sample) throws IOException {
        sample.create(client, "k");
        List<String> before = sample.content(client, "k");
        assertEquals(1, number("COPY", "k", "copy"));
        byte[] payload =
                ByteText.bytes(Objects.requireNonNull(client.call("DUMP", "k").byteText()));
        assertEquals(
                "OK",
                client.call(ByteText.bytes("RESTORE"), ByteText.bytes("restored"), ByteText.bytes("0"), payload)
                        .text());
        succeed(client, sample.write("k", 2));
        succeed(client, "RENAME", "k", "renamed");

        assertNotEquals(before, sample.content(client, "renamed"));
        assertEquals(before, sample.content(client, "copy"));
        assertEquals(before, sample.content(client, "restored"));
        assertEquals(sample.type, client.text("TYPE", "restored"));
        client.text("SET", "text", "v");
        assertEquals(
                3,
                client.call("SCAN", "0", "COUNT", "1000", "TYPE", sample.type)
                        .elements()
                        .getLast()
                        .elements()
                        .size());
        assertError("WRONGTYPE", client.call("GET", "copy"));
        assertTrue(client.call(sample.write("text", 2)).isError());
    }

    @ParameterizedTest
    @EnumSource
    void aWriteKeepsTheTtlAndNotifiesSubscribersTrackersAndWatchers(Sample sample) throws IOException {
        sample.create(client, "k");
        succeed(client, "EXPIRE", "k", "1000");
        try (TestClient subscriber = server.connect();
                TestClient tracker = server.connect();
                TestClient watcher = server.connect()) {
            succeed(subscriber, "SUBSCRIBE", "__keyspace@0__:k");
            succeed(tracker, "HELLO", "3");
            succeed(tracker, "CLIENT", "TRACKING", "ON");
            succeed(tracker, sample.read("k"));
            succeed(watcher, "WATCH", "k");

            succeed(client, sample.write("k", 2));

            assertEquals(
                    sample.write("k", 2)[0].toLowerCase(Locale.ROOT),
                    subscriber.read().elements().getLast().text());
            assertEquals(
                    "k",
                    tracker.read().elements().getLast().elements().getFirst().text());
            succeed(watcher, "MULTI");
            assertTrue(watcher.call("EXEC") instanceof Reply.Null);
            assertTrue(number("TTL", "k") > 0);
            succeed(client, "PEXPIRE", "k", "1");
            assertEquals("expired", subscriber.read().elements().getLast().text());
        }
    }

    @ParameterizedTest
    @EnumSource
    void scriptsAndTransactionsHaveTheEffectOfPlainCommands(Sample sample) throws IOException {
        for (String key : List.of("plain", "script", "multi")) {
            sample.create(client, key);
        }
        succeed(client, sample.write("plain", 2));
        succeed(client, script("EVAL", sample.write("script", 2)));
        succeed(client, script("EVAL_RO", sample.read("script")));
        assertError("ERR Write commands are not allowed", client.call(script("EVAL_RO", sample.write("script", 3))));
        succeed(client, "MULTI");
        assertEquals("QUEUED", client.text(sample.write("multi", 2)));
        succeed(client, "EXEC");

        assertEquals(sample.content(client, "plain"), sample.content(client, "script"));
        assertEquals(sample.content(client, "plain"), sample.content(client, "multi"));
    }

    @ParameterizedTest
    @EnumSource
    void aclCategoriesAndKeyPatternsApply(Sample sample) throws IOException {
        createAll(client, "");
        String key = sample.category();
        succeed(client, "ACL", "SETUSER", "user", "reset", "on", "nopass", "~*", "+@" + sample.category());
        try (TestClient user = server.connect()) {
            succeed(user, "AUTH", "user", "any");
            for (Sample other : Sample.values()) {
                assertEquals(
                        other != sample,
                        user.call(other.write(other.category(), 2)).isError(),
                        other.name());
            }
            succeed(client, "ACL", "SETUSER", "user", "-@all", "+@read");
            succeed(user, sample.read(key));
            assertError("NOPERM", user.call(sample.write(key, 3)));
            succeed(client, "ACL", "SETUSER", "user", "+@all", "resetkeys", "%R~" + key);
            succeed(user, sample.read(key));
            assertError("NOPERM", user.call(sample.write(key, 3)));
            assertError("NOPERM", user.call(sample.read("other")));
        }
    }

    @ParameterizedTest
    @EnumSource
    void valuesCountTowardsMaxmemoryAndAreEvicted(Sample sample) throws IOException {
        int keys = 400;
        long empty = Long.parseLong(client.info("memory", "used_memory"));
        for (int i = 0; i < keys; i++) {
            sample.create(client, "k" + i);
        }
        long grown = Long.parseLong(client.info("memory", "used_memory")) - empty;
        long reported = keys * number("MEMORY", "USAGE", "k0");
        assertTrue(grown > reported / 2 && grown < reported * 2, grown + " used, " + reported + " reported");

        succeed(client, "CONFIG", "SET", "maxmemory", Long.toString(empty + grown / 2));
        assertError("OOM", client.call(sample.write("k0", 2)));
        succeed(client, sample.read("k0"));
        succeed(client, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        Eventually.match("the keys left", () -> number("DBSIZE"), left -> left > 0 && left < keys * 3 / 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void theAofRestoresTheValues(String rdbPreamble) throws IOException {
        try (Node node = InProcess.server(
                Maker.VEDETTE, directory, DEBUG, NO_SAVE, "appendonly yes", "aof-use-rdb-preamble " + rdbPreamble)) {
            List<String> content;
            try (TestClient writer = node.connect()) {
                createAll(writer, "");
                changeAll(writer, "", 2);
                succeed(writer, "BGREWRITEAOF");
                changeAll(writer, "", 200);
                node.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
                assertEquals("ok", node.info("persistence", "aof_last_bgrewrite_status"));
                content = contentOfAll(writer, "");
            }
            node.signal("TERM");
            node.awaitExit();
            Tools.expect(0, "", new CheckCommand(), node.file("appendonlydir"));
            node.start();
            node.awaitServing();
            assertEquals(content, contentAt(node.port()));
        }
    }

    @Test
    void aReplicaEqualsItsMasterAndTheComparisonFindsADifference() throws IOException {
        createAll(client, "");
        // The comparison reads values of over 1 MiB in another way.
        succeed(client, "BF.RESERVE", "large", "0.001", "1000000");
        try (Node replica = InProcess.server(Maker.VEDETTE, directory, DEBUG, NO_SAVE, "replica-read-only no")) {
            replica.follow(server);
            changeAll(client, "", 2);
            replica.awaitUp();
            changeAll(client, "", 200);
            replica.awaitSynced(server);
            assertEquals(contentOfAll(client, ""), contentAt(replica.port()));
            assertEquals("0", replica.info("stats", "unexpected_error_replies"));
            Tools.expect(0, "", new CheckCommand(), "--replicas", "127.0.0.1:" + server.port());

            try (TestClient local = replica.connect()) {
                changeAll(local, "", 400);
                succeed(local, "BF.ADD", "large", "item");
            }
            Tools.expect(1, "11 different", new CheckCommand(), "--replicas", "127.0.0.1:" + server.port());
        }
    }

    @Test
    void aBackupIsCheckedConvertedAndRestored() throws IOException {
        createAll(client, "");
        changeAll(client, "", 2);
        List<String> content = contentOfAll(client, "");
        Path backup = directory.resolve("backup.rdb");
        Path converted = directory.resolve("converted.rdb");
        Tools.expect(0, "", new BackupCommand(), "-p", server.port(), backup);
        Tools.expect(0, "", new CheckCommand(), backup);
        Tools.expect(0, "Wrote 10 keys", new ConvertCommand(), "--to", "redis-8.8", backup, converted);
        changeAll(client, "", 200);

        Tools.expect(
                0,
                "",
                new RestoreCommand(),
                converted,
                "--yes",
                "--allow-memory-only",
                "--backup-dir",
                directory,
                "-p",
                server.port());
        assertEquals(content, contentOfAll(client, ""));
        Tools.expect(0, "", new RestoreCommand(), backup, "--dir", directory.resolve("data"));
        try (Servers servers = InProcess.servers(directory)) {
            assertEquals(
                    content,
                    contentAt(servers.start(Maker.VEDETTE, DEBUG, "dir " + directory.resolve("data"))
                            .port()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--scan=false", "--scan"})
    void anImportCopiesTheValues(String method) throws IOException {
        createAll(client, "");
        changeAll(client, "", 2);
        try (Node target = InProcess.server(Maker.VEDETTE, directory, DEBUG, NO_SAVE)) {
            Tools.expect(0, "", new ImportCommand(), target.address(), "--from", server.address(), method);
            assertEquals(contentOfAll(client, ""), contentAt(target.port()));
        }
    }

    @Test
    void valuesMoveWithTheirSlot() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(2);
            cluster.expect(0, "Created", "create", "--replicas", 0, nodes);
            // The tag "a" is in the second shard.
            try (TestClient source = nodes.getLast().connect();
                    TestClient target = nodes.getFirst().connect()) {
                createAll(source, "{a}");
                changeAll(source, "{a}", 2);
                List<String> content = contentOfAll(source, "{a}");
                for (Sample sample : Sample.values()) {
                    assertError("MOVED", target.call(sample.read("{a}" + sample.category())));
                }
                cluster.expect(0, "Removed the shard", "remove-shard", nodes.getFirst(), nodes.getLast());
                assertEquals(content, contentOfAll(target, "{a}"));
            }
        }
    }

    @Test
    void theTestLibraryKeepsAcknowledgedWritesThroughAQuorumFailover() throws IOException {
        VedetteOptions options = new VedetteOptions()
                .setReplicas(2)
                .setSentinels(3)
                .setWriteQuorum(true)
                .addServerConfig(DEBUG);
        try (VedetteDeployment redis = InProcess.deployment(options)) {
            List<String> content;
            try (TestClient writer = new TestClient(redis.master().port())) {
                createAll(writer, "");
                changeAll(writer, "", 2);
                content = contentOfAll(writer, "");
            }
            redis.master().kill();
            assertEquals(content, contentAt(redis.awaitFailover().port()));
        }
    }
}
