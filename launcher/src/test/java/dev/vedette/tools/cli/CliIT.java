package dev.vedette.tools.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.connection.CliConnection;
import dev.vedette.tools.connection.Transport;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code vedette cli} against real servers, with redis-cli as the reference for its output. */
@Execution(ExecutionMode.CONCURRENT)
class CliIT {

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

    private Program cli(Object... arguments) {
        return Program.bin(
                        "vedette",
                        Stream.concat(Stream.of("cli"), Stream.of(arguments)).toArray())
                .in(scratch);
    }

    private static void expect(int status, String text, Program program) throws IOException {
        Program.Result result = program.run();
        assertEquals(status, result.status(), result.output());
        assertTrue(result.output().contains(text), result.output());
    }

    @Test
    void printsRepliesAsRedisCliDoes() throws IOException {
        int port = servers.start(Maker.REDIS).port();
        CliComparison.inPipe("redis-cli", port, CliComparison.script(1, 300));
    }

    @Test
    void passesArgumentsUnchangedAndReportsErrors() throws IOException {
        Node server = servers.start(Maker.REDIS);
        Files.writeString(scratch.resolve("file"), "expanded");
        expect(
                0,
                "5\n",
                cli("-p", server.port(), "-n", 2, "-x", "rpush", "k", "-1", "--raw", "@file", "--")
                        .input("in"));
        assertEquals(
                "-1\n--raw\n@file\n--\nin\n",
                Program.of("redis-cli", "-p", server.port(), "-n", 2, "lrange", "k", 0, -1)
                        .output());
        expect(1, "ERR unknown command", cli("-p", server.port()).input("nonsense\nping\n"));
        expect(0, "", cli("-p", server.port(), "shutdown", "nosave"));
        expect(1, "cannot connect to 127.0.0.1:" + server.port(), cli("-p", server.port(), "ping"));
        expect(2, "--timeout must be positive", cli("-p", server.port(), "-t", 0, "ping"));
        expect(2, "need --tls", cli("-p", server.port(), "--cacert", "file", "ping"));
    }

    @Test
    void commandsAfterConnectNeverReachThePreviousServer() throws IOException {
        Node first = servers.start(Maker.REDIS);
        int second = servers.start(Maker.REDIS).port();
        expect(
                0,
                "OK\nport\n" + second,
                cli("-p", first.port(), "-e", "--no-auth-warning")
                        .input("connect 127.0.0.1 " + second + "\nset k v\nconfig get port\n"));
        expect(
                1,
                "cannot connect",
                cli("-p", first.port()).input("connect 127.0.0.1 " + Ports.reserve() + "\nset k v\n"));
        try (TestClient client = first.connect()) {
            assertEquals("none", client.text("TYPE", "k"));
        }
    }

    @Test
    void refusedCommandsLeaveTheConnectionUsable() throws IOException {
        int port = servers.start(Maker.REDIS, "user ann on >pw +@all ~* resetchannels")
                .port();
        Program.Result result = cli("-p", port, "--no-raw").input("""
                auth ann pw
                subscribe news
                unsubscribe
                multi
                set k v
                GET
                exec
                acl whoami
                """).run();
        assertEquals(1, result.status(), result.output());
        assertLinesMatch(
                List.of(
                        "OK",
                        ".error. NOPERM .*",
                        "1) \"unsubscribe\"",
                        "2) (nil)",
                        "3) (integer) 0",
                        "OK",
                        "QUEUED",
                        "(error) ERR wrong number of arguments for 'get' command",
                        ".error. EXECABORT .*",
                        "\"ann\""),
                result.output().lines().toList());
    }

