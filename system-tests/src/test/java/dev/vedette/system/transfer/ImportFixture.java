package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.info.InfoFields;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Servers and helpers for the tests of {@code vedette import}. */
abstract class ImportFixture {

    @TempDir
    Path directory;

    Deployment sources;
    Deployment targets;

    @BeforeEach
    void open() {
        sources = InProcess.deployment(directory.resolve("sources")).withMaker(Maker.REDIS);
        targets = InProcess.deployment(directory.resolve("targets"));
    }

    @AfterEach
    void close() {
        sources.kill();
        targets.kill();
    }

    /** Runs an import, and the action at the line with this start. The tool waits for the action, or keeps following if it is in sync. */
    ToolRun runImport(int status, String lineStart, ToolRun.Listener action, Object... arguments) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        ToolRun tool = new ToolRun(false, (run, line) -> {
            if (line.startsWith(lineStart)) {
                var _ = done.completeAsync(() -> act(action, run, line), Thread.ofPlatform()::start);
                if (!line.startsWith(ToolRun.IN_SYNC)) {
                    done.join();
                }
            }
        });
        tool.expect(status, "import", List.of(arguments), "--spool-dir", directory, "--backup-dir", directory);
        assertTrue(tool.printed(lineStart) && done.join(), tool::output);
        return tool;
    }

    private static boolean act(ToolRun.Listener action, ToolRun run, String line) {
        try (Closeable _ = () -> ToolRun.FINISH.printed(run, line)) {
            action.printed(run, line);
            return true;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    ToolRun runImport(int status, Object... arguments) {
        return runImport(status, "[1/5]", (_, _) -> {}, arguments);
    }

    static ToolRun process(int status, Object... arguments) {
        return new ToolRun(true, ToolRun.FINISH).expect(status, arguments);
    }

    /** Runs commands, separated by semicolons, which must succeed. */
    static void send(Node node, String commands) throws IOException {
        List<String> all = List.of(commands.split(";", -1));
        assertEquals(all.size(), Side.of(node).write(all), commands);
    }

    /** Returns how often the node has run the command. */
    static long calls(Node node, String command) {
        String statistics = TestClient.info(node.port(), "commandstats").getOrDefault("cmdstat_" + command, "");
        return InfoFields.whole(InfoFields.parts(statistics).getOrDefault("calls", ""), 0);
    }

    static String query(Node node, String command) {
        return TestClient.text(node.port(), command.split(" ", -1));
    }

    /** Runs a Lua statement for each {@code i} from 1 to the count. */
    static void repeat(Node node, int count, String statement) {
        String script = "for i = 1, " + count + " do " + statement + " end return 'OK'";
        assertEquals("OK", TestClient.text(node.port(), "EVAL", script, "0"));
    }

    static void assertCopied(Node source, Node target) throws IOException {
        Side.of(source).contents().assertHeldBy(Side.of(target), "the copy differs");
    }

    static void awaitCopied(Node source, Node target) {
        Eventually.holds("the target follows", () -> assertCopied(source, target));
    }

    static void assertPrinted(ToolRun tool, String text) {
        assertTrue(tool.output().contains(text), tool::output);
    }
}
