package dev.vedette.system.broken;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A replica that cannot load its master's snapshot keeps its data and its dump file. */
@Execution(ExecutionMode.CONCURRENT)
class UnloadableSyncIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String FAILED = "Failed trying to load the MASTER synchronization DB";

    @TempDir
    Path folder;

    /** Returns an RDB file without a checksum, one byte per char. */
    private static String dump(String version, String content) {
        return "REDIS" + version + content + "\u00ff" + "\u0000".repeat(8);
    }

    /** Returns invalid RDB files, keyed by the text that the server logs for them. */
    private static Map<String, String> unloadable() {
        String library = "#!lua name=m\nnonsense(";
        Map<String, String> dumps = new LinkedHashMap<>();
        dumps.put("more than 16 databases", dump("0009", "\u00fe\u0014\u0000\u0003far\u00011"));
        dumps.put("Can't handle RDB format version 99", dump("0099", "\u0000\u0001a\u00011"));
        dumps.put("Duplicated key found in RDB file", dump("0009", "\u0000\u0001a\u00011\u0000\u0001a\u00012"));
        dumps.put("Duplicate set members detected", dump("0009", "\u0002\u0001a\u0002\u00011\u00011"));
        dumps.put(
                "no matching module",
                dump("0009", "\u00f7\u0081" + "\u0011".repeat(8) + "\u0002\u0002\u0000\u0000\u0001a\u00011"));
        dumps.put("Failed loading library", dump("0010", "\u00f5" + (char) library.length() + library));
        dumps.put("Unknown RDB encoding type", dump("0009", "\u00c8\u0001a\u00011"));
        return dumps;
    }

    private static int count(String text, String part) {
        return text.split(java.util.regex.Pattern.quote(part), -1).length - 1;
    }

    @Test
    void theReplicaKeepsWhatItHasAndAsksLessAndLessOften() throws Exception {
        try (Node replica = InProcess.server(Maker.VEDETTE, folder.resolve("replica"), "save \"\"");
                Node lower = InProcess.server(Maker.VEDETTE, folder.resolve("lower"), "save \"\"");
                TestClient client = replica.connect()) {
            client.text("SET", "own", "1");
            client.text("SAVE");
            lower.follow(replica);
            lower.awaitSynced(replica);
            byte[] saved = Files.readAllBytes(replica.file("dump.rdb"));
            for (Map.Entry<String, String> each : unloadable().entrySet()) {
                String said = each.getKey();
                int logged = replica.log().length();
                String answer = "+FULLRESYNC " + "a".repeat(40) + " 5\r\n$"
                        + each.getValue().length() + "\r\n";
                try (FalseMaster master = new FalseMaster("PSYNC", answer + each.getValue(), false)) {
                    client.text("REPLICAOF", "127.0.0.1", Integer.toString(master.port()));
                    Eventually.holds(LIMIT, said, () -> assertTrue(master.served() >= 2));
                    assertEquals("1", client.text("GET", "own"), said);
                    assertEquals("OK", client.text("REPLICAOF", "NO", "ONE"));
                    String log = replica.log().substring(logged);
                    assertTrue(log.contains(said), () -> said + " is not in " + log);
                    assertEquals(1, count(log, FAILED), log);
                    assertTrue(master.served() <= 3, said + " was asked for " + master.served() + " times");
                }
                assertEquals("1", client.text("GET", "own"), said);
                assertArrayEquals(saved, Files.readAllBytes(replica.file("dump.rdb")), said);
            }
            try (TestClient below = lower.connect()) {
                assertEquals("1", below.text("GET", "own"));
            }
            Eventually.holds(LIMIT, "the last transfer's file is removed", () -> {
                try (Stream<Path> files = Files.list(replica.file("."))) {
                    assertTrue(files.noneMatch(
                            file -> file.getFileName().toString().startsWith("temp-")));
                }
            });
        }
    }

    @Test
    void whenTheReasonIsGoneReplicaofAsksAtOnce() throws Exception {
        for (Maker maker : Maker.values()) {
            Path home = folder.resolve(maker.name());
            try (Node master = InProcess.server(
                            maker, home.resolve("master"), "databases 32", "repl-diskless-sync-delay 0");
                    Node replica = InProcess.server(Maker.VEDETTE, home.resolve("replica"));
                    TestClient above = master.connect();
                    TestClient client = replica.connect()) {
                above.text("SET", "near", "1");
                above.text("SELECT", "20");
                above.text("SET", "far", "1");
                client.text("SET", "own", "1");
                replica.follow(master);
                replica.awaitLog(FAILED);
                Eventually.equal("the replica's own key", "1", () -> client.text("GET", "own"));
                above.text("FLUSHDB");
                above.text("SELECT", "0");
                above.text("SET", "near", "2");
                Eventually.holds(LIMIT, "the link is up", () -> {
                    client.call("REPLICAOF", "127.0.0.1", Integer.toString(master.port())); // refused while it loads
                    assertEquals("up", replica.info("replication", "master_link_status"));
                });
                replica.awaitSynced(master);
                assertEquals("2", client.text("GET", "near"));
                assertEquals("0", String.valueOf(client.call("EXISTS", "own").text()));
            }
        }
    }

    @Test
    void aReloadThatFailsLeavesTheData() throws Exception {
        try (Node node = InProcess.server(
                        Maker.VEDETTE, folder.resolve("home"), "save \"\"", "enable-debug-command yes");
                TestClient client = node.connect()) {
            client.text("SET", "own", "1");
            for (Map.Entry<String, String> each : unloadable().entrySet()) {
                byte[] dump = each.getValue().getBytes(StandardCharsets.ISO_8859_1);
                Files.write(node.file("dump.rdb"), dump);
                assertEquals(
                        "ERR Error trying to load the RDB dump",
                        client.call("DEBUG", "RELOAD", "NOSAVE").text(),
                        each.getKey());
                assertEquals("1", client.text("GET", "own"), each.getKey());
                assertArrayEquals(dump, Files.readAllBytes(node.file("dump.rdb")), each.getKey());
            }
        }
    }

    /** Redis exits too, but with status 0. */
    @Test
    void aStartWithALibraryThatDoesNotCompileFails() throws Exception {
        try (Node node = new Node(Maker.VEDETTE, Node.Kind.SERVER, folder.resolve("home"), Ports.reserve())) {
            node.configure(List.of());
            byte[] dump =
                    unloadable().getOrDefault("Failed loading library", "").getBytes(StandardCharsets.ISO_8859_1);
            Files.write(node.file("dump.rdb"), dump);
            node.start();
            assertEquals(1, node.awaitExit());
            node.awaitLog("# Failed loading library, Error compiling function: ");
            assertArrayEquals(dump, Files.readAllBytes(node.file("dump.rdb")));
        }
    }
}