    @Test
    void connectsOverTlsAndAUnixSocket() throws Exception {
        Certificates certificates =
                Certificates.in(Files.createDirectory(scratch.resolve("tls"))).issue("node");
        Certificates others = Certificates.in(Files.createDirectory(scratch.resolve("other")));
        int port = Ports.reserve();
        Path socket = scratch.resolve("s");
        List<String> config = new ArrayList<>(certificates.directives("node"));
        config.addAll(List.of(
                "bind 127.0.0.1 127.0.0.2", "tls-port " + port, "unixsocket " + socket, "user ann on >pw +ping"));
        servers.start(Maker.REDIS, config.toArray(String[]::new));
        String identity = "--cert=" + certificates.certificate("node");
        String key = "--key=" + certificates.key("node");
        expect(0, "PONG", cli("-p", port, "--tls", "--cacert", certificates.authority(), identity, key, "ping"));
        expect(1, "cannot connect", cli("-p", port, "--tls", "--cacert", others.authority(), identity, key, "ping"));
        certificates.issue("client");
        String client = "--cert=" + certificates.certificate("client");
        String clientKey = "--key=" + certificates.key("client");
        expect(
                1,
                "not for 127.0.0.2",
                cli(
                        "-h",
                        "127.0.0.2",
                        "-p",
                        port,
                        "--tls",
                        "--cacert",
                        certificates.authority(),
                        client,
                        clientKey,
                        "ping"));
        expect(1, "NOPERM", cli("-s", socket, "--user", "ann", "-a", "pw", "get", "k"));
    }

    @Test
    void findsTheMasterThroughSentinelsAndStreamsMessages() throws IOException {
        Node master = servers.start(Maker.REDIS);
        try (TestClient client = master.connect();
                Node sentinel = new Node(Maker.REDIS, Node.Kind.SENTINEL, scratch.resolve("s"), Ports.reserve())) {
            client.text("CONFIG", "SET", "requirepass", "a\"b");
            sentinel.configure(List.of("sentinel monitor mymaster 127.0.0.1 " + master.port() + " 1"));
            sentinel.start();
            sentinel.awaitServing();
            String sentinels = "127.0.0.1:" + Ports.reserve() + ",127.0.0.1:" + sentinel.port();
            expect(1, "no master of that name", cli("--sentinel", sentinels, "--master-name", "other", "ping"));
            try (RunningProgram subscriber = cli("--sentinel", sentinels, "subscribe", "news")
                    .env("REDISCLI_AUTH", "a\"b")
                    .start()) {
                subscriber.awaitOutput("subscribe\nnews\n1\n");
                Program.of("redis-cli", "-p", master.port(), "-a", "a\"b", "publish", "news", "hello")
                        .output();
                subscriber.awaitOutput("message\nnews\nhello\n");
                master.close();
                assertEquals(1, subscriber.awaitExit());
            }
        }
    }

    @Test
    void thePromptSurvivesErrorsAndALostConnection() throws IOException {
        int port = servers.start(Maker.REDIS).port();
        // script(1) provides the terminal.
        String screen = Program.of("script", "-qec", "\"$VEDETTE\" cli -p " + port, "/dev/null")
                .env("VEDETTE", Checkout.file("bin/vedette").toString())
                .env("SHELL", "/bin/sh")
                .input("""
                        select 2
                        set k "unbalanced
                        set k kept
                        incr k
                        client kill type normal skipme no
                        ping
                        get k
                        quit
                        """)
                .output();
        String prompt = "127.0.0.1:" + port + "[2]> ";
        for (String text : List.of("Invalid argument(s)", prompt + "(error) ERR value is not", "> \"kept\"")) {
            assertTrue(screen.contains(text), screen);
        }
    }

    @Test
    void aScriptDoesNotContinueWithoutItsWatchOrLogin() throws IOException {
        int port = servers.start(Maker.REDIS, "user app on >secret ~* +@all").port();
        for (String state : List.of("watch k", "auth app secret", "hello 2 auth app secret")) {
            Process script = cli("-p", port).startPiped(scratch.resolve("err"));
            try (Writer commands = script.outputWriter()) {
                commands.append(state + "\nclient setname script\n").flush();
                Eventually.match(
                        "the script is idle",
                        () -> TestClient.text(port, "CLIENT", "LIST"),
                        clients -> clients.contains("name=script"));
                TestClient.text(port, "CLIENT", "KILL", "TYPE", "normal");
                commands.append("multi\nset k unguarded\nexec\n");
            }
            assertEquals(
                    1, script.onExit().orTimeout(30, TimeUnit.SECONDS).join().exitValue(), state);
            assertEquals("0", TestClient.text(port, "EXISTS", "k"), state);
        }
    }

