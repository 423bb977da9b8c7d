package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each kind of printed command as printed: through a shell, in another directory, and without vedette on the PATH. */
class PrintedCommandsIT extends TransferFixture {

    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

    /** The working directory of the tools, to which their file arguments are relative. */
    private Path work;

    @BeforeEach
    void createWorkingDirectory() throws IOException {
        work = Files.createDirectory(directory.resolve("it's a \"$dir\""));
        Files.writeString(work.resolve("password"), "\uFEFFteapot\r\n");
    }

    @Test
    void theCommandsOfAnImportWithTlsAndAclUsers() throws Exception {
        Certificates tls = Certificates.in(directory).issue("node");
        Files.copy(tls.authority(), work.resolve("ca"));
        Files.copy(tls.certificate("node"), work.resolve("cert"));
        Files.copy(tls.key("node"), work.resolve("key"));
        int tlsPort = Ports.reserve();
        List<String> config = new ArrayList<>(tls.directives("node"));
        config.addAll(List.of("tls-port " + tlsPort, "repl-diskless-sync-delay 0"));
        Node source = servers.start(Maker.REDIS, config.toArray(String[]::new));
        Node target = oneShard();
        send(source, "SET k new");
        send(target, "SET k old", "ACL SETUSER writer on >teapot ~* &* +@all");
        String refused = vedette(
                "cluster import " + target.address() + " --from 127.0.0.1:" + tlsPort
                        + " --replace --fence --backup-dir . --spool-dir . --user writer --password-file password"
                        + " --from-user reader --from-password-file password --from-tls --from-cacert ca --from-cert cert --from-key key");

        send(source, "ACL SETUSER reader on >teapot ~* &* +@all");
        String imported = follow(refused, ToolRun.TRY_AGAIN);
        assertEquals("new", send(target, "GET k").text());
        assertEquals(0, Side.of(source).write(List.of("SET k later")));
        follow(imported, ToolRun.UNFENCE);
        send(source, "SET k later");
        send(target, "CONFIG SET import-mode yes");
        follow(imported, ToolRun.END_IMPORT_MODE);
        Side.of(target).assertNoImportMode();
        follow(imported, ToolRun.PUT_BACK);
        assertEquals("old", send(target, "GET k").text());
    }

    @Test
    void theCommandThatSaves() throws IOException {
        Node target = servers.start(Maker.REDIS, "save 3600 1", "user app on >teapot ~* +@all -config -bgsave -save");
        send(target, "SET k v", "SAVE", "DEL k");
        Files.copy(target.file("dump.rdb"), work.resolve("dump.rdb"));
        String unsaved = vedette(
                "restore dump.rdb --yes --allow-incomplete --user app --password-file password -p " + target.port());
        send(target, "ACL SETUSER app +bgsave");
        follow(unsaved, "save the data");
        target.awaitInfo("persistence", "rdb_changes_since_last_save", "0");
    }

