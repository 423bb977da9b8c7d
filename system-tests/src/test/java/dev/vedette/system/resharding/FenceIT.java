package dev.vedette.system.resharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.cluster.ClusterCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The fence that an import puts on its source, and the comparison that follows. */
class FenceIT {

    private static final Pattern UNDO = Pattern.compile("-p (\\d+)[^;&]*? ((?:CONFIG|CLIENT) [^;&]+)");

    private static Path directory;
    private static final ClusterTool cluster = new ClusterTool();
    private static Deployment deployment;
    private static Node target;

    @BeforeAll
    static void startTarget(@TempDir Path temporary) throws Exception {
        directory = temporary;
        deployment = InProcess.deployment(temporary);
        target = deployment.startClusterNodes(1).getFirst();
        cluster.expect(0, "Created", "create", "--replicas", 0, target);
    }

    @AfterAll
    static void stop() throws IOException {
        deployment.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS", "VEDETTE"})
    void holdsThroughPromotionsAndARestartUntilItIsUndone(Maker maker) throws Exception {
        Node master = source(maker, "min-replicas-to-write 3", "min-replicas-max-lag 0");
        Node replica = replicaOf(master);
        Node chained = replicaOf(replica);
        try (TestClient client = master.connect()) {
            client.call("MULTI");
            client.call("SET", "queued", "1");
            assertContains(importFrom(master, 0, () -> {}), "Source: fenced.");
            assertContains(client.call("EXEC").toString(), "NOREPLICAS");
        }
        assertContains(run(master, "EVAL redis.call('del','a') 0"), "NOREPLICAS");
        assertEquals("PONG", run(master, "PING"));
        assertEquals("0", run(master, "PUBLISH __sentinel__:hello hello"));

        // A later run keeps the fence if it fails, and still knows the original settings.
        assertContains(importFrom(master, 1, () -> run(target, "DEL a")), "still fenced");
        String refusal = transfer(4, () -> {}, "export", "--merge", "--to", master.address());

        master.signal("KILL");
        master.awaitExit();
        master.start();
        master.awaitServing();
        for (Node node : List.of(chained, replica, master)) {
            run(node, "REPLICAOF NO ONE");
            assertContains(run(node, "SET a 2"), "NOREPLICAS");
        }
        undo(refusal);
        for (Node node : List.of(chained, replica, master)) {
            assertUnfenced(node);
        }
        assertEquals(
                List.of("min-replicas-to-write", "3"),
                TestClient.list(master.port(), "CONFIG", "GET", "min-replicas-to-write"));
    }

    @Test
    void isUndoneIfTheCopyDiffersOrTheFenceDidNotHold() throws Exception {
        Node master = source(Maker.REDIS);
        Node replica = replicaOf(master);
        assertContains(importFrom(master, 1, () -> run(target, "SET stray 1")), "1 extra");
        assertContains(importFrom(master, 1, () -> run(target, "EXPIRE a 9999")), "instead of never");
        assertUnfenced(master);
        assertContains(
                importFrom(master, 3, () -> run(master, "CONFIG SET min-replicas-to-write 0")), "its fence was undone");
        run(replica, "REPLICAOF NO ONE");
        assertUnfenced(replica);
    }

    @Test
    void pausesASourceWithoutConfigUnlessSentinelMonitorsIt() throws Exception {
        Node master = source(Maker.REDIS, "rename-command CONFIG \"\"");
        try (TestClient sentinel = master.connect()) {
            sentinel.call("SUBSCRIBE", "__sentinel__:hello");
            assertContains(importFrom(master, 4, () -> {}), "Sentinel would take");
            sentinel.call("UNSUBSCRIBE");
        }
        String output = importFrom(master, 0, () -> {});
        assertContains(output, "a restart ends the fence");
        try (TestClient client = master.connect()) {
            client.send("SET", "a", "2");
            master.awaitInfo("clients", "blocked_clients", "1");
            undo(output);
            assertEquals("OK", client.read().text());
        }
        run(master, "ACL SETUSER default -client|pause");
        assertContains(importFrom(master, 4, () -> {}), "cannot fence");
    }

    @Test
    void comparesWithASnapshotIfTheUserMayNotReadKeys() throws Exception {
        Node master = source(Maker.REDIS);
        run(master, "ACL SETUSER default -@read");
        assertContains(importFrom(master, 1, () -> run(target, "SET a 2")), "has another value");
        assertContains(importFrom(master, 0, () -> {}), "Compared 1 key and found no difference");
    }

    @Test
    void comparesABusySourceAtAnExactOffset() throws Exception {
        Node master = source(Maker.REDIS);
        String[] unfenced = {"import", "--replace", "--from", master.address()};
        try (RunningProgram _ = Program.of("redis-benchmark", "-p", master.port(), "-c", 1, "-l", "incr", "hot")
                .in(directory)
                .start()) {
            Eventually.equal("the writes have begun", "1", () -> run(master, "EXISTS hot"));
            for (String permission : List.of("+@read", "-@read")) {
                run(master, "ACL SETUSER default " + permission);
                assertContains(transfer(0, () -> {}, unfenced), "Compared 2 keys and found no difference");
                assertContains(transfer(1, () -> run(target, "INCRBY hot 1000000000"), unfenced), "1 different");
            }
        }
    }

    @Test
    void theUndoCommandSurvivesTheLossOfStandardOutput() throws Exception {
        Node master = source(Maker.REDIS);
        String[] fenced = {"import", "--replace", "--fence", "--from", master.address()};
        String output = transfer(0, () -> {}, fenced);
        undo(output.substring(0, output.indexOf("[2/5]")));
        assertUnfenced(master);

        Program.Result result = Program.shell(
                        "exec \"$@\" >/dev/full",
                        Checkout.bin("vedette"),
                        "cluster",
                        fenced,
                        "--no-backup",
                        target.address())
                .in(directory)
                .run();
        assertEquals(0, result.status(), result.err());
        assertContains(result.err(), "Source: fenced.");
        undo(result.err());
        assertUnfenced(master);
    }

    private static Node source(Maker maker, String... config) throws IOException {
        Node node = deployment.withMaker(maker).startServer(config);
        assertEquals("OK", run(node, "SET a 1"));
        return node;
    }

    private static Node replicaOf(Node master) throws IOException {
        Node replica = deployment.withMaker(master.maker()).startServer();
        replica.follow(master);
        replica.awaitSynced(master);
        return replica;
    }

    private static String importFrom(Node source, int status, Runnable beforeVerify) {
        run(target, "FLUSHALL");
        return transfer(status, beforeVerify, "import", "--fence", "--from", source.address());
    }

    private static String transfer(int status, Runnable beforeVerify, String... start) {
        List<String> arguments = new ArrayList<>(List.of(start));
        arguments.addAll(
                List.of("--no-backup", "--allow-memory-only", "--spool-dir", directory.toString(), target.address()));
        StringWriter output = new StringWriter();
        PrintWriter watcher = new PrintWriter(output) {
            @Override
            public void println(String line) {
                super.println(line);
                // A difference fails the transfer only if it returns after each repair.
                if (line.contains("] Verify") || line.startsWith("Repaired")) {
                    beforeVerify.run();
                }
            }
        };
        assertEquals(status, ClusterCommand.execute(arguments, watcher), output::toString);
        return output.toString();
    }

    /** Sends the commands of the last printed undo line. */
    private static void undo(String output) {
        Matcher commands = UNDO.matcher(output.lines()
                .filter(line -> line.startsWith("To undo the fence"))
                .toList()
                .getLast());
        while (commands.find()) {
            assertEquals(
                    "OK",
                    TestClient.text(
                            Integer.parseInt(commands.group(1)),
                            commands.group(2).strip().split(" ", -1)));
        }
    }

    private static void assertUnfenced(Node node) throws IOException {
        assertEquals("OK", run(node, "SET a 1"));
        assertFalse(Files.readAllLines(node.file("node.conf")).stream()
                .anyMatch(line -> line.matches("min-replicas-to-write \\d{7}")));
    }

    private static String run(Node node, String command) {
        try {
            return cluster.text(node, command.split(" ", -1));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), text);
    }
}
