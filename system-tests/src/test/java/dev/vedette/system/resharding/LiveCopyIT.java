package dev.vedette.system.resharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.cluster.ClusterCommand;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClusterClient;

/** The commands and faults that an import or export follows. Each test compares the servers' own digests. */
class LiveCopyIT {

    private static final Duration LIMIT = Duration.ofSeconds(45);
    private static final String LIBRARY = "#!lua name=lib\nredis.register_function('one', function() return 1 end)";

    /** Each # becomes a random digit. A semicolon separates commands. */
    private static final List<String> SPANNING = List.of("""
            INCR n#;APPEND b# #;RPUSH l# # #;SADD s# ## #;ZADD z# # # # ##;PFADD h# ###;GEOADD g# #.# #.# ##
            RENAME n# n#;RENAMENX l# l#;COPY s# s#;COPY z# z# REPLACE;PEXPIREAT n# 400000000000#
            LMOVE l# l# LEFT RIGHT;LMOVE l# l# RIGHT RIGHT;RPOPLPUSH l# l#;SMOVE s# s# #
            SUNIONSTORE s# s# s#;SINTERSTORE @ s# s#;SDIFFSTORE @ s# s# s#
            ZUNIONSTORE @ 2 z# s# WEIGHTS 2 #;ZINTERSTORE @ 2 z# z#;ZDIFFSTORE z# 2 z# z#;ZRANGESTORE @ z# 0 #
            BITOP XOR b# b# n#;BITOP NOT @ b#;PFMERGE h# h# h#;SORT l# DESC STORE @
            GEOSEARCHSTORE @ g# FROMLONLAT # # BYRADIUS 300 km;GEORADIUS g# # # 300 km STORE @
            MSET n# # n# #;MSETNX n# # @ #;UNLINK n# l#;SWAPDB 1 2;PUBLISH news #
            MULTI;INCR n#;RENAME n# @;RPUSH l# #;RPOPLPUSH l# l#;EXEC
            """.split("\n"));

    @TempDir
    Path directory;

    private Deployment deployment;
    private Servers servers;
    private final ClusterTool cluster = new ClusterTool();

    @BeforeEach
    void open() {
        deployment = InProcess.deployment(directory.resolve("shards"));
        servers = new Servers(directory);
    }

    @AfterEach
    void close() throws IOException {
        deployment.kill();
        servers.close();
    }

    @Test
    void commandsThatSpanSlotsHaveTheirEffectOnceEvenIfConnectionsBreak() throws Exception {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        List<Node> target = create(deployment.startClusterNodes(2));
        Node source = redis();
        try (RunningProgram tool = follow("import", "--from", source, target.getFirst())) {
            String commands = randomCommands(random, 300);
            run(source, "CONFIG RESETSTAT;" + commands);
            awaitEqual("seed " + seed, tool, List.of(source), target);
            // The running comparison also reads keys, but only a repair does so in a transaction.
            long ownTransactions =
                    Pattern.compile("MULTI").matcher(commands).results().count();
            assertTrue(
                    cluster.text(source, "INFO", "commandstats")
                            .contains("cmdstat_multi:calls=" + ownTransactions + ","),
                    "no key is repaired from the source");
            assertEquals("0", run(source, "INCR n1;WAIT 1 500").getLast().text());

            run(source, "RPUSH jobs 1 2 3;" + "RPOPLPUSH jobs active;RPOPLPUSH active jobs;INCR done;".repeat(20_000));
            awaitEqual("a burst of list moves", tool, List.of(source), target);

            for (int round = 0; round < 12; round++) {
                run(source, "INCR round;" + "INCR counter;".repeat(3000) + randomCommands(random, 20));
                run(target.get(round % 2), "CLIENT KILL TYPE normal");
                run(source, "SORT l1 BY n* GET b* STORE sorted;RPOPLPUSH sorted moved;" + randomCommands(random, 5));
                if (round % 4 == 3) {
                    run(source, "CLIENT KILL TYPE replica");
                    awaitEqual("seed " + seed + ", round " + round, tool, List.of(source), target);
                }
            }
            assertFalse(tool.out().contains("full sync"), tool.out());

            run(source, "SELECT 1;SET in 1;COPY in twin DB 0;MOVE in 0;SELECT 0;MOVE counter 1;SELECT 1;FLUSHDB");
            awaitEqual("other databases", tool, List.of(source), target);
            run(source, "MULTI;SELECT 1;SET swapped 1;SWAPDB 0 1;FLUSHDB;EXEC");
            awaitEqual("SWAPDB", tool, List.of(source), target);
            finish(tool);
        }
    }

