package dev.vedette.launcher.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    private static final String SCRIPT = """
            flushall
            set k "two\\nlines \\xe2\\x82\\xac"
            get k
            get missing
            rpush list a b c d e f g h i j k
            lrange list 0 -1
            lrange missing 0 -1
            mget k missing
            select 3
            xadd stream 1-1 field value
            xrange stream - +
            multi
            set n 1
            incr n
            exec
            """;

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
        for (String format : List.of("--raw", "--no-raw")) {
            assertEquals(
                    Program.of("redis-cli", "-p", port, format).input(SCRIPT).output(),
                    cli("-p", port, format).input(SCRIPT).output());
        }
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
        expect(2, "need --tls", cli("-p", server.port(), "--cacert", "file", "ping"));
    }

    @Test
    void connectsOverTlsAndAUnixSocket() throws Exception {
        Certificates certificates =
                Certificates.in(Files.createDirectory(scratch.resolve("tls"))).issue("node");
        Certificates others = Certificates.in(Files.createDirectory(scratch.resolve("other")));
        int port = Ports.reserve();
        Path socket = scratch.resolve("s");
        List<String> config = new ArrayList<>(certificates.directives("node"));
        config.addAll(List.of("tls-port " + port, "unixsocket " + socket, "user ann on >pw +ping"));
        servers.start(Maker.REDIS, config.toArray(String[]::new));
        String identity = "--cert=" + certificates.certificate("node");
        String key = "--key=" + certificates.key("node");
        expect(0, "PONG", cli("-p", port, "--tls", "--cacert", certificates.authority(), identity, key, "ping"));
        expect(1, "cannot connect", cli("-p", port, "--tls", "--cacert", others.authority(), identity, key, "ping"));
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
    void reachesAServerThatIsBusyWithAScript() throws IOException {
        Node server = servers.start(Maker.REDIS, "busy-reply-threshold 1");
        try (RunningProgram script = Program.of("redis-cli", "-p", server.port(), "eval", "while true do end", 0)
                .in(scratch)
                .start()) {
            script.awaitPingReply(server.port(), "-BUSY");
            expect(0, "OK", cli("-p", server.port(), "script", "kill"));
        }
    }
}