    @Test
    void theCommandsForFiles() throws IOException {
        String renamed = "*3\r\n$3\r\nPUT\r\n$1\r\nk\r\n$1\r\nv\r\n";
        Files.writeString(work.resolve("redis.conf"), "rename-command SET PUT\naof-load-truncated no\n");
        String restore = "restore log.aof --config redis.conf --dir data";
        for (String command : List.of("check log.aof --config redis.conf", restore)) {
            Path log = Files.writeString(work.resolve("log.aof"), renamed + "garbage\r\n");
            follow(vedette(command), " --fix ");
            assertEquals(renamed, Files.readString(log));
        }

        Node previous = servers.start(Maker.REDIS);
        send(previous, "SET previous 1", "SAVE");
        Path dump = Files.copy(
                previous.file("dump.rdb"),
                Files.createDirectories(work.resolve("data")).resolve("dump.rdb"));
        follow(vedette(restore), ToolRun.PUT_BACK);
        assertTrue(ByteText.of(Files.readAllBytes(dump)).contains("previous"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--replace", "--merge"})
    void anUndoLeavesOtherDatabasesLibrariesAndIndexesAlone(String mode) throws IOException {
        Node source = oneShard();
        send(source, "SET exported 1", "FT.CREATE exported SCHEMA f TAG", "FT.ALIASADD alias exported");
        load(source, 1, "exported", "shared");
        Node target = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
        send(target, "SET previous 1", "FT.CREATE previous SCHEMA f TAG", "SELECT 1", "MSET balance 10 deleted 1");
        load(target, 2, "shared", "own");
        ToolRun export = new ToolRun(false, ToolRun.FINISH)
                .expect(0, "cluster", "export", source.address(), "--to", target.address(), mode, directories());
        send(target, "FT.CREATE later SCHEMA f TAG", "SELECT 1", "SET balance 99", "DEL deleted");
        load(target, 3, "own", "later");
        Contents exported = Side.of(target).contents();

        ToolRun undo = export.follow(ToolRun.PUT_BACK);
        assertEquals(List.of("previous"), TestClient.list(target.port(), "KEYS", "*"));
        assertEquals("99", send(target, "SELECT 1", "GET balance").text());
        assertEquals("1", send(target, "SELECT 1", "DBSIZE").text());
        assertEquals(Set.of("previous", "later"), Set.copyOf(TestClient.list(target.port(), "FT._LIST")));
        assertEquals(3, send(target, "FUNCTION LIST").elements().size());
        assertEquals("2", send(target, "FCALL shared 0").text());
        assertEquals("3", send(target, "FCALL own 0").text());

        undo.follow(ToolRun.PUT_BACK);
        exported.assertHeldBy(Side.of(target), "after undoing the undo");
        send(target, "FT.INFO alias");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--replace", "--merge"})
    void theUndoOfAnImportCoversTheDatabasesThatItWroteOrFlushed(String mode) throws IOException {
        Node source = servers.start(Maker.REDIS, "repl-diskless-sync-delay 0");
        send(source, "SELECT 3", "MSET k imported more 1");
        Node target = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
        send(target, "SET k old", "SELECT 3", "SET k old");
        ToolRun run = new ToolRun(false, ToolRun.FINISH)
                .expect(0, "cluster", "import", target.address(), "--from", source.address(), mode, directories());
        send(target, "SET k later", "SELECT 5", "SET k later");

        run.follow(ToolRun.PUT_BACK);
        assertEquals(
                mode.equals("--merge") ? "later" : "old", send(target, "GET k").text());
        assertEquals("old", send(target, "SELECT 3", "GET k").text());
        assertEquals("1", send(target, "SELECT 3", "DBSIZE").text());
        assertEquals("later", send(target, "SELECT 5", "GET k").text());
    }

    private static void load(Node node, int result, String... libraries) {
        for (String name : libraries) {
            String code = "#!lua name=%1$s\nredis.register_function('%1$s', function() return %2$d end)"
                    .formatted(name, result);
            TestClient.text(node.port(), "FUNCTION", "LOAD", "REPLACE", code);
        }
    }

    private String vedette(String arguments) throws IOException {
        Path relative = work.toRealPath().relativize(Checkout.bin("vedette").toRealPath());
        return Program.shell("cd \"$1\" && \"$2\" " + arguments + " 2>&1", work, relative)
                .in(directory)
                .javaOptions(QUICK_START)
                .run()
                .out();
    }

    /** Runs the command in the last line that contains the text. */
    private String follow(String output, String text) throws IOException {
        String line = output.lines()
                .filter(printed -> printed.contains(text) && printed.contains(", run: "))
                .reduce((_, last) -> last)
                .orElseThrow(() -> new AssertionError(output));
        return Program.shell(line.split(", run: ", 2)[1])
                .in(directory)
                .javaOptions(QUICK_START)
                .output();
    }
}
