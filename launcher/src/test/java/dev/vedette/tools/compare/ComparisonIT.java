package dev.vedette.tools.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.syntax.Words;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.fixture.Run;
import dev.vedette.tools.fixture.ScriptedServer;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code vedette check --replicas}, with Vedette on one side and Redis on the other. */
@Execution(ExecutionMode.CONCURRENT)
class ComparisonIT {

    /** Writes a key of each type. ARGV has their prefix and their number of elements. */
    private static final String FILL = """
    local p, pad = ARGV[1], string.rep('x', 1000)
    for i = 1, tonumber(ARGV[2]) do
      redis.call('append', p .. 'string', pad)
      redis.call('rpush', p .. 'list', pad .. i)
      redis.call('sadd', p .. 'set', pad .. i)
      redis.call('hset', p .. 'hash', i, pad)
      redis.call('zadd', p .. 'zset', i / 10, pad .. i)
      redis.call('xadd', p .. 'stream', i .. '-1', 'f', pad)
    end
    redis.call('xgroup', 'create', p .. 'stream', 'g', 0)
    redis.call('xreadgroup', 'group', 'g', 'c', 'streams', p .. 'stream', '>')
    """;

    private static final SlotSet ALL = SlotSet.of(0, SlotSet.SLOTS - 1);

    private Path scratch;
    private Servers servers;

    @BeforeEach
    void setUp(@TempDir Path temporary) {
        scratch = temporary;
        servers = new Servers(temporary);
    }

    @AfterEach
    void tearDown() throws IOException {
        servers.close();
    }

    private static String address(Node node) {
        return "127.0.0.1:" + node.port();
    }

    private Run check(Node... nodes) throws Exception {
        return Run.vedette(
                scratch,
                Stream.concat(Stream.of("check", "--replicas"), Stream.of(nodes).map(ComparisonIT::address))
                        .toArray());
    }

    private static void run(Node node, String commands) throws IOException {
        try (TestClient client = node.connect()) {
            for (String command : commands.split("; ", -1)) {
                Reply reply = client.call(Objects.requireNonNull(Words.split(ByteText.bytes(command)))
                        .toArray(byte[][]::new));
                assertFalse(reply.isError(), command + ": " + reply);
            }
        }
    }

    @Test
    void namesEachKindOfDifferenceInSmallAndLargeKeys() throws Exception {
        Node master = servers.start(Maker.VEDETTE);
        Node replica = servers.start(Maker.REDIS, "replica-read-only no");
        String fill = "EVAL " + Quoting.quote(FILL) + " 0 ";
        run(
                master,
                fill + "small: 3; " + fill
                        + "large: 1200; PFADD hll a; SET ttl v EX 9999; SET type v; SET \"\\xff\" v");
        check(master).expect(4, "no replica");
        replica.follow(master);
        replica.awaitSynced(master);
        run(replica, "PFCOUNT hll; CONFIG RESETSTAT");
        check(master).expect(0, "16 keys, no difference");
        assertTrue(
                replica.info("commandstats", "cmdstat_dump").startsWith("calls=10,"), "large keys are read in pages");

        String changes =
                "APPEND @string y; LSET @list -1 y; SPOP @set; HSET @hash 3 y; ZPOPMAX @zset; XACK @stream g 3-1";
        run(replica, changes.replace("@", "small:") + "; " + changes.replace("@", "large:"));
        run(replica, "PERSIST ttl; DEL type \"\\xff\"; SADD type v; SELECT 5; SET stray v");
        check(replica)
                .expect(
                        1,
                        "1 missing, 1 extra, 14 different",
                        "key \"large:stream\" in database 0 has another value on " + address(replica),
                        "\"ttl\" in database 0 expires never",
                        "has the type set instead of string",
                        "\"\\xff\" in database 0 is missing",
                        "\"stray\" in database 5 exists only");
    }

