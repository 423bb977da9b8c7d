package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Endless scripts: other clients get BUSY and can kill them, wherever in Lua they loop. */
@Execution(ExecutionMode.CONCURRENT)
class EndlessScriptIT {

    private static final String LOOP = "while true do end";
    private static final String IN_SORT = "table.sort({3, 2, 1}, function() " + LOOP + " end)";

    /** Each loops in another place: Lua's own code, a function that C calls, one that catches errors. */
    private static final List<String> SCRIPTS = List.of(
            LOOP,
            IN_SORT,
            "string.gsub('abc', 'b', function() " + LOOP + " end)",
            "return setmetatable({}, {__index = function() " + LOOP + " end}).x",
            "return setmetatable({}, {__concat = function() " + LOOP + " end}) .. 'a'",
            "return tostring(setmetatable({}, {__tostring = function() " + LOOP + " end}))",
            "for x in function() " + LOOP + " end do end",
            "while true do pcall(function() " + LOOP + " end) end",
            "while true do pcall(table.sort, {3, 2, 1}, function() " + LOOP + " end) end",
            "local c = coroutine.wrap(function() " + LOOP + " end) while true do pcall(c) end",
            "while true do redis.pcall('nosuch') end",
            "local function f() return f() end f()");

    @TempDir
    Path folder;

    private Node start(Maker maker) throws IOException {
        Node node = Node.server(maker, folder, "save \"\"", "busy-reply-threshold 100");
        try (TestClient client = node.connect()) {
            client.call("EVAL", "return 1", "0");
        }
        return node;
    }

    private static void awaitBusy(TestClient other) {
        Eventually.match("PING", () -> String.valueOf(other.call("PING").text()), text -> text.startsWith("BUSY"));
    }

    private static void endWhatRuns(TestClient caller, TestClient other, String kill) throws IOException {
        awaitBusy(other);
        assertEquals("OK", other.text(kill, "KILL"));
        Reply reply = caller.read();
        assertTrue(String.valueOf(reply.text()).contains("Script killed by user"), String.valueOf(reply.text()));
        assertEquals("PONG", other.text("PING"));
        assertEquals("PONG", caller.text("PING"));
    }

    @ParameterizedTest
    @EnumSource
    void othersCanEndAScriptWhereverItIs(Maker maker) throws Exception {
        try (Node node = start(maker);
                TestClient caller = node.connect();
                TestClient other = node.connect()) {
            for (String script : SCRIPTS) {
                caller.send("EVAL", script, "0");
                endWhatRuns(caller, other, "SCRIPT");
            }
            caller.text(
                    "FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() " + IN_SORT + " end)");
            caller.send("FCALL", "f", "0");
            endWhatRuns(caller, other, "FUNCTION");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aTransactionGoesOnAfterAScriptThatWasEnded(Maker maker) throws Exception {
        try (Node node = start(maker);
                TestClient caller = node.connect();
                TestClient other = node.connect()) {
            caller.text("MULTI");
            caller.text("SET", "before", "1");
            caller.text("EVAL", IN_SORT, "0");
            caller.text("SET", "after", "1");
            caller.send("EXEC");
            awaitBusy(other);
            assertEquals("OK", other.text("SCRIPT", "KILL"));
            List<Reply> replies = caller.read().elements();
            assertEquals("OK", replies.getFirst().text());
            assertTrue(replies.get(1).isError());
            assertEquals("OK", replies.getLast().text());
            assertEquals("1", other.text("GET", "after"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void whatHasWrittenEndsWithTheServerOnly(Maker maker) throws Exception {
        try (Node node = start(maker);
                TestClient caller = node.connect();
                TestClient other = node.connect()) {
            caller.send("EVAL", "redis.call('set', 'a', 1) " + IN_SORT, "0");
            awaitBusy(other);
            assertTrue(String.valueOf(other.call("SCRIPT", "KILL").text()).startsWith("UNKILLABLE"));
            assertTrue(String.valueOf(other.call("SHUTDOWN").text()).startsWith("BUSY"));
            other.send("SHUTDOWN", "NOSAVE");
            assertEquals(0, node.awaitExit());
        }
    }

    @ParameterizedTest
    @EnumSource
    void whatAClientSendsDuringItsScriptRunsAfterwards(Maker maker) throws Exception {
        try (Node node = start(maker);
                TestClient caller = node.connect();
                TestClient other = node.connect()) {
            caller.write("SET a 1\r\nEVAL \"while true do end\" 0\r\nGET a\r\n".getBytes(StandardCharsets.US_ASCII));
            awaitBusy(other);
            caller.write("PING\r\nEVAL \"return 5\" 0\r\nGE".getBytes(StandardCharsets.US_ASCII));
            awaitBusy(other);
            other.text("SCRIPT", "KILL");
            caller.write("T a\r\n".getBytes(StandardCharsets.US_ASCII));
            assertEquals("OK", caller.read().text());
            assertTrue(caller.read().isError());
            assertEquals("1", caller.read().text());
            assertEquals("PONG", caller.read().text());
            assertEquals("5", caller.read().text());
            assertEquals("1", caller.read().text());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aScriptOutlivesItsClient(Maker maker) throws Exception {
        try (Node node = start(maker);
                TestClient other = node.connect()) {
            try (TestClient caller = node.connect()) {
                caller.send("EVAL", IN_SORT, "0");
                awaitBusy(other);
            }
            awaitBusy(other);
            assertEquals("OK", other.text("SCRIPT", "KILL"));
            Eventually.equal(
                    "PING", "PONG", () -> String.valueOf(other.call("PING").text()));
        }
    }
}
