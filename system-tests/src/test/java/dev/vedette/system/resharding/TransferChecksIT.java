package dev.vedette.system.resharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.inprocess.Tools;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.backup.BackupCommand;
import dev.vedette.tools.cluster.ClusterCommand;
import dev.vedette.tools.transfer.ImportCommand;
import dev.vedette.tools.transfer.RestoreCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The Check and Keep steps of a transfer, and its durability, on targets that are old, restricted or nearly full. */
class TransferChecksIT {

    private static final String PUT_BACK = "To put the previous data back, run: vedette ";
    private static final String WAIVER = "--allow-incomplete";
    private static final String MEMORY_ONLY = "--allow-memory-only";
    private static final String LIBRARY = "#!lua name=lib\nredis.register_function('one', function() return 1 end)";

    private final Path directory;
    private final Servers servers;
    private final Servers embedded;

    TransferChecksIT(@TempDir Path directory) {
        this.directory = directory;
        this.servers = new Servers(directory);
        this.embedded = InProcess.servers(directory.resolve("embedded"));
    }

    @AfterEach
    void stopServers() throws IOException {
        try (embedded) {
            servers.close();
        }
    }

    @Test
    void aDryRunReportsAllProblemsAtOnce() throws IOException {
        Node source = servers.start(Maker.VEDETTE);
        send(source, "SETRANGE large 3000000 x", "HSET h f v", "HEXPIRE h 9999 FIELDS 1 f", "JSON.SET j $ 1");
        send(source, "SELECT 9", "SET k v");
        Node target = servers.start(Maker.REDIS, "databases 2", "maxmemory 2mb", "proto-max-bulk-len 1mb");
        send(target, "SET old 1", "CONFIG SET min-replicas-to-write 1");

        String output = restore(4, dump(source), "-p", target.port(), "--dry-run");

        assertContains(output, "field TTL", "ReJSON-RL", "database 9", "maxmemory", "proto-max-bulk-len", "NOREPLICAS");
        assertContains(output, "no persistence", "Target: unchanged.");
        assertEquals("1", send(target, "GET old"));
    }

    @Test
    void aRestrictedUserGetsABackupThatThePrintedCommandPutsBack() throws IOException {
        Node source = servers.start(Maker.REDIS);
        send(source, "DEBUG POPULATE 500 app", "SET other 1");
        Node target = servers.start(Maker.REDIS, "user app on >s3cret ~app:* +@all -@admin");
        send(target, "HSET app:h f v", "PEXPIREAT app:h 4000000000000", "SELECT 2", "XADD app:s * f v", "SET app:n 7");
        TestClient.text(target.port(), "FUNCTION", "LOAD", LIBRARY);
        String before = send(target, "DEBUG DIGEST");
        Object[] arguments = {dump(source), "-p", target.port(), "--yes", "--user", "app", "-a", "s3cret"};

        String refused = restore(4, arguments);
        assertContains(refused, "other", "NOPERM");
        send(source, "DEL other", "SAVE");
        assertContains(restore(4, arguments), "cannot save the data", WAIVER, "Target: unchanged.");
        assertEquals(before, send(target, "DEBUG DIGEST"));
        String output = restore(0, waived(arguments));

        assertContains(output, "SCAN and DUMP", "Staging in database 15", "not saved to disk");
        assertFalse((refused + output).contains("s3cret"), refused + output);
        assertEquals(send(source, "DEBUG DIGEST"), send(target, "DEBUG DIGEST"));
        putBack(output).env("REDISCLI_AUTH", "s3cret").output();
        assertEquals(before, send(target, "DEBUG DIGEST"));
        assertEquals("1", send(target, "FCALL one 0"));
    }

