package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a server process loads the native Lua library, and that a full sync does not free a running function. */
class LuaRuntimeIT {

    private static final String LIBRARY = "#!lua name=l\nredis.register_function('f', function() return 7 end)";

    @TempDir
    Path directory;

    private Node start() throws IOException {
        return Node.server(Maker.VEDETTE, directory.resolve("node"), "save \"\"", "busy-reply-threshold 50");
    }

    private static void restart(Node node, String javaOptions) throws Exception {
        node.signal("TERM");
        node.awaitExit();
        node.setVariable("VEDETTE_JAVA_OPTS", javaOptions);
        node.start();
    }

    private static void saveFunction(Node node) throws IOException {
        try (TestClient client = node.connect()) {
            client.text("FUNCTION", "LOAD", LIBRARY);
            client.text("SAVE");
        }
    }

    @Test
    void loadsFromTheInstallationWithoutATemporaryDirectory() throws Exception {
        try (Node node = start()) {
            saveFunction(node);
            restart(node, "-Djava.io.tmpdir=" + directory.resolve("missing"));
            node.awaitServing();
            try (TestClient client = node.connect()) {
                assertEquals("7", client.text("FCALL", "f", "0"));
                assertEquals("1", client.text("EVAL", "return 1", "0"));
            }
            String mappings = Files.readString(Path.of("/proc", node.info("server", "process_id"), "maps"));
            assertTrue(mappings.contains("/lib/native/liblua51"), mappings);
        }
    }

    @Test
    void aLibraryThatCannotLoadGivesErrorsAndALogEntry() throws Exception {
        Path damaged = Files.createDirectory(directory.resolve("damaged"));
        for (String name : List.of("liblua5164.so", "liblua51arm64.so")) {
            Files.writeString(damaged.resolve(name), "not a library");
        }
        try (Node node = start()) {
            saveFunction(node);
            restart(node, "-Djava.library.path=" + damaged);
            // Serving without the dump's functions would drop them from the next dump.
            assertNotEquals(0, node.awaitExit());
            assertTrue(node.log().contains("cannot load " + damaged), node.log());

            Files.delete(node.file("dump.rdb"));
            Files.delete(node.file("log"));
            node.start();
            node.awaitServing();
            try (TestClient client = node.connect()) {
                assertUnavailable(client.call("EVAL", "return 1", "0"));
                assertUnavailable(client.call("SCRIPT", "LOAD", "return 1"));
                assertUnavailable(client.call("FUNCTION", "LOAD", LIBRARY));
                assertEquals("OK", client.text("FUNCTION", "FLUSH"));
                assertEquals("OK", client.text("SET", "k", "v"));
            }
            node.awaitLog("cannot load " + damaged);
        }
    }

    private static void assertUnavailable(Reply reply) {
        assertTrue(String.valueOf(reply.text()).startsWith("ERR scripting is unavailable"), reply::toString);
    }

    @Test
    void aFullSyncWaitsForTheRunningFunction() throws Exception { // CVE-2026-23631
        try (Node master = Node.server(Maker.REDIS, directory.resolve("master"), "repl-diskless-sync-delay 2");
                Node replica = start();
                TestClient caller = replica.connect();
                TestClient other = replica.connect()) {
            caller.text("FUNCTION", "LOAD", """
                    #!lua name=l
                    redis.register_function{function_name = 'spin', flags = {'no-writes'},
                      callback = function() while true do local t = {} end end}
                    """);
            caller.text("REPLICAOF", "127.0.0.1", String.valueOf(master.port()));
            master.awaitInfo("stats", "sync_full", "1");
            caller.send("FCALL", "spin", "0");
            master.awaitLog("Background RDB transfer terminated with success");
            assertEquals("OK", other.text("FUNCTION", "KILL"));
            assertTrue(String.valueOf(caller.read().text()).contains("Script killed by user"));
            replica.awaitUp();
            assertEquals(
                    "ERR Function not found", caller.call("FCALL", "spin", "0").text());
        }
    }
}
