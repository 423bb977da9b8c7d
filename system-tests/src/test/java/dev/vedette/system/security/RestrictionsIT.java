package dev.vedette.system.security;

import static dev.vedette.system.security.Refusals.assertRefused;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Node.Kind;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The security directives of servers and sentinels, other than TLS and those that depend on the client's address. */
class RestrictionsIT {

    @TempDir
    Path directory;

    private Deployment nodes;

    @BeforeEach
    void open() {
        nodes = new Deployment(directory);
    }

    @AfterEach
    void close() {
        nodes.kill();
    }

    @Test
    void dangerousCommandsAndDirectivesAreOffByDefault() throws Exception {
        try (TestClient connection = nodes.start(Kind.SERVER).connect()) {
            assertRefused("DEBUG command not allowed", connection, "DEBUG SLEEP 0");
            assertRefused("MODULE command not allowed", connection, "MODULE LOAD none.so");
            assertRefused("protected config", connection, "CONFIG SET dir " + directory);
            assertRefused("protected config", connection, "CONFIG SET dbfilename other.rdb");
            for (String directive : "enable-debug-command enable-protected-configs enable-module-command".split(" ")) {
                assertRefused("immutable", connection, "CONFIG SET " + directive + " yes");
            }
            for (String directive : "aclfile logfile pidfile unixsocket appendfilename appenddirname".split(" ")) {
                assertRefused("immutable", connection, "CONFIG SET " + directive + " other");
            }
            connection.text("MULTI");
            assertRefused("DEBUG command not allowed", connection, "DEBUG SLEEP 0");
        }
    }

