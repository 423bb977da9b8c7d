package dev.vedette.store.family.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HotKeysTest {

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    private Reply reply(String command) {
        return Objects.requireNonNull(client.command(command.split(" ")));
    }

    private @Nullable String text(String command) {
        return reply(command).text();
    }

    private Map<String, Reply> results() {
        List<Reply> pairs = reply("HOTKEYS GET").elements().getFirst().elements();
        Map<String, Reply> fields = new LinkedHashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            fields.put(pairs.get(i).text(), pairs.get(i + 1));
        }
        return fields;
    }

    private List<String> byBytes() {
        return Objects.requireNonNull(results().get("by-net-bytes")).elements().stream()
                .map(each -> each instanceof Reply.Int(long value) ? Long.toString(value) : each.text())
                .toList();
    }

    @Test
    void dividesACommandAmongItsKeysAsRedisDoes() {
        assertEquals("OK", text("HOTKEYS START METRICS 2 CPU NET COUNT 2"));
        reply("SET a 1");
        reply("MSET a 1 b 22222 c 3");
        reply("GET b");
        assertEquals(List.of("a", "53", "b", "52"), byBytes());
        assertEquals(12, results().size());
    }

    @Test
    void findsAHotKeyAmongMoreKeysThanItRemembers() {
        reply("HOTKEYS START METRICS 1 NET COUNT 1");
        for (int i = 0; i < 20_000; i++) {
            reply("GET " + (i % 100 == 0 ? "hot" : "cold:" + i));
        }
        assertEquals("hot", byBytes().getFirst());
    }

    @Test
    void countsCommandsInATransaction() {
        reply("HOTKEYS START METRICS 1 NET");
        reply("MULTI");
        reply("SET a 1");
        reply("EXEC");
        assertEquals(List.of("a", "32"), byBytes());
    }

    @Test
    void stopsAfterItsDurationAndKeepsTheResultsUntilReset() {
        assertNull(text("HOTKEYS STOP"));
        reply("HOTKEYS START METRICS 1 NET DURATION 2");
        assertEquals("ERR hotkey tracking session already in progress", text("HOTKEYS START METRICS 1 NET"));
        assertEquals("ERR hotkey tracking session in progress, stop tracking first", text("HOTKEYS RESET"));
        reply("SET a 1");
        server.advance(2000);
        reply("SET b 1");
        assertEquals(new Reply.Int(0), results().get("tracking-active"));
        assertEquals(List.of("a", "32"), byBytes());
        assertEquals("OK", text("HOTKEYS RESET"));
        assertNull(text("HOTKEYS GET"));
    }

    @Test
    void rejectsInvalidOptions() {
        assertEquals("ERR METRICS parameter is required", text("HOTKEYS START"));
        assertEquals("ERR METRICS count must be > 0 and <= 2", text("HOTKEYS START METRICS 3 CPU NET"));
        assertEquals("ERR METRICS CPU defined more than once!", text("HOTKEYS START METRICS 2 CPU CPU"));
        assertEquals("ERR COUNT must be between 1 and 64", text("HOTKEYS START METRICS 1 CPU COUNT 65"));
        assertEquals("ERR syntax error", text("HOTKEYS START METRICS 1 CPU COUNT"));
        assertNull(text("HOTKEYS GET"));
    }
}