    @Test
    void onlyASourceThatHasItsHistoryReplacesTheCopyWithoutABackup() throws Exception {
        List<Node> target = create(deployment.startClusterNodes(1));
        Node source = redis("repl-backlog-size 16kb");
        Node replica = replicaOf(source);
        run(source, "SET kept 1;SET deleted 1");
        try (RunningProgram tool = follow("import", "--from", source, target.getFirst())) {
            long backups = backups();
            tool.signal("STOP");
            run(source, "CLIENT KILL TYPE replica;DEL deleted;" + "INCR counter;".repeat(10_000));
            tool.signal("CONT");
            awaitEqual("a backlog overrun", tool, List.of(source), target);
            assertTrue(tool.out().contains("with a full sync"), tool.out());
            assertEquals(backups, backups());

            replica.awaitSynced(source);
            run(replica, "REPLICAOF NO ONE");
            run(source, "SET lost 1");
            awaitEqual("a write that the replica lacks", tool, List.of(source), target);
            source.signal("KILL");
            awaitEqual("a failover", tool, List.of(replica), target);
            assertTrue(tool.out().contains("history has changed"), tool.out());
            assertEquals(backups + 1, backups());

            run(replica, "SAVE;SET unsaved 1");
            awaitEqual("a write that the dump lacks", tool, List.of(replica), target);
            restart(replica);
            assertEquals(3, tool.awaitExit(), tool.out());
            assertTrue(tool.err().contains("may have the only copy"), tool.err());
            assertEquals("1", cluster.text(target.getFirst(), "GET", "unsaved"));
        }
    }

    @Test
    @LongRound("the other methods, InterruptedTransfersIT")
    void anExportFollowsATargetThatHangsRestartsAndRefusesCommandsAndLargeValues() throws Exception {
        List<Node> shards = create(deployment.startClusterNodes(1));
        Node source = shards.getFirst();
        Node target = redis("proto-max-bulk-len 1mb", "rename-command LINSERT \"\"");
        Node replica = replicaOf(target);
        for (String add : List.of("RPUSH list %2$s", "SADD set %2$s", "HSET hash %d %s", "ZADD zset %d.1 %s")) {
            run(
                    source,
                    String.join(
                            ";",
                            IntStream.range(0, 1500)
                                    .mapToObj(i -> add.formatted(i, incompressible()))
                                    .toList()));
        }
        run(source, "RPUSH list pivot;PEXPIREAT list 4000000000000;ZADD zset -inf lowest");
        try (RunningProgram tool = follow("export", "--to", target, source)) {
            run(source, "LINSERT list BEFORE pivot inserted;RPUSH list last;INCR counter");
            awaitEqual("large values", tool, shards, List.of(target));

            // To the tool, this looks like a command that was applied but whose reply was lost.
            run(target, "CLIENT PAUSE 600000 WRITE");
            run(source, "INCR counter");
            target.awaitInfo("clients", "blocked_clients", "1");
            run(target, "CLIENT KILL TYPE normal;CLIENT UNPAUSE;INCR counter");
            run(source, "SET marker 1");
            awaitEqual("a lost reply", tool, shards, List.of(target));

            replica.awaitSynced(target);
            target.signal("STOP");
            run(source, "INCR counter;RPUSH queue 1");
            run(replica, "REPLICAOF NO ONE");
            awaitEqual("a hung target", tool, shards, List.of(replica));
            target.signal("KILL");
            assertFalse(tool.out().contains("full sync"), tool.out());

            restart(replica);
            awaitEqual("a restarted target", tool, shards, List.of(replica));
            finish(tool);
        }
    }

    @Test
    @LongRound("the other methods, InterruptedTransfersIT")
    void bothSidesAreReshardedAndOneShardIsFlushed() throws Exception {
        List<Node> source = create(deployment.startClusterNodes(2));
        List<Node> target = create(deployment.startClusterNodes(2));
        try (RedisClusterClient client = cluster.client(source.getFirst());
                RunningProgram tool = follow("import", "--from", source.getFirst(), target.getFirst())) {
            ClusterTool.fill(client, 300, 0);
            client.functionLoad(LIBRARY);
            Counters counters = new Counters(client::incr);
            moveSlots(target);
            counters.stop();
            awaitEqual("a resharded target", tool, source, target);
            assertFalse(tool.out().contains("full sync"), tool.out());

            run(source.getLast(), "FUNCTION FLUSH;FLUSHALL");
            awaitEqual("a flushed shard", tool, source, target);
            assertEquals("1", cluster.text(target.getLast(), "FCALL", "one", "0"));
            run(source.getFirst(), "FUNCTION DELETE lib");

            moveSlots(source);
            ClusterTool.fill(client, 200, 1);
            finish(tool);
            assertEquals(digests(source), digests(target));
            assertEquals(
                    List.of(),
                    cluster.call(target.getLast(), "FUNCTION", "LIST").elements());
        }
    }