    @Test
    void concurrentWritesNeitherCauseNorHideADifference() throws Exception {
        Node master = servers.start(Maker.REDIS);
        Node replica = servers.start(Maker.REDIS, "replica-read-only no");
        run(master, "DEBUG POPULATE 2000");
        replica.follow(master);
        replica.awaitSynced(master);
        run(replica, "SET key:7 wrong");
        String writes = "redis.call('incr', 'hot') redis.call('psetex', 'ttl' .. ARGV[1], 20, 1)"
                + " if redis.call('del', ARGV[1]) == 0 then redis.call('set', ARGV[1], 1) end";
        try (RunningProgram _ = Program.of(
                        "redis-benchmark",
                        "-p",
                        master.port(),
                        "-c",
                        1,
                        "-n",
                        10_000_000,
                        "-r",
                        100,
                        "eval",
                        writes,
                        0,
                        "__rand_int__")
                .in(scratch)
                .start()) {
            Eventually.equal("the writes have begun", "1", () -> TestClient.text(master.port(), "EXISTS", "hot"));
            check(master).expect(1, "\"key:7\"", "0 missing, 0 extra, 1 different");
        }
    }

    @Test
    void comparesAClusterWithAServerAndWithItsReplicas() throws Exception {
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int busPort = Ports.reserve();
            Node node = servers.start(Maker.REDIS, "cluster-enabled yes", "cluster-port " + busPort);
            for (Node other : nodes) {
                run(other, "CLUSTER MEET 127.0.0.1 " + node.port() + " " + busPort);
            }
            nodes.add(node);
        }
        Node first = nodes.getFirst();
        Node replica = nodes.getLast();
        run(first, "CLUSTER ADDSLOTSRANGE 0 8000");
        run(nodes.get(1), "CLUSTER ADDSLOTSRANGE 8001 16383");
        for (Node node : nodes) {
            Eventually.match(
                    "the cluster is up",
                    () -> TestClient.text(node.port(), "CLUSTER", "INFO"),
                    info -> info.contains("cluster_state:ok"));
        }
        run(first, "SET b 1");
        run(nodes.get(1), "SET a 1");
        run(replica, "CLUSTER REPLICATE " + TestClient.text(first.port(), "CLUSTER", "MYID"));

        Node single = servers.start(Maker.REDIS);
        run(single, "MSET a 1 b 1");
        check(single, first).expect(0, "2 keys, no difference");
        run(
                single,
                "SET a 2; SELECT 1; SET b 1; FUNCTION LOAD \"#!lua name=l\\nredis.register_function('f', function() end)\"");
        check(single, first)
                .expect(
                        1,
                        "\"a\" in database 0 has another value on " + address(nodes.get(1)),
                        "\"b\" in database 1 is missing",
                        "function library \"l\" is missing");

