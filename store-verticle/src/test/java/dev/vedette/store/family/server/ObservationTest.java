package dev.vedette.store.family.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reports on slow commands and on memory. */
class ObservationTest {

    private final MemoryServer server = new MemoryServer("enable-debug-command local", "slowlog-log-slower-than 0");
    private final MemoryClient client = server.client();

    @Test
    void slowCommandsAreShortened() {
        String[] many = new String[34];
        java.util.Arrays.setAll(many, i -> i == 0 ? "SADD" : Integer.toString(i));
        client.command(many);
        client.command("SET", "k", "x".repeat(129));
        List<Reply> log = elements(client.command("SLOWLOG", "GET", "-1"));
        assertEquals("x".repeat(128) + "... (1 more bytes)", words(log.get(0)).getLast());
        assertEquals("... (3 more arguments)", words(log.get(1)).getLast());
        assertEquals(32, words(log.get(1)).size());
    }

    @Test
    void secretsAreHidden() {
        client.command("CONFIG", "SET", "masterauth", "secret", "maxmemory", "0", "masteruser", "me");
        assertEquals(
                List.of("CONFIG", "SET", "masterauth", "(redacted)", "maxmemory", "0", "masteruser", "(redacted)"),
                words(elements(client.command("SLOWLOG", "GET")).getFirst()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AUTH *",
                "AUTH * *",
                "HELLO 3 AUTH * * SETNAME name",
                "HELLO 3 SETNAME auth AUTH * *",
                "ACL SETUSER * * *",
                "CONFIG SET requirepass *",
                "CONFIG SET maxmemory 0 MASTERAUTH * tls-key-file-pass *",
                "MIGRATE host 6379 key 0 1000 COPY AUTH *",
                "MIGRATE host 6379 nothing 0 1000 AUTH2 * * KEYS auth key"
            })
    void secretsOfOthersAreHidden(String line) {
        Args args = Args.of(line.split(" "));
        Command command = Objects.requireNonNull(server.store.commands.resolve(args));
        List<String> shown = new ArrayList<>();
        for (int i = 0; i < args.count(); i++) {
            shown.add(command.isSecret(args, i) ? "*" : args.text(i));
        }
        assertEquals(line, String.join(" ", shown));
    }

    @Test
    void aClientThatWaitedIsNotedWhenItIsServed() {
        MemoryClient waiting = server.client();
        waiting.command("CLIENT", "SETNAME", "waiter");
        client.command("SLOWLOG", "RESET");
        waiting.command("BLPOP", "q", "0");
        assertEquals(1, server.store.commandLogs.slow().size(), "only SLOWLOG RESET");
        client.command("RPUSH", "q", "x");
        List<Reply> log = elements(client.command("SLOWLOG", "GET"));
        assertEquals(List.of("BLPOP", "q", "0"), words(log.get(0)));
        assertEquals(List.of("RPUSH", "q", "x"), words(log.get(1)));
        assertEquals("waiter", elements(log.get(0)).get(5).text());
    }

    @Test
    void delaysAreKeptBySecond() {
        // High enough that no real command reaches it on a busy machine.
        client.command("CONFIG", "SET", "latency-monitor-threshold", "100000");
        server.store.latency.add("command", 99_000, 1_000);
        server.store.latency.add("command", 150_000, 1_000);
        server.store.latency.add("command", 120_000, 1_999);
        server.store.latency.add("command", 110_000, 2_000);
        assertEquals(
                "[[1, 150000], [2, 110000]]",
                show(Objects.requireNonNull(client.command("LATENCY", "HISTORY", "command"))));
        assertEquals(
                "[[command, 2, 110000, 150000]]", show(Objects.requireNonNull(client.command("LATENCY", "LATEST"))));
        for (int second = 0; second < 500; second++) {
            server.store.latency.add("command", 200_000, second * 1000L);
        }
        assertEquals(
                160, elements(client.command("LATENCY", "HISTORY", "command")).size());
        String graph = Objects.requireNonNull(Objects.requireNonNull(client.command("LATENCY", "GRAPH", "command"))
                .text());
        assertTrue(graph.startsWith("command - high 200000 ms, low 200000 ms (all time high 200000 ms)\n---"), graph);
        String report = Objects.requireNonNull(
                Objects.requireNonNull(client.command("LATENCY", "DOCTOR")).text());
        assertTrue(report.contains("command: 160 latency spikes (average 200000ms"), report);
    }

    @Test
    void usedMemoryFollowsTheData() {
        long before = server.store.memory.usage.usedBytes();
        client.command("DEBUG", "POPULATE", "1000", "key", "1000");
        long after = server.store.memory.usage.usedBytes();
        assertTrue(after - before > 1_000_000 && after - before < 1_300_000, "grew by " + (after - before));
        client.command("FLUSHALL");
        assertEquals(before, server.store.memory.usage.usedBytes());
        assertEquals(after, server.store.memory.usage.peakBytes());
        assertTrue(Objects.requireNonNull(Objects.requireNonNull(client.command("MEMORY", "DOCTOR"))
                        .text())
                .contains("too little data"));
    }

    private static List<Reply> elements(@Nullable Reply reply) {
        return ((Reply.Array) Objects.requireNonNull(reply)).values();
    }

    private static List<String> words(Reply entry) {
        return elements(elements(entry).get(3)).stream()
                .map(word -> Objects.requireNonNull(word.text()))
                .toList();
    }

    private static String show(Reply reply) {
        return switch (reply) {
            case Reply.Array(List<Reply> values) ->
                values.stream().map(ObservationTest::show).toList().toString();
            case Reply.Int(long value) -> Long.toString(value);
            default -> String.valueOf(reply.text());
        };
    }
}