    @Test
    void theResultSurvivesACrashOfATargetWithoutConfig() throws IOException {
        Node source = servers.start(Maker.REDIS);
        send(source, "DEBUG POPULATE 500");
        for (Maker maker : Maker.values()) {
            for (String persistence : new String[] {"save 3600 1", "appendonly yes"}) {
                Node target = servers.start(maker, persistence, "rename-command CONFIG \"\"");
                send(target, "SET old 1");

                assertContains(restore(0, dump(source), "-p", target.port(), "--yes"), "data, saved to disk");

                target.signal("KILL");
                target.start();
                Eventually.equal("the keys after the crash", "500", () -> send(target, "DBSIZE"));
            }
        }
    }

    @Test
    void aTargetThatRefusesToSaveNeedsTheWaiver() throws IOException {
        Node source = servers.start(Maker.REDIS);
        send(source, "SET k v");
        for (String persistence : new String[] {"save 3600 1", "appendonly yes"}) {
            Node target = servers.start(Maker.REDIS, persistence, "user app on >s3cret ~* +@all -@admin");
            Object[] arguments = {dump(source), "-p", target.port(), "--yes", "--user", "app", "-a", "s3cret"};
            assertContains(restore(4, arguments), "a crash could lose", WAIVER);
            assertEquals("0", send(target, "DBSIZE"));
            assertContains(restore(0, waived(arguments)), "not saved to disk", "To save the data once");
            assertEquals("v", send(target, "GET k"));
        }
    }

    @Test
    void aTargetWithoutPersistenceNeedsAnOptionUnlessTheSourceIsACacheToo() throws IOException {
        Node source = servers.start(Maker.REDIS);
        send(source, "SET k new");
        Node target = oneShard();
        send(target, "SET k old");
        String refusal = "a restart of " + address(target) + " would lose the data";
        Object[] file = {dump(source), "-p", target.port(), "--yes"};
        Object[] live = {address(target), "--from", address(source), "--replace", "--spool-dir", directory};

        assertContains(runExactly(4, new RestoreCommand(), file), refusal, MEMORY_ONLY);
        assertContains(runExactly(4, new ClusterCommand(), "restore", address(target), file[0], "--merge"), refusal);
        TestClient.text(source.port(), "CONFIG", "SET", "save", "3600 1");
        assertContains(runExactly(4, new ImportCommand(), live), refusal);
        TestClient.text(source.port(), "CONFIG", "SET", "save", "");
        send(source, "ACL SETUSER default -config");
        assertContains(runExactly(4, new ImportCommand(), live), refusal);
        assertEquals("old", send(target, "GET k"));

        send(source, "ACL SETUSER default +config");
        putBack(runExactly(0, new ImportCommand(), live)).output();
        assertEquals("old", send(target, "GET k"));
        assertContains(restore(0, file), "in memory only");
        assertContains(runExactly(0, new RestoreCommand(), waived(file)), "in memory only");
        assertEquals("new", send(target, "GET k"));
    }

    @Test
    void aReplicaThatCannotBeSavedNeedsTheWaiver() throws IOException {
        Node target = servers.start(Maker.REDIS, "repl-diskless-sync-delay 0");
        send(target, "SET k v");
        Object[] arguments = {dump(target), "-p", target.port(), "--yes", "--no-backup"};
        Node replica = servers.start(Maker.REDIS, "save 3600 1", "replicaof 127.0.0.1 " + target.port());
        replica.awaitUp();

        // A refusal of SAVE shows only in the Verify step.
        send(replica, "ACL SETUSER default -bgsave -save");
        assertContains(restore(3, arguments), "could not be saved on the replica", WAIVER);
        send(replica, "ACL SETUSER default -info");
        assertContains(restore(4, arguments), "cannot save the data on the replica", WAIVER);
        assertContains(restore(0, waived(arguments)), "not saved to disk on the replica");
    }

    @Test
    void theMasterConfirmsTheFsyncOfAReplicaThatCannotBeQueried() throws IOException {
        Node target = embedded.start(Maker.VEDETTE, "appendonly yes", "repl-diskless-sync-delay 0");
        send(target, "SET k v");
        Object[] arguments = {dump(target), "-p", target.port(), "--yes", "--no-backup"};
        Node replica = embedded.start(Maker.VEDETTE, "appendonly yes", "replicaof 127.0.0.1 " + target.port());
        replica.awaitSynced(target);
        replica.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
        send(replica, "ACL SETUSER default -info");

        assertContains(restore(0, arguments), "Target: has the source's data, saved to disk.");
        assertEquals("OK", send(replica, "CONFIG SET appendonly no"));
        assertContains(restore(3, arguments), "could not be saved on the replica", WAIVER);
    }

