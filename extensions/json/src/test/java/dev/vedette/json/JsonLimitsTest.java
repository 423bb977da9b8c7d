package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each limit refuses the command and leaves the document unchanged. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JsonLimitsTest {

    private final JsonServer server = new JsonServer();

    private static String nested(int depth, String content) {
        return "[".repeat(depth) + content + "]".repeat(depth);
    }

    private static String array(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(",", "[", "]"));
    }

    private static Draft draft(boolean hasMemory) {
        return new Draft(new JsonValue(), _ -> {}, new Budget(false, _ -> hasMemory, _ -> hasMemory));
    }

    private void assertRefused(String reason, Object... command) {
        String before = server.get();
        server.server.takeChanges();
        String error = server.error(command);
        assertTrue(error.contains(reason), error);
        assertEquals(before, server.get());
        server.assertNoLeak();
        assertEquals(0, server.server.takeChanges().length);
    }

    @Test
    void nesting() {
        server.set(nested(127, "{}"));
        assertRefused("recursion limit exceeded", "JSON.SET", "k", "$", nested(129, ""));
        assertRefused("recursion limit exceeded", "JSON.SET", "k", "$", "[".repeat(1_000_000));
        String deepest = "$" + "[0]".repeat(127);
        assertRefused("deeper than 128", "JSON.SET", "k", deepest, "[[]]");
        assertRefused("deeper than 128", "JSON.SET", "k", deepest + ".a", "[]");
        assertRefused("deeper than 128", "JSON.MERGE", "k", deepest, "{\"a\":{}}");
        assertRefused("deeper than 128", "JSON.ARRAPPEND", "k", "$", nested(128, ""));
        assertEquals("OK", server.text("JSON.SET", "k", deepest + ".a", "1"));
    }

    @Test
    void documentAndReplySize() {
        String text = "\"" + "x".repeat(100_000) + "\"";
        server.set(array(1000, i -> "[]"));
        assertRefused("exceed 64 MiB", "JSON.SET", "k", "$[*]", text);
        assertRefused("exceed 64 MiB", "JSON.ARRAPPEND", "k", "$[*]", text);
        byte[] oversized = new byte[Budget.DOCUMENT_BYTES_MAX + 1];
        Refusal refusal =
                assertThrows(Refusal.class, () -> TextParser.parse(oversized, 0, oversized.length, draft(true)));
        assertTrue(refusal.reply().contains("exceed 64 MiB"), refusal.reply());
        server.set("[" + text + "]");
        assertRefused("exceed 128 MiB", "JSON.GET", "k", "$" + array(2000, i -> "0"));
    }

    @Test
    void aLargeTextNeedsFreeMemory() {
        byte[] text = array(600_000, i -> "0").getBytes(UTF_8);
        Refusal refusal = assertThrows(Refusal.class, () -> TextParser.parse(text, 0, text.length, draft(false)));
        assertTrue(refusal.reply().startsWith("OOM "), refusal.reply());
    }

    @Test
    void pathComplexity() {
        server.set(nested(128, "1"));
        assertRefused("exceeds 64 KiB", "JSON.GET", "k", "$" + ".a".repeat(40_000));
        assertRefused("deeper than 64", "JSON.GET", "k", "$[?" + "(".repeat(30_000));
        assertRefused("deeper than 64", "JSON.GET", "k", "$" + "[?@".repeat(65) + "]".repeat(65));
        assertRefused("deeper than 64", "JSON.GET", "k", "$[?" + "length(".repeat(5000));
        assertRefused("too expensive", "JSON.DEL", "k", "$" + "..[?$".repeat(20) + "]".repeat(20));
        // Each filter starts the next descent at the bottom of the previous one.
        assertEquals("[]", server.text("JSON.GET", "k", "$" + "..[?@==1 && $".repeat(62) + "..x" + "]".repeat(62)));
        server.set(nested(30, "1"));
        assertRefused("more than 1000000 values", "JSON.DEL", "k", "$" + "[0,0]".repeat(30));
    }

    private static String matching(String pattern) {
        return "$[?@ =~ '" + pattern + "']";
    }

    @Test
    void regularExpressions() {
        server.set("[\"" + "a".repeat(50_000) + "!\"]");
        for (String backtracking : List.of("^(a+)+$", "^(a|aa)*$", "(.*a){12}$")) {
            assertEquals("[]", server.text("JSON.GET", "k", matching(backtracking)));
        }
        assertRefused("too large", "JSON.GET", "k", matching("((a{1000}){1000}){1000}"));
        assertRefused("too large", "JSON.GET", "k", matching("a".repeat(1001)));
        assertRefused("too large", "JSON.GET", "k", matching("((a{1000}[](]\\(){1000}\\Q(\\E)(?s){1000}"));
        assertRefused("too expensive", "JSON.GET", "k", matching("a".repeat(990) + "[bc]"));
        assertRefused("too large", "JSON.GET", "k", matching("a{1000}b{1000}c{1000}"));
        assertRefused("too expensive", "JSON.GET", "k", matching("[ab]{1000}c"));
        assertRefused("case-insensitive", "JSON.GET", "k", matching("(?i)[a-\\uffff]"));
        server.set(array(300, i -> "\"(?i)" + i + "[A-\\u1c00]".repeat(190) + "\""));
        assertRefused("too expensive", "JSON.GET", "k", "$[?@ =~ @]");
    }

    @Test
    void ordinaryRegularExpressionsSearchAWholeDocument() {
        server.set(array(
                5000, i -> "\"" + "some words ".repeat(20) + (i == 7 ? "permission denied to a:b:c::d" : "") + "\""));
        String ipv6 = IntStream.range(1, 7)
                .mapToObj(i -> "([0-9a-f]{1,4}:){1," + i + "}(:[0-9a-f]{1,4}){1," + (7 - i) + "}")
                .collect(Collectors.joining("|"));
        for (String pattern : List.of("timeout|connection refused|out of memory|permission denied", ipv6)) {
            assertEquals(server.text("JSON.GET", "k", "$[7]"), server.text("JSON.GET", "k", matching(pattern)));
        }
    }
}
