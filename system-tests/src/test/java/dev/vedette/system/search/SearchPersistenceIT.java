package dev.vedette.system.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.inprocess.Tools;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.backup.BackupCommand;
import dev.vedette.tools.check.CheckCommand;
import dev.vedette.tools.cluster.ClusterCommand;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.convert.ConvertCommand;
import dev.vedette.tools.transfer.RestoreCommand;
import dev.vedette.wire.rdb.DefinitionRecord;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.RdbWriter;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Index definitions in files, in the tools, and towards servers that cannot hold them. */
class SearchPersistenceIT {

    private static final String CREATE = "FT.CREATE users PREFIX 1 user: SCHEMA name TEXT";
    private static final String INDEX = "the search index \"users\"";

    private final Path directory;
    private final Servers servers;

    SearchPersistenceIT(@TempDir Path directory) {
        this.directory = directory;
        this.servers = InProcess.servers(directory);
    }

    @AfterEach
    void stopServers() throws IOException {
        servers.close();
    }

    @Test
    void everyKindOfReloadKeepsTheIndexes() throws IOException {
        Node server = indexed("appendonly yes", "aof-use-rdb-preamble no");
        send(server, "SELECT 3", "SET other 1", "DEBUG RELOAD");
        assertFinds(1, server);

        send(server, "DEL user:1", "FT.CREATE later SCHEMA n NUMERIC", "DEBUG RELOAD NOSAVE NOFLUSH MERGE");
        assertFinds(1, server);
        assertEquals(List.of("later", "users"), indexes(server));

        send(server, "BGREWRITEAOF");
        server.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
        send(server, "HSET user:2 name ada", "DEBUG LOADAOF");
        assertFinds(2, server);
    }

    @Test
    void anInvalidDefinitionIsRefusedUntilAConversionSkipsIt() throws IOException {
        Node server = servers.start(Maker.VEDETTE, "enable-debug-command yes");
        Path newer = server.file("dump.rdb");
        try (OutputStream file = Files.newOutputStream(newer)) {
            RdbWriter dump = new RdbWriter(file::write, true, true);
            dump.header(RdbVersion.BASELINE);
            DefinitionRecord.write(
                    dump,
                    List.of(
                            ByteText.bytes(List.of("FT.CREATE", "newer", "SCHEMA", "f", "NOVEL")),
                            ByteText.bytes(List.of(CREATE.split(" ", -1))),
                            ByteText.bytes(List.of("FT.ALIASADD", "latest", "newer"))));
            dump.end();
        }
        String named = "the search index \"newer\"";
        try (TestClient client = server.connect()) {
            assertTrue(client.call("DEBUG", "RELOAD", "NOSAVE").isError());
        }
        server.awaitLog(named);

        Path converted = directory.resolve("converted.rdb");
        Tools.expect(1, named, new CheckCommand(), newer);
        Tools.expect(4, "UNSUPPORTED: " + named, new ConvertCommand(), "--to", "vedette", newer, converted);
        Tools.expect(
                0,
                "SKIPPED: " + named,
                new ConvertCommand(),
                "--to",
                "vedette",
                "--skip-unsupported",
                newer,
                converted);
        Files.write(newer, Files.readAllBytes(converted));
        send(server, "DEBUG RELOAD NOSAVE");
        assertEquals(List.of("users"), indexes(server));
    }

    @Test
    void aReplicaWithoutSearchIsStoppedAndRefusedUntilTheIndexIsDropped() throws IOException {
        Node master = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
        Node redis = servers.start(Maker.REDIS);
        redis.follow(master);
        redis.awaitSynced(master);

        send(master, CREATE, "HSET user:1 name ada");
        master.awaitLog("cannot apply FT.CREATE, which needs Vedette with search");
        master.awaitLog("cannot load the dataset: " + INDEX);

        send(master, "FT.DROPINDEX users");
        Eventually.equal("the key", "ada", () -> TestClient.text(redis.port(), "HGET", "user:1", "name"));
    }

    @Test
    void fileToolsKeepTheRecordUnlessTheyConvertForRedis() throws IOException {
        Path backup = directory.resolve("backup.rdb");
        Tools.expect(0, "1 key", new BackupCommand(), "-p", indexed().port(), backup);
        Tools.expect(0, "1 key", new CheckCommand(), backup);

        Path forRedis = directory.resolve("redis.rdb");
        Tools.expect(4, "UNSUPPORTED: " + INDEX, new ConvertCommand(), "--to", "redis-8.8", backup, forRedis);
        Tools.expect(
                0,
                "SKIPPED: " + INDEX,
                new ConvertCommand(),
                "--to",
                "redis-8.8",
                "--skip-unsupported",
                backup,
                forRedis);
        assertFalse(ByteText.of(Files.readAllBytes(forRedis)).contains("FT.CREATE"));

        Path converted = directory.resolve("vedette.rdb");
        Path data = directory.resolve("data");
        Tools.expect(0, "1 key", new ConvertCommand(), "--to", "vedette", backup, converted);
        Tools.expect(0, "1 key", new RestoreCommand(), converted, "--dir", data);
        assertFinds(1, servers.start(Maker.VEDETTE, "dir " + data));
    }