    @Test
    void dataThatNoBackupCanHoldIsNeverReplacedByDefault() throws IOException {
        Node source = servers.start(Maker.REDIS);
        send(source, "SET k v");
        Node target = servers.start(Maker.REDIS, "user app on >s3cret ~* +@all -psync -sync -function|list");
        TestClient.text(target.port(), "FUNCTION", "LOAD", LIBRARY);
        Object[] arguments = {dump(source), "-p", target.port(), "--yes", "--user", "app", "-a", "s3cret"};
        assertContains(restore(4, arguments), "function|list", WAIVER);
        assertEquals("1", send(target, "FCALL one 0"));

        Path file = directory.resolve("backup.rdb");
        Object[] backup = {file, "--scan", "-p", target.port(), "--user", "app", "-a", "s3cret"};
        Tools.expect(4, "any function libraries are omitted", new BackupCommand(), backup);
        assertFalse(Files.exists(file));
        Tools.expect(0, "any function libraries are omitted", new BackupCommand(), waived(backup));
    }

    @Test
    void anUnmarkedDumpOfOneShardReplacesAClusterOnlyOnRequest() throws IOException {
        Node target = oneShard();
        Node source = servers.start(Maker.REDIS);
        for (int i = 0; i < 200; i++) {
            send(Integer.parseInt(send(target, "CLUSTER KEYSLOT k" + i)) < 8192 ? source : target, "SET k" + i + " v");
        }
        Path file = dump(source);
        String before = send(target, "DEBUG DIGEST");

        assertContains(restore(4, file, "-p", target.port(), "--yes"), "looks like the backup of one shard");
        String merged = run(0, new ClusterCommand(), "restore", address(target), file, "--merge");
        assertEquals("200", send(target, "DBSIZE"));
        restore(0, file, "-p", target.port(), "--yes", "--allow-partial");
        assertEquals(send(source, "DBSIZE"), send(target, "DBSIZE"));
        putBack(merged).output();
        assertEquals(before, send(target, "DEBUG DIGEST"));
    }

    @Test
    void theDryRunOfAnExportFindsDataThatTheTargetCannotHold() throws IOException {
        Node source = oneShard();
        send(source, "HSET h f v", "HEXPIRE h 9999 FIELDS 1 f", "SETRANGE large 3000000 x");
        Node target = servers.start(Maker.REDIS, "maxmemory 2mb", "maxmemory-policy allkeys-lru");

        String output = run(
                4,
                new ClusterCommand(),
                "export",
                address(source),
                "--to",
                address(target),
                "--dry-run",
                "--spool-dir",
                directory);

        assertContains(output, "2 problems", "field TTL", "allkeys-lru");
        assertEquals("0", send(target, "DBSIZE"));
    }

    @Test
    void aStoppedServerHasADryRunAndAPutBackCommand() throws IOException {
        Node source = servers.start(Maker.REDIS);
        send(source, "SET new 1");
        Path missing = directory.resolve("missing");
        restore(0, dump(source), "--dir", missing, "--dry-run");
        assertFalse(Files.exists(missing));

        Node target = servers.start(Maker.VEDETTE, "appendonly yes");
        send(target, "SET old saved", "SAVE", "SET old appended");
        target.signal("KILL");
        putBack(restore(0, dump(source), "--dir", target.file(""))).output();
        target.start();
        Eventually.equal("the previous value", "appended", () -> send(target, "GET old"));
    }

