package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A host name moves from one loopback address to another while a program is running. The programs use a private hosts
 * file, which the JDK's resolver reads behind the same cache as the system's.
 */
class HostNamesIT {

    private static final String NAME = "master.test";
    private static final String OLD_IP = "127.0.0.2";
    private static final String NEW_IP = "127.0.0.3";
    /** Shorter than the 30 s for which the JVM caches a lookup by default. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final List<Node> nodes = new ArrayList<>();
    private final int port = Ports.reserve();
    private Path directory;
    private Node atOldIp;

    @BeforeEach
    void startMasters(@TempDir Path temporary) throws IOException {
        directory = temporary;
        pointNameAt(OLD_IP);
        atOldIp = master(OLD_IP);
        master(NEW_IP);
    }

    @AfterEach
    void stopNodes() {
        nodes.forEach(Node::close);
    }

    @Test
    void aReplicaFollowsTheNameToItsNewAddress() throws Exception {
        Node replica = vedette(Node.Kind.SERVER, "save \"\"", "replicaof " + NAME + " " + port);
        replica.awaitUp();
        moveName();
        Eventually.holds(LIMIT, "the replica has the data of the new address", () -> {
            try (TestClient client = replica.connect()) {
                assertEquals(NEW_IP, client.text("GET", "address"));
            }
        });
    }

    @Test
    void aSentinelFollowsTheNameToItsNewAddress() throws Exception {
        vedette(Node.Kind.SENTINEL, "sentinel resolve-hostnames yes", "sentinel monitor m " + NAME + " " + port + " 1");
        awaitClient(Eventually.LIMIT, OLD_IP);
        moveName();
        awaitClient(LIMIT, NEW_IP);
    }

    @Test
    void theConsoleFollowsTheNameToItsNewAddress() throws Exception {
        try (RunningProgram _ = Program.bin(
                        "vedette-console", "--port=" + Ports.reserve(), "--node=" + NAME + ":" + port)
                .javaOptions(hostsOption())
                .in(directory)
                .start()) {
            awaitClient(Eventually.LIMIT, OLD_IP);
            moveName();
            awaitClient(LIMIT, NEW_IP);
        }
    }

    @Test
    void migrateCachesNeitherAnAddressNorAFailedLookup() throws Exception {
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
        try (TestClient source = vedette(Node.Kind.SERVER, "save \"\"").connect()) {
            source.text("SET", "k", "v");
            String[] migrate = {"MIGRATE", NAME, Integer.toString(port), "k", "0", "60000", "COPY"};
            assertTrue(source.call(migrate) instanceof Reply.Error error
                    && error.value().startsWith("IOERR"));
            pointNameAt(OLD_IP);
            assertEquals("OK", source.text(migrate));
            moveName();
            assertEquals("OK", source.text(migrate));
        }
        try (TestClient target = talkTo(NEW_IP)) {
            assertEquals("v", target.text("GET", "k"));
        }
    }

    @Test
    void everyAddressOfANameIsTried() throws Exception {
        Files.writeString(directory.resolve("hosts"), "127.0.0.4 " + NAME + "\n" + NEW_IP + " " + NAME + "\n");
        vedette(Node.Kind.SERVER, "save \"\"", "replicaof " + NAME + " " + port).awaitUp();
    }

    private void moveName() throws IOException {
        pointNameAt(NEW_IP);
        atOldIp.close();
    }

    private void pointNameAt(String ip) throws IOException {
        Path next =
                Files.writeString(directory.resolve("hosts.next"), "127.0.0.1 localhost\n" + ip + " " + NAME + "\n");
        Files.move(next, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    private String hostsOption() {
        return "-Djdk.net.hosts.file=" + directory.resolve("hosts");
    }

    private Node master(String ip) throws IOException {
        Node node = new Node(Maker.REDIS, Node.Kind.SERVER, directory.resolve(ip), port);
        nodes.add(node);
        node.configure(List.of("bind " + ip, "protected-mode no", "save \"\"", "repl-diskless-sync-delay 0"));
        node.start();
        Eventually.holds("the master at " + ip + " accepts writes", () -> {
            try (TestClient client = talkTo(ip)) {
                assertEquals("OK", client.text("SET", "address", ip));
            }
        });
        return node;
    }

    private Node vedette(Node.Kind kind, String... config) throws IOException {
        Node node = new Node(Maker.VEDETTE, kind, directory.resolve("vedette"), Ports.reserve());
        nodes.add(node);
        node.configure(List.of(config));
        node.setVariable("VEDETTE_JAVA_OPTS", hostsOption());
        node.start();
        node.awaitServing();
        return node;
    }

    private TestClient talkTo(String ip) throws IOException {
        return new TestClient(new Socket(ip, port));
    }

    /** Waits until the master at that address has a client other than this test. */
    private void awaitClient(Duration limit, String ip) throws IOException {
        try (TestClient client = talkTo(ip)) {
            Eventually.holds(
                    limit,
                    "the program has connected to " + ip,
                    () -> assertTrue(client.text("CLIENT", "LIST").lines().count() > 1));
        }
    }
}