    @ParameterizedTest
    @EnumSource
    void requirepassAndRenameCommand(Kind kind) throws Exception {
        Node node =
                nodes.start(kind, "requirepass secret", "rename-command SHUTDOWN \"\"", "rename-command INFO FACTS");
        try (TestClient connection = node.connect()) {
            for (String command : "PING,FACTS,SUBSCRIBE a,CLIENT LIST,ACL LIST,HELLO 3".split(",")) {
                assertRefused("NOAUTH", connection, command);
            }
            assertRefused("WRONGPASS", connection, "AUTH secre");
            assertRefused("WRONGPASS", connection, "HELLO 3 AUTH default secrets");
            assertRefused("NOAUTH", connection, "PING");
            connection.text("AUTH", "secret");
            assertRefused("unknown command", connection, "SHUTDOWN");
            assertRefused("unknown command", connection, "info");
            connection.text("FACTS");
        }
        try (TestClient connection = node.connect()) {
            connection.write("*11\r\n".getBytes(StandardCharsets.US_ASCII));
            assertTrue(connection.readToEnd().contains("unauthenticated multibulk length"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aclFile(Kind kind) throws Exception {
        Path users = Files.writeString(directory.resolve("users.acl"), """
                user default off
                user retired off >secret +@all
                user reader on >secret &allowed +ping +subscribe +psubscribe +client|id
                """);
        try (TestClient connection = nodes.start(kind, "aclfile " + users).connect()) {
            assertRefused("NOAUTH", connection, "PING");
            assertRefused("WRONGPASS", connection, "AUTH default any");
            assertRefused("WRONGPASS", connection, "AUTH retired secret");
            assertRefused("WRONGPASS", connection, "AUTH reader wrong");
            connection.text("AUTH", "reader", "secret");
            connection.text("CLIENT", "ID");
            for (String command : "INFO,CLIENT LIST,ACL SETUSER reader +@all,SUBSCRIBE other,PSUBSCRIBE *".split(",")) {
                assertRefused("NOPERM", connection, command);
            }
        }
        Files.writeString(users, "user default on >secret +nonsense\n");
        Node broken = nodes.add(kind, "aclfile " + users);
        broken.start();
        assertEquals(1, broken.awaitExit(), "an invalid ACL file must not leave the node open");
    }

    @ParameterizedTest
    @EnumSource
    void requestAndClientLimits(Kind kind) throws Exception {
        Node node = nodes.start(kind, "proto-max-bulk-len 2mb", "client-query-buffer-limit 1mb", "maxclients 4");
        try (TestClient connection = node.connect()) {
            connection.write("*2\r\n$4\r\nPING\r\n$3000000\r\n".getBytes(StandardCharsets.US_ASCII));
            assertTrue(connection.readToEnd().contains("invalid bulk length"));
        }
        try (TestClient connection = node.connect()) {
            for (int i = 0; i < 3; i++) {
                assertEquals(
                        600_000, connection.text("PING", "x".repeat(600_000)).length());
            }
            assertThrows(IOException.class, () -> connection.call("PING", "x".repeat(2_000_000)));
        }
        Eventually.holds("the fifth client is refused", () -> {
            try (TestClient a = node.connect();
                    TestClient b = node.connect();
                    TestClient c = node.connect();
                    TestClient d = node.connect()) {
                for (TestClient connection : new TestClient[] {a, b, c, d}) {
                    connection.text("PING");
                }
                try (TestClient fifth = node.connect()) {
                    assertEquals(
                            "ERR max number of clients reached", fifth.read().text());
                }
            }
        });
    }

    /** CVE-2025-21605. */
    @ParameterizedTest
    @EnumSource
    void repliesDoNotPileUpForAnUnauthenticatedClient(Kind kind) throws Exception {
        Node node = nodes.start(kind, "requirepass secret");
        byte[] requests = "PING\r\n".repeat(10_000).getBytes(StandardCharsets.US_ASCII);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                TestClient connection = node.connect()) {
            Future<?> flood = threads.submit(() -> assertThrows(IOException.class, () -> {
                for (int i = 0; i < 1000; i++) {
                    connection.write(requests);
                }
            }));
            node.awaitLog("output buffer limits");
            // While this side's receive buffer is full, the kernel can take minutes to notice the close.
            connection.readToEnd();
            flood.get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    @Test
    void aSentinelRefusesScriptChangesByDefault() throws Exception {
        String monitor = "sentinel monitor m 127.0.0.1 " + Ports.reserve() + " 2";
        Path script = Files.writeString(directory.resolve("script"), "#!/bin/sh\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        try (TestClient connection = nodes.start(Kind.SENTINEL, monitor).connect()) {
            assertRefused("denied for security reasons", connection, "SENTINEL SET m notification-script " + script);
            assertRefused(
                    "denied for security reasons",
                    connection,
                    "SENTINEL SET m quorum 2 CLIENT-RECONFIG-SCRIPT " + script);
            assertRefused("", connection, "SENTINEL CONFIG SET deny-scripts-reconfig no");
            assertRefused("unknown command", connection, "CONFIG SET dir " + directory);
            assertRefused("unknown command", connection, "DEBUG SLEEP 0");
            assertRefused("Only HELLO messages", connection, "PUBLISH +switch-master forged");
        }
        try (TestClient connection = nodes.start(Kind.SENTINEL, monitor, "sentinel deny-scripts-reconfig no")
                .connect()) {
            connection.text("SENTINEL", "SET", "m", "notification-script", script.toString());
        }
    }

    @Test
    void replicasNeedTheMastersPasswordAndRefuseWrites() throws Exception {
        Node master = nodes.start(
                Kind.SERVER,
                "requirepass secret",
                "user sync on >other +ping +replconf +info",
                "repl-diskless-sync-delay 0");
        Node replica = nodes.start(Kind.SERVER, "replicaof 127.0.0.1 " + master.port(), "masterauth wrong");
        replica.awaitLog("WRONGPASS");
        try (TestClient connection = replica.connect();
                TestClient admin = master.connect()) {
            assertRefused("NOAUTH", admin, "PSYNC ? -1");
            assertRefused("NOAUTH", admin, "SYNC");
            connection.text("CONFIG", "SET", "masteruser", "sync", "masterauth", "other");
            replica.awaitLog("NOPERM");
            assertEquals("down", connection.info("replication", "master_link_status"));
            admin.text("AUTH", "secret");
            admin.text("ACL", "SETUSER", "sync", "+psync");
            replica.awaitUp();
            assertRefused("READONLY", connection, "SET key value");
        }
    }

    /** Linux serves all of 127.0.0.0/8 without configuration. */
    @ParameterizedTest
    @EnumSource
    @Needs(Need.LINUX)
    void bindAndBindSourceAddr(Kind kind) throws Exception {
        InetAddress other = InetAddress.ofLiteral("127.0.0.2");
        try (ServerSocket master = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            master.setSoTimeout((int) Eventually.LIMIT.toMillis());
            String address = "127.0.0.1 " + master.getLocalPort();
            Node node = nodes.start(
                    kind,
                    "bind-source-addr 127.0.0.2",
                    kind == Kind.SERVER ? "replicaof " + address : "sentinel monitor m " + address + " 2");
            assertThrows(ConnectException.class, () -> new Socket(other, node.port()).close());
            try (Socket accepted = master.accept()) {
                assertEquals(other, accepted.getInetAddress());
            }
        }
    }

    @Test
    @Needs(Need.LINUX)
    void metricsBind() throws Exception {
        int port = Ports.reserve();
        nodes.start(Kind.SERVER, "metrics-port " + port, "metrics-bind 127.0.0.2");
        Eventually.holds(
                "the metrics port is open", () -> new Socket(InetAddress.ofLiteral("127.0.0.2"), port).close());
        Ports.assertClosed(port);
    }

    /** CVE-2023-45145: the socket must already have its permissions when it first appears. */
    @Test
    @Needs(Need.LINUX)
    void unixsocketperm() throws Exception {
        Path sockets = Files.createDirectory(directory.resolve("sockets"));
        Path socket = sockets.resolve("redis.sock");
        try (WatchService watcher = sockets.getFileSystem().newWatchService()) {
            WatchKey events = sockets.register(watcher, ENTRY_CREATE, ENTRY_MODIFY);
            nodes.start(Kind.SERVER, "unixsocket " + socket, "unixsocketperm 600")
                    .awaitLog("Ready to accept");
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)));
            try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                    Stream<Path> files = Files.list(sockets)) {
                assertTrue(client.isConnected());
                assertEquals(List.of(socket), files.toList());
            }
            assertEquals(
                    List.of(ENTRY_CREATE),
                    events.pollEvents().stream()
                            .filter(event -> event.context().equals(socket.getFileName()))
                            .map(WatchEvent::kind)
                            .toList());
        }
        Node node = nodes.add(Kind.SERVER, "unixsocket " + sockets.resolve("other"), "unixsocketgroup no-such-group");
        node.start();
        assertEquals(1, node.awaitExit());
        assertTrue(node.log().contains("'no-such-group' does not exist"), node.log());
        assertFalse(Files.exists(sockets.resolve("other")));
    }

    @Test
    void passwordsStayOutOfLogs() throws Exception {
        Node node =
                nodes.start(Kind.SERVER, "slowlog-log-slower-than 0", "loglevel debug", "hide-user-data-from-log yes");
        try (TestClient connection = node.connect()) {
            connection.text("CONFIG", "SET", "masterauth", "hunter2");
            connection.text("CONFIG", "SET", "tls-key-file-pass", "hunter2");
            connection.text("ACL", "SETUSER", "a", "on", ">hunter2", "+@all");
            connection.text("AUTH", "a", "hunter2");
            connection.call("HELLO", "2", "AUTH", "b", "hunter2");
            String shown = connection.call("SLOWLOG", "GET", "-1") + " " + connection.call("ACL", "LOG")
                    + connection.call("ACL", "LIST");
            assertTrue(shown.contains("redacted"), shown);
            assertFalse((shown + node.log()).contains("hunter2"), shown);
        }
    }
}
