package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.info.InfoFields;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The work between a cut-over's fence and its end, and the changes that outdate the comparison before it. */
class ShortOutageIT {

    private static final int KEYS = 2000;
    private static final String FENCE = "[4/5]";
    private static final String REPAIRED = "Repaired";
    private static final String FULL_PASS = "Comparing all keys while";

    private static Path directory;
    private static Deployment servers;
    private static Node redis;
    private static Node vedette;

    private final Map<Node, InfoFields> atFence = new ConcurrentHashMap<>();
    private Node source;
    private Node target;

    @BeforeAll
    static void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        servers = InProcess.deployment(temporary);
        String[] directives = {"appendonly yes", "appendfsync always", "repl-diskless-sync-delay 0"};
        vedette = servers.startClusterNodes(1, directives).getFirst();
        Side.cluster(List.of(vedette), 0).awaitServing();
        redis = servers.withMaker(Maker.REDIS).startServer(directives);
    }

    @BeforeEach
    void importByDefault() {
        select(true);
    }

    @AfterAll
    static void stop() throws IOException {
        servers.close();
    }

    @ParameterizedTest
    @CsvSource({"true, everysec", "true, no", "false, no"})
    void onlyRecentWritesAreReadAndNothingIsRewritten(boolean importing, String policy) {
        select(importing);
        send(target, "CONFIG SET appendfsync " + policy);

        ToolRun run = cutOver(
                0,
                FENCE,
                () -> send(
                        source,
                        "MSET {a}1 x {a}2 y",
                        "RENAME {a}1 {a}3",
                        "DEL key:1",
                        "EVAL redis.call('incr',KEYS[1]) 1 n"));

        assertTrue(run.printed("Comparing 5 recently changed keys"), run.output());
        assertTrue(run.output().contains(", saved to disk"), run.output());
        assertEquals(List.of(5L, 5L), List.of(calls(source, "dump"), calls(target, "dump")));
        for (String command : List.of("scan", "getrange", "psync", "bgrewriteaof", "bgsave", "save")) {
            assertEquals(0, calls(source, command) + calls(target, command), command);
        }
        assertEquals(List.of("appendfsync", policy), TestClient.list(target.port(), "CONFIG", "GET", "appendfsync"));
    }

    @ParameterizedTest
    @CsvSource({
        "true, SET key:7 other, has another value",
        "true, FLUSHALL, is missing",
        "true, XGROUP DESTROY queue g, has another value",
        "false, PEXPIRE key:7 9999999, instead of never",
        "false, SWAPDB 0 1, is missing",
        "false, XREADGROUP GROUP g c STREAMS queue >, has another value"
    })
    void aWriteToTheTargetAfterItsKeyWasComparedIsRepaired(boolean importing, String write, String finding)
            throws IOException {
        select(importing);
        String output = cutOver(0, FENCE, () -> send(target, write)).output();
        assertTrue(output.contains(finding), output);
        for (String read : List.of("GET key:7", "PTTL key:7", "DBSIZE", "XPENDING queue g")) {
            assertEquals(TransferFixture.send(source, read), TransferFixture.send(target, read), read);
        }
    }

    @Test
    void anEarlierDifferenceIsRepairedBeforeTheFence() {
        String output = cutOver(0, ToolRun.IN_SYNC, () -> send(target, "CLIENT KILL TYPE normal", "SET key:7 other"))
                .output();
        assertTrue(output.substring(0, output.indexOf(FENCE)).contains("Copied again: key \"key:7\""), output);
        assertEquals("value:7", TestClient.text(target.port(), "GET", "key:7"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDifferenceThatPersistsCausesNoOutage(boolean tracking) {
        send(target, "ACL SETUSER default " + (tracking ? "+" : "-") + "client|tracking");
        ToolRun run = cutOver(1, ToolRun.IN_SYNC + "|" + REPAIRED, () -> send(target, "SET key:7 other"));
        assertFalse(run.printed(FENCE), run.output());
        assertTrue(run.output().contains("pass --exclude for \"key:7\""), run.output());
    }

    @Test
    void keysThatTheStreamOmitsAreFound() {
        String output = cutOver(0, FENCE, () -> send(source, "DEBUG POPULATE 3 unreplicated"))
                .output();
        assertTrue(output.contains("Repaired 3 keys"), output);
        assertEquals("value:2", TestClient.text(target.port(), "GET", "unreplicated:2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL; SET a 1", "MULTI; SWAPDB 0 1; SWAPDB 0 1; EXEC"})
    void aReplacedCopyIsComparedAgainBeforeTheFence(String commands) {
        ToolRun run = cutOver(0, ToolRun.IN_SYNC, () -> send(source, commands.split("; ", -1)));
        assertTrue(
                run.output().lines().filter(line -> line.startsWith(FULL_PASS)).count() > 1, run.output());
        assertEquals(0, calls(source, "dump"), run.output());
    }

    @Test
    void aTargetWithoutTrackingIsComparedAfterTheFence() {
        select(false);
        send(target, "ACL SETUSER default -client|tracking");
        String output = cutOver(1, FENCE + "|" + REPAIRED, () -> send(target, "SET key:7 other"))
                .output();
        assertTrue(output.contains("outage grows with the data") && output.contains("1 different"), output);
    }

    @Test
    void aLargeKeyThatIsAlwaysWrittenDoesNotPreventTheCutOver() throws IOException {
        try (RunningProgram _ = Program.of(
                        "redis-cli", "-p", source.port(), "-r", -1, "-i", "0.002", "APPEND", "large", "x")
                .in(directory)
                .start()) {
            ToolRun run = cutOver(0, FENCE, () -> {});
            assertEquals(0, calls(source, "dump"), run.output());
            assertEquals(
                    TestClient.text(source.port(), "STRLEN", "large"),
                    TestClient.text(target.port(), "STRLEN", "large"));
        }
    }

    @Test
    void librariesThatTheSourceCannotListAreComparedInASnapshot() throws IOException {
        Node hiding = servers.withMaker(Maker.REDIS)
                .startServer("rename-command FUNCTION hidden", "repl-diskless-sync-delay 0");
        Node empty = servers.withMaker(Maker.VEDETTE).startServer();
        TestClient.text(hiding.port(), "hidden", "LOAD", "#!lua name=l\nredis.register_function('f', function() end)");
        ToolRun run = new ToolRun(false, ToolRun.FINISH)
                .expect(
                        0,
                        "cluster",
                        "import",
                        empty.address(),
                        "--from",
                        hiding.address(),
                        "--no-backup",
                        "--spool-dir",
                        directory);
        assertTrue(run.printed("Comparing the target with a second snapshot"), run.output());
    }

    private void select(boolean importing) {
        source = importing ? redis : vedette;
        target = importing ? vedette : redis;
        for (Node node : List.of(source, target)) {
            send(
                    node,
                    "ACL SETUSER default +@all",
                    "CONFIG SET min-replicas-to-write 0 appendfsync always",
                    "FLUSHALL");
        }
        send(
                source,
                "DEBUG POPULATE " + KEYS,
                "SETRANGE large 3000000 x",
                "XADD queue 1-1 f v",
                "XGROUP CREATE queue g 0");
    }

    /** Runs the action at each line with one of the starts, which "|" separates. {@link #calls} counts from the fence on. */
    private ToolRun cutOver(int status, String lineStarts, Runnable action) {
        List<String> route = source.equals(redis)
                ? List.of("import", target.address(), "--from", source.address())
                : List.of("export", source.address(), "--to", target.address());
        ToolRun tool = new ToolRun(false, (run, line) -> {
            if (line.startsWith(FENCE)) {
                List.of(source, target).forEach(node -> atFence.put(node, statistics(node)));
            }
            if (Stream.of(lineStarts.split("\\|")).anyMatch(line::startsWith)) {
                action.run();
            }
            ToolRun.FINISH.printed(run, line);
        });
        return tool.expect(status, "cluster", route, "--follow", "--fence", "--no-backup", "--spool-dir", directory);
    }

    private long calls(Node node, String command) {
        return calls(statistics(node), command) - calls(Objects.requireNonNull(atFence.get(node)), command);
    }

    private static long calls(InfoFields statistics, String command) {
        return InfoFields.whole(
                InfoFields.parts(statistics.text("cmdstat_" + command)).getOrDefault("calls", ""), 0);
    }

    private static InfoFields statistics(Node node) {
        return InfoFields.parse(TestClient.text(node.port(), "INFO", "commandstats"));
    }

    private static void send(Node node, String... commands) {
        try (TestClient client = node.connect()) {
            for (String command : commands) {
                Reply reply = client.call(command.split(" ", -1));
                assertFalse(reply.isError(), command + ": " + reply);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
