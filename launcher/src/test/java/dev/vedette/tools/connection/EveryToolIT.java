package dev.vedette.tools.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import dev.vedette.tools.fixture.ScriptedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All tools read the same environment, explain a mismatch of TLS, and print a server's text as text. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EveryToolIT {

    private static final String ESCAPES = "\033]0;title\007\033[2J";
    private static final String SHOWN = "\\x1b]0;title\\a\\x1b[2J";

    private Path scratch;
    private Servers servers;
    private Certificates certificates;
    private Node plain;
    private int tlsPort;

    @BeforeAll
    void startServer(@TempDir Path temporary) throws Exception {
        scratch = temporary;
        servers = new Servers(temporary);
        tlsPort = Ports.reserve();
        certificates =
                Certificates.in(Files.createDirectory(scratch.resolve("tls"))).issue("node");
        plain = servers.start(Maker.REDIS, withTls(tlsPort));
    }

    private String[] withTls(int port, String... more) {
        List<String> config = new ArrayList<>(certificates.directives("node"));
        config.add("tls-port " + port);
        config.addAll(List.of(more));
        return config.toArray(String[]::new);
    }

    @AfterAll
    void stopServer() throws IOException {
        servers.close();
    }

    private Program tool(String command, int port) {
        List<String> words = List.of(command.replace("PLAIN", plain.address()).split(" "));
        return Program.bin(words.getFirst(), words.subList(1, words.size()))
                .in(scratch)
                .env("VEDETTE_NODE", "127.0.0.1:" + port);
    }

    private static void assertContains(String text, String output) {
        assertTrue(output.contains(text) && !output.contains("\033"), output);
    }

    /** Some of the tools keep running. */
    private static void awaitText(String text, RunningProgram tool) throws IOException {
        Eventually.equal(
                "whether the tool has reported",
                true,
                () -> !tool.isAlive() || (tool.out() + tool.err()).contains(text));
        assertContains(text, tool.out() + tool.err());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "vedette cli ping",
                "vedette status",
                "vedette group show",
                "vedette cluster backup directory",
                "vedette backup file",
                "vedette restore file --yes",
                "vedette import --from PLAIN",
                "vedette check --replicas",
                "vedette forward --port 0"
            })
    void aToolLogsInWithTheEnvironmentAndEscapesTheReply(String command) throws IOException {
        Set<List<String>> received = ConcurrentHashMap.newKeySet();
        try (ScriptedServer server = new ScriptedServer(
                        request -> {
                            received.add(request);
                            return "-WRONGPASS " + ESCAPES + "\r\n";
                        },
                        () -> "");
                RunningProgram tool = tool(command, server.port())
                        .env("VEDETTE_USER", "ann")
                        .env(
                                "VEDETTE_PASSWORD_FILE",
                                Files.writeString(scratch.resolve("password"), "hush")
                                        .toString())
                        .start()) {
            awaitText(SHOWN, tool);
            assertTrue(received.contains(List.of("AUTH", "ann", "hush")), received::toString);
        }
    }

    /** One command for each kind of connection. */
    @ParameterizedTest
    @ValueSource(strings = {"vedette cli ping", "vedette status", "vedette backup file", "vedette forward --port 0"})
    void aMissingTlsFlagIsNamed(String command) throws IOException {
        try (RunningProgram tool = tool(command, tlsPort).start()) {
            awaitText("uses TLS; pass --tls", tool);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vedette cli -t 1 ping", "vedette group show --timeout 2"})
    void aSurplusTlsFlagIsNamed(String command) throws IOException {
        assertContains(
                "does not use TLS; omit --tls",
                tool(command, plain.port()).env("VEDETTE_TLS", "yes").run().output());
    }

    @Test
    void theConsoleReadsTheEnvironment() throws IOException {
        int page = Ports.reserve();
        try (RunningProgram console =
                tool("vedette-console --port " + page, tlsPort).start()) {
            console.awaitOutput("Console is at");
            String request = "GET /api/state HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            Eventually.match(
                    "the console names the cause",
                    () -> TestClient.exchange(page, request, "\0"),
                    state -> state.contains("uses TLS; pass --tls"));
        }
    }

    @Test
    void anImportNamesTheFlagOfItsSource() throws IOException {
        String output = tool("vedette import --dry-run --timeout 2 --from 127.0.0.1:" + tlsPort, plain.port())
                .run()
                .output();
        assertContains("uses TLS; pass --from-tls", output);
    }

    @Test
    void aClientThatLeavesDuringTheHandshakeCausesNoWarning() throws Exception {
        int port = Ports.reserve();
        Node server = servers.start(Maker.VEDETTE, withTls(port, "loglevel verbose"));
        SSLEngine client = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer records = ByteBuffer.allocate(1 << 16);
        client.wrap(ByteBuffer.allocate(0), records);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(records.array(), 0, records.position());
            assertTrue(socket.getInputStream().read() >= 0);
            client.closeOutbound();
            client.wrap(ByteBuffer.allocate(0), records.clear());
            socket.getOutputStream().write(records.array(), 0, records.position());
            server.awaitLog("user_canceled");
        }
        assertFalse(server.log().contains("# Error accepting"), server.log());
    }

    @Test
    void theCliEscapesOnlyOnATerminal() throws IOException {
        try (ScriptedServer server = new ScriptedServer(_ -> ScriptedServer.bulk("a:" + ESCAPES), () -> "")) {
            assertEquals("a:" + ESCAPES, tool("vedette cli info", server.port()).output());
            assertContains(
                    "a:" + SHOWN,
                    Program.of("script", "-qec", "\"$VEDETTE\" cli -p " + server.port() + " info", "/dev/null")
                            .env("VEDETTE", Checkout.file("bin/vedette").toString())
                            .env("SHELL", "/bin/sh")
                            .output());
        }
    }

    @Test
    void statusSendsNoPasswordToAHostThatAServerOnlyReports() throws IOException {
        Node master = servers.start(Maker.REDIS, "requirepass hush");
        Node replica = servers.start(
                Maker.REDIS,
                "bind 127.0.0.1 127.0.0.2",
                "requirepass hush",
                "masterauth hush",
                "replica-announce-ip 127.0.0.2",
                "replicaof 127.0.0.1 " + master.port());
        try (TestClient client = master.connect()) {
            client.call("AUTH", "hush");
            Eventually.equal("the replicas", "1", () -> client.info("replication", "connected_slaves"));
        }
        Program status = tool("vedette status", master.port()).env("REDISCLI_AUTH", "hush");
        String output = status.run().output();
        assertTrue(output.contains("--trusted-host") && output.contains("127.0.0.2:" + replica.port()), output);
        output = status.env("VEDETTE_TRUSTED_HOST", "127.0.0.0/24").run().output();
        assertFalse(output.contains("--trusted-host") || output.contains("refuses the login"), output);
    }
}
