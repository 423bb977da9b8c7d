package dev.vedette.system.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients that request only a snapshot, or a filtered one, as {@code redis-cli --rdb} and {@code --replica} do. */
@Execution(ExecutionMode.CONCURRENT)
class PartialSnapshotIT {

    private static final String LIBRARY =
            "#!lua name=mine\nredis.register_function('answer', function() return 42 end)";

    /** The length of the mark that ends a diskless snapshot. */
    private static final int MARK_BYTES = 40;

    private final Path folder;

    @AutoClose
    private final Servers servers;

    PartialSnapshotIT(@TempDir Path folder) {
        this.folder = folder;
        servers = InProcess.servers(folder);
    }

    private Node filled(Maker maker, String... config) throws IOException {
        Node node = servers.start(maker, config);
        try (TestClient client = node.connect()) {
            client.text("FUNCTION", "LOAD", LIBRARY);
            for (int i = 0; i < 1000; i++) {
                client.text("SET", "key" + i, "value" + i);
            }
            client.text("SELECT", "3");
            client.text("RPUSH", "list", "a", "b");
        }
        return node;
    }

    private static String run(String program, String... arguments) throws IOException {
        return Program.of(program, List.of(arguments)).output();
    }

    /** Loads the file into a server. Returns the key counts of databases 0 and 3, and the function's result. */
    private List<String> foundIn(Path dump, Maker reader) throws Exception {
        assertTrue(run("redis-check-rdb", dump.toString()).contains("RDB looks OK!"));
        Path home = Files.createTempDirectory(folder, "reader");
        Files.copy(dump, home.resolve("dump.rdb"));
        try (Node node = InProcess.server(reader, home, "save \"\"");
                TestClient client = node.connect()) {
            String keys = client.text("DBSIZE");
            client.text("SELECT", "3");
            return List.of(
                    keys,
                    client.text("DBSIZE"),
                    String.valueOf(client.call("FCALL", "answer", "0").text()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void redisCliSavesAllOrTheFunctions(Maker maker) throws Exception {
        Node node = filled(maker);
        String port = Integer.toString(node.port());
        Path all = folder.resolve("all.rdb");
        Path functions = folder.resolve("functions.rdb");
        run("redis-cli", "-p", port, "--rdb", all.toString());
        run("redis-cli", "-p", port, "--functions-rdb", functions.toString());
        for (Maker reader : Maker.values()) {
            assertEquals(List.of("1000", "1", "42"), foundIn(all, reader));
            assertEquals(List.of("0", "0", "42"), foundIn(functions, reader));
        }
        node.awaitInfo("replication", "connected_slaves", "0");
    }

    /** A filtered snapshot must never become the server's dump file. */
    @ParameterizedTest
    @EnumSource
    void aPartGoesWithoutAFile(Maker maker) throws Exception {
        Node node = filled(maker, "repl-diskless-sync no");
        Path functions = folder.resolve("functions.rdb");
        run("redis-cli", "-p", Integer.toString(node.port()), "--functions-rdb", functions.toString());
        assertEquals(List.of("0", "0", "42"), foundIn(functions, Maker.REDIS));
        assertFalse(Files.exists(node.file("dump.rdb")));
        Path all = folder.resolve("all.rdb");
        run("redis-cli", "-p", Integer.toString(node.port()), "--rdb", all.toString());
        assertEquals(List.of("1000", "1", "42"), foundIn(all, Maker.REDIS));
        assertTrue(Files.exists(node.file("dump.rdb")));
    }

    private static TestClient asks(Node node, String... filter) throws IOException {
        TestClient client = node.connect();
        client.text("REPLCONF", "capa", "eof", "rdb-only", "1");
        if (filter.length > 0) {
            client.text("REPLCONF", "rdb-filter-only", filter[0]);
        }
        client.send("PSYNC", "?", "-1");
        return client;
    }

    /** Reads until the server disconnects, and writes the received RDB to a file. */
    private Path received(TestClient client, String name) throws IOException {
        String all = client.readToEnd();
        int begin = all.indexOf("REDIS0");
        assertTrue(begin > 0, all.length() + " bytes and no dump");
        assertEquals(all.substring(begin - MARK_BYTES - 2, begin - 2), all.substring(all.length() - MARK_BYTES));
        Path file = folder.resolve(name);
        Files.write(file, all.substring(begin, all.length() - MARK_BYTES).getBytes(StandardCharsets.ISO_8859_1));
        return file;
    }

    @ParameterizedTest
    @EnumSource
    void whoWantsDifferentThingsAtOnceGetsThem(Maker maker) throws Exception {
        Node node = filled(maker, "repl-diskless-sync-delay 1");
        try (TestClient all = asks(node);
                TestClient functions = asks(node, "functions");
                TestClient nothing = asks(node, "");
                TestClient allToo = asks(node)) {
            Path first = received(all, "first");
            assertEquals(List.of("1000", "1", "42"), foundIn(first, Maker.VEDETTE));
            assertEquals(List.of("0", "0", "42"), foundIn(received(functions, "functions"), Maker.VEDETTE));
            assertEquals(
                    List.of("0", "0", "ERR Function not found"), foundIn(received(nothing, "nothing"), Maker.VEDETTE));
            assertEquals(
                    Files.readString(first, StandardCharsets.ISO_8859_1),
                    Files.readString(received(allToo, "too"), StandardCharsets.ISO_8859_1));
        }
        assertEquals("4", node.info("stats", "sync_full"));
        node.awaitInfo("replication", "connected_slaves", "0");
    }

    /** {@code redis-cli --replica} gets an empty snapshot, and then every write. */
    @ParameterizedTest
    @EnumSource
    void redisCliWatchesTheStream(Maker maker) throws Exception {
        Node node = filled(maker);
        Path output = folder.resolve("watched");
        try (RunningProgram _ =
                Program.of("redis-cli", "-p", node.port(), "--replica").start(output, output)) {
            String synced = Eventually.match(
                    "it has synchronized",
                    () -> Files.readString(output),
                    text -> text.matches("(?s).*SYNC done after \\d+ bytes.*"));
            long bytes = Long.parseLong(synced.replaceAll("(?s).*SYNC done after (\\d+) bytes.*", "$1"));
            assertTrue(bytes < 500, bytes + " bytes");
            try (TestClient client = node.connect()) {
                client.text("SET", "watched", "1");
            }
            Eventually.match(
                    "it shows the write",
                    () -> Files.readString(output),
                    text -> text.contains("\"SET\",\"watched\",\"1\""));
        }
        node.awaitInfo("replication", "connected_slaves", "0");
    }
}