    @Test
    void onlyATransferThatFlushesNeedsBgsave() throws IOException {
        Node source = servers.start(Maker.REDIS);
        send(source, "SET k v");
        Node target = oneShard();
        TestClient.text(target.port(), "CONFIG", "SET", "save", "3600 1");
        send(target, "ACL SETUSER default -bgsave");

        assertContains(restore(4, dump(source), "-p", target.port(), "--yes"), "allow BGSAVE");
        assertContains(run(0, new ClusterCommand(), "restore", address(target), dump(source)), "data, saved to disk");
    }

    @Test
    void anExportToAnUnreadableTargetNeedsPsync() throws IOException {
        Node source = oneShard();
        send(source, "CONFIG SET repl-diskless-sync-delay 0", "SET k v EX 9999", "HSET h f v");
        TestClient.text(source.port(), "FUNCTION", "LOAD", LIBRARY);
        Node target = servers.start(Maker.REDIS, "repl-diskless-sync-delay 0");
        Object[] export = {"export", address(source), "--to", address(target), "--spool-dir", directory};

        send(target, "ACL SETUSER default -@read -psync");
        assertContains(run(4, new ClusterCommand(), export), "cannot verify the copy");
        send(target, "ACL SETUSER default +psync");
        assertContains(run(0, new ClusterCommand(), export), "a snapshot of the target", "Compared 2 keys");
    }

    @Test
    void aWriteOnlyTargetIsCountedOnlyOnRequest() throws IOException {
        Node source = oneShard();
        send(source, "CONFIG SET repl-diskless-sync-delay 0", "SET k v EX 9999", "HSET h f v");
        Node target = servers.start(Maker.REDIS);
        send(target, "ACL SETUSER default -@read -psync +dbsize");
        Object[] export = {"export", address(source), "--to", address(target), "--spool-dir", directory, "--compare"};

        assertContains(run(4, new ClusterCommand(), waived(export)), "cannot verify the copy");
        Object[] plain = Arrays.copyOf(export, export.length - 1);
        assertContains(run(4, new ClusterCommand(), plain), "only the numbers of keys", WAIVER);
        assertContains(run(0, new ClusterCommand(), waived(plain)), "Counted 2 keys", "Its data was NOT COMPARED");
    }

    @Test
    void anImportNamesTheSearchIndexesThatItDoesNotCopy() throws IOException {
        // The two numbers in the reply to TIME stand for index names.
        Node source = servers.start(Maker.REDIS, "rename-command TIME FT._LIST");
        Object[] dryRun = {
            "import", address(oneShard()), "--from", address(source), "--spool-dir", directory, "--dry-run"
        };
        String warning = "search indexes are not copied: \"";

        assertContains(run(4, new ClusterCommand(), dryRun), warning, WAIVER);
        String output = run(0, new ClusterCommand(), waived(Arrays.copyOf(dryRun, dryRun.length - 1)));
        assertContains(output.substring(output.lastIndexOf("Target: ")), warning);

        send(source, "ACL SETUSER default -time");
        assertContains(run(4, new ClusterCommand(), dryRun), "refuses FT._LIST");
    }

    @Test
    void anImportIsRefusedIfAnIndexOrAliasWouldBeMissing() throws IOException {
        Node source = embedded.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
        Node target = embedded.start(Maker.VEDETTE);
        Object[] arguments = {address(target), "--from", address(source), "--spool-dir", directory};
        // INFO proves that there is no index.
        send(source, "ACL SETUSER default -ft._list");
        run(0, new ImportCommand(), arguments);

        send(source, "SET k v", "FT.CREATE users SCHEMA name TEXT", "FT.ALIASADD people users");
        assertContains(run(4, new ImportCommand(), arguments), "refuses FT._LIST", WAIVER);
        send(source, "ACL SETUSER default +@all");
        send(target, "FT.CREATE users SCHEMA n NUMERIC", "FT.CREATE other SCHEMA n TAG", "FT.ALIASADD people other");
        assertContains(run(4, new ImportCommand(), arguments), "its own index", "its own alias");
        assertEquals("0", send(target, "DBSIZE"));
    }