    @Test
    void aRestoreReplacesTheIndexesAndItsBackupPutsThemBack() throws IOException {
        Node source = indexed();
        send(source, "SAVE");
        Node target = servers.start(Maker.VEDETTE);
        send(target, "FT.CREATE previous SCHEMA n NUMERIC");

        Path kept = directory.resolve("kept");
        Tools.expect(
                0,
                "Restored 1 key",
                new RestoreCommand(),
                source.file("dump.rdb"),
                "-p",
                target.port(),
                "--yes",
                "--allow-memory-only",
                "--backup-dir",
                kept);
        assertFinds(1, target);
        assertEquals(List.of("users"), indexes(target));

        try (Stream<Path> backups = Files.list(kept)) {
            Tools.expect(
                    0,
                    "Restored 0 keys",
                    new RestoreCommand(),
                    backups.findFirst().orElseThrow(),
                    "-p",
                    target.port(),
                    "--yes",
                    "--allow-memory-only",
                    "--no-backup");
        }
        assertEquals(List.of("previous"), indexes(target));
    }

    @Test
    void anImportFollowsTheIndexesAndAnExportNamesThoseThatRedisLacks() throws Exception {
        Node source = indexed("repl-diskless-sync-delay 0");
        send(source, "FT.CREATE dropped SCHEMA n NUMERIC");
        try (Node cluster = Node.server(
                Maker.VEDETTE,
                directory.resolve("cluster"),
                "cluster-enabled yes",
                "cluster-port " + Ports.reserve(),
                "repl-diskless-sync-delay 0")) {
            Eventually.equal(
                    "the slots", "OK", () -> TestClient.text(cluster.port(), "CLUSTER", "ADDSLOTSRANGE", "0", "16383"));
            Eventually.equal("a write", "0", () -> TestClient.text(cluster.port(), "DEL", "k"));

            StringWriter output = new StringWriter();
            CompletableFuture<Consumer<String>> signals = new CompletableFuture<>();
            CommandLine importing = clusterCommand(output);
            Objects.requireNonNull(importing.getSubcommands().get("import"))
                    .<Tool>getCommand()
                    .useSignals(signals::complete);
            CompletableFuture<Integer> status = CompletableFuture.supplyAsync(
                    () -> importing.execute(
                            transfer("import", address(cluster), "--from", address(source), "--follow")),
                    Thread.ofPlatform().daemon()::start);
            Eventually.match("the import", output::toString, text -> text.contains("In sync") || status.isDone());
            assertEquals(List.of("dropped", "users"), indexes(cluster), output::toString);
            send(source, "FT.DROPINDEX dropped", "FT.ALTER users SCHEMA ADD nick TEXT", "HSET user:2 nick ada");
            Eventually.equal("the key", "1", () -> TestClient.text(cluster.port(), "EXISTS", "user:2"));
            signals.get().accept("INT");
            Eventually.equal("the import's end", true, status::isDone);
            assertEquals(0, status.get(), output::toString);
            assertFalse(output.toString().contains("indexes are not copied"), output::toString);
            assertEquals(List.of("users"), indexes(cluster));
            assertFinds(2, cluster);

            Node redis = servers.start(Maker.REDIS);
            StringWriter export = new StringWriter();
            assertEquals(
                    4,
                    clusterCommand(new StringWriter())
                            .execute(transfer("export", address(cluster), "--to", address(redis))));
            assertEquals("0", TestClient.text(redis.port(), "DBSIZE"));
            assertEquals(
                    0,
                    clusterCommand(export)
                            .execute(
                                    transfer("export", address(cluster), "--to", address(redis), "--allow-incomplete")),
                    export::toString);
            String text = export.toString();
            String warning = "not copied: \"users\" (" + address(redis) + " has no FT.* commands)";
            assertTrue(text.substring(0, text.indexOf("[2/5]")).contains(warning), text);
            assertTrue(text.substring(text.lastIndexOf("Target: ")).contains(warning), text);
        }
    }

    private static CommandLine clusterCommand(StringWriter output) {
        PrintWriter out = new PrintWriter(output, true);
        return new CommandLine(new ClusterCommand()).setOut(out).setErr(out);
    }

    private String[] transfer(String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of("--no-backup", "--spool-dir", directory.toString()))
                .toArray(String[]::new);
    }

    private Node indexed(String... config) throws IOException {
        Node server = servers.start(
                Maker.VEDETTE,
                Stream.concat(Stream.of("enable-debug-command yes"), Stream.of(config))
                        .toArray(String[]::new));
        send(server, CREATE, "FT.ALIASADD people users", "HSET user:1 name ada");
        return server;
    }

    /** Searches through the alias. */
    private static void assertFinds(long count, Node server) throws IOException {
        try (TestClient client = server.connect()) {
            assertEquals(
                    new Reply.Array(List.of(new Reply.Int(count))),
                    client.call("FT.SEARCH", "people", "ada", "LIMIT", "0", "0"));
        }
    }

    private static List<String> indexes(Node server) {
        return TestClient.list(server.port(), "FT._LIST").stream().sorted().toList();
    }

    private static String address(Node node) {
        return "127.0.0.1:" + node.port();
    }

    /** Sends the commands on one connection, and asserts that none fails. */
    private static void send(Node server, String... commands) throws IOException {
        try (TestClient client = server.connect()) {
            for (String command : commands) {
                Reply reply = client.call(command.split(" ", -1));
                assertFalse(reply.isError(), () -> command + ": " + reply);
            }
        }
    }
}