    @Test
    void theTargetIsEmptiedOnlyAfterTheSnapshotHasArrived() throws Exception {
        Node target = create(deployment.startClusterNodes(1)).getFirst();
        Node source = redis();
        run(target, "SET old 1");
        StringWriter output = new StringWriter();
        PrintWriter watcher = new PrintWriter(output) {
            @Override
            public void println(String line) {
                super.println(line);
                if (line.endsWith("] Copy")) {
                    TestClient.text(source.port(), "ACL", "SETUSER", "default", "-psync", "-sync");
                }
            }
        };
        List<String> arguments = List.of(
                "import",
                "--replace",
                "--no-backup",
                "--spool-dir=" + directory,
                "--from=" + source.address(),
                target.address());

        assertEquals(3, ClusterCommand.execute(arguments, watcher), output::toString);
        assertTrue(output.toString().contains("Target: unchanged."), output::toString);
        assertEquals("1", cluster.text(target, "GET", "old"));
    }

    private void moveSlots(List<Node> shards) throws IOException {
        run(shards.getLast(), "CLUSTER MIGRATION IMPORT 4000 8191");
        Eventually.holds(
                LIMIT,
                "the slots have moved",
                () -> assertTrue(
                        cluster.text(shards.getFirst(), "CLUSTER", "NODES").contains("4000-16383")));
    }

    /** Each @ becomes a new key, which preserves a result that depends on the command's position in the stream. */
    private static String randomCommands(Random random, int lines) {
        List<String> chosen = IntStream.range(0, lines)
                .mapToObj(i -> SPANNING.get(i % 3 == 0 ? 0 : random.nextInt(SPANNING.size())))
                .toList();
        return Pattern.compile("#")
                .matcher(String.join(";", chosen).replace("@", "result######"))
                .replaceAll(_ -> Integer.toString(random.nextInt(5)));
    }

    private static String incompressible() {
        return String.join(
                "",
                Stream.generate(() -> UUID.randomUUID().toString()).limit(25).toList());
    }

    private List<Node> create(List<Node> nodes) {
        cluster.expect(0, "Created", "create", "--replicas", 0, nodes);
        return nodes;
    }

    private Node redis(String... config) throws IOException {
        return servers.start(
                Maker.REDIS,
                Stream.concat(
                                Stream.of("save \"\"", "repl-diskless-sync-delay 0", "enable-debug-command yes"),
                                Stream.of(config))
                        .toArray(String[]::new));
    }

    private Node replicaOf(Node master) throws IOException {
        Node replica = redis();
        replica.follow(master);
        replica.awaitSynced(master);
        return replica;
    }

    private static void restart(Node node) throws IOException {
        node.signal("KILL");
        node.awaitExit();
        node.start();
        node.awaitServing();
    }

    private long backups() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().contains("vedette-replaced"))
                    .count();
        }
    }

    private RunningProgram follow(Object... arguments) throws IOException {
        RunningProgram tool = cluster.tool(List.of(arguments), "--follow", "--compare", "--backup-dir", directory)
                .in(directory)
                .start();
        try {
            tool.awaitOutput("In sync");
            return tool;
        } catch (RuntimeException | AssertionError failure) {
            tool.close();
            throw failure;
        }
    }

    private static void finish(RunningProgram tool) throws IOException {
        tool.signal("TERM");
        assertEquals(0, tool.awaitExit(), tool.out() + tool.err());
    }

    private static List<Reply> run(Node node, String commands) throws IOException {
        try (TestClient client = node.connect()) {
            return client.pipeline(Stream.of(commands.split(";"))
                    .map(command -> ByteText.bytes(List.of(command.split(" "))))
                    .toList());
        }
    }

    private static void awaitEqual(String step, RunningProgram tool, List<Node> source, List<Node> target)
            throws IOException {
        Map<String, String> expected = digests(source);
        try {
            Eventually.holds(LIMIT, step, () -> assertTrue(!tool.isAlive() || expected.equals(digests(target))));
        } catch (AssertionError late) {
            Map<String, String> actual = digests(target);
            expected.entrySet().removeIf(entry -> actual.remove(entry.getKey(), entry.getValue()));
            throw new AssertionError(step + ": " + expected + " became " + actual + "\n" + tool.out(), late);
        }
        assertTrue(tool.isAlive(), step + ": " + tool.out() + tool.err());
    }

    /** Returns each key's digest and expiry. */
    private static Map<String, String> digests(List<Node> masters) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        for (Node master : masters) {
            try (TestClient client = master.connect()) {
                for (String key : TestClient.list(master.port(), "KEYS", "*")) {
                    digests.put(
                            key,
                            client.call("DEBUG", "DIGEST-VALUE", key) + " "
                                    + client.call("PEXPIRETIME", key).text());
                }
            }
        }
        return digests;
    }
}
