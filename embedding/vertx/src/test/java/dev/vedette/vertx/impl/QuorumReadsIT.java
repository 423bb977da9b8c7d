package dev.vedette.vertx.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import dev.vedette.vertx.impl.QuorumGroup.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the disk access and the waits of reads in quorum mode with appendfsync always. */
class QuorumReadsIT {

    private static final List<String> READS = List.of(
            "GET k",
            "GET missing",
            "MGET k missing",
            "DBSIZE",
            "SCAN 0",
            "EVAL return(redis.call('get',KEYS[1])) 1 k",
            "SET k other NX",
            "DEL missing");

    @TempDir
    Path directory;

    private interface Work {
        void run() throws IOException;
    }

    private QuorumGroup start() throws IOException {
        QuorumGroup group = new QuorumGroup(
                        directory.resolve("group"),
                        "write-quorum majority",
                        "write-quorum-timeout 600000",
                        "appendonly yes",
                        "appendfsync always",
                        "enable-debug-command yes",
                        "repl-ping-replica-period 3600",
                        "repl-timeout 7200")
                .found("one");
        for (Server server : List.of(group.a, group.b, group.c)) {
            Path claim = server.home.resolve("quorum-" + server.port + ".json.copy");
            Eventually.equal("the claim of " + server, true, () -> Files.exists(claim) && Files.size(claim) > 0);
            // A server rewrites its configuration shortly after it has taken its role.
            Path config = server.home.resolve("redis.conf");
            Eventually.holds(
                    "the rewrite", () -> assertTrue(Files.readString(config).contains("CONFIG REWRITE")));
        }
        assertEquals("OK", group.a.call("SET", "k", "v"));
        return group;
    }

    /** Returns the file of each fsync that this process makes below the test's directory during the work. */
    private List<Path> fsyncsDuring(Work work) throws IOException {
        Path events = directory.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();
            work.run();
            recording.stop();
            recording.dump(events);
        }
        Path root = directory.toRealPath();
        return RecordingFile.readAllEvents(events).stream()
                .map(event -> Path.of(String.valueOf(event.getString("path"))))
                .filter(file -> file.startsWith(directory) || file.startsWith(root))
                .toList();
    }

    private static List<Long> aofBytes(List<Server> servers) throws IOException {
        List<Long> sizes = new ArrayList<>();
        for (Server server : servers) {
            for (Path file : QuorumDeployment.files(server.home.resolve("appendonlydir"))) {
                sizes.add(Files.size(file));
            }
        }
        return sizes;
    }

    @Test
    void readsOfCommittedDataTouchNoDisk() throws IOException {
        try (QuorumGroup group = start()) {
            List<Server> servers = List.of(group.a, group.b, group.c);
            List<Path> ofWrite = fsyncsDuring(() -> assertEquals("OK", group.a.call("SET", "k", "w")));
            for (Server server : servers) {
                String home = server.home.getFileName().toString();
                assertTrue(ofWrite.stream().anyMatch(file -> file.toString().contains(home)), home + ": " + ofWrite);
            }
            Eventually.equal("the fsyncs at rest", List.of(), () -> fsyncsDuring(() -> group.a.call("PING")));

            List<Long> before = aofBytes(servers);
            String offset = group.a.info("master_repl_offset");
            TestClient client = group.a.client();
            List<Path> ofReads = fsyncsDuring(() -> {
                for (int i = 0; i < 200; i++) {
                    String read = READS.get(i % READS.size());
                    assertFalse(client.call(read.split(" ", -1)).isError(), read);
                }
            });
            assertEquals(List.of(), ofReads);
            assertEquals(before, aofBytes(servers));
            assertEquals(offset, group.a.info("master_repl_offset"));
        }
    }

    @Test
    void aReadWaitsOnlyForTheWritesThatItMayHaveSeen() throws IOException {
        try (QuorumGroup group = start();
                Socket writer = new Socket(InetAddress.getLoopbackAddress(), group.a.port);
                Socket reader = new Socket(InetAddress.getLoopbackAddress(), group.a.port)) {
            assertEquals("OK", group.c.call("DEBUG", "AOF-FLUSH-SLEEP", "3000000"));
            new TestClient(writer).send("SET", "written", "new");
            Eventually.equal("the write on a replica", "new", () -> group.b.call("GET", "written"));
            new TestClient(reader).send("GET", "written");

            assertEquals("v", group.a.call("GET", "k"));
            assertEquals(0, writer.getInputStream().available());
            assertEquals(0, reader.getInputStream().available());

            assertEquals("OK", group.c.call("DEBUG", "AOF-FLUSH-SLEEP", "0"));
            assertEquals("OK", new TestClient(writer).read().text());
            assertEquals("new", new TestClient(reader).read().text());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEBUG SET-ACTIVE-EXPIRE 1", "CONFIG SET maxmemory-policy volatile-ttl maxmemory 1"})
    void onlyAReadOfItsKeyWaitsForAnExpiryOrAnEviction(String trigger) throws IOException {
        try (QuorumGroup group = start();
                Socket reader = new Socket(InetAddress.getLoopbackAddress(), group.a.port)) {
            assertEquals("OK", group.a.call("DEBUG", "SET-ACTIVE-EXPIRE", "0"));
            assertEquals("OK", group.a.call("SET", "removed", "v", "PX", "100"));
            assertEquals("2", group.b.call("DBSIZE"));
            assertEquals("OK", group.c.call("DEBUG", "AOF-FLUSH-SLEEP", "3000000"));
            group.a.client().send(trigger.split(" ", -1));
            Eventually.equal("the removal on a replica", "1", () -> group.b.call("DBSIZE"));
            new TestClient(reader).send("EXISTS", "removed");
            Eventually.holds(
                    "the read has run",
                    () -> assertTrue(group.a.info("cmdstat_exists").startsWith("calls")));

            assertEquals("v", group.a.call("GET", "k"));

            assertEquals(0, reader.getInputStream().available());
            assertEquals("OK", group.c.call("DEBUG", "AOF-FLUSH-SLEEP", "0"));
            assertEquals("0", new TestClient(reader).read().text());
        }
    }

    @Test
    void aReadWaitsForTheConfirmationOfEveryReplicaInSync() throws IOException {
        try (QuorumGroup group = start();
                Socket reader = new Socket(InetAddress.getLoopbackAddress(), group.a.port)) {
            group.c.node.pause(QuorumDeployment.deadline());
            new TestClient(reader).send("GET", "k");
            Eventually.equal(
                    "the read has run", true, () -> group.a.info("cmdstat_get").startsWith("calls=1,"));
            assertEquals("PONG", group.b.call("PING"));
            assertEquals(0, reader.getInputStream().available());
            group.c.node.resume();
            assertEquals("v", new TestClient(reader).read().text());
        }
    }
}