        replica.awaitSynced(first);
        Eventually.match(
                "the replica is known",
                () -> TestClient.text(first.port(), "CLUSTER", "NODES"),
                text -> text.contains("slave"));
        check(nodes.get(1)).expect(0, address(replica) + ": 1 key, no difference", "has no replica");
        replica.close();
        check(first).expect(3, "NOT COMPARED: " + address(replica));
    }

    @Test
    void aBusyKeyIsEqualOnlyIfItsCopyFollowsIt() throws Exception {
        Node master = servers.start(Maker.REDIS);
        Node copy = servers.start(Maker.REDIS, "replica-read-only no");
        try (RunningProgram _ = Program.of("redis-benchmark", "-p", master.port(), "-c", 1, "-l", "incr", "hot")
                .in(scratch)
                .start()) {
            Eventually.equal("the writes have begun", "1", () -> TestClient.text(master.port(), "EXISTS", "hot"));
            check(master, copy).expect(1, "1 missing");
            copy.follow(master);
            copy.awaitInfo("replication", "master_link_status", "up");
            check(master).expect(0, "1 key, no difference");
            run(copy, "INCRBY hot 1000000000");
            // The difference is certain if the writer happens to stall.
            Run wrong = check(master);
            assertTrue(wrong.status() == 1 || wrong.status() == 3, wrong.output());
            assertTrue(wrong.output().contains("key \"hot\"") && !wrong.output().contains("OK"), wrong.output());
        }
    }

    @Test
    void comparesAFileWithAServerOfAnotherProduct() throws Exception {
        Node redis = servers.start(Maker.REDIS);
        Node vedette = servers.start(Maker.VEDETTE);
        long expiry = System.currentTimeMillis() + 3_600_000;
        for (Node node : List.of(redis, vedette)) {
            run(
                    node,
                    "EVAL " + Quoting.quote(FILL) + " 0 k: 3; CONFIG SET rdbcompression no; EVAL " + Quoting.quote(FILL)
                            + " 0 large: 600; DEBUG POPULATE 2500; SELECT 2; SET ttl v PXAT " + expiry
                            + "; FUNCTION LOAD \"#!lua name=l\\nredis.register_function('f', function() end)\"");
        }
        run(redis, "DEBUG SET-ACTIVE-EXPIRE 0; SET expired v PX 1; SAVE");
        Path file = redis.file("dump.rdb");
        compare(file, vedette, Scope.EVERYTHING).expect(0, "2514 keys");
        // The stray key makes up for the expired one in the number of keys.
        run(vedette, "SELECT 5; SET stray v");
        compare(file, vedette, Scope.EVERYTHING).expect(1, "\"stray\" in database 5 exists only", "1 extra");
        compare(file, vedette, Scope.MERGED).expect(0);
        compare(file, vedette, Scope.DATABASES).expect(0);
        run(
                vedette,
                "DEL key:1 key:2; SADD key:2 v; HSET k:hash 1 y; LSET large:list 0 y; EXPIRE key:3 9999; FUNCTION FLUSH; SELECT 2; PERSIST ttl");
        compare(file, vedette, Scope.MERGED).expect(1, "2 missing, 0 extra, 5 different", "library \"l\" is missing");
    }

    @Test
    void countsFindMissingAndExtraKeys() throws Exception {
        Node redis = servers.start(Maker.REDIS, "repl-diskless-sync-delay 0");
        for (FileMethod method : List.<FileMethod>of(Comparison::counts, Comparison::everything)) {
            run(redis, "FLUSHALL; MSET a 1 b 2; SAVE");
            Path file = redis.file("dump.rdb");
            compare(method, file, redis, Scope.EVERYTHING).expect(0, "2 keys");
            run(redis, "SET c 3");
            compare(method, file, redis, Scope.EVERYTHING).expect(1, "0 missing, 1 extra");
            compare(method, file, redis, Scope.MERGED).expect(0);
            run(redis, "DEL a c");
            compare(method, file, redis, Scope.MERGED).expect(1, "1 missing, 0 extra");
        }
    }

    @Test
    void comparesTwoFilesAndListsTheUnequalKeys() throws Exception {
        Node redis = servers.start(Maker.REDIS);
        run(redis, "DEBUG POPULATE 2500; SET \"\" \"\" EX 9999; SELECT 1; SET a 1; SAVE");
        Path first = Files.move(redis.file("dump.rdb"), scratch.resolve("first.rdb"));
        run(redis, "DEL key:1; SET key:2 other; MOVE key:3 1; SAVE");
        for (Scope scope : List.of(Scope.EVERYTHING, Scope.MERGED)) {
            List<String> unequal = new ArrayList<>();
            Differences found = new Differences(
                    new PrintWriter(new StringWriter()),
                    (key, database) -> unequal.add(database + " " + key),
                    (_, _) -> {});
            try (FileKeys source = keysOf(first);
                    FileKeys target = keysOf(redis.file("dump.rdb"))) {
                new Comparison(source, target, scope, Traffic.NONE, found).everything();
            }
            assertEquals(scope == Scope.EVERYTHING, unequal.remove("1 key:3"));
            assertEquals(
                    List.of("0 key:1", "0 key:2", "0 key:3"),
                    unequal.stream().sorted().toList());
            assertEquals(2, found.missing());
        }
    }

    @Test
    void largeValuesMatchTheirFileInPagesWithOrWithoutAdministrativeCommands() throws Exception {
        Node redis = servers.start(Maker.REDIS);
        run(redis, "EVAL " + Quoting.quote(FILL) + " 0 k: 2000; XDEL k:stream 7-1 2000-1; XADD k:stream * a 1 b -2");
        run(redis, "XGROUP CREATE k:stream idle $; ZADD k:zset inf a -inf b -0 c; SAVE");
        compare(redis.file("dump.rdb"), redis, Scope.EVERYTHING).expect(0, "6 keys");
        run(redis, "ACL SETUSER default -memory -@admin");
        compare(redis.file("dump.rdb"), redis, Scope.EVERYTHING).expect(0, "6 keys");
        run(redis, "XCLAIM k:stream g other 0 1400-1; SETRANGE k:string 1400000 y");
        compare(redis.file("dump.rdb"), redis, Scope.EVERYTHING).expect(1, "2 different");
        assertFalse(TestClient.text(redis.port(), "INFO", "commandstats").contains("cmdstat_dump"));
    }

    @Test
    void aServerThatHidesItsDatabasesIsNotTakenForEmpty() throws Exception {
        Node redis = servers.start(Maker.REDIS);
        try (ScriptedServer hiding = new ScriptedServer(
                command -> command.getFirst().equals("INFO") ? "+role:master\r\n" : "-ERR unknown command\r\n",
                () -> "")) {
            Run.vedette(scratch, "check", "--replicas", "127.0.0.1:" + hiding.port(), address(redis))
                    .expect(3, "lists no databases");
        }
    }

    @Test
    void disabledFunctionCommandsMatterOnlyIfThereAreLibraries() throws Exception {
        Node withoutList = servers.start(
                Maker.REDIS, "rename-command FUNCTION hidden", "user default on nopass ~* +@all -psync -sync");
        Node withoutCall = servers.start(Maker.REDIS, "rename-command FCALL \"\"");
        check(withoutList, withoutCall).expect(0);
        String load = " LOAD \"#!lua name=l\\nredis.register_function('f', function() end)\"";
        run(withoutCall, "FUNCTION" + load);
        check(withoutCall, withoutList).expect(1, "library \"l\" is missing");
        run(withoutList, "hidden" + load);
        check(withoutList, withoutCall).expect(3, "refused FUNCTION LIST");
        Run.vedette(scratch, "check", "--source", address(withoutList)).expect(3, "NOT CHECKED: function libraries");
    }

    @Test
    void textThatStartsLikeAHyperLogLogIsComparedCompletely() throws Exception {
        Node redis = servers.start(Maker.REDIS);
        run(redis, "SET k HYLLESTAD-order-1; SAVE; SET k HYLLESTAD-offer-1");
        compare(redis.file("dump.rdb"), redis, Scope.EVERYTHING).expect(1, "1 different");
    }

    private static FileKeys keysOf(Path file) {
        return new FileKeys(List.of(new FileKeys.Part(file, ALL, "the file")), database -> database);
    }

    private interface FileMethod {
        Differences run(Comparison comparison) throws ToolException;
    }

    private static Run compare(Path file, Node node, Scope scope) throws ToolException {
        return compare(Comparison::everything, file, node, scope);
    }

    private static Run compare(FileMethod method, Path file, Node node, Scope scope) throws ToolException {
        StringWriter output = new StringWriter();
        try (Connector connector = new Connector(new CredentialOptions());
                FileKeys source = keysOf(file);
                ServerKeys target = new ServerKeys(connector, Map.of(Endpoint.of("127.0.0.1", node.port()), ALL))) {
            Differences found = method.run(
                    new Comparison(source, target, scope, Traffic.NONE, new Differences(new PrintWriter(output))));
            return new Run(found.exitStatus(), output.toString() + found);
        }
    }
}