    @Test
    void noticesThatTheServerHasClosedAnIdleConnection() throws IOException {
        int port = servers.start(Maker.REDIS).port();
        try (CliConnection idle =
                new CliConnection(Endpoint.of("127.0.0.1", port), Transport.PLAIN, Duration.ofSeconds(30))) {
            String id = idle.call(List.of("CLIENT", "ID")).text();
            assertTrue(idle.isOpen());
            TestClient.text(port, "CLIENT", "KILL", "ID", id);
            Eventually.holds("the connection has ended", () -> assertFalse(idle.isOpen()));
        }
    }

    @Test
    void followsMovedAndAskOnlyOnRequest() throws IOException {
        String busPort = Integer.toString(Ports.reserve());
        int owner = servers.start(Maker.REDIS, "cluster-enabled yes", "cluster-port " + busPort)
                .port();
        int other = servers.start(Maker.REDIS, "cluster-enabled yes", "cluster-port " + Ports.reserve())
                .port();
        TestClient.text(owner, "CLUSTER", "ADDSLOTSRANGE", "0", "16383");
        TestClient.text(other, "CLUSTER", "MEET", "127.0.0.1", Integer.toString(owner), busPort);
        String otherId = TestClient.text(other, "CLUSTER", "MYID");
        for (int port : List.of(owner, other)) {
            Eventually.match(
                    "the cluster is up",
                    () -> TestClient.text(port, "CLUSTER", "INFO") + TestClient.text(port, "CLUSTER", "NODES"),
                    state -> state.contains("cluster_state:ok") && state.contains(otherId));
        }
        expect(1, "MOVED", cli("-p", other, "set", "{k}1", "moved"));
        expect(0, "OK", cli("-p", other, "-c", "set", "{k}1", "moved"));
        assertEquals("moved", TestClient.text(owner, "GET", "{k}1"));

        String slot = TestClient.text(owner, "CLUSTER", "KEYSLOT", "k");
        TestClient.text(other, "CLUSTER", "SETSLOT", slot, "IMPORTING", TestClient.text(owner, "CLUSTER", "MYID"));
        TestClient.text(owner, "CLUSTER", "SETSLOT", slot, "MIGRATING", otherId);
        String to = "-> Redirected to slot [" + slot + "] located at 127.0.0.1:";
        expect(
                0,
                "OK\n" + to + owner + "\nmoved\n" + to + other + "\nasked\n",
                cli("-p", owner, "-c").input("set {k}2 asked\nget {k}1\nget {k}2\n"));
        assertEquals(List.of("{k}2"), TestClient.list(other, "CLUSTER", "GETKEYSINSLOT", slot, "9"));
    }

    @Test
    void reachesAServerThatIsBusyWithAScript() throws IOException {
        Node server = servers.start(Maker.REDIS, "busy-reply-threshold 1");
        try (RunningProgram script = Program.of("redis-cli", "-p", server.port(), "eval", "while true do end", 0)
                .in(scratch)
                .start()) {
            script.awaitPingReply(server.port(), "-BUSY");
            expect(0, "OK", cli("-p", server.port(), "script", "kill"));
        }
    }

    @Test
    void commandsMayFollowASubscription() throws IOException {
        int port = servers.start(Maker.REDIS).port();
        for (String protocol : List.of("-2", "-3")) {
            expect(
                    0,
                    "0\n2\nmessage\nm\n",
                    cli("-p", port, protocol)
                            .input("del l\nsubscribe a b\nunsubscribe\nrpush l message m\nlrange l 0 -1"));
        }
    }
}
