package dev.vedette.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.sun.management.ThreadMXBean;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.state.reply.OutputParts;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Documents of many chunks and pages. Every test ends with a leak check. */
class LargeDocumentTest {

    private final JsonServer server = new JsonServer();

    private static String join(int count, IntFunction<String> entry) {
        return IntStream.range(0, count).mapToObj(entry).collect(Collectors.joining(","));
    }

    private static String string(int repeats) {
        return "\"" + "ab\\\"€\\n1".repeat(repeats) + "\"";
    }

    @AfterEach
    void nothingLeaks() {
        server.assertNoLeak();
        server.text("FLUSHALL");
        assertEquals(0, server.offHeapBytes());
    }

    @Test
    void aDocumentOfHalfAKilobyteIsOffHeap() {
        server.set("[" + string(50) + "," + string(49) + "]");
        assertEquals(string(50), server.text("JSON.ARRPOP", "k", ".", 0));
        assertEquals(server.value().size(), server.offHeapBytes());
    }

    @Test
    void membersAreFoundAfterTheirChunksSplitAndEmpty() {
        server.set("{}");
        for (int i = 0; i < 6000; i++) {
            server.text("JSON.SET", "k", "$.m" + i, i);
        }
        server.text("JSON.SET", "k", "$[?@ < 1500]", string(100));
        server.text("JSON.DEL", "k", "$[?@ < 3000]");
        server.text("COPY", "k", "copy");
        server.text("RENAME", "copy", "k");
        for (int i = 0; i < 6000; i++) {
            assertEquals(
                    "[" + (i < 1500 ? string(100) : i < 3000 ? "" : "" + i) + "]",
                    server.text("JSON.GET", "k", "$.m" + i));
        }
        server.text("JSON.DEL", "k", "$[?@ != 5999]");
        assertEquals(0, server.offHeapBytes());
    }

    @Test
    void aValueThatIsSetInSeveralPlacesLivesUntilTheLastOneIsRemoved() {
        String value = "[" + string(5000) + "]";
        server.set("[0,0,0]");
        server.text("JSON.SET", "k", "$[*]", value);
        server.text("JSON.STRAPPEND", "k", "$[1][0]", string(1));
        assertEquals(value, server.text("JSON.ARRPOP", "k"));
        assertEquals("[" + string(5001) + "]", server.text("JSON.ARRPOP", "k"));
        assertEquals("[" + value + "]", server.get());
        server.error("JSON.MSET", "k", "$[0]", value, "other", "$", value, "k", "$.a.b", "1");
    }

    @Test
    void aLongStringHasTheSameContentHoweverItWasBuilt() {
        server.set("[\"\"," + string(9000) + "," + string(9001) + "]");
        for (int i = 1; i <= 30; i++) {
            assertEquals("" + 8 * 300 * i, server.text("JSON.STRAPPEND", "k", "[0]", string(300)));
        }
        assertEquals("0", server.text("JSON.ARRINDEX", "k", ".", string(9000)));
        assertEquals("ab\"€\n1".repeat(9000), server.text("JSON.RESP", "k", "[0]"));
        for (String filter : List.of("@ == $[1]", "@ < $[2]", "length(@) == 54000 && @ =~ '€.*'")) {
            assertEquals("[" + join(2, _ -> string(9000)) + "]", server.text("JSON.GET", "k", "$[?" + filter + "]"));
        }
    }

    @Test
    void aDocumentIsDigestedRestoredAndMigratedInPieces() throws IOException {
        String document = "{\"a\":[" + join(20_000, i -> "{\"n\":" + i + "}") + "],\"'\\\"\":[1,{"
                + join(3000, i -> "\"" + i + "\":{\"x\":null,\"s\":" + string(10) + "}") + "},2],\"deep\":"
                + "[".repeat(127) + string(800_000) + "]".repeat(127) + "}";
        server.set(document);
        Reply digest = server.run("DEBUG", "DIGEST-VALUE", "k");
        assertFalse(digest.isError());
        server.text("RESTORE", "k", 0, ((Reply.Bulk) server.run("DUMP", "k")).bytes(), "REPLACE");
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertEquals(digest, server.run("DEBUG", "DIGEST-VALUE", "k"));
        assertTrue(threads.getCurrentThreadAllocatedBytes() - before < 1 << 20);

        JsonServer target = new JsonServer();
        CommandWriter commands = (CommandWriter) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {CommandWriter.class}, (_, method, arguments) -> {
                    assertEquals("command", method.getName());
                    byte[][] command = (byte[][]) arguments[0];
                    assertTrue(Arrays.stream(command)
                                    .mapToInt(argument -> argument.length)
                                    .sum()
                            < 1 << 20);
                    return target.text((Object[]) command);
                });
        assertTrue(new JsonType().rewrite(new byte[] {'k'}, (JsonValue) server.value(), commands));
        assertTrue(document.equals(target.get()));
    }

    @Test
    void aLongReplyLeasesTheDocumentInsteadOfCopyingIt() {
        server.set("[" + join(100_000, i -> "" + i) + "," + string(50_000) + "]");
        Replies replies = new Replies();
        replies.output().useParts(new OutputParts(() -> fail("the reply was copied"), OutputParts.SHARED_BYTES_MIN));
        Node root = ((JsonValue) server.value()).root();
        replies.beginBulk(root.textLength());
        root.writeTo(new BulkSink(replies));
        long shared = replies.output().sharedBytes();
        assertTrue(shared > root.textLength() - 5000, shared + " of " + root.textLength());
        server.set("1");
        assertTrue(server.offHeapBytes() >= shared);
        replies.clear();
        assertEquals(0, server.offHeapBytes());
    }
}