    @Test
    void aTransferSucceedsOnlyOnceItsIndexesAreBuilt() throws IOException {
        Node source = embedded.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
        // The keys take 4 MB, and so does each of the index's five attributes.
        String fill = "for i = 1, 2000 do redis.call('HSET', i, 'v', string.rep(string.format('%04d', i), 512)) end";
        TestClient.text(source.port(), "EVAL", fill, "0");
        String attribute = " v AS %s VECTOR FLAT 6 TYPE FLOAT32 DIM 512 DISTANCE_METRIC L2";
        String schema =
                Stream.of("a", "b", "c", "d", "e").map(attribute::formatted).collect(Collectors.joining());
        assertEquals("OK", send(source, "FT.CREATE wide SCHEMA" + schema));
        Node target = embedded.start(Maker.VEDETTE);
        long limit = Long.parseLong(target.info("memory", "used_memory")) + 12_000_000;
        Object[] live = {
            address(target), "--from", address(source), "--replace", "--no-backup", "--spool-dir", directory
        };
        Object[] file = {dump(source), "-p", target.port(), "--yes", "--no-backup"};

        send(target, "CONFIG SET maxmemory " + limit);
        Object[] fenced = Stream.concat(Stream.of(live), Stream.of("--fence")).toArray();
        String output = run(3, new ImportCommand(), fenced);
        assertContains(output, "cannot build it: OOM", WAIVER);
        assertFalse(output.contains("[4/5]"), output);
        assertContains(restore(3, file), "cannot build it: OOM", WAIVER);

        send(target, "CONFIG SET maxmemory 0");
        run(0, new ImportCommand(), live);
        Map<String, String> info = TestClient.fields(target.port(), "FT.INFO", "wide");
        assertEquals("0", info.get("indexing"));
        assertEquals("2000", info.get("num_docs"));
    }

    private static Object[] waived(Object[] arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of(WAIVER)).toArray();
    }

    private Node oneShard() throws IOException {
        Node node = servers.start(Maker.VEDETTE, "cluster-enabled yes", "cluster-port " + Ports.reserve());
        Eventually.equal("the slots", "OK", () -> send(node, "CLUSTER ADDSLOTSRANGE 0 16383"));
        Eventually.equal("a write", "0", () -> send(node, "DEL k"));
        return node;
    }

    private String restore(int status, Object... arguments) {
        return run(status, new RestoreCommand(), arguments);
    }

    /** Accepts a target without persistence, as the fixtures' servers are by default. */
    private String run(int status, Object command, Object... arguments) {
        return runExactly(
                status,
                command,
                Stream.concat(Stream.of(arguments), Stream.of(MEMORY_ONLY)).toArray());
    }

    private String runExactly(int status, Object command, Object... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output, true);
        String[] all = Stream.concat(Stream.of(arguments), Stream.of("--backup-dir", directory.resolve("it's kept")))
                .map(String::valueOf)
                .toArray(String[]::new);
        assertEquals(status, new CommandLine(command).setOut(out).setErr(out).execute(all), output::toString);
        return output.toString();
    }

    private static Program putBack(String output) {
        String last = output.lines().toList().getLast();
        assertTrue(last.startsWith(PUT_BACK), output);
        return Program.of("sh", "-c", "\"$0\" " + last.substring(PUT_BACK.length()), Checkout.bin("vedette"));
    }

    private static Path dump(Node node) throws IOException {
        send(node, "SAVE");
        return node.file("dump.rdb");
    }

    private static String address(Node node) {
        return "127.0.0.1:" + node.port();
    }

    /** Sends the commands on one connection, and returns the last reply. */
    private static String send(Node node, String... commands) throws IOException {
        try (TestClient client = node.connect()) {
            String reply = "";
            for (String command : commands) {
                reply = client.text(command.split(" ", -1));
            }
            return reply;
        }
    }

    private static void assertContains(String output, String... texts) {
        Stream.of(texts).forEach(text -> assertTrue(output.contains(text), () -> "no '" + text + "' in:\n" + output));
    }
}
